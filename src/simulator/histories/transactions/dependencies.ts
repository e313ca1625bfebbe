// Infers dependencies between transactions from the values, as Elle does (Kingsbury and Alvaro, "Elle: inferring
// isolation anomalies from experimental observations", VLDB 14(3), 2020). A list reveals the order of its appends. A
// register reveals each read's writer, that the initial value came first, and that a transaction that reads and then
// writes replaced the value read. No other order is assumed, so every cycle is a real anomaly.
import { bisect } from "#base/binary-search";
import { addToGroup } from "#base/maps";
import type { History, Operation, JsonValue } from "../history";
import { DependencyGraph, junctionEdge, wwEdge, rwEdge, wrEdge, realTimeEdge } from "./graph";
import { toMapKey, type KeyAccesses, asList, type CommittedRead, unobservedAppenders } from "./keys";

/**
 * An anomaly that needs no cycle: a read of an unwritten value, a duplicate element, the transaction's own later
 * write, an aborted write or an intermediate value; a list that drops or reorders one transaction's appends; two
 * reads with incompatible orders; or a lost update.
 */
export interface InvalidRead {
  readonly type:
    | "unwritten"
    | "repeated"
    | "torn"
    | "future"
    | "aborted"
    | "intermediate"
    | "other-order"
    | "lost-update";
  readonly read: number;
  /** The writer, or the other reader. */
  readonly other: number | undefined;
  readonly key: number;
  readonly value: JsonValue;
}

export interface Dependencies {
  readonly graph: DependencyGraph;
  /** The number of edges that the values imply. Edges for real time are added after them. */
  readonly inferredEdgeCount: number;
  readonly invalidReads: readonly InvalidRead[];
  /** Whether a transaction took effect: it returned, or its writes were observed. */
  readonly committed: (index: number) => boolean;
}

/** The most transactions to consider that replaced the same version. Two are already an anomaly. */
const rivalsMax = 4;

export function* inferDependencies(
  history: History,
  keys: readonly KeyAccesses[],
): Generator<number, Dependencies, void> {
  const graph = new DependencyGraph(history.length);
  const dirty: InvalidRead[] = [];
  const observedWriters = new Set<number>();
  const markObserved = (key: KeyAccesses, value: JsonValue): void => {
    const writer = key.writers.get(toMapKey(value));
    if (writer !== undefined && history[writer]?.status === "info") observedWriters.add(writer);
  };
  if (history.some(({ status }) => status === "info")) {
    for (const key of keys)
      for (const value of key.isList ? key.order : key.reads.map(({ value }) => value)) markObserved(key, value);
  }
  const committed = (index: number): boolean => history[index]?.status === "ok" || observedWriters.has(index);
  const builder: Builder = {
    graph,
    invalidReads: dirty,
    committed,
    hasFailed: (index) => history[index]?.status === "fail",
  };
  for (const [keyIndex, key] of keys.entries()) {
    if (keyIndex % 200 === 199) yield graph.edgeCount;
    // Skip keys on which a value has several writers.
    if (key.isAmbiguous) continue;
    if (key.isList) addListDependencies(builder, key, keyIndex);
    else addRegisterDependencies(builder, key, keyIndex);
  }
  return { graph, inferredEdgeCount: graph.edgeCount, invalidReads: dirty, committed };
}

interface Builder {
  readonly graph: DependencyGraph;
  readonly invalidReads: InvalidRead[];
  readonly committed: (index: number) => boolean;
  readonly hasFailed: (index: number) => boolean;
}

