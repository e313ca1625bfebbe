// Defines a history: client operations with their invocation and response times, each identified by its index.
import { formatWith } from "#base/format-number";
import { objectOperationKinds, type JsonValue } from "#simulator/kernel/client-history";

export type { JsonValue } from "#simulator/kernel/client-history";

/** The operations on registers, followed by those on transactions, sets, counters, queues, banks, locks and logs. */
export const operationKinds = [
  ...objectOperationKinds,
  "txn",
  "add",
  "enqueue",
  "dequeue",
  "drain",
  "transfer",
  "acquire",
  "release",
  "generate",
  "log",
  "assign",
] as const;
export type OperationKind = (typeof operationKinds)[number];

export interface Operation {
  readonly process: string;
  /** The register or key. */
  readonly object: string;
  readonly kind: OperationKind;
  /**
   * The argument, by kind:
   * - write, append, add, enqueue: the value. read: null. cas: `[from, to]`.
   * - txn: the micro-operations, each `["r" | "w" | "append", key, value]`. transfer: `[[name, value], …]`.
   * - acquire, release: the owner's name, or null if the owner is the process.
   * - log: `["send", key, message]` and `["poll"]`. assign: the keys to poll from now on.
   */
  readonly input: JsonValue;
  /**
   * The result, by kind:
   * - read, dequeue: the value. drain: a list. txn: the micro-operations with the values read.
   * - cas: false if the value was not `from`. acquire: the fencing token, if any. add: the new total, if any.
   * - log: `["send", key, message, offset]` and `["poll", [[key, [[offset, message], …]], …]]`.
   */
  readonly output?: JsonValue;
  readonly invoked: number;
  /** Absent while pending. For "info", this is when the client gave up, and the effect may come later. */
  readonly returned?: number;
  /** "ok" took effect, "fail" certainly did not, and "info" is indeterminate. */
  readonly status: "ok" | "fail" | "info";
  /** The version that a write created or a read returned, if the store reports it. */
  readonly version?: number;
  /** Marks a read made after quiescence, the only kind that eventual consistency constrains. */
  readonly final?: true;
}

export type History = readonly Operation[];

/** Copies an operation into a fixed property order. Monomorphic objects are several times faster to access. */
export const withUniformShape = (operation: Operation): Operation => {
  const { process, object, kind, input, output, invoked, returned, status, version, final } = operation;
  return { process, object, kind, input, output, invoked, returned, status, version, final } as Operation;
};

/** Returns the latest time at which an operation can take effect, which is Infinity if it is indeterminate. */
export const responseTime = (operation: Operation): number =>
  operation.status === "ok" ? (operation.returned ?? Infinity) : Infinity;

/** Groups the operations that did not fail by process, in invocation order. */
export function groupByProcess(history: History): ReadonlyMap<string, readonly number[]> {
  const indices = invocationOrder(history).filter((index) => (history[index] as Operation).status !== "fail");
  return Map.groupBy(indices, (index) => (history[index] as Operation).process);
}

/** Returns all indices in invocation order, breaking ties by index. */
export function invocationOrder(history: History): readonly number[] {
  const order = history.map((_, index) => index);
  const inOrder = (index: number): boolean =>
    index === 0 || (history[index - 1] as Operation).invoked <= (history[index] as Operation).invoked;
  const sorted = order.every(inOrder);
  return sorted
    ? order
    : order.sort((a, b) => (history[a] as Operation).invoked - (history[b] as Operation).invoked || a - b);
}

/** Returns the first operation that makes the history malformed, with an explanation. */
export function findMalformedOperation(
  history: History,
): { readonly index: number; readonly says: string } | undefined {
  for (let index = 0; index < history.length; index++) {
    const says = describeDefect(history[index] as Operation);
    if (says !== undefined) return { index, says: `Operation ${index + 1} ${says}` };
  }
  return findOverlap(history);
}

function describeDefect({ kind, input, invoked, returned, status, output }: Operation): string | undefined {
  if (!Number.isFinite(invoked)) return "has no time of call.";
  if (status === "ok" && returned === undefined) return "succeeded but has no time of response.";
  if (returned !== undefined && !(returned >= invoked)) return "has its response before its call.";
  if (kind === "cas" && !(Array.isArray(input) && input.length === 2)) {
    return "is a compare-and-set and needs two values, what it expects and what it sets.";
  }
  return kind === "read" && status === "ok" && output === undefined ? "is a read that returned nothing." : undefined;
}

function findOverlap(history: History): { readonly index: number; readonly says: string } | undefined {
  const lastByProcess = new Map<string, number>();
  for (const index of invocationOrder(history)) {
    const operation = history[index] as Operation;
    const previous = lastByProcess.get(operation.process);
    if (previous !== undefined && ((history[previous] as Operation).returned ?? 0) > operation.invoked) {
      const says = `Process ${operation.process} calls operation ${index + 1} while its operation ${previous + 1} is still open.`;
      return { index, says };
    }
    if (operation.status === "ok") lastByProcess.set(operation.process, index);
  }
  return undefined;
}

/** Formats a time in the history's own unit, to the precision that it was recorded with. */
export const formatTime = (time: number): string => formatWith(time, { maximumFractionDigits: 9 });

