// Gives indeterminate register updates a deadline, so that a search need not track them for ever. An update that no
// read could have observed is dropped. One that is the only source of a value read took effect before the first such
// read returned. Any other took effect before the last operation that could observe it returned, or never.
import { addToGroup } from "#base/maps";
import { type History, type Operation, responseTime, type JsonValue } from "../history";
import { valueRead, valueWritten } from "../models/sources";
import { initialValueOf, valueKey, type Specification } from "../specification";

export interface BoundedOperations {
  /** The operations that remain relevant. */
  readonly indices: readonly number[];
  /** The deadline of each indeterminate update. */
  readonly deadlines: ReadonlyMap<number, number>;
  /** Updates that may never have taken effect. */
  readonly optional: ReadonlySet<number>;
}

/**
 * Assigns deadlines to the indeterminate updates among `indices`, one object's operations in invocation order. Returns
 * undefined if there are appends.
 */
export function boundIndeterminateWrites(
  history: History,
  indices: readonly number[],
  specification: Specification,
): BoundedOperations | undefined {
  const operationAt = (index: number): Operation => history[index] as Operation;
  if (indices.some((index) => operationAt(index).kind === "append")) return undefined;
  const relevant = indices.filter((index) => operationAt(index).status !== "fail");
  if (relevant.every((index) => operationAt(index).status === "ok"))
    return { indices: relevant, deadlines: new Map(), optional: new Set() };
  const writerCounts = new Map<string, number>();
  const readTimes = new Map<string, number[]>();
  for (const index of relevant) {
    const written = valueWritten(operationAt(index));
    const observed = valueRead(operationAt(index));
    if (written !== undefined) writerCounts.set(valueKey(written), (writerCounts.get(valueKey(written)) ?? 0) + 1);
    if (observed === undefined) continue;
    addToGroup(readTimes, valueKey(observed), responseTime(operationAt(index)));
  }
  const lastObservation = lastObservationTimes(relevant.map(operationAt), readTimes);
  const initialKey = valueKey(initialValueOf(specification, operationAt(indices[0] ?? 0).object));
  const deadlines = new Map<number, number>();
  const optional = new Set<number>();
  const remaining = relevant.filter((index) => {
    const operation = operationAt(index);
    if (operation.status === "ok") return true;
    const value = valueWritten(operation);
    if (value === undefined || isNoOpCas(operation)) return false;
    const key = valueKey(value);
    const last = lastObservation(value);
    if (last < operation.invoked) return false;
    const responseTimes = readTimes.get(key) ?? [];
    const isCertain =
      responseTimes.length > 0 &&
      writerCounts.get(key) === 1 &&
      key !== initialKey &&
      responseTimes.every((time) => time >= operation.invoked);
    if (!isCertain) optional.add(index);
    deadlines.set(index, isCertain ? responseTimes.reduce((earliest, time) => Math.min(earliest, time)) : last);
    return true;
  });
  return { indices: remaining, deadlines, optional };
}

/** Whether a compare-and-set writes the value that it expects, which is unobservable. */
const isNoOpCas = ({ kind, input }: Operation): boolean =>
  kind === "cas" && Array.isArray(input) && valueKey(input[0] ?? null) === valueKey(input[1] ?? null);

/**
 * Returns a function that gives, for a value, the last response that could depend on it: a read of it, any failed
 * compare-and-set, or an indeterminate compare-and-set that needs it.
 */
function lastObservationTimes(
  relevant: History,
  readTimes: ReadonlyMap<string, readonly number[]>,
): (value: JsonValue) => number {
  const lastFailedCas = relevant
    .filter(({ output, status }) => output === false && status === "ok")
    .reduce((last, operation) => Math.max(last, responseTime(operation)), -Infinity);
  const last = new Map(
    [...readTimes].map(([key, responseTimes]) => [key, responseTimes.reduce((latest, time) => Math.max(latest, time))]),
  );
  const lastObservation = (value: JsonValue): number => Math.max(lastFailedCas, last.get(valueKey(value)) ?? -Infinity);
  const indeterminateCas = relevant
    .filter(({ kind, status, output }) => kind === "cas" && status === "info" && output !== false)
    .map(({ input }) => input as readonly [JsonValue, JsonValue]);
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false;
    for (const [from, to] of indeterminateCas) {
      if (lastObservation(to) <= lastObservation(from)) continue;
      last.set(valueKey(from), lastObservation(to));
      hasChanged = true;
    }
  }
  return lastObservation;
}
