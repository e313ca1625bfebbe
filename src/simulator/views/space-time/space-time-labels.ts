// Chooses and places the labels of the space-time diagram's arrows, without collisions.
import type { Box, Point, Rect } from "../draw/geometry";
import { placeLabel, spaceAmong } from "../draw/labels";
import { distanceToSegment, segmentCrossesBox } from "../draw/segments";
import { measureText } from "../draw/text-metrics";
import type { Presenter } from "../presenter";
import type { RunIndex } from "../run-index";
import type { MessageArrow, EventDot, SpaceTimeLayout } from "./space-time";
import { toBox, toRect } from "../draw/rects";

const FONT_SIZE = 11;

export interface ArrowLabel extends Rect {
  /** The first of the arrows that share this label. */
  readonly arrow: MessageArrow;
  readonly all: readonly MessageArrow[];
  readonly text: string;
}

/** Equal messages from one event share a label. A highlighted arrow gets its own, which is placed first. */
export function arrowLabels(
  layout: SpaceTimeLayout,
  presenter: Presenter,
  highlighted: ReadonlySet<number>,
  index: Pick<RunIndex, "sentBy">,
): readonly ArrowLabel[] {
  const groups = Map.groupBy(layout.arrows, ({ packet: { id, message } }) => {
    const { term, detail } = presenter.message(message);
    return JSON.stringify([index.sentBy(id) ?? -1, term, detail, highlighted.has(id) ? id : ""]);
  });
  const isHighlighted = ([first]: readonly MessageArrow[]): number => Number(highlighted.has(first?.packet.id ?? -1));
  // Omit a label that a line would cross or that is closer to another arrow, unless its arrow is highlighted.
  const crossings = (label: ArrowLabel): number => {
    const box = toBox(label);
    const count = layout.arrows.reduce((sum, arrow) => (segmentCrossesBox(arrow, box) ? sum + 1 : sum), 0);
    if (isHighlighted(label.all)) return count;
    return count > 0 || isNearerToOthers(label, layout.arrows) ? Infinity : 0;
  };
  const space = spaceAmong([...obstacles(layout), ...(presenter.stamp ? layout.dots.map(stampBox) : [])].map(toRect));
  return [...groups.values()]
    .toSorted((a, b) => isHighlighted(b) - isHighlighted(a))
    .flatMap((all) => {
      const { term, detail } = presenter.message(all[0]?.packet.message);
      const name = presenter.word(term);
      const place = (text: string): ArrowLabel | undefined => placeLabel(spotsFor(text, all, layout), space, crossings);
      return (detail === "" ? undefined : place(`${name} ${detail}`)) ?? place(name) ?? [];
    });
}

function isNearerToOthers({ x, y, all }: ArrowLabel, arrows: readonly MessageArrow[]): boolean {
  const nearest = Math.min(...all.map((arrow) => distanceToSegment(arrow, x, y)));
  return arrows.some((arrow) => distanceToSegment(arrow, x, y) < nearest);
}

function spotsFor(text: string, all: readonly MessageArrow[], layout: SpaceTimeLayout): readonly ArrowLabel[] {
  const arrow = all[0] as MessageArrow;
  const width = measureText(text, { size: FONT_SIZE });
  return [0.5, 0.36, 0.64, 0.24, 0.76, 0.14, 0.86]
    .flatMap((t) => all.flatMap((each) => positionsBeside(each, t, width, FONT_SIZE + 2)))
    .filter(({ x }) => x - width / 2 > 0 && x + width / 2 < layout.width)
    .map(({ x, y }) => ({ arrow, all, text, x, y, width: width + 4, height: FONT_SIZE + 6 }));
}

/** Returns the positions on either side of an arrow at which a label just clears it. */
function positionsBeside(arrow: MessageArrow, t: number, width: number, height: number): readonly Point[] {
  const { x, y } = pointOnArrow(arrow, t);
  if (arrow.bow) return [{ x, y: y - height / 2 - 1 }];
  const dx = arrow.x2 - arrow.x1;
  const dy = arrow.y2 - arrow.y1;
  const length = Math.hypot(dx, dy) || 1;
  const nx = dy / length;
  const ny = -dx / length;
  const clear = Math.abs(nx) * (width / 2 + 3) + Math.abs(ny) * (height / 2 + 2);
  return [
    { x: x + nx * clear, y: y + ny * clear },
    { x: x - nx * clear, y: y - ny * clear },
  ];
}

export function pointOnArrow({ x1, y1, x2, y2, bow }: MessageArrow, t: number): Point {
  const lift = bow ? 4 * t * (1 - t) * selfLoopHeight : 0;
  return { x: x1 + (x2 - x1) * t, y: y1 + (y2 - y1) * t - lift };
}

/** The height of the loop for a message that a node sends to itself. */
export const selfLoopHeight = 14;

/** Returns the area of the small label beside an event, such as its clock value. */
const stampBox = ({ x, y }: EventDot): Box => ({ x: x + 4, y: y - 20, width: 16, height: 14 });

function obstacles({ dots, rows, width, height, top }: SpaceTimeLayout): readonly Box[] {
  return [
    { x: 0, y: 0, width, height: top - 10 },
    { x: 0, y: height, width, height: top },
    ...dots.map(({ x, y, type }) => ({ x: x - 7, y: y - markerRise(type), width: 14, height: markerRise(type) + 7 })),
    ...rows.map(({ y }) => ({ x: 0, y: y - 1, width, height: 2 })),
  ];
}

/** How far an event's marker extends above its row. Requests and timers have an icon on top. */
const markerRise = (type: EventDot["type"]): number => (type === "input" || type === "fire" ? 18 : 7);
