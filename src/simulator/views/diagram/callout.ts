// Draws a callout and its pointer.
import { clamp } from "#base/numbers";
import { distance, type Point, type Rect } from "../draw/geometry";
import { box, disc, line, type Paint, type Shape, text } from "./shapes";

export interface Callout {
  readonly tone: "key" | "violation";
  readonly plate: Rect;
  readonly lines: readonly CalloutLine[];
  readonly pointer: Pointer | undefined;
}

interface CalloutLine {
  readonly text: string;
  readonly size: number;
  readonly height: number;
  readonly bold: boolean;
}

/** Leads from the callout's box to a target: a line through the points, or a wedge from the first to the last. */
export interface Pointer {
  readonly points: readonly Point[];
  readonly isWedge?: boolean;
}

const WEDGE_WIDTH = 22;
const PAINTS = { key: ["bright", "strong"], violation: ["alarm", "failed"] } as const;

export function calloutShapes({ tone, plate, lines, pointer }: Callout): readonly Shape[] {
  const key = `callout ${lines.map((one) => one.text).join(" ")}`;
  let top = plate.y - lines.reduce((sum, { height }) => sum + height, 0) / 2;
  return [
    ...(pointer ? pointerShapes(`${key} pointer`, pointer, PAINTS[tone]) : []),
    box(key, plate, 6, { paint: PAINTS[tone][0] }),
    ...lines.map(({ text: words, size, height, bold }, at) => {
      top += height;
      return text(`${key} ${at}`, { x: plate.x, y: top - height / 2 }, words, { ink: "inverse", size, bold });
    }),
  ];
}

function pointerShapes(
  key: string,
  { points, isWedge }: Pointer,
  [fill, stroke]: readonly [Paint, Paint],
): readonly Shape[] {
  const base = points[0];
  const tip = points.at(-1);
  if (!base || !tip) return [];
  if (isWedge) {
    const spread = WEDGE_WIDTH / 2 / distance(base, tip);
    const dx = (tip.y - base.y) * spread;
    const dy = (base.x - tip.x) * spread;
    const d = `M${base.x + dx} ${base.y + dy}L${tip.x} ${tip.y}L${base.x - dx} ${base.y - dy}z`;
    return [{ kind: "path", key, d, x: 0, y: 0, scale: 1, paint: fill }];
  }
  return [
    ...points.slice(1).map((to, at) => line(`${key} ${at}`, points[at] ?? base, to, { paint: stroke, weight: 1.5 })),
    disc(`${key} tip`, tip, 3, { paint: fill }),
  ];
}

export const nearestPoint = ({ x, y, width, height }: Rect, to: Point): Point => ({
  x: clamp(to.x, x - width / 2, x + width / 2),
  y: clamp(to.y, y - height / 2, y + height / 2),
});