function addListDependencies(
  { graph, invalidReads, committed, hasFailed }: Builder,
  key: KeyAccesses,
  keyIndex: number,
): void {
  const order = key.order.map(toMapKey);
  const impossible = findImpossibleList(key, order);
  if (impossible) {
    invalidReads.push({ ...impossible, key: keyIndex });
    return;
  }
  const future = key.reads.find(({ seesFutureWrite }) => seesFutureWrite);
  if (future)
    invalidReads.push({ type: "future", read: future.index, other: undefined, key: keyIndex, value: future.value });
  const writers = order.map((value) => key.writers.get(value) ?? -1);
  const invalidPosition = writers.findIndex((writer) => writer < 0 || hasFailed(writer));
  if (invalidPosition >= 0) {
    const writer = writers[invalidPosition] as number;
    const cause =
      writer < 0 ? ({ type: "unwritten", other: undefined } as const) : ({ type: "aborted", other: writer } as const);
    invalidReads.push({ ...cause, read: key.reader, key: keyIndex, value: order[invalidPosition] ?? null });
  }
  const hasValidWriter = (position: number): boolean =>
    (writers[position] ?? -1) >= 0 && !hasFailed(writers[position] as number);
  for (let position = 1; position < order.length; position++) {
    if (hasValidWriter(position - 1) && hasValidWriter(position))
      graph.add(writers[position - 1] as number, writers[position] as number, wwEdge, keyIndex);
  }
  const linkToLater = createFanOut(graph, unobservedAppenders(key).filter(committed), keyIndex);
  if (hasValidWriter(order.length - 1)) linkToLater(writers.at(-1) as number, wwEdge);
  for (const { index, length } of key.reads) {
    const last = length - 1;
    if (last >= 0 && hasValidWriter(last)) {
      const writer = writers[last] as number;
      graph.add(writer, index, wrEdge, keyIndex);
      if (writer !== index && key.intermediate.has(order[last] as JsonValue)) {
        invalidReads.push({
          type: "intermediate",
          read: index,
          other: writer,
          key: keyIndex,
          value: order[last] ?? null,
        });
      }
    }
    if (length === order.length) linkToLater(index, rwEdge);
    else if (hasValidWriter(length)) graph.add(index, writers[length] as number, rwEdge, keyIndex);
  }
}

/** Finds a read that no order of the appends can produce. `order` is the longest list read. */
function findImpossibleList(
  { reads, reader, writers, intermediate }: KeyAccesses,
  order: readonly JsonValue[],
): Omit<InvalidRead, "key"> | undefined {
  for (const { index: read, value } of reads) {
    if (!Array.isArray(value) && value !== null && value !== "")
      return { type: "unwritten", read, other: undefined, value };
    if (!isPrefix(asList(value), order)) return { type: "other-order", read, other: reader, value };
  }
  const positions = new Map<JsonValue, number>();
  for (const value of order) {
    if (positions.has(value)) return { type: "repeated", read: reader, other: undefined, value };
    positions.set(value, positions.size);
  }
  for (const [earlier, later] of intermediate) {
    const isTorn = (positions.get(earlier) ?? Infinity) > (positions.get(later) ?? Infinity);
    if (isTorn && writers.get(earlier) === writers.get(later))
      return { type: "torn", read: reader, other: writers.get(later), value: [earlier, later] };
  }
  return undefined;
}

function isPrefix(list: readonly JsonValue[], whole: readonly JsonValue[]): boolean {
  for (let at = 0; at < list.length; at++)
    if (list[at] !== whole[at] && toMapKey(list[at] ?? null) !== whole[at]) return false;
  return true;
}

function addRegisterDependencies(
  { graph, invalidReads, committed, hasFailed }: Builder,
  key: KeyAccesses,
  keyIndex: number,
): void {
  const readsByValue = new Map<JsonValue, CommittedRead[]>();
  for (const read of key.reads) {
    const value = toMapKey(read.value);
    addToGroup(readsByValue, value, read);
  }
  const initialValue = toMapKey(key.initial);
  const future = key.reads.find(({ seesFutureWrite }) => seesFutureWrite);
  if (future)
    invalidReads.push({ type: "future", read: future.index, other: undefined, key: keyIndex, value: future.value });
  const linkToWriters = createFanOut(graph, [...new Set(key.writers.values())].filter(committed), keyIndex);
  for (const [value, readers] of readsByValue) {
    const writer = key.writers.get(value);
    const read = readers[0] as CommittedRead;
    const overwriters = readers.filter(({ writesLater }) => writesLater).slice(0, rivalsMax);
    const [one, rival] = overwriters;
    if (one && rival)
      invalidReads.push({ type: "lost-update", read: one.index, other: rival.index, key: keyIndex, value });
    if (writer === undefined) {
      if (value !== initialValue)
        invalidReads.push({ type: "unwritten", read: read.index, other: undefined, key: keyIndex, value });
      else for (const { index } of readers) linkToWriters(index, rwEdge);
      continue;
    }
    if (hasFailed(writer)) {
      invalidReads.push({ type: "aborted", read: read.index, other: writer, key: keyIndex, value });
      continue;
    }
    const foreignRead = readers.find(({ index }) => index !== writer);
    if (foreignRead && key.intermediate.has(value))
      invalidReads.push({ type: "intermediate", read: foreignRead.index, other: writer, key: keyIndex, value });
    for (const { index } of readers) {
      graph.add(writer, index, wrEdge, keyIndex);
      for (const next of overwriters) graph.add(index, next.index, rwEdge, keyIndex);
    }
  }
}

