// Replays the witness of an isolation level against an in-memory store.
import { type History, type JsonValue, keyName, type Operation, parseMicroOperationKind, stepsOf } from "../history";
import type { IsolationLevel } from "../verdict";
import { areEqual, findMiscounted, findRealTimeInversion } from "./order";

/** The levels that promise an order. */
export type OrderedLevel = Exclude<IsolationLevel, "read-uncommitted" | "read-committed">;

/**
 * The committed transactions in the order of their execution. Under snapshot isolation each appears twice: where it
 * begins, and where it commits.
 */
export type Schedule = readonly number[];

/** One key of the store. */
interface Cell {
  value: JsonValue;
  /** Under snapshot isolation, the open transaction that has written this key, and the value that it will commit. */
  pending: { readonly writer: number; value: JsonValue } | undefined;
}

type Store = (key: JsonValue) => Cell;

/** Returns the first transaction at which the schedule fails, or undefined if it proves the level. */
export function replaySchedule(
  history: History,
  initialValue: (key: string) => JsonValue,
  level: OrderedLevel,
  schedule: Schedule,
): number | undefined {
  const cells = new Map<JsonValue, Cell>();
  const store: Store = (key) => {
    const id = typeof key === "object" ? keyName(key) : key;
    let cell = cells.get(id);
    if (cell === undefined) cells.set(id, (cell = { value: copy(initialValue(keyName(key))), pending: undefined }));
    return cell;
  };
  if (level === "snapshot-isolation") return replaySnapshots(history, store, schedule);
  return (
    findMiscounted(history, schedule) ??
    (level === "strict-serializable" ? findRealTimeInversion(history, schedule) : undefined) ??
    schedule.find((index) => !execute(history[index] as Operation, store))
  );
}

/** Runs each transaction where it begins, and publishes its writes where it commits. */
function replaySnapshots(history: History, store: Store, schedule: Schedule): number | undefined {
  const open = new Map<number, Cell[]>();
  const commits: number[] = [];
  for (const index of schedule) {
    const written = open.get(index) ?? [];
    if (open.delete(index)) {
      for (const cell of written) {
        cell.value = cell.pending?.value ?? null;
        cell.pending = undefined;
      }
      commits.push(index);
      continue;
    }
    open.set(index, written);
    const isValid = execute(history[index] as Operation, (key, isWrite) => {
      const cell = store(key);
      if (cell.pending?.writer === index) return cell.pending;
      if (!isWrite) return cell;
      // Concurrent transactions must not write the same key.
      if (cell.pending) return undefined;
      written.push(cell);
      return (cell.pending = { writer: index, value: copy(cell.value) });
    });
    if (!isValid) return index;
  }
  return findMiscounted(history, commits);
}

/** Appends change a list in place, so the store never shares one. */
const copy = (value: JsonValue): JsonValue => (Array.isArray(value) ? [...value] : value);

/** Runs one transaction. Returns false if a read differs from the recorded one, or if `access` refuses a key. */
function execute(
  transaction: Operation,
  access: (key: JsonValue, isWrite: boolean) => { value: JsonValue } | undefined,
): boolean {
  for (const step of stepsOf(transaction)) {
    const kind = parseMicroOperationKind(step[0]);
    const value = step[2] ?? null;
    const cell = access(step[1] ?? null, kind !== "r");
    if (cell === undefined) return false;
    const current = cell.value;
    if (kind === "w") cell.value = copy(value);
    else if (kind === "append" && Array.isArray(current)) current.push(value);
    else if (kind !== "r") return false;
    else if (transaction.status === "ok" && !areEqual(current, value)) {
      const isEmptyList = Array.isArray(current) && current.length === 0;
      if (!isEmptyList || (value !== null && value !== "")) return false;
    }
  }
  return true;
}
