// Greedy label placement: each label in turn takes its cheapest candidate position that overlaps nothing.
import { clamp } from "../../base/numbers";
import { type Box, boxesOverlap, type Point, type Size } from "./geometry";

export interface LabelRequest<T> extends Size {
  readonly what: T;
  /** The candidate centres, in order of preference. */
  readonly candidates: readonly Point[];
  /** A fallback for when this label does not fit. */
  readonly shorter?: LabelRequest<T> | undefined;
}

export interface PlacedLabel<T> extends Point {
  readonly what: T;
}

const GAP = 4;

/**
 * Omits labels that fit nowhere. `cost` rates a free position, for example by the lines that cross it; Infinity forbids
 * it.
 */
export function placeLabels<T>(
  requests: readonly LabelRequest<T>[],
  obstacles: readonly Box[],
  cost: (box: Box, what: T) => number,
): readonly PlacedLabel<T>[] {
  const occupied = [...obstacles];
  const place = ({ what, width, height, candidates, shorter }: LabelRequest<T>): readonly PlacedLabel<T>[] => {
    let best: { readonly box: Box; readonly placed: PlacedLabel<T>; readonly cost: number } | undefined;
    for (const { x, y } of candidates) {
      const box = { x: x - (width + GAP) / 2, y: y - (height + GAP) / 2, width: width + GAP, height: height + GAP };
      if (occupied.some((other) => boxesOverlap(box, other))) continue;
      const boxCost = cost(box, what);
      if (boxCost === Infinity) continue;
      if (!best || boxCost < best.cost) best = { box, placed: { what, x, y }, cost: boxCost };
      if (boxCost === 0) break;
    }
    if (!best) return shorter ? place(shorter) : [];
    occupied.push(best.box);
    return [best.placed];
  };
  return requests.flatMap(place);
}

export interface Segment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** Whether a segment intersects a box. This is on a hot path. */
export function segmentCrossesBox({ x1, y1, x2, y2 }: Segment, box: Box): boolean {
  if (Math.max(x1, x2) < box.x || Math.min(x1, x2) > box.x + box.width) return false;
  if (Math.max(y1, y2) < box.y || Math.min(y1, y2) > box.y + box.height) return false;
  // It does unless all four corners are on the same side of the line.
  const side = (x: number, y: number): number => (x2 - x1) * (y - y1) - (y2 - y1) * (x - x1);
  const a = side(box.x, box.y);
  const b = side(box.x + box.width, box.y);
  const c = side(box.x, box.y + box.height);
  const d = side(box.x + box.width, box.y + box.height);
  return Math.min(a, b, c, d) <= 0 && Math.max(a, b, c, d) >= 0;
}

/** Returns the distance from a point to a segment. */
export function distanceToSegment({ x1, y1, x2, y2 }: Segment, x: number, y: number): number {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const t = clamp(((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1), 0, 1);
  return Math.hypot(x1 + dx * t - x, y1 + dy * t - y);
}
