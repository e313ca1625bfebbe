// One rule for initial values, in every format and model. A declared value is binding. Otherwise objects start empty,
// unless early reads suggest another value. That is a guess, on which `guesses.ts` lets no verdict rest.
import { getOrInsert } from "#base/maps";
import { type History, type JsonValue, keyName, microOperationsOf, type Operation, responseTime } from "./history";
import { valueRead, valueWritten } from "./models/sources";
import {
  findSpecification,
  inferSpecification,
  type InitialValues,
  type Specification,
  valueKey,
  withInitialValues,
} from "./specification";

/** A read or an update of one key, by a plain operation or by a step of a transaction. */
interface Access {
  readonly operation: Operation;
  readonly key: string;
  readonly value: JsonValue;
  /** When the access is taken to happen. A transaction reads when it begins, and writes when it commits. */
  readonly time: number;
}

interface Accesses {
  readonly reads: readonly Access[];
  readonly updates: readonly Access[];
  /** Whether some updates extend a value instead of replacing it. */
  readonly accumulates: boolean;
}

function accessesOf(history: History): Accesses {
  const reads: Access[] = [];
  const updates: Access[] = [];
  let accumulates = false;
  for (const operation of history) {
    const { kind, object, input, invoked, status } = operation;
    const end = responseTime(operation);
    if (kind === "txn") {
      for (const step of microOperationsOf(operation)) {
        accumulates ||= step.kind === "append";
        const access = {
          operation,
          key: keyName(step.key),
          value: step.value,
          time: step.kind === "r" ? invoked : end,
        };
        if (step.kind !== "r") updates.push(access);
        else if (status === "ok") reads.push(access);
      }
      continue;
    }
    const isExtension = kind === "append" || kind === "add";
    accumulates ||= isExtension;
    const read = valueRead(operation);
    const written = isExtension ? input : valueWritten(operation);
    if (read !== undefined) reads.push({ operation, key: object, value: read, time: end });
    if (written !== undefined) updates.push({ operation, key: object, value: written, time: invoked });
  }
  return { reads, updates, accumulates };
}

/** Returns the earliest time in each group of accesses. */
function earliest(
  accesses: readonly Access[],
  groupOf: (access: Access) => string,
  timeOf: (access: Access) => number,
): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  for (const access of accesses) {
    const group = groupOf(access);
    if (timeOf(access) < (times.get(group) ?? Infinity)) times.set(group, timeOf(access));
  }
  return times;
}

const keyAndValue = ({ key, value }: Access): string => `${key}@${valueKey(value)}`;

/** Returns the reads that finished before any write of their value began. */
function unexplainedReads(reads: readonly Access[], updates: readonly Access[]): readonly Access[] {
  const firstWrites = earliest(updates, keyAndValue, ({ operation }) => operation.invoked);
  return reads.filter((read) => responseTime(read.operation) < (firstWrites.get(keyAndValue(read)) ?? Infinity));
}

function firstValues(reads: readonly Access[]): Map<string, JsonValue> {
  const values = new Map<string, JsonValue>();
  for (const { key, value } of reads.toSorted((a, b) => a.time - b.time)) if (!values.has(key)) values.set(key, value);
  return values;
}

/** Returns 0 or "" if the store evidently returns it in place of null. */
function guessZeroValue({ reads, updates }: Accesses): JsonValue | undefined {
  if (reads.some(({ value }) => value === null)) return undefined;
  return [0, ""].find((zero) => {
    const writes = updates.filter(
      ({ value, operation }) => value === zero && operation.status !== "fail" && valueRead(operation) !== zero,
    );
    const zeroReads = reads.filter(({ value }) => value === zero);
    return unexplainedReads(zeroReads, writes).length > 0;
  });
}

/**
 * Guesses the initial values of a history that declares none. A key gets a value of its own if that value is read
 * before the key's first update, and no later update could have produced it. Lists and sets start empty.
 */
export function guessInitialValues(history: History): InitialValues {
  const accesses = accessesOf(history);
  const { reads, updates, accumulates } = accesses;
  const initial = guessZeroValue(accesses);
  const firstUpdates = earliest(
    updates,
    ({ key }) => key,
    ({ time }) => time,
  );
  const isEmpty = (value: JsonValue): boolean =>
    value === (initial ?? null) || (accumulates && (value === "" || typeof value === "object"));
  const candidates = new Map<string, Map<string, Access>>();
  for (const read of reads) {
    if (isEmpty(read.value) || read.time >= (firstUpdates.get(read.key) ?? Infinity)) continue;
    const byValue = getOrInsert(candidates, read.key, () => new Map<string, Access>());
    getOrInsert(byValue, valueKey(read.value), () => read);
  }
  if (candidates.size > 0) {
    for (const { key, value } of updates) {
      const byValue = candidates.get(key);
      byValue?.delete(valueKey(value));
      if (!accumulates || typeof value !== "string" || value === "") continue;
      for (const [id, read] of byValue ?? []) if (String(read.value).includes(value)) byValue?.delete(id);
    }
    // A key that was seen empty before its first update had no other value.
    for (const { key, value, time } of reads)
      if (isEmpty(value) && time < (firstUpdates.get(key) ?? Infinity)) candidates.delete(key);
  }
  const initials = firstValues([...candidates.values()].flatMap((byValue) => [...byValue.values()]));
  if (initial === undefined && initials.size === 0) return {};
  return { ...(initial !== undefined && { initial }), ...(initials.size > 0 && { initials }), origin: "guessed" };
}

/** For a store with unknown contents, takes each key's first read that no update can explain as its initial value. */
function valuesFirstRead(history: History): ReadonlyMap<string, JsonValue> {
  const { reads, updates, accumulates } = accessesOf(history);
  const firstUpdates = earliest(
    accumulates ? updates : [],
    ({ key }) => key,
    ({ operation }) => operation.invoked,
  );
  const early = reads.filter(({ key, operation }) => responseTime(operation) < (firstUpdates.get(key) ?? Infinity));
  // A transaction's lists always start empty, because `outside-writes.ts` removes their earlier contents.
  const registers = new Set(updates.filter(({ value }) => Array.isArray(value)).map(({ key }) => key));
  const isList = ({ operation, key, value }: Access): boolean =>
    operation.kind === "txn" && Array.isArray(value) && !registers.has(key);
  return firstValues(unexplainedReads(early, updates).filter((read) => !isList(read)));
}

/**
 * Returns the specification for a parsed history. `id` and `initial` are the user's choices, if any, and override the
 * file. The value "unknown" asks for a guess from the first reads.
 */
export function specificationFor(
  parsed: InitialValues & { readonly history: History },
  id?: Specification["id"],
  initial?: JsonValue,
): Specification {
  const { history } = parsed;
  const specification = findSpecification(id, history) ?? inferSpecification(history);
  if (initial === "unknown")
    return { ...withInitialValues(specification, { initials: valuesFirstRead(history) }), origin: "unknown" };
  if (initial !== undefined) return withInitialValues(specification, { initial, origin: "declared" });
  const guessesPermits = specification.id === "semaphore" && parsed.origin === undefined;
  return guessesPermits ? { ...specification, origin: "guessed" } : withInitialValues(specification, parsed);
}
