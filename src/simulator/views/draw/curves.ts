// Curves, arcs and arrows.
import { roundToHundredth as round } from "#base/numbers";
import { arrowHeadPath } from "./arrow-head";
import { type Curve, distance, type Point, pointOnCircle, subCurve } from "./geometry";
import { group, type Mark, type MarkStyle, path } from "./marks";

const formatPoint = ({ x, y }: Point): string => `${round(x)} ${round(y)}`;

export const curvePath = ({ from, bend, to }: Curve): string =>
  `M${formatPoint(from)}Q${formatPoint(bend)} ${formatPoint(to)}`;

/** `start` and `sweep` are in turns, clockwise from the top. */
export function arcPath(centre: Point, radius: number, start: number, sweep: number): string {
  const from = pointOnCircle(centre, radius, start);
  // An SVG arc whose ends coincide is not drawn.
  const to = pointOnCircle(centre, radius, start + Math.min(sweep, 0.9999));
  return `M${formatPoint(from)}A${round(radius)} ${round(radius)} 0 ${sweep > 0.5 ? 1 : 0} 1 ${formatPoint(to)}`;
}

/** Draws a curve with a head. The shaft ends inside the head, so that the tip stays sharp. */
export function arrow(curve: Curve, { opacity, ...style }: MarkStyle): Mark {
  const { bend, to } = curve;
  const length = 6 + 2 * (style.weight ?? 1);
  const end = Math.max(1 - (0.4 * length) / Math.max(distance(bend, to), 1), 0);
  const head = arrowHeadPath([bend.x, bend.y], [to.x, to.y], { gap: 0, length, half: length * 0.45 });
  const shaft = curvePath(subCurve(curve, 0, end));
  return group([path(shaft, style), path(head, { fill: style.stroke ?? style.fill })], { opacity });
}
