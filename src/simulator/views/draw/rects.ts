// Helpers for rectangles, which are stored by their centres but are easier to lay out by their edges.
import { clamp } from "#base/numbers";
import type { Box, Rect, Size } from "./geometry";

export const left = ({ x, width }: Rect): number => x - width / 2;
export const right = ({ x, width }: Rect): number => x + width / 2;
export const top = ({ y, height }: Rect): number => y - height / 2;
export const bottom = ({ y, height }: Rect): number => y + height / 2;

export const toBox = (rect: Rect): Box => ({ x: left(rect), y: top(rect), width: rect.width, height: rect.height });

export const toRect = ({ x, y, width, height }: Box): Rect => ({ x: x + width / 2, y: y + height / 2, width, height });

/** Moves a rectangle as little as possible, so that it lies `margin` inside an area of this size. */
export const keepWithin = ({ x, y, width, height }: Rect, area: Size, margin: number): Rect => ({
  x: clamp(x, width / 2 + margin, area.width - width / 2 - margin),
  y: clamp(y, height / 2 + margin, area.height - height / 2 - margin),
  width,
  height,
});

export const fromEdges = (x0: number, y0: number, x1: number, y1: number): Rect => ({
  x: (x0 + x1) / 2,
  y: (y0 + y1) / 2,
  width: Math.abs(x1 - x0),
  height: Math.abs(y1 - y0),
});

/** Distances from the left, top, right and bottom edges. */
export type Insets = readonly [number, number, number, number];

export const inset = (rect: Rect, [l, t, r, b]: Insets): Rect =>
  fromEdges(left(rect) + l, top(rect) + t, right(rect) - r, bottom(rect) - b);

export const boundsOf = (rects: readonly Rect[]): Rect =>
  fromEdges(
    Math.min(...rects.map(left)),
    Math.min(...rects.map(top)),
    Math.max(...rects.map(right)),
    Math.max(...rects.map(bottom)),
  );

/** Returns the area that two rectangles have in common. The first test is a shortcut for most pairs. */
export function overlap(a: Rect, b: Rect): number {
  if (2 * Math.abs(a.x - b.x) > a.width + b.width + 1 || 2 * Math.abs(a.y - b.y) > a.height + b.height + 1) return 0;
  const width = Math.min(right(a), right(b)) - Math.max(left(a), left(b));
  return width <= 0 ? 0 : width * Math.max(Math.min(bottom(a), bottom(b)) - Math.max(top(a), top(b)), 0);
}

/** Returns whether one horizontal line crosses both rectangles. */
export const areLevel = (a: Rect, b: Rect): boolean => top(a) < bottom(b) && top(b) < bottom(a);
