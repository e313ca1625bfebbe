// Interprets recorded events in any notation: identifies the clients, orders the events, maps names to operations and
// finds the keys. Every assumption and omission is reported as a caveat.
import { type InterpretedEvent, pairEvents, type ParseResult, type RecordedEvent, errorAtLine } from "./events";
import type { History, OperationKind, Operation, JsonValue } from "../history";
import { hasKeyedValues, eventValue } from "./keys";
import { interpretEvent } from "./interpret-event";
import { interpretCounters } from "./counters";
import { isIncrement, isKnownOperation, inferOperationKind, unknownOperationMessage } from "./operation-names";
import { withMissingCalls } from "./quoted-transactions";
import { withoutVersions } from "./versioned-reads";

export function interpretEvents(recorded: readonly RecordedEvent[]): ParseResult {
  const { events, caveat: nemesisCaveat } = withoutNemesis(recorded);
  const completed = withMissingCalls(events);
  const { ordered, caveat: orderCaveat } = sortChronologically(completed ?? events);
  const interpreter = createInterpreter(ordered);
  if ("problem" in interpreter) return interpreter;
  const paired = pairEvents(ordered, interpreter.interpret, orderCaveat === undefined);
  if ("problem" in paired) return paired;
  const { history, caveat: versionCaveat } = withoutVersions(withOwners(paired.history));
  const caveats = [nemesisCaveat, orderCaveat, ...interpreter.caveats, versionCaveat].filter(
    (caveat) => caveat !== undefined,
  );
  const { initial } = interpreter;
  const omission = events.find((event) => event.omission !== undefined)?.omission;
  return {
    ...paired,
    history,
    ...(initial !== undefined && { initial, origin: "guessed" }),
    ...(orderCaveat === undefined && { timesArePositions: true }),
    ...(completed && { lacksCalls: true }),
    ...(omission !== undefined && { omission }),
    caveats,
  };
}

/** Fills in a lock operation's missing owner from other operations of the same process. */
function withOwners(history: History): History {
  if (history[0]?.kind !== "acquire" && history[0]?.kind !== "release") return history;
  const names = new Map(history.filter(({ input }) => input !== null).map(({ process, input }) => [process, input]));
  return names.size === 0
    ? history
    : history.map((operation): Operation => ({
        ...operation,
        input: operation.input ?? names.get(operation.process) ?? null,
      }));
}

/** Removes nemesis events: those of a process called nemesis, or of a named one that never acts as a client. */
function withoutNemesis(recorded: readonly RecordedEvent[]): {
  readonly events: readonly RecordedEvent[];
  readonly caveat: string | undefined;
} {
  const nemeses = new Set<string>();
  const clients = new Set<string>();
  for (const { process, hasName, f, type } of recorded) {
    if (!hasName || clients.has(process)) continue;
    if (!/^:?nemesis$/.test(process) && isKnownOperation(f) && type !== "info") clients.add(process);
    else nemeses.add(process);
  }
  for (const client of clients) nemeses.delete(client);
  if (nemeses.size === 0) return { events: recorded, caveat: undefined };
  const events = recorded.filter(({ process, hasName }) => !(hasName && nemeses.has(process)));
  const count = recorded.length - events.length;
  const names = [...nemeses]
    .map((name) => name.replace(/^:/, ""))
    .slice(0, 3)
    .join(", ");
  return {
    events,
    caveat: `${count === 1 ? "One line" : `${count.toLocaleString("en")} lines`} of ${names} ignored, because they are not client operations.`,
  };
}

/**
 * Sorts by timestamp if the lines cannot be chronological, as when several clients' logs were concatenated. The
 * evidence is an event that predates the invocation of an operation completed on an earlier line.
 */
function sortChronologically(events: readonly RecordedEvent[]): {
  readonly ordered: readonly RecordedEvent[];
  readonly caveat: string | undefined;
} {
  const invocationTimes = new Map<string, number>();
  let latest = -Infinity;
  let isOutOfOrder = false;
  for (const { process, type, time } of events) {
    if (time === undefined) return { ordered: events, caveat: undefined };
    isOutOfOrder ||= time < latest;
    if (type === "invoke") invocationTimes.set(process, time);
    else latest = Math.max(latest, invocationTimes.get(process) ?? -Infinity);
  }
  if (!isOutOfOrder) return { ordered: events, caveat: undefined };
  const ordered = events.toSorted((a, b) => (a.time ?? 0) - (b.time ?? 0));
  return { ordered, caveat: "The lines are not in chronological order, so the operations were sorted by time." };
}

