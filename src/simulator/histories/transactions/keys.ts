// Indexes transactions by key: the writer of each value, the reads, and the order of appends. There may be millions of
// steps, so each key reuses one record for the current transaction's own reads and writes.
import { type History, keyName, parseMicroOperationKind, stepsOf, type Operation, type JsonValue } from "../history";
import { initialValueOf, type Specification, valueKey } from "../specification";

/** A read by a committed transaction. */
export interface CommittedRead {
  readonly index: number;
  /** The value read. For a list, `length` excludes the transaction's own earlier appends. */
  readonly value: JsonValue;
  readonly length: number;
  /** Whether the transaction later writes this key. */
  writesLater: boolean;
  /** Whether the value is, or the list contains, something that this transaction only writes later. */
  seesFutureWrite: boolean;
}

export interface KeyAccesses {
  readonly name: string;
  /** Whether writes append to a list instead of replacing the value. */
  isList: boolean;
  /** The writer of each value, or -1 if there are several. */
  readonly writers: Map<JsonValue, number>;
  /** Whether some value has several writers that may have committed, or is both written and the initial value. */
  isAmbiguous: boolean;
  /** A register's value before its first write. */
  readonly initial: JsonValue;
  /** Values that their own transaction superseded, which no other may see as the latest, each with its successor. */
  readonly intermediate: Map<JsonValue, JsonValue>;
  /** The longest list read, which reveals the order of appends. */
  order: readonly JsonValue[];
  /** The transaction that read `order`. */
  reader: number;
  readonly reads: CommittedRead[];
  readonly local: LocalAccesses;
}

/** The current transaction's own reads and writes of a key. */
interface LocalAccesses {
  transaction: number;
  firstRead: CommittedRead | undefined;
  /** The latest value written, if any. */
  lastWritten: JsonValue | undefined;
  readonly appended: JsonValue[];
}

export interface KeyIndex {
  readonly keys: readonly KeyAccesses[];
  /** A read that contradicts its own transaction's earlier reads or writes. */
  readonly inconsistent: { readonly index: number; readonly key: string } | undefined;
}

/** Normalises a value for use as a Map key. */
export const toMapKey = (value: JsonValue): JsonValue =>
  typeof value === "object" && value !== null ? valueKey(value) : value;

const none: readonly JsonValue[] = [];
export const asList = (value: JsonValue): readonly JsonValue[] =>
  Array.isArray(value) ? (value as readonly JsonValue[]) : none;

export function* indexKeys(history: History, specification: Specification): Generator<number, KeyIndex, void> {
  const keys: KeyAccesses[] = [];
  const keysByName: Map<JsonValue, KeyAccesses> = new Map();
  const keyOf = (value: JsonValue): KeyAccesses => {
    const existing = keysByName.get(toMapKey(value));
    if (existing !== undefined) return existing;
    const key: KeyAccesses = {
      name: keyName(value),
      isList: false,
      writers: new Map(),
      isAmbiguous: false,
      initial: initialValueOf(specification, keyName(value)),
      intermediate: new Map(),
      order: none,
      reader: -1,
      reads: [],
      local: { transaction: -1, firstRead: undefined, lastWritten: undefined, appended: [] },
    };
    keysByName.set(toMapKey(value), key);
    keys.push(key);
    return key;
  };
  let inconsistent: KeyIndex["inconsistent"];
  for (let index = 0; index < history.length; index++) {
    if (index % 1_000 === 999) yield index;
    const transaction = history[index] as Operation;
    const isCompleted = transaction.status === "ok";
    for (const step of stepsOf(transaction)) {
      const kind = parseMicroOperationKind(step[0]);
      const value = step[2] ?? null;
      if (kind === undefined || (kind === "r" && !isCompleted)) continue;
      const key = keyOf(step[1] ?? null);
      resetFor(key.local, index);
      if (kind !== "r") recordWrite(history, key, index, kind === "append", value);
      else if (!recordRead(key, index, value)) inconsistent ??= { index, key: key.name };
    }
  }
  for (const key of keys) if (!key.isList) classify(key);
  return { keys, inconsistent };
}

