// Rows of captioned bars on one horizontal scale, such as the activities of a request over time.
import type { Box } from "../draw/geometry";
import { linearScale } from "../draw/scales";
import type { Colour } from "../draw/colours";
import { type Marks, rect, text } from "../draw/marks";
import { fontSizes } from "./parts";
import type { RichText } from "../draw/rich-text";
import { measureText } from "../draw/text-metrics";

interface BarRow {
  readonly caption: RichText;
  /** Defaults to 0. */
  readonly from?: number;
  readonly to: number;
  readonly fill: Colour;
}

/** Draws each bar under its caption. The bars grow from left to right as `progress` rises to 1. */
export function barRows(box: Box, rows: readonly BarRow[], progress: number): Marks {
  const end = Math.max(...rows.map(({ to }) => to));
  const xOf = linearScale(0, end, box.x, box.x + box.width);
  const pitch = Math.min(box.height / rows.length, 130);
  const font = { size: fontSizes(box).large };
  return rows.map(({ caption, from = 0, to, fill }, row) => {
    const y = box.y + row * pitch;
    const width = Math.max(xOf(Math.min(to, end * progress)) - xOf(from), 0);
    const x = Math.min(xOf(from), box.x + box.width - measureText(caption, font));
    return [
      text({ x, y: y + 12 }, caption, font),
      rect({ x: xOf(from), y: y + 26, width, height: (pitch - 26) * 0.65 }, { fill, radius: 4 }),
    ];
  });
}
