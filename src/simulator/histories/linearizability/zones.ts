// Finds the smallest cycle in a history that is not linearizable. Each version of a register is current for one
// interval, so any two versions are ordered. The smallest anomaly is a pair in which each has an operation that
// precedes one of the other's (Gibbons and Korach, "Testing shared memories", SIAM J. Comput. 26(4), 1997). For
// repeated values, see smallest-anomaly.ts.
import { getOrInsert } from "#base/maps";
import { type History, type Operation, responseTime } from "../history";
import type { ReadSource } from "../models/sources";
import type { OrderingEdge } from "../verdict";

/** A write and its reads. `write` is -1 for the initial value. */
interface Zone {
  readonly write: number;
  /** The operations with the earliest response and the latest invocation, or -1 if there are none. */
  firstToReturn: number;
  lastInvoked: number;
}

/** Returns the smallest cycle that `blocked` forms with the operations in `indices`. */
export function findZoneCycle(
  history: History,
  indices: readonly number[],
  blocked: number,
  sources: ReadonlyMap<number, ReadSource>,
): readonly OrderingEdge[] | undefined {
  const source = sources.get(blocked);
  if (source?.type !== "write" && source?.type !== "initial") return undefined;
  const zones = zonesOf(history, indices, sources);
  const blockedZone = zones.get(source.type === "write" ? source.write : -1);
  if (blockedZone === undefined) return undefined;
  let shortest: readonly OrderingEdge[] | undefined;
  for (const other of zones.values()) {
    if (other === blockedZone) continue;
    for (const forward of edgesBetween(history, blockedZone, other, sources)) {
      for (const backward of edgesBetween(history, other, blockedZone, sources)) {
        const cycle = closeCycle([forward, backward]);
        if (shortest === undefined || cycle.length < shortest.length) shortest = cycle;
      }
    }
  }
  return shortest;
}

function zonesOf(
  history: History,
  indices: readonly number[],
  sources: ReadonlyMap<number, ReadSource>,
): Map<number, Zone> {
  const zones = new Map<number, Zone>();
  const invocationOf = (index: number): number => history[index]?.invoked ?? -Infinity;
  const responseOf = (index: number): number => (index < 0 ? Infinity : responseTime(history[index] as Operation));
  const addToZone = (write: number, index: number): void => {
    const zone = getOrInsert(zones, write, () => ({ write, firstToReturn: -1, lastInvoked: -1 }));
    if (responseOf(index) < responseOf(zone.firstToReturn)) zone.firstToReturn = index;
    if (invocationOf(index) > invocationOf(zone.lastInvoked)) zone.lastInvoked = index;
  };
  const ambiguousWrites = new Set<number>();
  const lists = new Set([...sources.values()].map((source) => (source.type === "ambiguous" ? source.writes : [])));
  for (const list of lists) for (const write of list) ambiguousWrites.add(write);
  for (const index of indices) {
    const { kind, status } = history[index] as Operation;
    const source = sources.get(index);
    if (source?.type === "write") {
      addToZone(source.write, index);
      addToZone(source.write, source.write);
    }
    if (source?.type === "initial") addToZone(-1, index);
    // An indeterminate write counts only if its value was read, in which case it was added above.
    if (kind === "write" && status === "ok" && !ambiguousWrites.has(index)) addToZone(index, index);
  }
  return zones;
}

/** Returns every edge that orders version `one` before version `other`. */
function edgesBetween(
  history: History,
  one: Zone,
  other: Zone,
  sources: ReadonlyMap<number, ReadSource>,
): readonly OrderingEdge[] {
  const edges: OrderingEdge[] = [];
  const first = history[one.firstToReturn];
  const last = history[other.lastInvoked];
  if (first && last && responseTime(first) < last.invoked) {
    edges.push({ from: one.firstToReturn, to: other.lastInvoked, reason: "real-time" });
  }
  if (other.write < 0 || one.lastInvoked < 0) return edges;
  // The initial value, and a value replaced by a compare-and-set, come first regardless of timing.
  const replaced = sources.get(other.write);
  const forced = one.write < 0 || (replaced?.type === "write" && replaced.write === one.write);
  if (forced && one.lastInvoked !== other.write)
    edges.push({ from: one.lastInvoked, to: other.write, reason: "read-before", read: one.lastInvoked });
  return edges;
}

/** Joins two opposite edges into a cycle, adding edges between operations of the same version. */
function closeCycle(edges: readonly [OrderingEdge, OrderingEdge]): readonly OrderingEdge[] {
  return edges.flatMap((edge, edgeIndex) => {
    const next = edges[1 - edgeIndex] as OrderingEdge;
    return edge.to === next.from ? [edge] : [edge, { from: edge.to, to: next.from, reason: "same-value" as const }];
  });
}
