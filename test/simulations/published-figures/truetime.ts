import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import study from "#simulations/charts/truetime/lab";
import { evaluateStudy } from "#test/support/evaluate-study";
import type { Figure } from "./figure";

const bound = (when: string, measure: string, published: number): Figure => ({
  what: `TrueTime's ε ${when}, in ms`,
  source: "Spanner, §3",
  published,
  ours: () => evaluateStudy(study, measure, resolveStudySettings(study, {})),
  within: { amount: 1e-9 },
  differs: "It does not: 30 seconds at 200 µs a second are 6 ms, and the way to the masters is 1.",
});

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const truetime: readonly Figure[] = [
  bound("just after a poll", "least", 1),
  bound("just before the next", "greatest", 7),
];
