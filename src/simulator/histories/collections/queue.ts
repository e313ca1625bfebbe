// Checks an unordered queue: every dequeued element was enqueued, and none is missing once the queue has been drained.
// An at-least-once queue may deliver duplicates.
import { addToGroup } from "#base/maps";
import { responseTime, type History, type Operation, type JsonValue } from "../history";
import { valueKey } from "../specification";
import type { Anomaly } from "../verdict";
import { wrongContentAnomaly } from "./wrong-content";

/** Stands for the enqueue of an element that the queue began with. */
const preloaded = -1;

/**
 * Returns the first anomaly among `indices`, the operations on one queue. `exactlyOnce` forbids duplicate deliveries.
 */
export function checkQueue(
  history: History,
  indices: readonly number[],
  exactlyOnce: boolean,
  initial: JsonValue,
): Anomaly | undefined {
  const enqueued = new Map<string, number[]>();
  const dequeued = new Map<string, number[]>();
  const record = (byValue: Map<string, number[]>, value: JsonValue, index: number): void =>
    addToGroup(byValue, valueKey(value), index);
  for (const element of Array.isArray(initial) ? initial : []) record(enqueued, element, preloaded);
  let lastEmptyTime = -Infinity;
  let lastEnqueueTime = -Infinity;
  let hasIndeterminateDequeue = false;
  for (const index of indices) {
    const { kind, input, output = null, status, invoked, returned = Infinity } = history[index] as Operation;
    if (kind === "enqueue" && status !== "fail") {
      record(enqueued, input, index);
      lastEnqueueTime = Math.max(lastEnqueueTime, status === "ok" ? returned : Infinity);
    }
    if (kind === "enqueue" || status === "fail") continue;
    // An indeterminate dequeue may have removed any element.
    if (status === "info") hasIndeterminateDequeue = true;
    else if (kind === "drain" || output === null) lastEmptyTime = Math.max(lastEmptyTime, invoked);
    const removed =
      status !== "ok" || output === null ? [] : kind === "drain" ? (output as readonly JsonValue[]) : [output];
    for (const element of removed) record(dequeued, element, index);
  }
  for (const [value, operations] of dequeued) {
    const times = enqueued.get(value)?.length ?? 0;
    if (operations.length <= times || (times > 0 && !exactlyOnce)) continue;
    const explanation =
      times === 0
        ? "which was never added"
        : `which was added ${times === 1 ? "once" : `${times} times`} but removed ${operations.length} times`;
    return wrongContentAnomaly(
      [...(enqueued.get(value) ?? []).filter((index) => index !== preloaded), ...operations],
      `Operation ${(operations.at(-1) ?? 0) + 1} removed ${formatValueKey(value)}, ${explanation}.`,
    );
  }
  const premature = findPrematureRemoval(history, enqueued, dequeued, exactlyOnce);
  if (premature) return premature;
  if (hasIndeterminateDequeue || lastEmptyTime <= lastEnqueueTime) return undefined;
  for (const [value, operations] of enqueued) {
    const acknowledged = operations.filter((index) => index === preloaded || history[index]?.status === "ok");
    if (acknowledged.length <= (dequeued.get(value)?.length ?? 0)) continue;
    const [first = 0] = acknowledged;
    if (first === preloaded) {
      const says = `The queue began with ${formatValueKey(value)}, which was never removed, although the queue was emptied.`;
      return wrongContentAnomaly(indices.slice(-1), says);
    }
    return wrongContentAnomaly(
      [first],
      `Operation ${first + 1} added ${formatValueKey(value)} successfully, but it was never removed, although the queue was emptied.`,
    );
  }
  return undefined;
}

type OperationsByValue = ReadonlyMap<string, readonly number[]>;

/** Finds a dequeue that returned before the matching enqueue was invoked. */
function findPrematureRemoval(
  history: History,
  enqueued: OperationsByValue,
  dequeued: OperationsByValue,
  exactlyOnce: boolean,
): Anomaly | undefined {
  const invoked = (index: number): number => history[index]?.invoked ?? -Number.MAX_VALUE;
  const returned = (index: number): number => responseTime(history[index] as Operation);
  for (const [value, operations] of dequeued) {
    const enqueues = (enqueued.get(value) ?? []).toSorted((a, b) => invoked(a) - invoked(b));
    for (const [rank, removal] of operations.toSorted((a, b) => returned(a) - returned(b)).entries()) {
      const enqueue = enqueues[exactlyOnce ? rank : 0];
      if (enqueue === undefined || invoked(enqueue) <= returned(removal)) continue;
      const explanation = `Operation ${removal + 1} removed ${formatValueKey(value)} before operation ${enqueue + 1} added it.`;
      return wrongContentAnomaly([removal, enqueue], explanation);
    }
  }
  return undefined;
}

/** Formats a `valueKey` for display. */
const formatValueKey = (name: string): string => (name.startsWith('"') ? JSON.stringify(name.slice(1)) : name);
