// Checks a Kafka-style log, in which messages are sent to keys, assigned offsets and polled in offset order. As in
// Jepsen's Kafka test, the anomalies are two messages at one offset, one message at two offsets, a message from a
// failed send, an acknowledged message that consumers skipped, and a consumer that moves backwards.
import { getOrInsert } from "#base/maps";
import type { History, Operation, JsonValue } from "../history";
import { valueKey } from "../specification";
import type { Anomaly } from "../verdict";
import { wrongContentAnomaly } from "./wrong-content";

interface Entry {
  readonly message: JsonValue;
  /** The first operation that revealed this entry's offset. */
  readonly index: number;
}

interface Log {
  readonly entries: Map<number, Entry>;
  readonly offsets: Map<string, { readonly offset: number; readonly index: number }>;
  readonly polled: Set<number>;
  /** The highest offset polled, and the operation that polled it. */
  highestPolled: { readonly offset: number; readonly index: number } | undefined;
}

export function checkLog(history: History, indices: readonly number[]): Anomaly | undefined {
  const logs = new Map<string, Log>();
  const logOf = (key: string): Log =>
    getOrInsert(logs, key, () => ({
      entries: new Map(),
      offsets: new Map(),
      polled: new Set(),
      highestPolled: undefined,
    }));
  const senders = indexSenders(history, indices);
  /** The last offset that each process polled, by key. */
  const positions = new Map<string, Map<string, { readonly offset: number; readonly index: number }>>();
  for (const index of indices) {
    const { kind, process, input, output, status } = history[index] as Operation;
    if (kind === "assign") {
      const assignedKeys = new Set((Array.isArray(input) ? (input as readonly JsonValue[]) : []).map(String));
      positions.set(process, new Map([...(positions.get(process) ?? [])].filter(([key]) => assignedKeys.has(key))));
    }
    if (kind !== "log" || status !== "ok") continue;
    const clientOffsets = getOrInsert(positions, process, () => new Map());
    for (const { key, message, offset, isPoll } of entriesOf(output)) {
      const log = logOf(key);
      const anomaly =
        recordEntry(log, { key, message, offset, index }) ??
        (isPoll ? checkPolledMessage(senders, history, { key, message, index }) : undefined);
      if (anomaly) return anomaly;
      if (!isPoll) continue;
      const previous = clientOffsets.get(key);
      if (previous !== undefined && previous.offset >= offset) {
        const explanation = `Operation ${index + 1} polled offset ${offset} of ${key}, although the same client had already polled offset ${previous.offset} (operation ${previous.index + 1}).`;
        return wrongContentAnomaly([previous.index, index], explanation);
      }
      clientOffsets.set(key, { offset, index });
      log.polled.add(offset);
      if (log.highestPolled === undefined || offset > log.highestPolled.offset) log.highestPolled = { offset, index };
    }
  }
  return findLostMessage(logs, history);
}

interface LogRecord {
  readonly key: string;
  readonly message: JsonValue;
  readonly offset: number;
  readonly isPoll: boolean;
}

function entriesOf(output: JsonValue | undefined): readonly LogRecord[] {
  return (Array.isArray(output) ? (output as readonly JsonValue[]) : []).flatMap((step): readonly LogRecord[] => {
    const [name, argument = null, message = null, offset] = step as readonly JsonValue[];
    if (name === "send")
      return typeof offset === "number" ? [{ key: String(argument), message, offset, isPoll: false }] : [];
    return ((argument ?? []) as readonly (readonly [JsonValue, readonly (readonly [number, JsonValue])[]])[]).flatMap(
      ([key, messages]) =>
        messages.map(([at, polledMessage]): LogRecord => ({
          key: String(key),
          message: polledMessage,
          offset: at,
          isPoll: true,
        })),
    );
  });
}

/** Maps each key and message to the operation that sent it, preferring one that did not fail. */
function indexSenders(history: History, indices: readonly number[]): ReadonlyMap<string, number> {
  const senders = new Map<string, number>();
  for (const index of indices) {
    const { kind, input, status } = history[index] as Operation;
    if (kind !== "log" || !Array.isArray(input)) continue;
    for (const step of input as readonly JsonValue[]) {
      const [name, key = null, message = null] = step as readonly JsonValue[];
      if (name !== "send") continue;
      const id = `${String(key)}@${valueKey(message)}`;
      if (!senders.has(id) || status !== "fail") senders.set(id, index);
    }
  }
  return senders;
}

function checkPolledMessage(
  senders: ReadonlyMap<string, number>,
  history: History,
  { key, message, index }: { readonly key: string; readonly message: JsonValue; readonly index: number },
): Anomaly | undefined {
  const sender = senders.get(`${key}@${valueKey(message)}`);
  const explanation = `Operation ${index + 1} polled ${JSON.stringify(message)} from ${key}, which`;
  if (sender === undefined) return wrongContentAnomaly([index], `${explanation} nobody sent.`);
  return history[sender]?.status === "fail"
    ? wrongContentAnomaly([sender, index], `${explanation} only a failed operation would have sent.`)
    : undefined;
}

/** Records an entry. Returns an anomaly if its offset has another message, or its message has another offset. */
function recordEntry(
  { entries, offsets }: Log,
  { key, message, offset, index }: Omit<LogRecord, "isPoll"> & { readonly index: number },
): Anomaly | undefined {
  const existing = entries.get(offset);
  if (existing && valueKey(existing.message) !== valueKey(message)) {
    const existingText = JSON.stringify(existing.message);
    const other = JSON.stringify(message);
    const explanation = `Offset ${offset} of ${key} holds ${existingText} by operation ${existing.index + 1} and ${other} by operation ${index + 1}.`;
    return wrongContentAnomaly([existing.index, index], explanation);
  }
  const other = offsets.get(valueKey(message));
  if (other && other.offset !== offset) {
    const explanation = `${JSON.stringify(message)} is in ${key} twice: at offset ${other.offset} by operation ${other.index + 1}, and at offset ${offset} by operation ${index + 1}.`;
    return wrongContentAnomaly([other.index, index], explanation);
  }
  if (!existing) entries.set(offset, { message, index });
  if (!other) offsets.set(valueKey(message), { offset, index });
  return undefined;
}

/** Finds an acknowledged message that was never polled, although a later offset was. */
function findLostMessage(logs: ReadonlyMap<string, Log>, history: History): Anomaly | undefined {
  for (const [key, { entries, polled, highestPolled }] of logs) {
    if (highestPolled === undefined) continue;
    for (const [offset, { message, index }] of entries) {
      if (polled.has(offset) || offset > highestPolled.offset || history[index]?.status !== "ok") continue;
      const explanation = `Operation ${index + 1} sent ${JSON.stringify(message)} to ${key} at offset ${offset}, but nobody polled it, although operation ${highestPolled.index + 1} polled offset ${highestPolled.offset}.`;
      return wrongContentAnomaly([index, highestPolled.index], explanation);
    }
  }
  return undefined;
}
