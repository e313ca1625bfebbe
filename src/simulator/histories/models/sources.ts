// Computes the reads-from relation. It is unambiguous only if every value is written once.
import type { History, Operation, JsonValue } from "../history";
import { initialValueOf, type Specification, valueKey } from "../specification";

/** Where the value that a read returned came from. */
export type ReadSource =
  | { readonly type: "initial" }
  | { readonly type: "write"; readonly write: number }
  /** `failed` is a failed operation that tried to write the value. */
  | { readonly type: "nowhere"; readonly failed?: number }
  /** Several operations wrote the value. `initial` is true if it is also the initial value. */
  | { readonly type: "ambiguous"; readonly writes: readonly number[]; readonly initial: boolean };

/** Returns the value that an operation writes, or undefined if there is none or it depends on the state. */
export function valueWritten({ kind, input, output }: Operation): JsonValue | undefined {
  switch (kind) {
    case "write":
      return input;
    case "cas":
      return output === false ? undefined : (input as readonly JsonValue[])[1];
    default:
      return undefined;
  }
}

/** Returns the value that an operation observed, or undefined if it reveals none. */
export function valueRead({ kind, input, output, status }: Operation): JsonValue | undefined {
  if (status !== "ok") return undefined;
  if (kind === "read") return output;
  return kind === "cas" && output !== false ? (input as readonly JsonValue[])[0] : undefined;
}

/** Maps each read in `indices` to its source, considering only the writes in `indices`. */
export function computeReadsFrom(
  history: History,
  specification: Specification,
  indices: Iterable<number> = history.keys(),
): ReadonlyMap<number, ReadSource> {
  // With appends, null, "" and [] all denote the empty value.
  const hasAppends = specification.id === "key-value";
  const keyOf = (value: JsonValue): string => {
    const key = valueKey(value);
    return hasAppends && (key === "null" || key === "[]") ? '"' : key;
  };
  const initialKey = keyOf(specification.initial);
  const initialOf = (object: string): string =>
    specification.initials === undefined ? initialKey : keyOf(initialValueOf(specification, object));
  const writers = new Map<string, number[]>();
  const failed = new Map<string, number>();
  const selected = [...indices];
  for (const index of selected) {
    const operation = history[index] as Operation;
    const value = valueWritten(operation);
    if (value === undefined) continue;
    const key = `${operation.object}@${keyOf(value)}`;
    const existing = writers.get(key);
    if (operation.status === "fail") failed.set(key, index);
    else if (existing) existing.push(index);
    else writers.set(key, [index]);
  }
  const result = new Map<number, ReadSource>();
  for (const index of selected) {
    const operation = history[index] as Operation;
    const value = valueRead(operation);
    if (value === undefined) continue;
    const valueId = keyOf(value);
    const key = `${operation.object}@${valueId}`;
    const all = writers.get(key) ?? [];
    const writes = operation.kind === "cas" ? all.filter((write) => write !== index) : all;
    result.set(index, sourceOf(writes, valueId === initialOf(operation.object), failed.get(key)));
  }
  return result;
}

function sourceOf(writes: readonly number[], initial: boolean, failed: number | undefined): ReadSource {
  const [write] = writes;
  if (write === undefined) {
    if (initial) return { type: "initial" };
    return failed === undefined ? { type: "nowhere" } : { type: "nowhere", failed };
  }
  return writes.length === 1 && !initial ? { type: "write", write } : { type: "ambiguous", writes, initial };
}

/** Returns the first read of a value that was never written. */
export function firstUnwrittenRead(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
): { read: number; failed?: number } | undefined {
  const appends = history.filter(({ kind, status }) => kind === "append" && status !== "fail");
  const appended = new Set(appends.map(({ object }) => object));
  for (const [read, source] of sources) {
    if (source.type !== "nowhere" || appended.has((history[read] as Operation).object)) continue;
    return source.failed === undefined ? { read } : { read, failed: source.failed };
  }
  return undefined;
}
