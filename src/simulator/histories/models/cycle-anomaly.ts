// Builds anomalies, with their explanations, from cycles and from reads of unwritten values.
import { formatOperation, type History, type Operation } from "../history";
import { firstUnwrittenRead, type ReadSource, valueRead, valueWritten } from "./sources";
import type { Anomaly, ConsistencyModel, OrderingEdge, Verdict } from "../verdict";

/** Rotates a cycle to start at its earliest operation, and adds the writes that its reads observed. */
export function cycleAnomaly(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  unrotated: readonly OrderingEdge[],
): Anomaly {
  const first = unrotated.findIndex((edge) => unrotated.every((other) => edge.from <= other.from));
  const cycle = [...unrotated.slice(first), ...unrotated.slice(0, first)];
  const referenced = cycle.flatMap(({ from: one, to, read }) => (read === undefined ? [one, to] : [one, to, read]));
  const mentioned = new Set(referenced);
  const edges: OrderingEdge[] = [];
  for (const index of referenced) {
    const source = sources.get(index);
    if (source?.type !== "write") continue;
    mentioned.add(source.write);
    const isPresent = [...cycle, ...edges].some((edge) => edge.from === source.write && edge.to === index);
    if (!isPresent) edges.push({ from: source.write, to: index, reason: "reads-from" });
  }
  const descriptions = cycle.map((edge) => formatOperation(history[edge.from] as Operation));
  return {
    type: "cycle",
    operations: [...mentioned].sort((a, b) => a - b),
    cycle,
    edges,
    says: `These operations cannot be put in order, because each would have to come before the next: ${descriptions.join("; ")}.`,
  };
}

/** Reports a read of a value that was never written, which violates every model. */
export function unwrittenValueVerdict(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  model: ConsistencyModel,
): Verdict | undefined {
  const unwritten = firstUnwrittenRead(history, sources);
  if (unwritten === undefined) return undefined;
  return { type: "violated", model, anomaly: unwrittenValueAnomaly(history, unwritten.read, unwritten.failed) };
}

/**
 * Builds the anomaly for a read of a value that no operation had written. `other` is an operation that wrote the value
 * too late or failed to write it, and `otherReason` says which.
 */
export function unwrittenValueAnomaly(
  history: History,
  read: number,
  other: number | undefined,
  otherReason = "which was only written by a failed operation",
): Anomaly {
  const reader = history[read] as Operation;
  const mistypedWrite = other === undefined ? writeWithOtherType(history, reader) : undefined;
  const writer = other ?? mistypedWrite;
  const writerNote =
    writer === undefined ? "" : ` (operation ${writer + 1}, ${formatOperation(history[writer] as Operation)})`;
  const reason =
    mistypedWrite !== undefined
      ? `which nobody wrote: a ${typeof valueRead(reader)}, where a ${typeof valueWritten(history[mistypedWrite] as Operation)} had been written`
      : other === undefined
        ? "which was never written"
        : otherReason;
  return {
    type: "read-from-nowhere",
    operations: writer === undefined ? [read] : [read, writer],
    cycle: [],
    edges: [],
    says: `${formatOperation(reader)} found a value ${reason}${writerNote}.`,
  };
}

/** Finds a write of the same value with a different type, such as 1 for "1". */
function writeWithOtherType(history: History, reader: Operation): number | undefined {
  const value = valueRead(reader);
  if (typeof value !== "string" && typeof value !== "number") return undefined;
  const at = history.findIndex((operation) => {
    const written = valueWritten(operation);
    return (
      operation.object === reader.object &&
      (typeof written === "string" || typeof written === "number") &&
      typeof written !== typeof value &&
      `${written}` === `${value}`
    );
  });
  return at < 0 ? undefined : at;
}
