// A *tableau* shows what is at stake: a row of props, such as the users' phones, above one time axis. Boards and charts
// both draw it, so that a run and the chart that follows it can be the same picture.
import { clamp, sum } from "../../../base/numbers";
import type { Colour } from "../../draw/colours";
import type { Box, Point, Size } from "../../draw/geometry";
import type { Marks } from "../../draw/marks";
import type { Photo, SignName, Tableau } from "../board/contract";
import { shapeMark } from "../shape-marks";
import { drawPhoto, drawSign } from "./art";
import { Pen } from "./pen";
import { drawThing, widthOf } from "./things";
import { drawTimeline, heightOf, type TimeScale } from "./timeline";

interface DrawnTableau {
  readonly pen: Pen;
  readonly scale: TimeScale | undefined;
}

export function drawTableau({ things, timeline }: Tableau, room: Box, say?: Pen["say"]): DrawnTableau {
  const pen = new Pen(clamp(Math.min(room.width / 38, room.height / 33), 12, 15), say);
  const wanted = timeline ? heightOf(timeline, pen.size) : 0;
  const below = Math.min(wanted, room.height * 0.48);
  const gap = timeline ? clamp(room.height * 0.06 - 10, 5, 24) : 0;
  const above = room.height > 400 ? 8 : 0;
  const height = Math.min(room.height - above - below - gap, timeline ? 360 : Math.min(room.width * 0.7, 440));
  const top = room.y + (room.height + above - height - gap - below) / 2;
  const widths = things.map((thing) => widthOf(thing, height));
  const squeeze = Math.min((room.width - 8 - 6 * (things.length - 1)) / sum(widths), 1);
  const space = Math.min((room.width - 8 - sum(widths) * squeeze) / Math.max(things.length - 1, 1), 26);
  let x = room.x + (room.width - sum(widths) * squeeze - space * (things.length - 1)) / 2;
  for (const [nth, thing] of things.entries()) {
    const width = (widths[nth] ?? 0) * squeeze;
    drawThing(pen, thing, { x, y: top, width, height });
    x += width + space;
  }
  return { pen, scale: timeline && drawTimeline(pen, timeline, { ...room, y: top + height + gap, height: below }) };
}

/** Returns the ids that messages, callouts and clicks may refer to. */
export const partsOf = (tableau: Tableau): readonly string[] => [
  ...drawTableau(tableau, { x: 0, y: 0, width: 600, height: 520 }).pen.parts.keys(),
];

const marksOf = ({ ground, shapes }: Pen): Marks => [...ground, ...shapes].map((shape) => shapeMark(shape, "grey"));

/** Draws one photo for a chart, such as a handle that the reader drags. */
export function photoMarks(photo: Photo, box: Box): Marks {
  const pen = new Pen(12);
  drawPhoto(pen, "photo", photo, box);
  return marksOf(pen);
}

export function signMarks(name: SignName, at: Point, size: number, colour: Colour): Marks {
  const pen = new Pen(12);
  drawSign(pen, "sign", name, at, size, colour);
  return marksOf(pen);
}

/** Draws a tableau for a chart. The scale and the parts let the chart add a slider or a button. */
export function tableauMarks(tableau: Tableau, { width, height }: Size) {
  const { pen, scale } = drawTableau(tableau, { x: 0, y: 0, width, height });
  return { marks: marksOf(pen), scale, parts: pen.parts };
}
