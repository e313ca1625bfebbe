// A node's position in a diagram, and the thin ring that shows its timer.
import { clamp } from "#base/numbers";
import type { NodeId } from "#simulator/kernel/protocol";
import type { DueTime } from "#simulator/kernel/timing";
import { inflateRect, type Rect } from "../draw/geometry";
import { pill, type Shape } from "./shapes";

export interface DiagramNode {
  readonly node: NodeId;
  readonly anchor: Rect;
  /** Its role, for screen readers. */
  readonly note: string;
  /** Whether the node has a leader's heavy outline, outside which the timer must be drawn. */
  readonly leads?: boolean | undefined;
  readonly up: boolean;
  readonly paused?: boolean;
  /** The node's next timer to expire. Set by `withTimers` (timers.ts). */
  readonly timer?: DueTime | undefined;
  /** The only kind of timer that the node shows, or true for any. */
  readonly timerName?: string | true | undefined;
  /** The radius of its corners, if it is a card rather than a disc. */
  readonly corner?: number;
  /** A person's figure. The anchor has no outline in that case, and may be much wider. */
  readonly figure?: Rect | undefined;
}

/** The distance in pixels from a node's body to the outside of its rims. */
export const nodeRimWidth = 7;

/** Returns the fraction of a timer's duration that remains. */
export const timerShare = ({ from, due }: DueTime, now: number): number =>
  due > from ? clamp((due - now) / (due - from), 0, 1) : 0;

/** Draws the time remaining on the timer. Kept apart from the node because it changes in every frame. */
export function timerShapes({ node, anchor, timer, leads, up }: DiagramNode, now: number): readonly Shape[] {
  if (!timer || !up) return [];
  const share = timerShare(timer, now);
  const rim = inflateRect(anchor, leads ? 9.5 : 4.5);
  const weight = leads ? 1.5 : 2.25;
  return [
    ...(leads ? [] : [pill(`${node} dial`, rim, { paint: "faint", weight, opacity: 0.55 })]),
    { ...pill(`${node} timer`, rim, { paint: "line", weight }), share, opacity: Math.min(share * 50, 1) },
  ];
}
