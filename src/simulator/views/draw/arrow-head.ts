// Builds the SVG path data of an arrowhead.
import { pathData } from "./path-data";

export type PointTuple = readonly [x: number, y: number];

/** `gap` is the distance from the tip to the end of the line, which leaves room for a marker. */
interface HeadShape {
  readonly gap: number;
  readonly length: number;
  /** Half the width. */
  readonly half: number;
}

/** Returns the head of the arrow from the first point to the second. */
export function arrowHeadPath([x1, y1]: PointTuple, [x2, y2]: PointTuple, { gap, length, half }: HeadShape): string {
  const distance = Math.hypot(x2 - x1, y2 - y1) || 1;
  const ux = (x2 - x1) / distance;
  const uy = (y2 - y1) / distance;
  const tx = x2 - ux * gap;
  const ty = y2 - uy * gap;
  const bx = tx - ux * length;
  const by = ty - uy * length;
  return pathData`M${tx} ${ty}L${bx - uy * half} ${by + ux * half}L${bx + uy * half} ${by - ux * half}Z`;
}
