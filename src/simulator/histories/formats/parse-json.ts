// Reads JSON histories: an array, an object with an `operations` array, or a sequence of objects. There are three kinds
// of item:
// - Our own have `process`, `kind` and `invoked`, and optionally `object`, `input`, `output`, `returned` and `status`.
// An operation that returned without an `error` defaults to "ok". `initial`, next to the array, is the initial value.
// - Jepsen events have `process`, `type`, `f` and `value`.
// - Porcupine operations have Call and Return (see parse-calls.ts).
import { isObject, type JsonObject } from "#base/json";
import { upperFirst } from "#base/text";
import { type ParseResult, type RecordedEvent, errorAtLine, unknownFormat, withOmission } from "./events";
import { parseExactJson } from "./exact-json";
import {
  keyName,
  type OperationKind,
  operationKinds,
  findMalformedOperation,
  type Operation,
  type JsonValue,
} from "../history";
import { interpretEvents } from "./interpret";
import { incrementResultsCaveat } from "./counters";
import { isDelete, isIncrement } from "./operation-names";
import { scanJsonLines } from "./json-lines";
import {
  describeErrorInSuccess,
  errorFields,
  findRepeatedId,
  findUnknownEventField,
  findUnknownField,
  isBlank,
  keyFields,
} from "./omissions";
import { isCallRecord, parseCallRecords } from "./parse-calls";
import { parseEventType } from "./parse-edn";

/** The parsed items and their line numbers. */
interface JsonItems {
  readonly list: readonly unknown[];
  readonly lines: readonly number[];
  readonly initial?: JsonValue;
  readonly omission?: string | undefined;
}

