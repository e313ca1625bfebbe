// Finds a minimal set of operations that is not linearizable from any starting state. It is used when values repeat and
// no single cycle shows the violation. Omitted operations are relaxed instead of removed (they may take effect at any
// time after invocation, or never), so the remaining ones are invalid on their own.
import { canonicalJson } from "#simulator/kernel/canonical";
import { indexSubhistory } from "./subhistory";
import { type History, type Operation, responseTime, type JsonValue } from "../history";
import { linearizeWithStrategy } from "./search-order";
import { valueRead, valueWritten } from "../models/sources";
import { type Specification, StateInterner } from "../specification";

/** Configuration limits for one search and for all searches together. */
const configurationsMax = 200;
const totalConfigurationsMax = 2_000;
/** The most operations in a reported anomaly. A larger one would be too long to read. */
const operationsMax = 64;

/**
 * Returns a minimal invalid subset of `indices` that includes `blocked`, or undefined if it would be too large or too
 * expensive to find. `indices` is in invocation order.
 */
export function minimalAnomaly(
  history: History,
  indices: readonly number[],
  blocked: number,
  specification: Specification,
): readonly number[] | undefined {
  const responseOf = (index: number): number => responseTime(history[index] as Operation);
  const deadline = responseOf(blocked);
  const completed = indices
    .filter((index) => responseOf(index) <= deadline && index !== blocked)
    .sort((a, b) => responseOf(a) - responseOf(b));
  // Ignore operations that returned before any candidate was invoked.
  const candidates = [...completed.slice(-2 * operationsMax), blocked];
  const start = Math.min(...candidates.map((index) => (history[index] as Operation).invoked));
  const nearby =
    completed.length > 4 * operationsMax && !specification.object
      ? indices.filter((index) => responseOf(index) >= start)
      : indices;
  let budget = totalConfigurationsMax;
  const isInvalid = (subset: readonly number[]): boolean => {
    if (budget <= 0) return false;
    const { isViolation, searched } = testSubset(
      history,
      nearby,
      nearby.length === indices.length,
      [...subset, blocked],
      specification,
    );
    budget -= searched;
    return isViolation;
  };
  // Try first without failed compare-and-sets, which lead to long explanations.
  const withoutFailedCas = completed.filter((index) => (history[index] as Operation).output !== false);
  let subset = shortestInvalidSuffix(withoutFailedCas, isInvalid) ?? shortestInvalidSuffix(completed, isInvalid);
  if (subset === undefined) return undefined;
  for (const candidate of subset) {
    const rest: readonly number[] = subset.filter((index) => index !== candidate);
    if (isInvalid(rest)) subset = rest;
  }
  return [...subset, blocked].sort((a, b) => a - b);
}

/** Returns the shortest invalid suffix whose length is a power of two. */
function shortestInvalidSuffix(
  completed: readonly number[],
  isInvalid: (subset: readonly number[]) => boolean,
): readonly number[] | undefined {
  for (let size = 1; size < Math.min(2 * completed.length, 2 * operationsMax); size *= 2) {
    const suffix = completed.slice(-size);
    if (isInvalid(suffix)) return suffix;
  }
  return undefined;
}

/**
 * Tests whether `subset` is invalid when all other operations are relaxed. A search that runs out of budget counts as
 * valid. `whole` means that `indices` starts at the initial state.
 */
function testSubset(
  history: History,
  indices: readonly number[],
  startsAtInitial: boolean,
  subset: readonly number[],
  specification: Specification,
) {
  const invocationOf = (index: number): number => (history[index] as Operation).invoked;
  const start = Math.min(...subset.map(invocationOf));
  const strict = new Set(subset);
  // Intermediate states can only be enumerated for registers, so other objects are searched from the start.
  const { object } = specification;
  const overlapping = object
    ? indices
    : indices.filter((index) => strict.has(index) || responseTime(history[index] as Operation) >= start);
  const present = object ? overlapping : relevantOperations(history, overlapping, strict);
  const relaxedBounds = new Map(present.filter((index) => !strict.has(index)).map((index) => [index, Infinity]));
  const states = new StateInterner(specification, (history[subset[0] as number] as Operation).object);
  const starts =
    startsAtInitial && overlapping.length === indices.length
      ? [states.initial]
      : startingStates(history, subset, present, states);
  const subhistory = indexSubhistory(history, present, states, starts, relaxedBounds);
  if (subhistory === undefined) return { isViolation: false, searched: totalConfigurationsMax };
  const search = linearizeWithStrategy(subhistory, "breadth", { configurationsMax, bytesMax: 2 ** 26 });
  for (let searched = starts.length; ;) {
    const step = search.next();
    if (step.done) return { isViolation: step.value.type === "none", searched: searched + 20 };
    searched += step.value;
  }
}

/** Drops relaxed operations whose value no strict operation needs, directly or through a compare-and-set. */
function relevantOperations(
  history: History,
  overlapping: readonly number[],
  strict: ReadonlySet<number>,
): readonly number[] {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const preventsPruning = (index: number): boolean =>
    operationAt(index).kind === "append" || (strict.has(index) && operationAt(index).output === false);
  if (overlapping.some(preventsPruning)) return overlapping;
  const keyOf = (value: JsonValue | undefined): string => canonicalJson(value ?? null);
  const observers = [...strict].filter((index) => valueRead(operationAt(index)) !== undefined);
  const neededValues = new Set(observers.map((index) => keyOf(valueRead(operationAt(index)))));
  for (let previousSize = -1; previousSize !== neededValues.size;) {
    previousSize = neededValues.size;
    for (const index of overlapping) {
      const { kind, input } = operationAt(index);
      if (kind !== "cas") continue;
      const [from, to] = input as readonly [JsonValue, JsonValue];
      if (neededValues.has(keyOf(to))) neededValues.add(keyOf(from));
    }
  }
  return overlapping.filter((index) => strict.has(index) || neededValues.has(keyOf(valueWritten(operationAt(index)))));
}

/** Returns the relevant starting states: the values read, and those values with appended suffixes removed. */
function startingStates(
  history: History,
  subset: readonly number[],
  present: readonly number[],
  states: StateInterner,
): readonly number[] {
  const mentioned = new Set<number>([states.initial]);
  const fragments: JsonValue[] = [];
  for (const index of subset) {
    const value = valueRead(history[index] as Operation);
    if (value !== undefined) mentioned.add(states.id(value));
  }
  for (const index of present) {
    const { kind, input } = history[index] as Operation;
    if (kind === "cas") mentioned.add(states.id((input as readonly JsonValue[])[0] ?? null));
    if (kind === "append") fragments.push(input);
  }
  for (const state of mentioned) {
    for (const fragment of fragments) {
      const before = stripSuffix(states.value(state), fragment);
      if (before !== undefined) mentioned.add(states.id(before));
    }
    if (mentioned.size > 2_000) break;
  }
  return [...mentioned, states.freshState()];
}

function stripSuffix(whole: JsonValue, fragment: JsonValue): JsonValue | undefined {
  if (typeof whole === "string") {
    const hasSuffix = typeof fragment === "string" && fragment !== "" && whole.endsWith(fragment);
    return hasSuffix ? whole.slice(0, -fragment.length) : undefined;
  }
  if (!Array.isArray(whole) || whole.length === 0) return undefined;
  return JSON.stringify(whole.at(-1)) === JSON.stringify(fragment) ? whole.slice(0, -1) : undefined;
}
