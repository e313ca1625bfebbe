// Generates small random transition systems with one goal.
import type { Model } from "#simulator/kernel/model";
import { keyedRandom, randomPurpose } from "#simulator/kernel/random";

/** Generates a few states and actions with a random transition table. */
export function randomSystem(seed: number): Model<number, string> {
  let drawn = 0;
  const below = (size: number): number => Math.floor(keyedRandom(seed, randomPurpose.pick, 0, drawn++) * size);
  const states = 2 + below(9);
  const actions = ["a", "b", "c"].slice(0, 1 + below(3));
  const table = Array.from({ length: states }, () => actions.map(() => (below(5) < 2 ? undefined : below(states))));
  const goal = 1 + below(states - 1);
  return {
    init: 0,
    enabled: (state) => actions.filter((_, at) => table[state]?.[at] !== undefined),
    next: (state, action) => table[state]?.[actions.indexOf(action)] ?? state,
    properties: [{ id: "goal", title: "", kind: "reachable", holds: (state) => state === goal }],
  };
}
