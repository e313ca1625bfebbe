// Searches for a serial execution in which every transaction reads what it recorded. A register's values do not reveal
// its write order, so an acyclic dependency graph alone does not prove serializability.
import { getOrInsert } from "#base/maps";
import { keyName, microOperationsOf, type History, type Operation, type JsonValue } from "../history";
import type { Schedule } from "../replay/transactions";
import { valueKey } from "../specification";
import type { KeyAccesses } from "./keys";

interface SerialOrderOptions {
  /** Whether the order must respect real time. */
  readonly respectRealTime: boolean;
  readonly committed: (index: number) => boolean;
  readonly keys: readonly KeyAccesses[];
}

/** "unknown" means that the search hit a limit. */
export type SerialOrderResult = Schedule | "none" | "unknown";

/** The number of candidates for the next transaction, and the step budget per transaction and at minimum. */
const windowMax = 64;
const stepsPerTransaction = 40;
const stepsMin = 20_000;

interface Step {
  readonly key: number;
  readonly write: boolean;
  readonly append: boolean;
  readonly value: JsonValue;
  readonly valueId: number;
}
interface Transaction {
  readonly index: number;
  readonly steps: readonly Step[];
  readonly invoked: number;
  readonly returned: number;
}

export function* searchSerialOrder(
  history: History,
  options: SerialOrderOptions,
): Generator<number, SerialOrderResult, void> {
  const transactions = transactionsOf(history, options);
  const store = new Store(transactions);
  const done = new Uint8Array(transactions.length);
  /** The backtracking stack: each executed transaction and how to undo it. */
  const trail: { readonly at: number; readonly undo: readonly Change[] }[] = [];
  let first = 0;
  let from = 0;
  let isTruncated = false;
  let steps = stepsMin + stepsPerTransaction * transactions.length;
  while (trail.length < transactions.length) {
    if (--steps < 0) return "unknown";
    if (steps % 10_000 === 0) yield trail.length;
    while (done[first] === 1) first++;
    const next = chooseNext(transactions, store, done, { first, from, respectRealTime: options.respectRealTime });
    isTruncated ||= next.isTruncated;
    if (next.at >= 0) {
      trail.push({ at: next.at, undo: store.run(transactions[next.at] as Transaction) });
      done[next.at] = 1;
      from = 0;
      continue;
    }
    const last = trail.pop();
    if (last === undefined) return isTruncated ? "unknown" : "none";
    store.undo(transactions[last.at] as Transaction, last.undo);
    done[last.at] = 0;
    first = Math.min(first, last.at);
    from = last.at + 1;
  }
  return trail.map(({ at }) => (transactions[at] as Transaction).index);
}

function transactionsOf(history: History, { committed, keys: accesses }: SerialOrderOptions): readonly Transaction[] {
  const lists = new Set(accesses.filter(({ isList }) => isList).map(({ name }) => name));
  const initials = new Map(accesses.map(({ name, isList, initial }) => [name, valueKey(isList ? null : initial)]));
  const keys = new Map<string, number>();
  const valueIds = new Map<string, number>([["", 0]]);
  const intern = (ids: Map<string, number>, text: string): number => getOrInsert(ids, text, () => ids.size);
  const stepsOf = (transaction: Operation): readonly Step[] =>
    microOperationsOf(transaction).flatMap((micro): readonly Step[] => {
      if (micro.kind === "r" && transaction.status !== "ok") return [];
      const key = intern(keys, valueKey(micro.key));
      const isEmpty = Array.isArray(micro.value) && micro.value.length === 0;
      const value = isEmpty && micro.kind === "r" && lists.has(keyName(micro.key)) ? null : micro.value;
      // Id 0 stands for the key's initial value, which is what the store holds at first.
      const isInitial = valueKey(value) === initials.get(keyName(micro.key));
      const valueId = isInitial ? 0 : intern(valueIds, valueKey(value));
      return [{ key, write: micro.kind !== "r", append: micro.kind === "append", value, valueId }];
    });
  return [...history.keys()]
    .filter(committed)
    .map((index) => ({ index, one: history[index] as Operation }))
    .map(({ index, one }) => ({
      index,
      steps: stepsOf(one),
      invoked: one.invoked,
      returned: one.status === "ok" ? (one.returned ?? Infinity) : Infinity,
    }))
    .sort((a, b) => a.invoked - b.invoked);
}

