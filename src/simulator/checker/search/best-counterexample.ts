// Improves a shortest counterexample. A needless fault would mislead the user, so the search is repeated with smaller
// fault budgets, to the same depth.
import type { NetworkModel } from "#simulator/kernel/network";
import type { FaultBudget } from "#simulator/kernel/world";
import type { SearchAction } from "../encoding/node-states";
import { packNetwork } from "../encoding/pack-network";
import type { SearchBounds } from "./bounds";
import { withExactTimes } from "./exact-times";
import type { PropertyPath, SearchProgress } from "./exploration";
import { explore } from "./explore";

type Path<M, I> = readonly SearchAction<M, I>[];

/** The kinds of fault that a search injects. */
export const searchedFaults = ["crash", "drop", "duplicate", "cut", "oneWayCut"] as const;

/** Counts the faults among the steps of a path, or the events of a run. */
export const countFaults = (steps: readonly { readonly action: { readonly type: string } }[]): number =>
  steps.filter(({ action }) => searchedFaults.some((kind) => kind === action.type)).length;

/**
 * Returns an equally short counterexample with the fewest faults, retimed so that every timer runs for its real
 * duration (`exact-times.ts`). Returns undefined if no counterexample that was tried can be retimed.
 */
export function* bestCounterexample<S, M, I>(
  model: NetworkModel<S, M, I>,
  { property, path }: PropertyPath<SearchAction<M, I>>,
  bounds: SearchBounds,
): Generator<SearchProgress, Path<M, I> | undefined, void> {
  for (let faults = 0; faults < countFaults(path); faults++)
    for (const budget of budgetsOf(faults, model.init.budget)) {
      const found = yield* searchToDepth({ ...model, init: { ...model.init, budget } }, property, path.length, bounds);
      const exact = found && withExactTimes(model, found, property);
      if (exact) return exact;
    }
  return withExactTimes(model, path, property);
}

/** Returns every way to allow exactly `faults` faults within a budget. */
function budgetsOf(faults: number, limit: FaultBudget, kindIndex = 0): readonly FaultBudget[] {
  const kind = searchedFaults[kindIndex];
  if (kind === undefined) return faults === 0 ? [limit] : [];
  return Array.from({ length: Math.min(faults, limit[kind]) + 1 }).flatMap((_, count) =>
    budgetsOf(faults - count, { ...limit, [kind]: count }, kindIndex + 1),
  );
}

/** Returns a shortest counterexample if it has at most `lengthMax` steps and is found within the bounds. */
export function* searchToDepth<S, M, I>(
  model: NetworkModel<S, M, I>,
  until: string,
  lengthMax: number,
  bounds: SearchBounds,
): Generator<SearchProgress, Path<M, I> | undefined, void> {
  const search = explore(packNetwork(model), { bounds, until });
  for (;;) {
    const step = search.next();
    if (step.done)
      return step.value.violations.find(({ property, path }) => property === until && path.length <= lengthMax)?.path;
    // The depth also counts the initial state's level and the level being filled, hence the 2.
    if (step.value.depth > lengthMax + 2) return undefined;
    yield step.value;
  }
}
