import study from "#simulations/charts/elections/lab";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { evaluateStudy } from "#test/support/evaluate-study";
import type { Figure } from "./figure";

const measured = (measure: string, at: Readonly<Record<string, number>>): number =>
  evaluateStudy(study, measure, resolveStudySettings(study, at));
const differs = "How long a request travels is not published; 2.4 ms of the 15 were fitted to the first of these.";

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const elections: readonly Figure[] = [
  {
    what: "Median time without a leader, time-outs of 150 to 155 ms, in ms",
    source: "Ongaro, §9.3",
    published: 287,
    ours: () => measured("median", { spread: 5 }),
    within: { share: 0.1 },
    differs,
  },
  {
    what: "The same without chance, at least, in ms",
    source: "Ongaro, §9.3",
    published: 10_000,
    ours: () => measured("median", { spread: 0 }),
    within: { amount: 0 },
    differs: "It does not: ours stops there.",
  },
  {
    what: "The longest, time-outs of 150 to 200 ms, in ms",
    source: "Ongaro, §9.3, 1,000 trials",
    published: 513,
    ours: () => measured("longest", { spread: 50 }),
    within: { share: 0.5 },
    differs: "Ours are the worst of 200 trials each, and every server may win.",
  },
  {
    what: "Time without a leader, time-outs of 12 to 24 ms, in ms",
    source: "Ongaro, §9.3 (a mean)",
    published: 35,
    ours: () => measured("median", { least: 12, spread: 12 }),
    within: { share: 0.2 },
    differs: "Ours is a median.",
  },
];
