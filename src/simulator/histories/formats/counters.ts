// Interprets the events of counters: increments that return the new total, and tests that keep one counter per key and
// read several at once, as a map.
import { isObject } from "#base/json";
import { sum } from "#base/numbers";
import { keyName, type JsonValue } from "../history";
import { type InterpretedEvent, type RecordedEvent } from "./events";
import { inferOperationKind, isIncrement } from "./operation-names";
import { candidateAccessors } from "./versioned-reads";

export const incrementResultsCaveat = "Each increment was taken to return the new total, which was checked too.";

interface CounterReading {
  /** Corrects the generic interpretation of an event. */
  readonly refine: (event: RecordedEvent, generic: InterpretedEvent) => InterpretedEvent;
  readonly caveats: readonly string[];
  readonly initial?: number;
}

/** Returns how to read a history of increments, or undefined if their responses only echo their calls. */
export function interpretCounters(
  events: readonly RecordedEvent[],
  valueOf: (event: RecordedEvent) => JsonValue,
): CounterReading | undefined {
  const increments = events.filter(({ f }) => isIncrement(f));
  const reads = events.filter(({ f, type }) => type === "ok" && inferOperationKind(f, null) === "read");
  const maps = reads.map(({ value }) => asCounterMap(value));
  const keys = new Set(increments.flatMap(({ type, value }) => (type === "invoke" ? [counterName(value)] : [])));
  if (maps.every((map) => map !== undefined) && maps.some((map) => Object.keys(map).some((key) => keys.has(key))))
    return countersByKey(increments);
  const stamped = stampedCounter(events, increments, valueOf);
  if (stamped) return stamped;
  const amounts = new Map<string, JsonValue>();
  const returnsTotals = increments.some((event) => {
    if (event.type === "invoke") amounts.set(event.process, valueOf(event));
    return event.type === "ok" && typeof valueOf(event) === "number" && valueOf(event) !== amounts.get(event.process);
  });
  if (!returnsTotals) return undefined;
  // "inc" is also used for tests that return the previous value or the amount, whereas "incr" is Redis's command.
  if (!increments.every(({ f }) => f.startsWith("incr") && f !== "increment"))
    return {
      refine: (_, generic) => generic,
      caveats: ["The values that increments returned were not checked. If they are the new total, use the name incr."],
    };
  return {
    refine: (_, generic) => (generic.kind === "add" ? { ...generic, total: generic.value } : generic),
    caveats: [incrementResultsCaveat],
  };
}

/** Handles reads that return a timestamp or a version with the total, as a pair or a map. */
function stampedCounter(
  events: readonly RecordedEvent[],
  increments: readonly RecordedEvent[],
  valueOf: (event: RecordedEvent) => JsonValue,
): CounterReading | undefined {
  const reads = events.filter(({ f }) => inferOperationKind(f, null) === "read");
  // A read with an argument may ask for the total at an earlier time.
  if (reads.some((event) => event.type === "invoke" && valueOf(event) !== null)) return undefined;
  const results = reads.flatMap((event) => (event.type === "ok" && valueOf(event) !== null ? [valueOf(event)] : []));
  if (results.length === 0) return undefined;
  const numeric = candidateAccessors(results).filter((total) => results.every((one) => typeof total(one) === "number"));
  // If both halves of the pairs are numbers, the timestamp is the one that the increments cannot add up to.
  const amounts = increments.filter(({ type }) => type === "invoke").map(valueOf);
  const most = sum(amounts.map((amount) => (typeof amount === "number" ? Math.abs(amount) : 1)));
  const [total, rival] =
    numeric.length > 1 ? numeric.filter((each) => results.some((one) => Number(each(one)) <= most)) : numeric;
  if (!total || rival) return undefined;
  return {
    refine: (event, generic) =>
      generic.kind === "read" && event.type === "ok" ? { ...generic, value: total(valueOf(event)) ?? null } : generic,
    caveats: ["The reads return a timestamp or a version with each total. Only the values were checked."],
  };
}

/** An increment's argument is then its key, and it may return a map with that key's new total. */
function countersByKey(increments: readonly RecordedEvent[]): CounterReading {
  const totalOf = ({ value }: RecordedEvent): JsonValue => Object.values(asCounterMap(value) ?? {})[0] ?? null;
  const totals = increments.filter(({ type }) => type === "ok").map(totalOf);
  const startsAtZero = totals.includes(0);
  return {
    refine: (event, generic) =>
      generic.kind === "add"
        ? { kind: "add", object: counterName(event.value), value: 1, total: totalOf(event) }
        : { ...generic, object: "", value: asCounterMap(event.value) ?? null },
    caveats: [
      "The reads return maps, so each increment's argument was taken for a key, with one counter for each key.",
      ...(totals.some((total) => total !== null) ? [incrementResultsCaveat] : []),
      ...(startsAtZero ? ["An increment returned 0, so the first one was taken to create its counter at 0."] : []),
    ],
    ...(startsAtZero && { initial: -1 }),
  };
}

const counterName = (key: JsonValue): string => keyName(key).replace(/^:/, "");

/** Returns a JSON object, or an EDN map that was read as pairs, if each value is a number or null. */
function asCounterMap(value: JsonValue): Readonly<Record<string, JsonValue>> | undefined {
  const entries = isObject(value) ? Object.entries(value) : value;
  const isEntry = (entry: unknown): entry is readonly [JsonValue, number | null] =>
    Array.isArray(entry) && entry.length === 2 && (entry[1] === null || typeof entry[1] === "number");
  if (!Array.isArray(entries) || !entries.every(isEntry)) return undefined;
  return Object.fromEntries(entries.map(([key, total]) => [counterName(key), total]));
}