/**
 * Returns a function that links a transaction to all `targets`. Where possible it goes through a junction, a shared
 * auxiliary node, so that each source costs one edge.
 */
function createFanOut(
  graph: DependencyGraph,
  targets: readonly number[],
  key: number,
): (from: number, kind: number) => void {
  const targetSet = new Set(targets);
  const linkedTargets = new Set<number>();
  let junction = -1;
  return (from, kind) => {
    if (targets.length <= 2 || targetSet.has(from)) {
      // A source that is itself a target needs direct edges, because the junction would lead back to it in a false
      // cycle. Two such sources already form a real cycle, so after `rivalsMax` of them, link to only 64 targets to
      // avoid quadratic work.
      const isRedundant = targetSet.has(from) && linkedTargets.add(from).size > rivalsMax;
      for (const to of isRedundant ? targets.slice(0, 64) : targets) graph.add(from, to, kind, key);
      return;
    }
    if (junction < 0) {
      junction = graph.addJunction();
      for (const to of targets) graph.add(junction, to, junctionEdge, key);
    }
    graph.add(from, junction, kind, key);
  };
}

/**
 * Adds real-time edges through a chain of junctions, one per response. For registers, also orders each read before
 * every write that was invoked after the read's source returned.
 */
export function addRealTimeEdges(history: History, graph: DependencyGraph, keys: readonly KeyAccesses[]): void {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const calls = [...history.keys()]
    .filter((index) => operationAt(index).status !== "fail")
    .sort((a, b) => operationAt(a).invoked - operationAt(b).invoked);
  const returns = calls
    .filter((index) => operationAt(index).status === "ok")
    .sort((a, b) => (operationAt(a).returned ?? 0) - (operationAt(b).returned ?? 0));
  let next = 0;
  let latestJunction = -1;
  for (const index of calls) {
    for (
      ;
      next < returns.length && (operationAt(returns[next] as number).returned ?? 0) < operationAt(index).invoked;
      next++
    ) {
      const later = graph.addJunction();
      if (latestJunction >= 0) graph.add(latestJunction, later, junctionEdge);
      graph.add(returns[next] as number, later, realTimeEdge);
      latestJunction = later;
    }
    if (latestJunction >= 0) graph.add(latestJunction, index, junctionEdge);
  }
  for (const [keyIndex, key] of keys.entries())
    if (!key.isList && !key.isAmbiguous) addVersionOrderEdges(history, graph, key, keyIndex);
}

function addVersionOrderEdges(history: History, graph: DependencyGraph, key: KeyAccesses, keyIndex: number): void {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const writers = [...new Set(key.writers.values())]
    .filter((index) => operationAt(index).status === "ok")
    .sort((a, b) => operationAt(a).invoked - operationAt(b).invoked);
  const positions = new Map(writers.map((index, position) => [index, position]));
  // `later[i]` is a junction that leads to `writers[i]` and all subsequent writers.
  const later: number[] = [];
  for (let position = writers.length - 1; position >= 0; position--) {
    later[position] = graph.addJunction();
    graph.add(later[position] as number, writers[position] as number, junctionEdge, keyIndex);
    if (position + 1 < writers.length)
      graph.add(later[position] as number, later[position + 1] as number, junctionEdge, keyIndex);
  }
  for (const { index, value } of key.reads) {
    const writer = key.writers.get(toMapKey(value));
    if (writer === undefined || writer < 0 || operationAt(writer).status !== "ok") continue;
    const after = operationAt(writer).returned ?? Infinity;
    const low = bisect(0, writers.length, (position) => operationAt(writers[position] as number).invoked > after);
    // A transaction that read and then wrote may itself be one of the later writers.
    const ownPosition = positions.get(index) ?? -1;
    for (const between of ownPosition < low ? [] : writers.slice(low, Math.min(ownPosition, low + rivalsMax)))
      graph.add(index, between, rwEdge, keyIndex);
    const next = Math.max(low, ownPosition + 1);
    if (next < writers.length) graph.add(index, later[next] as number, rwEdge, keyIndex);
  }
}
