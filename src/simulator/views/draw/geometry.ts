// Points, rectangles and quadratic curves, in pixels.

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle whose top left corner is (`x`, `y`). */
export interface Box extends Point, Size {
  /** Never set. It makes the compiler reject a `Rect`, or a copy of one, where a `Box` is needed. */
  readonly measuredFrom?: "corner";
}

/** A rectangle whose centre is (`x`, `y`). */
export interface Rect extends Point, Size {
  /** Never set. It makes the compiler reject a `Box`, or a copy of one, where a `Rect` is needed. */
  readonly measuredFrom?: "centre";
}

export interface Curve {
  readonly from: Point;
  readonly bend: Point;
  readonly to: Point;
}

export const lerp = (a: number, b: number, share: number): number => a + (b - a) * share;
export const lerpPoint = (a: Point, b: Point, share: number): Point => ({
  x: lerp(a.x, b.x, share),
  y: lerp(a.y, b.y, share),
});
export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
export const inflateRect = ({ x, y, width, height }: Rect, by: number): Rect => ({
  x,
  y,
  width: width + 2 * by,
  height: height + 2 * by,
});

/** `turn` goes from 0 to 1, clockwise from the top. */
export const pointOnCircle = ({ x, y }: Point, radius: number, turn: number): Point => ({
  x: x + radius * Math.sin(turn * 2 * Math.PI),
  y: y - radius * Math.cos(turn * 2 * Math.PI),
});

/** Returns the midpoint of `from` and `to`, offset by `by` pixels to the right of the direction of travel. */
export function offsetMidpoint(from: Point, to: Point, by: number): Point {
  const { x, y } = lerpPoint(from, to, 0.5);
  const length = distance(from, to) || 1;
  return { x: x - ((to.y - from.y) * by) / length, y: y + ((to.x - from.x) * by) / length };
}

export const straightCurve = (from: Point, to: Point): Curve => ({ from, bend: lerpPoint(from, to, 0.5), to });

export const pointOnCurve = ({ from, bend, to }: Curve, share: number): Point =>
  lerpPoint(lerpPoint(from, bend, share), lerpPoint(bend, to, share), share);

export const subCurve = (curve: Curve, start: number, end: number): Curve => ({
  from: pointOnCurve(curve, start),
  bend: lerpPoint(lerpPoint(curve.from, curve.bend, start), lerpPoint(curve.bend, curve.to, start), end),
  to: pointOnCurve(curve, end),
});

export const centreOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export const boxesOverlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** Returns the distance from a point to a rectangle, which is 0 inside it. */
export const distanceToRect = ({ x, y, width, height }: Rect, point: Point): number =>
  Math.hypot(Math.max(Math.abs(point.x - x) - width / 2, 0), Math.max(Math.abs(point.y - y) - height / 2, 0));

export const rectContains = ({ x, y, width, height }: Rect, point: Point): boolean =>
  Math.abs(point.x - x) <= width / 2 && Math.abs(point.y - y) <= height / 2;
