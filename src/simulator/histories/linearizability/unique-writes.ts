// Decides linearizability without a search for a register on which every read has an identifiable write. A write and
// its reads form a zone between their first response and their last invocation. The zone is forward if the response
// comes first, and backward otherwise. The history is linearizable if and only if no two forward zones overlap and no
// backward zone lies within a forward one (Gibbons and Korach, "Testing shared memories", SIAM J. Comput. 26(4), 1997,
// §4).
import { bisect } from "#base/binary-search";
import { type History, type Operation, responseTime } from "../history";
import type { ReadSource } from "../models/sources";

export type LinearizabilityDecision =
  | { readonly type: "found"; readonly order: readonly number[] }
  | { readonly type: "none"; readonly order: readonly number[]; readonly blocked: number };

/** A write and its reads, which must be adjacent in any linearization. */
export interface Zone {
  /** The write, if any, followed by its reads in invocation order. */
  readonly members: number[];
  firstResponse: number;
  lastInvocation: number;
}

/**
 * Linearizes `indices`, one register's operations in invocation order, or finds the first response that cannot be
 * linearized. Returns undefined if this method does not apply.
 */
export function linearizeUniqueWrites(
  history: History,
  indices: readonly number[],
  sources: ReadonlyMap<number, ReadSource>,
): LinearizabilityDecision | undefined {
  const relevant = indices.filter((index) => {
    const { kind, status } = history[index] as Operation;
    return status === "ok" || (status === "info" && kind === "write");
  });
  if (relevant.some((index) => sources.get(index)?.type === "ambiguous") || hasBackToBackCalls(history, relevant))
    return undefined;
  const returns = responseOrder(history, relevant);
  const rank = new Map(returns.map((index, at) => [index, at]));
  return findBlockedResponse(returns, returns.length, (lastRank) => {
    const until = lastRank < 0 ? -Infinity : responseTime(history[returns[lastRank] as number] as Operation);
    const invokedIndices = relevant.filter((index) => (history[index] as Operation).invoked <= until);
    return linearizePrefix(history, invokedIndices, sources, (index) => (rank.get(index) ?? Infinity) <= lastRank);
  });
}

/** Returns the completed operations in response order. */
export const responseOrder = (history: History, relevant: readonly number[]): readonly number[] =>
  relevant
    .filter((index) => history[index]?.status === "ok")
    .sort((a, b) => responseTime(history[a] as Operation) - responseTime(history[b] as Operation));

/**
 * Binary-searches for the first response that cannot be linearized. `linearizeUpTo` linearizes the prefix ending at a
 * response, and is known to fail from rank `firstImpossible` onwards.
 */
export function findBlockedResponse(
  returns: readonly number[],
  firstImpossible: number,
  linearizeUpTo: (lastRank: number) => readonly number[] | undefined,
): LinearizabilityDecision {
  const all = linearizeUpTo(firstImpossible - 1);
  if (all !== undefined)
    return firstImpossible === returns.length
      ? { type: "found", order: all }
      : { type: "none", order: all, blocked: returns[firstImpossible] as number };
  let order: readonly number[] = [];
  const blockedRank = bisect(0, firstImpossible - 1, (at) => {
    const found = linearizeUpTo(at);
    order = found ?? order;
    return found === undefined;
  });
  return { type: "none", order, blocked: returns[blockedRank] as number };
}

/** Whether a process invokes an operation at the instant its previous one returns. Zones would miss that order. */
export function hasBackToBackCalls(history: History, relevant: readonly number[]): boolean {
  const lastResponses = new Map<string, number>();
  return relevant.some((index) => {
    const operation = history[index] as Operation;
    const tied = lastResponses.get(operation.process) === operation.invoked;
    lastResponses.set(operation.process, responseTime(operation));
    return tied;
  });
}

/** Takes the place of a write's index for the reads of the initial value. */
const INITIAL_VALUE = -1;

/** Linearizes the completed operations and the writes that they need. Returns undefined if that is impossible. */
function linearizePrefix(
  history: History,
  invokedIndices: readonly number[],
  sources: ReadonlyMap<number, ReadSource>,
  hasReturned: (index: number) => boolean,
): readonly number[] | undefined {
  const zones = new Map<number, Zone>();
  const invokedSet = new Set(invokedIndices);
  const newZone = (write: number): Zone => {
    if (write === INITIAL_VALUE) return { members: [], firstResponse: -Infinity, lastInvocation: -Infinity };
    const operation = history[write] as Operation;
    const firstResponse = hasReturned(write) ? responseTime(operation) : Infinity;
    return { members: [write], firstResponse, lastInvocation: operation.invoked };
  };
  const zoneOf = (write: number): Zone => {
    const existing = zones.get(write);
    if (existing) return existing;
    const zone = newZone(write);
    zones.set(write, zone);
    return zone;
  };
  for (const index of invokedIndices) {
    if (!hasReturned(index)) continue;
    const operation = history[index] as Operation;
    const source = sources.get(index);
    if (operation.kind === "write") zoneOf(index);
    else if (source?.type !== "initial" && !(source?.type === "write" && invokedSet.has(source.write)))
      return undefined;
    else {
      const write = source.type === "write" ? source.write : INITIAL_VALUE;
      if (write !== INITIAL_VALUE && responseTime(operation) < (history[write] as Operation).invoked) return undefined;
      const zone = zoneOf(write);
      zone.members.push(index);
      zone.firstResponse = Math.min(zone.firstResponse, responseTime(operation));
      zone.lastInvocation = Math.max(zone.lastInvocation, operation.invoked);
    }
  }
  return orderZones([...zones.values()]);
}

/**
 * Orders the zones, or returns undefined if they conflict. A backward zone goes at its last invocation, or after the
 * forward zone that covers that time.
 */
export function orderZones(zones: readonly Zone[]): readonly number[] | undefined {
  const forward = zones
    .filter(({ firstResponse, lastInvocation }) => firstResponse < lastInvocation)
    .sort((a, b) => a.firstResponse - b.firstResponse);
  for (let at = 1; at < forward.length; at++) {
    if ((forward[at] as Zone).firstResponse < (forward[at - 1] as Zone).lastInvocation) return undefined;
  }
  const placed = forward.map((zone) => ({ zone, at: zone.lastInvocation, tieBreak: 0 }));
  for (const zone of zones) {
    if (zone.firstResponse < zone.lastInvocation) continue;
    const covering = lastZoneBefore(forward, zone.lastInvocation);
    const isCovered = covering !== undefined && zone.lastInvocation < covering.lastInvocation;
    if (isCovered && zone.firstResponse < covering.lastInvocation) return undefined;
    placed.push({ zone, at: isCovered ? covering.lastInvocation : zone.lastInvocation, tieBreak: 1 });
  }
  placed.sort((a, b) => a.at - b.at || a.tieBreak - b.tieBreak);
  return placed.flatMap(({ zone }) => zone.members);
}

/** Returns the last of the sorted, disjoint zones that starts before `time`. */
function lastZoneBefore(forward: readonly Zone[], time: number): Zone | undefined {
  return forward[bisect(0, forward.length, (at) => (forward[at] as Zone).firstResponse >= time) - 1];
}
