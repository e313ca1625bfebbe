// Pairs recorded invocations and responses into operations.
import { type History, type OperationKind, type Operation, withUniformShape, type JsonValue } from "../history";
import type { InitialValues } from "../specification";

/** An invocation or response as parsed, before it is interpreted. */
export interface RecordedEvent {
  readonly line: number;
  readonly process: string;
  /** Whether the process has a name instead of a number. It may then be a nemesis instead of a client. */
  readonly hasName: boolean;
  readonly type: "invoke" | "ok" | "fail" | "info";
  /** The operation's name, without Clojure's colon. */
  readonly f: string;
  /** Undefined unless the key is recorded separately from the value. */
  readonly key: JsonValue | undefined;
  readonly value: JsonValue;
  /** The timestamp in any unit, if there is one. */
  readonly time: number | undefined;
  /** Whether this is a final read, made after the system has quiesced. */
  readonly isFinal?: boolean;
  /** Describes a field of the event that was not understood. */
  readonly omission?: string | undefined;
}

/** The interpretation of an event. */
export interface InterpretedEvent {
  readonly kind: OperationKind;
  readonly object: string;
  /** The argument of an invocation, or the result of a successful response. */
  readonly value: JsonValue;
  readonly version?: number;
  readonly final?: true;
  /** For locks: the owner and the fencing token. */
  readonly owner?: string;
  readonly token?: number;
  /** For an increment's response, the counter's new value. */
  readonly total?: JsonValue;
}

export interface ParsedHistory extends InitialValues {
  readonly history: History;
  /** The line on which each operation starts. */
  readonly lines: readonly number[];
  /** Set if times are positions in the sequence of events, rather than recorded timestamps. */
  readonly timesArePositions?: true;
  /** Set if some transactions were recorded without their calls, so that their start is unknown. */
  readonly lacksCalls?: true;
  /** Why no verdict can be trusted: a part of the file that the parser could not take into account. */
  readonly omission?: string;
  /** One sentence for each assumption or omission that the parser made. */
  readonly caveats: readonly string[];
}
/** A parsed history, or an error with its line if that is known. */
export type ParseResult = ParsedHistory | { readonly problem: string; readonly line?: number };

/** Adds an omission, if there is one, to a history that has none yet. */
export const withOmission = <T extends ParseResult>(parsed: T, omission: string | undefined): T =>
  omission === undefined || "problem" in parsed ? parsed : { omission, ...parsed };

export const errorAtLine = (line: number, message: string): { readonly problem: string; readonly line: number } => ({
  problem: `Line ${line}: ${message}`,
  line,
});

export const unknownFormat = {
  problem:
    "Unknown format. Supported formats: EDN from Jepsen or Knossos, a log with lines such as " +
    "“INFO  jepsen.util - 0 :invoke :write 3”, JSON events, Porcupine calls and returns, and the JSON format of this extension.",
} as const;

const kindsWithResult: ReadonlySet<OperationKind> = new Set(["read", "txn", "dequeue", "drain", "generate", "log"]);

type MutableOperation = { -readonly [Field in keyof Operation]: Operation[Field] };

/**
 * Pairs each invocation with its process's next response. With `byPosition`, an event's position in the list is used as
 * its time, instead of its timestamp.
 */
export function pairEvents(
  events: readonly RecordedEvent[],
  interpret: (event: RecordedEvent) => InterpretedEvent,
  byPosition: boolean,
): Pick<ParsedHistory, "history" | "lines"> | { readonly problem: string; readonly line?: number } {
  const history: MutableOperation[] = [];
  const lines: number[] = [];
  const pending = new Map<string, number>();
  for (let position = 0; position < events.length; position++) {
    const event = events[position] as RecordedEvent;
    const { line, process, type } = event;
    const { kind, value, object, version, final, owner, token, total } = interpret(event);
    const time = byPosition ? position + 1 : (event.time ?? 0);
    const callIndex = pending.get(process);
    const call = callIndex === undefined ? undefined : history[callIndex];
    if (type === "invoke") {
      if (callIndex !== undefined) {
        return errorAtLine(
          line,
          `process ${process} starts a new call before its call on line ${lines[callIndex]} has returned.`,
        );
      }
      if (kind === "cas" && !isPair(value))
        return errorAtLine(line, "A cas needs two values, what it expects and what it sets.");
      pending.set(process, history.length);
      lines.push(line);
      const input = kind === "read" || kind === "generate" ? null : value;
      const operation: MutableOperation = withUniformShape({
        process,
        object,
        kind,
        input,
        invoked: time,
        status: "info",
      });
      if (final) operation.final = final;
      history.push(operation);
      continue;
    }
    // An "info" event without a pending invocation is only a log message.
    if (type === "info" && call === undefined) continue;
    if (callIndex === undefined || call === undefined) {
      return errorAtLine(line, `process ${process} gets a response without a call.`);
    }
    if (call.kind !== kind) {
      return errorAtLine(
        line,
        `the response is to a ${kind}, but the call on line ${lines[callIndex]} is a ${call.kind}.`,
      );
    }
    pending.delete(process);
    if (type === "ok" && kindsWithResult.has(kind)) call.output = value;
    if (type === "ok" && kind === "cas") call.output = true;
    if (type === "ok" && version !== undefined) call.version = version;
    if (final) call.final = final;
    if (owner !== undefined) call.input = owner;
    if (type === "ok" && kind === "acquire" && token !== undefined) call.output = token;
    if (type === "ok" && typeof total === "number") call.output = total;
    call.returned = time;
    call.status = type;
  }
  return history.length === 0 ? { problem: "No operations found." } : { history, lines };
}

const isPair = (value: JsonValue): value is readonly [JsonValue, JsonValue] =>
  Array.isArray(value) && value.length === 2;