/** Formats an operation: "A: write(x, 1)". */
export function formatOperation(operation: Operation): string {
  const { process, object, kind, input, output, status } = operation;
  const objectPrefix = object === "" ? "" : `${object}, `;
  const toJson = (value: JsonValue | undefined): string => JSON.stringify(value ?? null);
  const statusNote = status === "info" ? " (outcome unknown)" : status === "fail" ? " (failed)" : "";
  switch (kind) {
    case "read":
      return `${process}: read(${object}) = ${status === "ok" ? toJson(output) : "?"}${statusNote}`;
    case "write":
      return `${process}: write(${objectPrefix}${toJson(input)})${statusNote}`;
    case "add":
      return `${process}: add(${objectPrefix}${toJson(input)})${typeof output === "number" ? ` = ${output}` : ""}${statusNote}`;
    case "append":
    case "enqueue":
    case "transfer":
      return `${process}: ${kind}(${objectPrefix}${toJson(input)})${statusNote}`;
    case "dequeue":
    case "drain":
    case "generate":
      return `${process}: ${kind}(${object}) = ${status === "ok" ? toJson(output) : "?"}${statusNote}`;
    case "acquire":
    case "release": {
      const owner = typeof input === "string" && input !== process ? `${objectPrefix}${input}` : object;
      const token = typeof output === "number" ? ` = ${output}` : "";
      return `${process}: ${kind}(${owner})${token}${statusNote}`;
    }
    case "log":
      return `${process}: ${formatLogSteps(status === "ok" ? output : input)}${statusNote}`;
    case "assign":
      return `${process}: assign(${(Array.isArray(input) ? input : []).map(toJson).join(", ")})${statusNote}`;
    case "txn":
      return `${process}: ${formatTransaction(status === "ok" ? output : input, status === "ok")}${statusNote}`;
    case "cas": {
      const [from, to] = Array.isArray(input) ? input : [];
      return `${process}: cas(${objectPrefix}${toJson(from)}, ${toJson(to)})${output === false ? " = false" : ""}${statusNote}`;
    }
  }
}

interface MicroOperation {
  readonly kind: "r" | "w" | "append";
  readonly key: JsonValue;
  readonly value: JsonValue;
}

/** Parses a micro-operation's name, with or without Clojure's colon. */
export function parseMicroOperationKind(name: JsonValue | undefined): MicroOperation["kind"] | undefined {
  if (name === "r" || name === "append" || name === "w") return name;
  if (name === ":r" || name === "read" || name === ":read") return "r";
  if (name === ":append") return "append";
  return name === ":w" || name === "write" || name === ":write" ? "w" : undefined;
}

export const keyName = (key: JsonValue): string => (typeof key === "string" ? key : JSON.stringify(key));

/** Returns a transaction's unparsed steps, with the values read if it succeeded. */
export function stepsOf({ status, input, output }: Operation): readonly (readonly JsonValue[])[] {
  const steps = status === "ok" ? (output ?? input) : input;
  return Array.isArray(steps) ? steps : [];
}

export const microOperationsOf = (transaction: Operation): readonly MicroOperation[] =>
  stepsOf(transaction)
    .map(parseMicroOperation)
    .filter((step) => step !== undefined);

/** Parses one step of a transaction. */
export function parseMicroOperation(value: JsonValue): MicroOperation | undefined {
  if (!Array.isArray(value) || value.length < 2 || value.length > 3) return undefined;
  const [f, key, argument = null] = value as readonly JsonValue[];
  const kind = parseMicroOperationKind(f);
  return kind === undefined || key === undefined ? undefined : { kind, key, value: argument };
}

/** Formats a transaction: "append x 1, read y = [2]". `hasResults` says whether its reads' results are known. */
export function formatTransaction(value: JsonValue | undefined, hasResults: boolean): string {
  const parts = (Array.isArray(value) ? value : []).map((step: JsonValue) => {
    const micro = parseMicroOperation(step);
    if (micro === undefined) return "?";
    const key = keyName(micro.key);
    const formattedValue = JSON.stringify(micro.value);
    return micro.kind === "r"
      ? `read ${key}${hasResults ? ` = ${formattedValue}` : ""}`
      : `${micro.kind === "w" ? "write" : "append"} ${key} ${formattedValue}`;
  });
  return parts.length === 0 ? "an empty transaction" : parts.join(", ");
}

/** Formats log steps: "send 9 2 at offset 0, poll 9: 2". */
export function formatLogSteps(value: JsonValue | undefined): string {
  const steps = (Array.isArray(value) ? value : []).map((step: JsonValue) => {
    const [name, argument, message, offset] = Array.isArray(step) ? (step as readonly JsonValue[]) : [];
    if (name === "send") {
      const at = typeof offset === "number" ? ` at offset ${offset}` : "";
      return `send ${String(argument)} ${JSON.stringify(message)}${at}`;
    }
    const polled = (Array.isArray(argument) ? argument : []).map((entry: JsonValue) => {
      const [key, messages] = entry as readonly [JsonValue, readonly (readonly [number, JsonValue])[]];
      return `${String(key)}: ${messages.map(([, polledMessage]) => JSON.stringify(polledMessage)).join(" ")}`;
    });
    return polled.length === 0 ? "poll" : `poll ${polled.join("; ")}`;
  });
  return steps.join(", ");
}
