// Finds the anomaly that rules out the weakest isolation level: an invalid read, or a cycle of known dependencies.
import { type History, type Operation, responseTime } from "../history";
import type { Anomaly, CheckProgress, IsolationLevel, OrderingEdge } from "../verdict";
import { findUnorderedWriters, forbiddenCycles, smallestCycle } from "./cycles";
import { addRealTimeEdges, type Dependencies } from "./dependencies";
import { cycleAnomaly, invalidReadAnomaly } from "./describe-anomaly";
import { strongComponents } from "./graph";
import { type KeyAccesses, type KeyIndex, toMapKey } from "./keys";

/** An anomaly together with the isolation level that it violates. */
export interface LevelAnomaly {
  /** The weakest level that the anomaly rules out. */
  readonly level: IsolationLevel;
  readonly anomaly: Anomaly;
}

export function* findWorstAnomaly(
  history: History,
  { keys, inconsistent }: KeyIndex,
  { graph, invalidReads, committed: isCommitted }: Dependencies,
): Generator<CheckProgress, LevelAnomaly | undefined, void> {
  const unwritten = invalidReads.find(({ type }) => type === "unwritten" || type === "repeated" || type === "torn");
  if (unwritten) return { level: "read-uncommitted", anomaly: invalidReadAnomaly(keys, unwritten) };
  let component = strongComponents(graph);
  const cycleAt = (level: IsolationLevel): LevelAnomaly | undefined => {
    const edges = component.some((id) => id >= 0) ? smallestCycle(graph, component, forbiddenCycles[level]) : undefined;
    if (edges === undefined) return undefined;
    const cycle = graph.cycle(edges, (key) => keys[key]?.name ?? "");
    const isTimed = level === "strict-serializable";
    return {
      level,
      anomaly: cycleAnomaly(isTimed ? cycle.map((edge) => withRealTimeEvidence(history, keys, edge)) : cycle),
    };
  };
  const uncommitted = cycleAt("read-uncommitted");
  if (uncommitted) return uncommitted;
  yield { statesChecked: graph.edgeCount };
  const first = invalidReads.find(({ type }) => type !== "lost-update");
  if (first) return { level: "read-committed", anomaly: invalidReadAnomaly(keys, first) };
  const committed = cycleAt("read-committed");
  if (committed) return committed;
  yield { statesChecked: graph.edgeCount };
  const lost = invalidReads.find(({ type }) => type === "lost-update");
  if (lost) return { level: "snapshot-isolation", anomaly: invalidReadAnomaly(keys, lost) };
  const snapshot = cycleAt("snapshot-isolation");
  if (snapshot) return snapshot;
  const writers = ({ writers: keyWriters }: KeyAccesses, key: number): readonly [number, readonly number[]] => [
    key,
    [...new Set(keyWriters.values())].filter(isCommitted),
  ];
  const unordered = component.some((id) => id >= 0)
    ? findUnorderedWriters(graph, component, forbiddenCycles["snapshot-isolation"], keys.map(writers))
    : undefined;
  if (unordered) {
    const key = keys[unordered.key]?.name ?? "";
    const path = graph.path(unordered.path, (at) => keys[at]?.name ?? "");
    const anomaly = cycleAnomaly([...path, { from: unordered.other, to: unordered.one, reason: "overwrites", key }]);
    const says = `${anomaly.says} Had they written ${key} the other way round, there would still be a cycle.`;
    return { level: "snapshot-isolation", anomaly: { ...anomaly, says } };
  }
  if (inconsistent) {
    const { index, key } = inconsistent;
    const says = `Inconsistent read: operation ${index + 1} read ${key} and did not find what it had itself read or written before.`;
    return {
      level: "snapshot-isolation",
      anomaly: { type: "wrong-content", operations: [index], cycle: [], edges: [], says },
    };
  }
  const serial = cycleAt("serializable");
  if (serial) return serial;
  yield { statesChecked: graph.edgeCount };
  addRealTimeEdges(history, graph, keys);
  component = strongComponents(graph);
  return cycleAt("strict-serializable");
}

/** Names the write that an anti-dependency's reader saw, if only real time shows that the overwriter came after it. */
function withRealTimeEvidence(history: History, keys: readonly KeyAccesses[], edge: OrderingEdge): OrderingEdge {
  const key = keys.find(({ name }) => name === edge.key);
  if (edge.reason !== "read-before" || key === undefined || key.isList) return edge;
  const sourceOf = (reader: number): number | undefined => {
    const read = key.reads.find(({ index }) => index === reader);
    return read && key.writers.get(toMapKey(read.value));
  };
  const write = sourceOf(edge.from);
  if (write === undefined || write === sourceOf(edge.to)) return edge;
  return responseTime(history[write] as Operation) < (history[edge.to] as Operation).invoked
    ? { ...edge, write }
    : edge;
}