interface Interpreter {
  readonly interpret: (event: RecordedEvent) => InterpretedEvent;
  readonly caveats: readonly string[];
  /** The initial value, if the interpretation implies one. */
  readonly initial?: number;
}

function createInterpreter(
  events: readonly RecordedEvent[],
): Interpreter | { readonly problem: string; readonly line?: number } {
  const keyed = hasKeyedValues(events, ({ f, value }) => inferOperationKind(f, value));
  const valueOf: ValueOfEvent = (event) => eventValue(event, keyed);
  const kinds = new Map<string, OperationKind>();
  for (const event of events) {
    const { f, type, line } = event;
    if (kinds.has(f) || (type !== "invoke" && f !== "")) continue;
    const kind = inferOperationKind(f, valueOf(event));
    if (kind === undefined) return errorAtLine(line, unknownOperationMessage(f));
    kinds.set(f, kind);
  }
  const keyless = keyed ? events.find((event) => isKeyless(event, kinds.get(event.f))) : undefined;
  if (keyless) return errorAtLine(keyless.line, "the calls name a key with each value, and this response has no key.");
  const shape = { keyed, versioned: isVersioned(events, kinds, valueOf) };
  const interpret = (event: RecordedEvent): InterpretedEvent =>
    interpretEvent(event, kinds.get(event.f) ?? inferOperationKind(event.f, valueOf(event)) ?? "read", shape);
  const counters = [...kinds.keys()].some(isIncrement) ? interpretCounters(events, valueOf) : undefined;
  if (counters) return { ...counters, interpret: (event) => counters.refine(event, interpret(event)) };
  if (!isSet(events, kinds, valueOf)) return { interpret, caveats: [] };
  return {
    caveats: ["These reads return sets of what was written: each write was taken to add to a set."],
    interpret: (event) => {
      const interpreted = interpret(event);
      return interpreted.kind === "write" ? { ...interpreted, kind: "add" } : interpreted;
    },
  };
}

/** Whether a read in a keyed history returned a list that is not a [key, value] pair. */
const isKeyless = ({ type, value }: RecordedEvent, kind: OperationKind | undefined): boolean =>
  type === "ok" && kind === "read" && Array.isArray(value) && value.length !== 2;

/** Returns an event's value without its key. */
type ValueOfEvent = (event: RecordedEvent) => JsonValue;

/** Whether values are [version, value] pairs: `[nil 3]` in the invocation and `[1 3]` in the response. */
function isVersioned(
  events: readonly RecordedEvent[],
  kinds: ReadonlyMap<string, OperationKind>,
  valueOf: ValueOfEvent,
): boolean {
  if (![...kinds.values()].every((kind) => kind === "read" || kind === "write" || kind === "cas")) return false;
  const hasEmptyVersion = (value: JsonValue): boolean =>
    Array.isArray(value) && value.length === 2 && value[0] === null;
  if (events.some((event) => event.type === "invoke" && !hasEmptyVersion(valueOf(event)))) return false;
  return events.some((event) => {
    const value = valueOf(event);
    return event.type === "ok" && Array.isArray(value) && typeof value[0] === "number";
  });
}

/** Whether writes have single values and reads return lists of them, which makes the object a set. */
function isSet(
  events: readonly RecordedEvent[],
  kinds: ReadonlyMap<string, OperationKind>,
  valueOf: ValueOfEvent,
): boolean {
  if (![...kinds.values()].every((kind) => kind === "read" || kind === "write")) return false;
  const isRead = ({ f, type }: RecordedEvent): boolean => type === "ok" && kinds.get(f) === "read";
  const isList = (value: JsonValue): boolean => value === null || Array.isArray(value);
  if (events.some((event) => isRead(event) && !isList(valueOf(event)))) return false;
  const reads = events
    .filter(isRead)
    .map(valueOf)
    .filter((value) => value !== null);
  if (reads.length === 0) return false;
  const written = new Set(
    events.filter(({ f }) => kinds.get(f) === "write").map((event) => JSON.stringify(valueOf(event))),
  );
  // If many values were written but every read has exactly two, these are [version, value] pairs.
  if (written.size > 2 && reads.every((value) => (value as readonly JsonValue[]).length === 2)) return false;
  return (
    ![...written].some((value) => value.startsWith("[")) &&
    reads.flat().every((value: JsonValue) => written.has(JSON.stringify(value)))
  );
}
