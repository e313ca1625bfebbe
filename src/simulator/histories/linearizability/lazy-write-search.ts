// Searches a register's history that has indeterminate updates. Most are irrelevant, so the search starts without them
// and adds one whenever a response needs its value. Any order found is valid for the whole history. A failure is final
// only if nothing could have set the value (see gap.ts) or all updates have been added.
import { findStaleReadGap } from "./gap";
import { type History, type Operation, responseTime } from "../history";
import type { Linearization } from "./search-order";
import { searchRegister } from "./register-search";
import { valueRead, valueWritten } from "../models/sources";
import { valueKey, type StateInterner } from "../specification";
import { indexSubhistory, type Subhistory } from "./subhistory";
import type { BoundedOperations } from "./unknown-writes";

/** With this many indeterminate updates or fewer, including them all is faster. */
const eagerUpdatesMax = 12;
/** The configuration limit for a search that omits some updates. */
const partialSearchMax = 200_000;

interface LazySearchResult {
  readonly linearization: Linearization;
  readonly subhistory: Subhistory;
}

/**
 * Searches for a linearization, yielding the number of configurations visited. Returns undefined if this search does
 * not apply or gives up.
 */
export function* searchWithLazyWrites(
  history: History,
  bounded: BoundedOperations,
  states: StateInterner,
  configurationsMax: number,
): Generator<number, LazySearchResult | undefined, void> {
  const { indices, deadlines, optional } = bounded;
  const included = new Set(optional.size <= eagerUpdatesMax ? optional : []);
  for (let visitedBefore = 0; ;) {
    const includesAll = included.size === optional.size;
    const current = includesAll ? indices : indices.filter((index) => !optional.has(index) || included.has(index));
    const subhistory = indexSubhistory(history, current, states, [states.initial], deadlines);
    if (subhistory === undefined) return undefined;
    const search = searchRegister(
      history,
      subhistory,
      includesAll ? configurationsMax : Math.min(configurationsMax, partialSearchMax),
      optional,
    );
    let step = search.next();
    let visited = 0;
    for (; !step.done; step = search.next()) yield visitedBefore + (visited = step.value);
    visitedBefore += visited;
    const result = step.value;
    // Adding more updates would only enlarge the search.
    if (result === undefined || result.type === "spent") return undefined;
    if (includesAll || result.type === "found") return { linearization: result, subhistory };
    const blocked = subhistory.indices[subhistory.returns[result.blocked] as number] as number;
    if (isImpossible(history, indices, blocked)) return { linearization: result, subhistory };
    const next = findUpdateFor(
      history,
      blocked,
      [...optional].filter((index) => !included.has(index)),
    );
    for (const index of next === undefined ? optional : [next]) included.add(index);
  }
}

function isImpossible(history: History, indices: readonly number[], blocked: number): boolean {
  const deadline = responseTime(history[blocked] as Operation);
  return (
    findStaleReadGap(
      history,
      indices.filter((index) => (history[index] as Operation).invoked <= deadline),
      blocked,
    ) !== undefined
  );
}

/** Returns the latest of the remaining updates that writes the value that `blocked` read. */
function findUpdateFor(history: History, blocked: number, remaining: readonly number[]): number | undefined {
  const operation = history[blocked] as Operation;
  const value = valueRead(operation);
  return remaining.findLast((index) => {
    const update = history[index] as Operation;
    return (
      update.invoked <= responseTime(operation) &&
      (value === undefined || valueKey(valueWritten(update) ?? null) === valueKey(value))
    );
  });
}
