// Classifies events as before, after or concurrent with a selected one. Its causal past is a prefix of each node's
// events and its future a suffix, so a binary search per node is enough.
import { bisect } from "#base/binary-search";
import type { NodeId } from "#simulator/kernel/protocol";
import { happenedBefore, type TraceEvent } from "#simulator/kernel/trace";
import type { RunIndex } from "./run-index";

export type CausalRelation = "self" | "before" | "after" | "concurrent";

export function causalRelations(
  events: readonly TraceEvent[],
  from: number,
  to: number,
  selected: number | undefined,
): ReadonlyMap<number, CausalRelation> | undefined {
  const chosen = selected === undefined ? undefined : events[selected];
  // Network events, such as a drop, have no vector clock.
  if (!chosen || chosen.vector.length === 0) return undefined;
  return new Map(events.slice(from, to).map((event) => [event.index, causalRelation(event, chosen)]));
}

export function causalRelation(event: TraceEvent, chosen: TraceEvent): CausalRelation {
  if (event.index === chosen.index) return "self";
  if (happenedBefore(event, chosen)) return "before";
  return happenedBefore(chosen, event) ? "after" : "concurrent";
}

/** Describes how `event` relates to `chosen`. Returns undefined if they are the same or either has no vector clock. */
export function describeRelation(event: TraceEvent, chosen: TraceEvent): string | undefined {
  if (event.vector.length === 0 || chosen.vector.length === 0) return undefined;
  const step = `step ${chosen.index + 1}`;
  switch (causalRelation(event, chosen)) {
    case "self":
      return undefined;
    case "before":
      return `It happened before ${step}.`;
    case "after":
      return `It happened after ${step}.`;
    case "concurrent":
      return `It is concurrent with ${step}: no chain of messages connects them.`;
  }
}

/** One message of a causal chain, as the indices of its send and receive events. */
interface Hop {
  readonly sent: number;
  readonly received: number;
}

/**
 * Returns the messages that lead from `first` to `second`: none if both are at one node, and undefined if `first` did
 * not happen before `second`. The chain uses each node's earliest event that depends on `first`, so it visits no node
 * twice and its cost barely grows with the run.
 */
export function causalChain(
  events: readonly TraceEvent[],
  index: RunIndex,
  nodes: readonly NodeId[],
  first: TraceEvent,
  second: TraceEvent,
): readonly Hop[] | undefined {
  if (first.node === undefined || !happenedBefore(first, second)) return undefined;
  const nodeIndex = nodes.indexOf(first.node);
  const mark = first.vector[nodeIndex] ?? 0;
  const knows = (event: number | undefined): boolean => (events[event ?? -1]?.vector[nodeIndex] ?? 0) >= mark;
  const hops: Hop[] = [];
  for (let at = second; at.node !== undefined && at.node !== first.node;) {
    const line = index.eventsAt(at.node);
    const received = events[line[firstOf(line, knows)] ?? -1];
    const sender = events[received?.causes.find(knows) ?? -1];
    if (!received || !sender) return undefined;
    hops.unshift({ sent: sender.index, received: received.index });
    at = sender;
  }
  return hops;
}

/** The sizes of an event's causal past and future, and the number of concurrent events. */
export interface CausalCone {
  readonly before: number;
  readonly after: number;
  readonly concurrent: number;
  /** For each node, the last event in the past and the first in the future. */
  readonly lines: readonly {
    readonly node: NodeId;
    readonly past: number | undefined;
    readonly future: number | undefined;
  }[];
}

/** Computes the cone by binary search. Returns undefined for an event that happened at no node. */
export function causalCone(
  events: readonly TraceEvent[],
  index: RunIndex,
  nodes: readonly NodeId[],
  selected: number,
): CausalCone | undefined {
  const chosen = events[selected];
  if (!chosen || chosen.node === undefined) return undefined;
  const nodeIndex = nodes.indexOf(chosen.node);
  const mark = chosen.vector[nodeIndex] ?? 0;
  let before = -1;
  let after = 0;
  let all = -1;
  const lines = nodes.map((node, at) => {
    const nodeEvents = index.eventsAt(node);
    // The index may extend beyond `events`.
    const line =
      (nodeEvents.at(-1) ?? -1) < events.length
        ? nodeEvents
        : nodeEvents.slice(
            0,
            firstOf(nodeEvents, (event) => event >= events.length),
          );
    const knownCount = chosen.vector[at] ?? 0;
    const first = firstOf(line, (event) => event !== selected && (events[event]?.vector[nodeIndex] ?? 0) >= mark);
    before += knownCount;
    after += line.length - first;
    all += line.length;
    return { node, past: line[knownCount - 1], future: line[first] };
  });
  return { before, after, concurrent: all - before - after, lines };
}

/** Binary-searches for the first event that satisfies a monotonic predicate. Returns `line.length` if there is none. */
function firstOf(line: readonly number[], holds: (event: number) => boolean): number {
  return bisect(0, line.length, (at) => holds(line[at] as number));
}
