// Parses Porcupine operations: JSON objects with ClientId, Input, Call, Output and Return. Input and Output are
// user-defined, so this recognises the usual field names, the opcodes of the key-value course labs (0 get, 1 put, 2
// append) and etcd's robustness tests (parse-etcd.ts). It also accepts flat objects with client, op, key, value, start
// and end.
import { isObject, type JsonObject } from "#base/json";
import { formatCount } from "#base/text";
import { type ParseResult, errorAtLine, withOmission } from "./events";
import {
  keyName,
  type History,
  type OperationKind,
  findMalformedOperation,
  type Operation,
  type JsonValue,
  withUniformShape,
} from "../history";
import { findField, normalizeFieldName } from "./json-fields";
import { findRepeatedId, findUnknownField, keyFields } from "./omissions";
import { etcdOperations, isEtcdRequest } from "./parse-etcd";

const startFields = ["call", "start", "starttime", "begin"];
const operationFields = ["op", "type", "kind", "f", "operation"];
const endFields = ["return", "end", "endtime", "finish"];
const clientFields = ["clientid", "client", "process", "worker", "thread"];
const valueFields = ["value", "val", "arg"];
const expectedFields = ["from", "expected", "old"];
const replacementFields = ["to", "new"];
const failureFields = ["error", "err", "unknown", "timeout"];
const successFields = ["ok", "success", "swapped"];
const statusFields = ["status", "outcome"];

const recordFields = [startFields, endFields, clientFields, "input", "output"].flat();
const requestFields = [operationFields, keyFields, valueFields, expectedFields, replacementFields].flat();
const responseFields = [valueFields, keyFields, failureFields, successFields, statusFields, "result"].flat();

export const isCallRecord = (data: JsonObject): boolean =>
  findField(data, ...startFields) !== undefined && findField(data, "input", ...operationFields) !== undefined;

export function parseCallRecords(list: readonly unknown[], lines: readonly number[]): ParseResult {
  const history: Operation[] = [];
  const lineOf: number[] = [];
  const recordIds = new Set<string>();
  const requestIds = new Set<string>();
  let omittedCount = 0;
  let omission: string | undefined;
  for (const [index, data] of list.entries()) {
    const line = lines[index] ?? 1;
    const isEtcd = isEtcdRequest(findField(data, "input"));
    const operations = isEtcd ? etcdOperations(data, history) : parseRecord(data);
    if (!isEtcd)
      omission ??=
        findOmission(data, line) ??
        findRepeatedId(data, recordIds, line) ??
        findRepeatedId(findField(data, "input"), requestIds, line);
    if (typeof operations === "string") return errorAtLine(line, operations);
    if (operations.length === 0) omittedCount++;
    for (const operation of operations) {
      history.push(operation);
      lineOf.push(line);
    }
  }
  if (history.length === 0) return { problem: "This history has no operations that can be checked." };
  const { clients: assigned, caveat } = assignClients(history);
  const problem = findMalformedOperation(assigned);
  if (problem !== undefined) return errorAtLine(lineOf[problem.index] ?? 1, problem.says);
  const omissionCaveat = `${formatCount(omittedCount, "operation")} left out: only reads and writes of a single key's current value are checked.`;
  const caveats = [...(omittedCount === 0 ? [] : [omissionCaveat]), ...(caveat === undefined ? [] : [caveat])];
  return withOmission({ history: assigned, lines: lineOf, caveats }, omission);
}

function findOmission(data: unknown, line: number): string | undefined {
  const unknownIn = (part: unknown, known: readonly string[]): string | undefined => {
    const names = isObject(part) ? Object.keys(part) : [];
    return findUnknownField(
      part,
      names.filter((name) => known.includes(normalizeFieldName(name))),
      line,
    );
  };
  const input = findField(data, "input");
  const own = isObject(input) ? recordFields : [...recordFields, ...requestFields, ...responseFields];
  return (
    unknownIn(data, own) ?? unknownIn(input, requestFields) ?? unknownIn(findField(data, "output"), responseFields)
  );
}

/**
 * Porcupine does not need ClientId, so it is often left at 0. If a single client's operations overlap, each gets a
 * client of its own.
 */
function assignClients(history: readonly Operation[]): { readonly clients: History; readonly caveat?: string } {
  const hasOneClient = history.every(({ process }) => process === history[0]?.process);
  if (!hasOneClient || findMalformedOperation(history) === undefined) return { clients: history };
  return {
    clients: history.map((operation, index): Operation => ({ ...operation, process: `${index + 1}` })),
    caveat: "The operations do not name their clients, so each was taken to have a client of its own.",
  };
}

const kinds: Readonly<Record<string, OperationKind>> = {
  0: "read",
  1: "write",
  2: "append",
  get: "read",
  read: "read",
  put: "write",
  write: "write",
  set: "write",
  append: "append",
  delete: "write",
  cas: "cas",
};
/** Values of an error field that mean success. */
const successValues: readonly unknown[] = [undefined, null, false, "", "OK", "ErrNoKey"];

function parseRecord(data: unknown): readonly Operation[] | string {
  const call = findField(data, ...startFields);
  const end = findField(data, ...endFields);
  const isFlat = !isObject(findField(data, "input"));
  const request = isFlat ? data : findField(data, "input");
  const response = isFlat ? (findField(data, "output") ?? data) : findField(data, "output");
  if (typeof call !== "number") return "An operation has no call time.";
  const name = String(findField(request, ...operationFields)).toLowerCase();
  const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined;
  if (kind === undefined)
    return `An input with the operation “${name}” is none that is known here: get, put, append, delete, cas.`;
  const value = (findField(request, ...valueFields) ?? null) as JsonValue;
  const pair = [
    findField(request, ...expectedFields) ?? null,
    findField(request, ...replacementFields) ?? value,
  ] as JsonValue;
  const returned = typeof end === "number" ? end : undefined;
  const hasNoError = !isIndeterminate(response, kind) && !(isFlat && isIndeterminate(data, kind));
  const isOk = returned !== undefined && hasNoError;
  const result =
    (isObject(response) ? (findField(response, "result") ?? findField(response, "value", "val")) : response) ?? null;
  if (kind === "read" && isObject(result)) return "What a get found is no single value.";
  const output =
    kind === "read"
      ? (result as JsonValue)
      : kind === "cas"
        ? findField(response, ...successFields) !== false
        : undefined;
  return [
    withUniformShape({
      process: String(findField(data, ...clientFields) ?? 0),
      object: keyName((findField(request, ...keyFields) ?? "") as JsonValue),
      kind,
      invoked: call,
      input: kind === "read" || name === "delete" ? null : kind === "cas" ? pair : value,
      ...(isOk && output !== undefined ? { output } : {}),
      ...(returned === undefined ? {} : { returned }),
      status: isOk ? "ok" : "info",
    }),
  ];
}

/** Whether a response or a flat object reports an error, after which the operation may or may not take effect. */
function isIndeterminate(data: unknown, kind: OperationKind): boolean {
  const status = findField(data, ...statusFields);
  if (failureFields.some((name) => !successValues.includes(findField(data, name)))) return true;
  const isFailed = kind !== "cas" && findField(data, "ok", "success") === false;
  return isFailed || (status !== undefined && !/^(?:ok|success|succeeded|done|200)$/i.test(String(status)));
}
