import { publishedConfirmations, publishedProbability } from "#simulations/charts/double-spending/published";
import { confirmationsNeeded, successProbability } from "#simulations/charts/double-spending/race";
import type { Figure } from "./figure";

const source = "Nakamoto, §11";

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const doubleSpending: readonly Figure[] = [
  ...Object.entries(publishedProbability).flatMap(([q, column]) =>
    Object.entries(column).map(([z, published]) => ({
      what: `Probability that an attacker with ${q}% of the CPU power catches up after ${z} blocks`,
      source,
      published,
      ours: () => successProbability({ q: Number(q), z: Number(z), method: "paper" }),
      within: { amount: 5e-8 },
      differs: "The paper rounds to seven decimal places.",
    })),
  ),
  ...Object.entries(publishedConfirmations).map(([q, published]) => ({
    what: `Blocks to wait for a risk below 0.1%, against an attacker with ${q}% of the CPU power`,
    source,
    published,
    ours: () => confirmationsNeeded({ q: Number(q), method: "paper" }),
    within: { amount: 0 },
    differs: "Ours is the same.",
  })),
];