interface Change {
  readonly key: number;
  readonly value: JsonValue;
  readonly valueId: number;
}

/** The current values, and how many remaining transactions read or write each value. */
class Store {
  readonly #values = new Map<number, { readonly value: JsonValue; readonly valueId: number }>();
  readonly #readers = new Map<string, number>();
  readonly #writers = new Map<string, number>();
  readonly #unwritten = { value: null, valueId: 0 };

  constructor(transactions: readonly Transaction[]) {
    for (const transaction of transactions) this.#adjustCounts(transaction, 1);
  }

  /** Adds `delta` to the counts of a transaction's external reads and its writes. */
  #adjustCounts({ steps }: Transaction, delta: number): void {
    const own = new Set<number>();
    for (const { key, write, valueId } of steps) {
      const counts = write ? this.#writers : this.#readers;
      if (write || !own.has(key)) counts.set(`${key} ${valueId}`, (counts.get(`${key} ${valueId}`) ?? 0) + delta);
      if (write) own.add(key);
    }
  }

  /** Whether a transaction's reads match, and it overwrites no value that another still has to read. */
  canRun({ steps }: Transaction): boolean {
    const own = new Map<number, { readonly value: JsonValue; readonly valueId: number }>();
    const ownReads = new Map<string, number>();
    for (const step of steps) {
      const current = own.get(step.key) ?? this.#values.get(step.key) ?? this.#unwritten;
      if (step.write) {
        if (!own.has(step.key) && !step.append && this.#isStillNeeded(step.key, current.valueId, ownReads))
          return false;
        own.set(step.key, step.append ? withAppended(current.value, step.value) : step);
      } else {
        if (current.valueId >= 0 ? current.valueId !== step.valueId : valueKey(current.value) !== valueKey(step.value))
          return false;
        if (!own.has(step.key))
          ownReads.set(`${step.key} ${step.valueId}`, (ownReads.get(`${step.key} ${step.valueId}`) ?? 0) + 1);
      }
    }
    return true;
  }

  #isStillNeeded(key: number, valueId: number, ownReads: ReadonlyMap<string, number>): boolean {
    const id = `${key} ${valueId}`;
    return (this.#readers.get(id) ?? 0) > (ownReads.get(id) ?? 0) && (this.#writers.get(id) ?? 0) === 0;
  }

  run(transaction: Transaction): readonly Change[] {
    const undo: Change[] = [];
    for (const { key, write, append, value, valueId } of transaction.steps) {
      if (!write) continue;
      const current = this.#values.get(key) ?? this.#unwritten;
      undo.push({ key, ...current });
      this.#values.set(key, append ? withAppended(current.value, value) : { value, valueId });
    }
    this.#adjustCounts(transaction, -1);
    return undo;
  }

  undo(transaction: Transaction, changes: readonly Change[]): void {
    for (const { key, value, valueId } of changes.toReversed()) this.#values.set(key, { value, valueId });
    this.#adjustCounts(transaction, 1);
  }
}

/** Returns a list with one more element. Lists are not interned, so `valueId` is -1. */
const withAppended = (
  current: JsonValue,
  value: JsonValue,
): { readonly value: JsonValue; readonly valueId: number } => ({
  value: [...(Array.isArray(current) ? (current as readonly JsonValue[]) : []), value],
  valueId: -1,
});

/**
 * Returns the earliest-invoked transaction that can run next, or -1. `isTruncated` is true if candidates were skipped.
 */
function chooseNext(
  transactions: readonly Transaction[],
  store: Store,
  done: Uint8Array,
  {
    first,
    from,
    respectRealTime,
  }: { readonly first: number; readonly from: number; readonly respectRealTime: boolean },
): { readonly at: number; readonly isTruncated: boolean } {
  let returned = Infinity;
  for (let at = first, inspected = 0; at < transactions.length; at++) {
    if (done[at] === 1) continue;
    const transaction = transactions[at] as Transaction;
    if (respectRealTime && transaction.invoked > returned) break;
    if (inspected++ === windowMax) return { at: -1, isTruncated: true };
    returned = Math.min(returned, transaction.returned);
    if (at >= from && store.canRun(transaction)) return { at, isTruncated: false };
  }
  return { at: -1, isTruncated: false };
}
