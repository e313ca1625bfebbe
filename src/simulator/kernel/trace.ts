// The events of a run, with their messages, causes and explanations. They are derived from the steps rather than logged
// separately, so the two cannot disagree.
import type { ClientEvent } from "./client-history";
import type { Explanation } from "./phrase";
import type { NetAction, Packet } from "./world";
import type { NodeId } from "./protocol";

export interface TraceEvent<M = unknown, I = unknown> {
  /** The step's index: event `i` leads from world `i` to world `i + 1`. */
  readonly index: number;
  readonly at: number;
  /** The acting node's clock reading. */
  readonly clock: number | undefined;
  readonly action: NetAction<I>;
  /** The acting node; undefined for a network action (drop, duplicate, delay, cut, heal). */
  readonly node: NodeId | undefined;
  /** The packet delivered, dropped, duplicated or delayed. */
  readonly packet: Packet<M> | undefined;
  readonly sent: readonly Packet<M>[];
  readonly explanations: readonly Explanation[];
  /** The rules that the handler named, if any. */
  readonly cited?: readonly string[];
  /** The client events of this step, if any. */
  readonly recorded?: readonly ClientEvent[];
  /**
   * Indices of the events that happened immediately before: the last one at this node, and the one that sent `packet`.
   */
  readonly causes: readonly number[];
  /** The vector clock, with one entry for each node in the model's order; empty for a network action. */
  readonly vector: readonly number[];
}

/** The latest event at each node and the event that sent each packet, from which the next event's causes follow. */
export interface CausalIndex {
  readonly lastAt: Map<NodeId, number>;
  readonly sentBy: Map<number, number>;
}

export const emptyCausalIndex = (): CausalIndex => ({ lastAt: new Map(), sentBy: new Map() });

/** Builds the trace event of one step, and adds it to `causalIndex` for the steps that follow. */
export function buildTraceEvent<M, I>(
  details: Pick<TraceEvent<M, I>, "node" | "packet" | "sent" | "explanations" | "cited" | "recorded" | "clock">,
  step: { readonly action: NetAction<I>; readonly at: number },
  earlier: readonly TraceEvent<M, I>[],
  nodes: readonly NodeId[],
  causalIndex: CausalIndex,
): TraceEvent<M, I> {
  const index = earlier.length;
  const { node, packet, sent, explanations, cited, recorded, clock } = details;
  const previous = node === undefined ? undefined : causalIndex.lastAt.get(node);
  const sender = packet === undefined ? undefined : causalIndex.sentBy.get(packet.id);
  const causes = sortedUnique(previous, sender);
  if (node !== undefined) causalIndex.lastAt.set(node, index);
  // A duplicate has the same origin as its original, because the sender does not act again.
  const origin = node === undefined ? sender : index;
  if (origin !== undefined) for (const copy of sent) causalIndex.sentBy.set(copy.id, origin);
  return {
    index,
    at: step.at,
    clock,
    action: step.action,
    node,
    packet,
    sent,
    explanations,
    causes,
    ...(cited && { cited }),
    ...(recorded && { recorded }),
    vector: node === undefined ? [] : vectorClock(nodes, node, causes, earlier),
  };
}

function sortedUnique(one: number | undefined, other: number | undefined): readonly number[] {
  if (one === undefined) return other === undefined ? [] : [other];
  if (other === undefined || other === one) return [one];
  return one < other ? [one, other] : [other, one];
}

/** Returns an event's vector clock: the elementwise maximum of its causes' clocks, incremented at its own node. */
function vectorClock<M, I>(
  nodes: readonly NodeId[],
  node: NodeId,
  causes: readonly number[],
  earlier: readonly TraceEvent<M, I>[],
): readonly number[] {
  const clock = nodes.map(() => 0);
  for (const cause of causes) {
    const causeClock = earlier[cause]?.vector ?? [];
    for (let at = 0; at < causeClock.length; at++)
      if ((causeClock[at] as number) > (clock[at] as number)) clock[at] = causeClock[at] as number;
  }
  const own = nodes.indexOf(node);
  clock[own] = (clock[own] ?? 0) + 1;
  return clock;
}

/** Returns whether `a` happened before `b`. Always false for network actions. */
export function happenedBefore<M, I>(a: TraceEvent<M, I>, b: TraceEvent<M, I>): boolean {
  if (a.vector.length === 0 || b.vector.length === 0 || a.index === b.index) return false;
  return a.vector.every((count, node) => count <= (b.vector[node] ?? 0));
}
