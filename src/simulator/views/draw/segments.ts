// Straight lines between two points, in pixels.
import { clamp } from "#base/numbers";
import type { Box } from "./geometry";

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