export function parseJsonHistory(text: string): ParseResult {
  const items = /^\s*\{[^]*?\}\s*\n\{/.test(text) ? parseSequence(text) : parseDocument(text);
  if ("problem" in items) return items;
  const parsed = withOmission(parseItems(items), items.omission);
  const { initial } = items;
  return "problem" in parsed || initial === undefined ? parsed : { ...parsed, initial, origin: "declared" };
}

function parseItems(items: JsonItems): ParseResult {
  const { list, lines } = items;
  const [first] = list;
  if (isObject(first) && isEvent(first)) return parseEvents(items);
  if (isObject(first) && isCallRecord(first)) return parseCallRecords(list, lines);
  if (list.length > 0 && !list.some((item) => isObject(item) && ("process" in item || "kind" in item)))
    return errorAtLine(lines[0] ?? 1, unknownFormat.problem);
  const history: Operation[] = [];
  const ids = new Set<string>();
  let omission: string | undefined;
  for (const [index, item] of list.entries()) {
    const operation = parseOperation(item);
    if (typeof operation === "string") return errorAtLine(lines[index] ?? 1, upperFirst(operation));
    history.push(operation);
    omission ??= findOmission(item as JsonObject, lines[index] ?? 1) ?? findRepeatedId(item, ids, lines[index] ?? 1);
  }
  if (history.length === 0) return { problem: "No operations found." };
  const problem = findMalformedOperation(history);
  if (problem !== undefined) return errorAtLine(lines[problem.index] ?? 1, problem.says);
  return withOmission({ history, lines, caveats: describeResults(list) }, omission);
}

const keyFieldOf = (data: JsonObject): string => keyFields.find((name) => !isBlank(data[name])) ?? "object";
const errorFieldOf = (data: JsonObject): string | undefined => errorFields.find((name) => data[name]);

const operationFields = ["process", "kind", "input", "output", "invoked", "returned", "status", "version", "final"];

function findOmission(data: JsonObject, line: number): string | undefined {
  const error = errorFieldOf(data);
  if (error !== undefined && data["status"] === "ok") return describeErrorInSuccess(error, line);
  return findUnknownField(data, [...operationFields, ...errorFields, keyFieldOf(data)], line);
}

/** Parses a sequence of objects, each starting on a new line. */
function parseSequence(text: string): JsonItems | { readonly problem: string; readonly line?: number } {
  const list: unknown[] = [];
  const lines: number[] = [];
  let line = 1;
  for (const part of text.split(/\n(?=\{)/)) {
    const data = parseExactJson(part);
    if (data === undefined || isDeeperThan(data, 100))
      return errorAtLine(line, "this is not JSON, as the maps before it are.");
    list.push(data);
    lines.push(line);
    line += part.split("\n").length;
  }
  return { list, lines };
}

function parseDocument(text: string): JsonItems | { readonly problem: string; readonly line?: number } {
  const scanned = scanJsonLines(text);
  if ("problem" in scanned) return scanned;
  // The scanner does not validate escape sequences.
  const data = parseExactJson(text);
  if (data === undefined) return { problem: "This is not JSON." };
  if (isDeeperThan(data, 100)) return { problem: "Its lists and maps are nested too deeply." };
  const list = isObject(data) ? (isEvent(data) ? [data] : data["operations"]) : data;
  if (!Array.isArray(list)) {
    return {
      problem: `${unknownFormat.problem} In JSON, a history is a list of operations, or a map with the list as "operations".`,
    };
  }
  const initial = isObject(data) ? data["initial"] : undefined;
  const omission =
    isObject(data) && !isEvent(data) ? findUnknownField(data, ["operations", "initial", "name"]) : undefined;
  return { list, lines: scanned.lines, omission, ...(initial === undefined ? {} : { initial: initial as JsonValue }) };
}

/** Whether an item is a Jepsen event. `f` is optional, because the transaction lists in papers omit it. */
const isEvent = (data: Readonly<Record<string, unknown>>): boolean =>
  "type" in data && ("f" in data || ("value" in data && !("kind" in data) && eventType(data["type"]) !== undefined));

const eventType = (type: unknown): RecordedEvent["type"] | undefined =>
  parseEventType(typeof type === "string" ? type.replace(/^:/, "").toLowerCase() : undefined);

function parseEvents({ list, lines }: JsonItems): ParseResult {
  const events: RecordedEvent[] = [];
  const ids = new Set<string>();
  for (const [index, item] of list.entries()) {
    const line = lines[index] ?? 1;
    if (!isObject(item)) return errorAtLine(line, "Every event must be a map.");
    const { process, type, f, [keyFieldOf(item)]: key, value, time, final, "final?": isFinal, ...extra } = item;
    const parsedType = eventType(type);
    if (parsedType === undefined) return errorAtLine(line, "The type of an event is invoke, ok, fail or info.");
    if (!isName(process)) return errorAtLine(line, "An event has a process, a number or a text.");
    events.push({
      line,
      process: keyName(process),
      hasName: typeof process === "string" && !/^\d+$/.test(process),
      type: parsedType,
      f: typeof f === "string" ? f.replace(/^:/, "") : "",
      key: key === null ? undefined : (key as JsonValue | undefined),
      value: (value ?? null) as JsonValue,
      time: typeof time === "number" ? time : undefined,
      ...(isFinal === true || final === true ? { isFinal: true } : {}),
      omission: findUnknownEventField({ type: parsedType, line }, extra, "index" in item, ids),
    });
  }
  return interpretEvents(events);
}

const isName = (data: unknown): data is string | number => typeof data === "string" || typeof data === "number";

/** Whether data is nested more than `levels` deep, which could overflow the stack later. */
function isDeeperThan(data: unknown, levels: number): boolean {
  if (typeof data !== "object" || data === null) return false;
  return levels === 0 || Object.values(data).some((item) => isDeeperThan(item, levels - 1));
}

function parseKind(name: unknown): OperationKind | undefined {
  if (typeof name !== "string") return undefined;
  return isDelete(name) ? "write" : isIncrement(name) ? "add" : operationKinds.find((kind) => kind === name);
}

/** Returns caveats on the results that the parser dropped or interpreted. */
function describeResults(list: readonly unknown[]): readonly string[] {
  const returnsValues = (matches: (kind: string) => boolean): boolean =>
    list.some((item) => isObject(item) && matches(String(item["kind"])) && (item["output"] ?? null) !== null);
  return [
    ...(returnsValues(isDelete) ? ["The values that deletes returned were not checked."] : []),
    ...(returnsValues((kind) => kind === "add")
      ? ['The values that additions returned were not checked. If they are the new total, use the kind "incr".']
      : []),
    ...(returnsValues(isIncrement) ? [incrementResultsCaveat] : []),
  ];
}

function parseOperation(data: unknown): Operation | string {
  if (!isObject(data)) return "every operation must be a map.";
  const { process, [keyFieldOf(data)]: object, kind, input, output, invoked, returned, status, version, final } = data;
  if (!isName(process)) return "its process is neither a text nor a number.";
  if (object !== undefined && !isName(object)) return "its object is neither a text nor a number.";
  const parsedKind = parseKind(kind);
  if (parsedKind === undefined) return `its kind is none of ${operationKinds.join(", ")}, delete, incr.`;
  const deletes = isDelete(String(kind));
  const increments = isIncrement(String(kind));
  // Only an increment's result has a known meaning.
  const hasOutput = output !== undefined && !deletes && kind !== "add";
  if (typeof invoked !== "number") return "it has no time of call (invoked).";
  if (typeof (returned ?? 0) !== "number") return "its time of response (returned) is no number.";
  if (status !== undefined && status !== "ok" && status !== "fail" && status !== "info") {
    return "its status is none of ok, fail, info.";
  }
  const response = typeof returned === "number" ? { returned } : {};
  return {
    process: String(process),
    object: object === undefined ? "" : String(object),
    kind: parsedKind,
    input: (deletes ? null : (input ?? (increments ? 1 : null))) as JsonValue,
    ...(hasOutput && { output: output as JsonValue }),
    invoked,
    ...response,
    status: status ?? (typeof returned === "number" && errorFieldOf(data) === undefined ? "ok" : "info"),
    ...(typeof version === "number" ? { version } : {}),
    ...(final === true ? { final } : {}),
  };
}
