// Maps recorded operation names to kinds.
import { type OperationKind, type JsonValue } from "../history";
import { isTransaction } from "./keys";

const kindByName: Readonly<Record<string, OperationKind>> = {
  read: "read",
  r: "read",
  get: "read",
  write: "write",
  w: "write",
  put: "write",
  set: "write",
  delete: "write",
  del: "write",
  remove: "write",
  cas: "cas",
  "compare-and-set": "cas",
  append: "append",
  txn: "txn",
  add: "add",
  broadcast: "add",
  inc: "add",
  incr: "add",
  incrby: "add",
  increment: "add",
  enqueue: "enqueue",
  dequeue: "dequeue",
  drain: "drain",
  transfer: "transfer",
  acquire: "acquire",
  release: "release",
  lock: "acquire",
  unlock: "release",
  generate: "generate",
  send: "log",
  poll: "log",
  assign: "assign",
  subscribe: "assign",
};
/** Other operations of log clients, which reset the consumer's position. */
const consumerResets = new Set(["crash", "debug-topic-partitions"]);
const deleteNames = new Set(["delete", "del", "remove"]);
const incrementNames = new Set(["inc", "incr", "incrby", "increment"]);
/** Well-known workloads that have no model here. */
const unsupported: Readonly<Record<string, string>> = { echo: "ask for an echo" };

const lookup = <T>(table: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined;

export const isDelete = (f: string): boolean => deleteNames.has(f);
export const isIncrement = (f: string): boolean => incrementNames.has(f);
export const isKnownOperation = (f: string): boolean => Object.hasOwn(kindByName, f);

/** Infers the kind from the value if it holds transaction or log steps, and otherwise from the name. */
export function inferOperationKind(f: string, value: JsonValue): OperationKind | undefined {
  if (isTransaction(value)) return "txn";
  return isLogCall(value) ? "log" : consumerResets.has(f) ? "assign" : lookup(kindByName, f);
}

export const parseLogStepKind = (name: JsonValue | undefined): "send" | "poll" | undefined =>
  name === "send" || name === ":send" ? "send" : name === "poll" || name === ":poll" ? "poll" : undefined;

const isLogCall = (value: JsonValue): boolean =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((step: JsonValue) => Array.isArray(step) && parseLogStepKind(step[0] as JsonValue) !== undefined);

export const unknownOperationMessage = (f: string): string =>
  Object.hasOwn(unsupported, f)
    ? `These operations (${f}) ${unsupported[f]}, which cannot be checked here.`
    : `An operation ${f === "" ? "without a name (:f)" : `“${f}”`} is none that is known here: read, write, cas, append, delete, txn, add, incr, ` +
      "enqueue, dequeue, transfer, acquire, release, generate, send, poll.";
