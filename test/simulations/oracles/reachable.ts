// A plain search that shares no code with the checker, for comparing a simulation's states with a specification's.
import type { Model } from "#simulator/kernel/model";
import type { World } from "#simulator/kernel/world";

/** Returns one state for each reachable key. States without a key are out of bounds. */
export function reachable<S, A>(model: Model<S, A>, keyOf: (state: S) => string | undefined): readonly S[] {
  const found = new Map([[keyOf(model.init), model.init]]);
  for (const state of found.values())
    for (const action of model.enabled(state)) {
      const next = model.next(state, action, ([first]) => first!, 0);
      const key = keyOf(next);
      if (key !== undefined && !found.has(key)) found.set(key, next);
    }
  return [...found.values()];
}

/** Returns the in-flight messages grouped by channel, without packet ids, which depend on the order of sends. */
export const channelsOf = <S, M>({ packets }: World<S, M>): readonly unknown[] =>
  packets
    .map(({ from, to, message }) => [`${from} ${to}`, message] as const)
    .toSorted(([a], [b]) => Number(a > b) - Number(a < b));
