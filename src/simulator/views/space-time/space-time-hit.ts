// Hit-tests the space-time diagram, preferring events to messages. This avoids a listener and an invisible hit area for
// every line.
import { distanceToSegment } from "../draw/segments";
import type { MessageArrow, SpaceTimeLayout } from "./space-time";
import { pointOnArrow } from "./space-time-labels";
import type { SelectionTarget } from "../selection";

const DOT_REACH = 10;
const ARROW_REACH = 6;

export function hitTest({ dots, arrows }: SpaceTimeLayout, x: number, y: number): SelectionTarget | undefined {
  const dot = nearest(dots, (each) => Math.hypot(each.x - x, each.y - y), DOT_REACH);
  if (dot) return { kind: "event", event: dot.event };
  const arrow = nearest(arrows, (each) => distance(each, x, y), ARROW_REACH);
  return arrow && { kind: "packet", packet: arrow.packet.id };
}

function nearest<T>(all: readonly T[], distanceTo: (one: T) => number, reach: number): T | undefined {
  let best: T | undefined = undefined;
  let minDistance: number = reach;
  for (const one of all) {
    const itemDistance = distanceTo(one);
    if (itemDistance <= minDistance) {
      best = one;
      minDistance = itemDistance;
    }
  }
  return best;
}

const BOW_POINTS = Array.from({ length: 9 }, (_, at) => at / 8);

function distance(arrow: MessageArrow, x: number, y: number): number {
  if (arrow.bow) {
    return Math.min(
      ...BOW_POINTS.map((t) => {
        const point = pointOnArrow(arrow, t);
        return Math.hypot(point.x - x, point.y - y);
      }),
    );
  }
  return distanceToSegment(arrow, x, y);
}
