// Overlays that draw a relation between events on the space-time diagram. The simulation supplies the relation's
// generating pairs, and this file computes the lines.
import { roundToTenth } from "#base/numbers";
import type { World } from "#simulator/kernel/world";
import type { TraceEvent } from "#simulator/kernel/trace";
import { arrowHeadPath, type PointTuple } from "../draw/arrow-head";
import type { RunTrace } from "../run-trace";
import { eventX, type DiagramGrid, type SpaceTimeLayout } from "./space-time";

/** Two event indices, where the first precedes the second. */
export type EventPair = readonly [first: number, second: number];

/** An overlay on the space-time diagram that draws one relation between events, such as happened-before. */
export interface DiagramLayer<S = unknown, M = unknown, I = unknown> {
  readonly id: string;
  /** The paper's symbol for the relation. */
  readonly sign: string;
  readonly title: string;
  /** One sentence that explains the lines. */
  readonly help: string;
  /** Set for a layer that explains a violation, and so is offered only in a run that has one. */
  readonly needsViolation?: true;
  /** The line style, so that overlays differ by more than colour. */
  readonly line: "thin" | "dashed" | "thick";
  /**
   * Returns the related pairs of events in the run so far. Declared as a method, whose bivariance lets a simulation's
   * types stand in for `unknown`.
   */
  pairs(run: {
    readonly events: readonly TraceEvent<M, I>[];
    readonly worlds: readonly World<S, M>[];
  }): readonly EventPair[];
}

export interface ComputedLayer {
  readonly layer: DiagramLayer;
  readonly pairs: readonly EventPair[];
}

interface LayerPaths {
  /** Path data for the lines and arrowheads: `done` where both events have happened, and `ahead` for the rest. */
  readonly done: readonly [lines: string, heads: string];
  readonly ahead: readonly [lines: string, heads: string];
}

export function layerPaths(
  { layer, pairs }: ComputedLayer,
  { events }: Pick<RunTrace, "events">,
  layout: SpaceTimeLayout,
  grid: DiagramGrid,
  cursor: number,
): LayerPaths {
  const rows = new Map(layout.rows.map(({ node, y }) => [node, y]));
  const positionOf = (event: number): PointTuple | undefined => {
    const y = rows.get(events[event]?.node ?? "");
    return y === undefined ? undefined : [eventX(grid, layout.from, event), y];
  };
  const done = ["", ""] as [string, string];
  const ahead = ["", ""] as [string, string];
  for (const [first, second] of pairs) {
    if (Math.max(first, second) < layout.from || Math.min(first, second) >= layout.to) continue;
    const from = positionOf(first);
    const to = positionOf(second);
    if (!from || !to) continue;
    const paths = Math.max(first, second) < cursor ? done : ahead;
    const [line, head] = layer.line === "dashed" ? curvedArrow(from, to) : straightArrow(from, to);
    paths[0] += line;
    paths[1] += head;
  }
  return { done, ahead };
}

/** Lists the visible pairs by step number, for screen readers. */
export function describePairs({ layer: { title, sign }, pairs }: ComputedLayer, from: number, to: number): string {
  const visible = pairs.filter(([first, second]) => first >= from && first < to && second >= from && second < to);
  const listed = visible
    .slice(0, PAIRS_LISTED)
    .map(([first, second]) => `${first + 1} ${sign} ${second + 1}`)
    .join(", ");
  const rest = visible.length - PAIRS_LISTED;
  return `${title}, by the numbers of the steps in sight: ${listed || "none"}${rest > 0 ? `, and ${rest} more` : ""}.`;
}

const PAIRS_LISTED = 100;

function straightArrow([x1, y1]: PointTuple, [x2, y2]: PointTuple): readonly [string, string] {
  return [`M${x1} ${y1}L${x2} ${y2}`, headAt([x1, y1], [x2, y2])];
}

/** How far a dashed line bends, to separate it from a message between the same events. */
const BEND = 16;

function curvedArrow([x1, y1]: PointTuple, [x2, y2]: PointTuple): readonly [string, string] {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const direction = x2 >= x1 ? 1 : -1;
  const middle: PointTuple = [
    roundToTenth((x1 + x2) / 2 + (direction * BEND * (y2 - y1)) / length),
    roundToTenth((y1 + y2) / 2 - (direction * BEND * (x2 - x1)) / length),
  ];
  return [`M${x1} ${y1}Q${middle[0]} ${middle[1]} ${x2} ${y2}`, headAt(middle, [x2, y2])];
}

/** Returns an arrowhead whose tip touches the event's marker. */
const headAt = (from: PointTuple, to: PointTuple): string => arrowHeadPath(from, to, { gap: 7, length: 8, half: 4 });
