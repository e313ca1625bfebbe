// Checks a counter. A read must include every addition acknowledged before its invocation, and none invoked after its
// response. So must the total that an increment returns. For an eventually consistent counter, only final reads count.
import { bisect } from "#base/binary-search";
import { isObject } from "#base/json";
import { addToGroup } from "#base/maps";
import { type History, type JsonValue, type Operation, responseTime } from "../history";
import type { Anomaly } from "../verdict";
import { wrongContentAnomaly } from "./wrong-content";

interface CounterOptions {
  readonly object: string;
  readonly initial: JsonValue;
  /** Skips everything but final reads. */
  readonly finalOnly: boolean;
}

/** Returns the counters that a read returned as a map, if it names no counter of its own. */
export const countersRead = ({ kind, object, output }: Operation): Readonly<Record<string, JsonValue>> | undefined =>
  kind === "read" && object === "" && isObject(output) ? (output as Readonly<Record<string, JsonValue>>) : undefined;

/** Groups the operations by counter. A read of a map belongs to each counter in it. */
export function groupByCounter(history: History): ReadonlyMap<string, readonly number[]> {
  const groups = new Map<string, number[]>();
  for (const [index, operation] of history.entries()) {
    const counters = countersRead(operation);
    for (const object of counters ? Object.keys(counters) : [operation.object]) addToGroup(groups, object, index);
  }
  return groups;
}

/** Returns the number in a read's result, which may be a [timestamp, value] pair. */
export function counterValue(output: JsonValue | undefined): number | undefined {
  const candidates = Array.isArray(output) && output.length === 2 ? (output as readonly JsonValue[]) : [output];
  return candidates.findLast((value) => typeof value === "number");
}

const amount = ({ input }: Operation): number => (typeof input === "number" ? input : 1);

/** Returns the first invalid result among `indices`, the operations on one counter. */
export function checkCounter(
  history: History,
  indices: readonly number[],
  { object, initial: declaredInitial, finalOnly }: CounterOptions,
): Anomaly | undefined {
  const relevant = indices.filter((index) => history[index]?.status !== "fail");
  const initial = typeof declaredInitial === "number" ? declaredInitial : 0;
  const adds = relevant.map((index) => history[index] as Operation).filter(({ kind }) => kind === "add");
  // Returns a function that sums the increments (`sign` 1) or decrements (-1) whose `time` precedes a given time.
  // Operations that meet at one instant are concurrent, so a tie counts for an invocation, but not for a response.
  const prefixSums = (time: (operation: Operation) => number, sign: number): ((until: number) => number) => {
    const sorted = adds
      .filter((operation) => Math.sign(amount(operation)) === sign && time(operation) < Infinity)
      .sort((a, b) => time(a) - time(b));
    let sum = 0;
    const totals = sorted.map((operation) => (sum += amount(operation)));
    const isLater = (instant: number, until: number): boolean =>
      time === responseTime ? instant >= until : instant > until;
    return (until) => totals[bisect(0, sorted.length, (at) => isLater(time(sorted[at] as Operation), until)) - 1] ?? 0;
  };
  const call = (operation: Operation): number => operation.invoked;
  const incrementsInvoked = prefixSums(call, 1);
  const incrementsAcked = prefixSums(responseTime, 1);
  const decrementsInvoked = prefixSums(call, -1);
  const decrementsAcked = prefixSums(responseTime, -1);
  for (const index of relevant) {
    const operation = history[index] as Operation;
    const { kind, status, invoked, returned = Infinity, final } = operation;
    const counters = countersRead(operation);
    const output = counters ? counters[object] : operation.output;
    if (status !== "ok" || (finalOnly && !final) || (kind === "add" && typeof output !== "number")) continue;
    // An increment's total includes the increment itself.
    const own = kind === "add" ? amount(operation) : 0;
    const min = initial + own + incrementsAcked(invoked) + decrementsInvoked(returned) - Math.min(own, 0);
    const max = initial + own + incrementsInvoked(returned) + decrementsAcked(invoked) - Math.max(own, 0);
    const value = output === null ? initial : (counterValue(output) ?? Number.NaN);
    if (value >= min && value <= max) continue;
    const result = `${kind === "add" ? "returned" : "read"} ${JSON.stringify(output)}${counters ? ` at ${object}` : ""}`;
    const range = min === max ? `${min}` : `from ${min} to ${max}`;
    return wrongContentAnomaly(
      [index],
      `Operation ${index + 1} ${result}. The additions up to then allow only ${range}.`,
    );
  }
  return finalOnly || !movesOneWay(adds) ? undefined : findLostIncrement(history, relevant);
}

const directionsOf = (operations: History): readonly number[] => [
  ...new Set(operations.filter(({ kind }) => kind === "add").map((add) => Math.sign(amount(add)))),
];

/** Whether the additions are all positive or all negative. */
export function movesOneWay(operations: History): boolean {
  const [direction, ...others] = directionsOf(operations);
  return direction !== 0 && others.length === 0;
}

/** Finds a result that is behind one which was returned before its call, on a counter that moves one way. */
export function findBackwardRead(history: History, indices: readonly number[], object: string): Anomaly | undefined {
  const [direction = 1] = directionsOf(indices.map((index) => history[index] as Operation));
  const results = indices.flatMap((index) => {
    const operation = history[index] as Operation;
    const output = countersRead(operation)?.[object] ?? operation.output;
    const value = operation.kind === "read" || typeof output === "number" ? counterValue(output) : undefined;
    return operation.status === "ok" && value !== undefined
      ? [{ index, value, invoked: operation.invoked, returned: responseTime(operation) }]
      : [];
  });
  const byResponse = results.toSorted((a, b) => a.returned - b.returned);
  let furthest: (typeof results)[number] | undefined;
  let next = 0;
  for (const result of results.toSorted((a, b) => a.invoked - b.invoked)) {
    for (let earlier = byResponse[next]; earlier && earlier.returned < result.invoked; earlier = byResponse[++next])
      if (!furthest || (earlier.value - furthest.value) * direction > 0) furthest = earlier;
    if (furthest && (result.value - furthest.value) * direction < 0)
      return wrongContentAnomaly(
        [furthest.index, result.index],
        `The counter went back: operation ${furthest.index + 1} returned ${furthest.value}, and operation ${result.index + 1}, which began later, returned ${result.value}.`,
      );
  }
  return undefined;
}

/** Finds two increments that cover the same range of a counter that only ever moves in one direction. */
function findLostIncrement(history: History, indices: readonly number[]): Anomaly | undefined {
  const ranges = indices
    .flatMap((index) => {
      const operation = history[index] as Operation;
      const { kind, status, output } = operation;
      if (kind !== "add" || status !== "ok" || typeof output !== "number") return [];
      const before = output - amount(operation);
      return [{ index, output, low: Math.min(before, output), high: Math.max(before, output) }];
    })
    .sort((a, b) => a.low - b.low);
  for (const [at, other] of ranges.entries()) {
    const one = ranges[at - 1];
    if (one === undefined || other.low >= one.high) continue;
    return wrongContentAnomaly(
      [one.index, other.index],
      `Lost update: operation ${one.index + 1} returned ${one.output} and operation ${other.index + 1} returned ${other.output}, so neither included the other.`,
    );
  }
  return undefined;
}
