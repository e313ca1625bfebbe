// The Bitcoin paper publishes no exact probabilities, so ours are compared with a block-by-block simulation of the
// race.
import { expect, it } from "vitest";
import { successProbability } from "#simulations/charts/double-spending/race";

/** The probability that, within 400 blocks, the attacker leads by `lead` once the honest nodes have found z. */
function playedOut(q: number, z: number, lead: number): number {
  // The probability of each undecided race, indexed by the number of attacker blocks.
  let open = [1];
  let won = 0;
  for (let blocks = 1; blocks <= 400; blocks++) {
    const before = open;
    open = [...before, 0].map((chance, own) => chance * (1 - q) + (before[own - 1] ?? 0) * q);
    for (const [own, chance] of open.entries()) {
      if (blocks - own < z || own < blocks - own + lead) continue;
      won += chance;
      open[own] = 0;
    }
  }
  return won;
}

it.each([
  [10, 5, "exact", 0],
  [30, 5, "exact", 0],
  [30, 5, "overtake", 1],
] as const)("matches the race for q = %i%, z = %i (%s)", (q, z, method, lead) => {
  expect(successProbability({ q, z, method })).toBeCloseTo(playedOut(q / 100, z, lead), 9);
});