/** Finishes a key without appends. It is a list all the same if it is never written and its reads return lists. */
function classify(key: KeyAccesses): void {
  const { reads, writers, initial } = key;
  key.isList = writers.size === 0 && asList(initial).length === 0 && reads.some(({ value }) => Array.isArray(value));
  const initialId = toMapKey(initial);
  key.isAmbiguous ||= writers.has(initialId) && reads.some(({ value }) => toMapKey(value) === initialId);
}

function resetFor(local: LocalAccesses, transaction: number): void {
  if (local.transaction === transaction) return;
  local.transaction = transaction;
  local.firstRead = local.lastWritten = undefined;
  if (local.appended.length > 0) local.appended.length = 0;
}

function recordWrite(history: History, key: KeyAccesses, index: number, isAppend: boolean, value: JsonValue): void {
  const { local, writers } = key;
  const valueId = toMapKey(value);
  const before = writers.get(valueId);
  // A retry often writes the same value as the attempt that failed.
  if (before !== undefined && history[index]?.status === "fail") return;
  const hasRival = before !== undefined && history[before]?.status !== "fail" && (isAppend || before !== index);
  key.isAmbiguous ||= hasRival;
  writers.set(valueId, hasRival ? -1 : index);
  if (before !== undefined) key.intermediate.delete(valueId);
  if (local.lastWritten !== undefined && local.lastWritten !== valueId)
    key.intermediate.set(local.lastWritten, valueId);
  local.lastWritten = valueId;
  if (local.firstRead !== undefined) local.firstRead.writesLater = true;
  // The transaction's own reads are the last ones recorded.
  for (let at = key.reads.length - 1; local.firstRead !== undefined && at >= 0; at--) {
    const read = key.reads[at] as CommittedRead;
    if (read.index !== index) break;
    read.seesFutureWrite ||= isAppend
      ? asList(read.value).some((element) => toMapKey(element) === valueId)
      : toMapKey(read.value) === valueId;
  }
  if (!isAppend) return;
  key.isList = true;
  local.appended.push(valueId);
}

/** Records a read. Returns false if it contradicts the transaction's earlier reads or writes. */
function recordRead(key: KeyAccesses, index: number, value: JsonValue): boolean {
  const { local } = key;
  if (local.lastWritten !== undefined && local.appended.length === 0) {
    if (local.lastWritten === toMapKey(value)) return true;
    key.reads.push({ index, value, length: 0, writesLater: false, seesFutureWrite: false });
    return false;
  }
  const list = asList(value);
  let length = list.length;
  for (
    let at = local.appended.length - 1;
    at >= 0 && length > 0 && toMapKey(list[length - 1] ?? null) === local.appended[at];
    at--
  )
    length--;
  const endsWithOwnAppends = list.length - length === local.appended.length;
  const firstRead = local.firstRead;
  const agrees = endsWithOwnAppends && (firstRead === undefined || readsAgree(firstRead, value, length));
  if (list.length > key.order.length) {
    key.order = list;
    key.reader = index;
  }
  if (firstRead !== undefined && agrees && firstRead.value === value) return true;
  const read = { index, value, length, writesLater: false, seesFutureWrite: false };
  key.reads.push(read);
  local.firstRead ??= read;
  return agrees;
}

/** Whether two reads agree, ignoring the transaction's own appends. */
function readsAgree(
  { value: earlierValue, length: earlierLength }: CommittedRead,
  value: JsonValue,
  length: number,
): boolean {
  if (earlierValue === value) return true;
  if (!Array.isArray(earlierValue ?? none) || !Array.isArray(value ?? none))
    return toMapKey(earlierValue) === toMapKey(value);
  const earlierList = asList(earlierValue);
  const list = asList(value);
  if (earlierLength !== length) return false;
  for (let at = 0; at < length; at++)
    if (toMapKey(earlierList[at] ?? null) !== toMapKey(list[at] ?? null)) return false;
  return true;
}

/** Returns the transactions that appended an element that no read contains. */
export function unobservedAppenders({ order, writers }: KeyAccesses): readonly number[] {
  const observed = new Set(order.map(toMapKey));
  return [...new Set([...writers].filter(([value]) => !observed.has(value)).map(([, writer]) => writer))];
}
