// Parses the Porcupine operations of etcd's robustness tests. A single-key range is a read, and a transaction becomes
// its reads and writes. No model here has revisions, so a transaction's conditions are assumed to have been evaluated
// correctly. This check is therefore weaker than etcd's own, never stricter.
import { type Operation, type JsonValue, withUniformShape } from "../history";
import { findField } from "./json-fields";

const requestFields = ["txn", "range", "leasegrant", "leaserevoke", "defragment", "compact"];
export const isEtcdRequest = (input: unknown): boolean =>
  typeof findField(input, "type") === "string" && requestFields.some((field) => findField(input, field) !== undefined);

/**
 * Returns one operation for each key that a request touches. `earlier` supplies the keys that a revoked lease may
 * delete.
 */
export function etcdOperations(data: unknown, earlier: readonly Operation[]): readonly Operation[] | string {
  const input = findField(data, "input");
  const output = findField(data, "output");
  const invoked = findField(data, "call");
  const returned = findField(data, "return");
  if (typeof invoked !== "number") return "An operation has no time of its call.";
  const hasResult =
    typeof returned === "number" &&
    [undefined, ""].includes(findField(output, "error") as string | undefined) &&
    findField(output, "persisted") !== true;
  const client = String(findField(data, "clientid") ?? 0);
  const createOperation = (at: number, kind: "read" | "write", key: unknown, value: JsonValue): Operation =>
    withUniformShape({
      process: at === 0 ? client : `${client}.${at}`,
      object: String(key),
      kind,
      input: kind === "read" ? null : value,
      invoked,
      ...(kind === "read" && hasResult ? { output: value } : {}),
      ...(typeof returned === "number" ? { returned } : {}),
      status: hasResult ? "ok" : "info",
    });
  const range = findField(input, "range");
  if (isSingleKeyRange(range))
    return [
      createOperation(
        0,
        "read",
        findField(range, "start", "key"),
        hasResult ? firstValue(findField(output, "range")) : null,
      ),
    ];
  // Leases are not tracked, so any key seen so far may have been deleted.
  if (findField(input, "type") === "leaseRevoke") {
    return [...new Set(earlier.map(({ object }) => object))].map((key, at) => ({
      ...createOperation(at + 1, "write", key, null),
      status: "info" as const,
    }));
  }
  const txn = findField(input, "txn");
  const failed = findField(findField(output, "txn"), "failure") === true;
  const reportedBranch = failed ? "operationsonfailure" : "operationsonsuccess";
  // Without a result, either branch may have run.
  const branches = hasResult ? [reportedBranch] : ["operationsonsuccess", "operationsonfailure"];
  const steps = branches.flatMap((branch) => findField(txn, branch) ?? []);
  const results = findField(findField(output, "txn"), "results");
  return steps.flatMap((step: unknown, at): readonly Operation[] => {
    const type = String(findField(step, "type"));
    const payload = (name: string): unknown => findField(step, name) ?? step;
    if (type.startsWith("put"))
      return [
        createOperation(at, "write", findField(payload("put"), "key"), valueOrHash(findField(payload("put"), "value"))),
      ];
    if (type.startsWith("delete")) return [createOperation(at, "write", findField(payload("delete"), "key"), null)];
    const result: unknown = Array.isArray(results) ? results[at] : undefined;
    return isSingleKeyRange(payload("range"))
      ? [createOperation(at, "read", findField(payload("range"), "start", "key"), firstValue(result))]
      : [];
  });
}

/** Whether a range reads the current value of one key. */
const isSingleKeyRange = (range: unknown): boolean =>
  typeof findField(range, "start", "key") === "string" &&
  !findField(range, "end") &&
  !findField(range, "withprefix") &&
  !findField(range, "revision");

function firstValue(result: unknown): JsonValue {
  const entries = findField(result, "kvs");
  return Array.isArray(entries) && entries.length > 0 ? valueOrHash(findField(entries[0], "value")) : null;
}

/** Returns a value or, for a long value, its hash. */
const valueOrHash = (value: unknown): JsonValue =>
  typeof value === "string" ? value : ((findField(value, "value") ?? findField(value, "hash") ?? null) as JsonValue);
