import { type BenchSettings, calmWorld, trialOf } from "../../../src/labs/charts/bandits/bench";
import { frozenWeights } from "../../../src/labs/charts/bandits/contenders";

/** Runs one of the closing article's experiments, and returns its lag as it is stored: in whole milliseconds. */
export const lagOf = (at: Partial<BenchSettings>, seed: number): number =>
  Math.round(1000 * trialOf({ contender: "learner", ...calmWorld, ...frozenWeights, ...at }, seed).lag);
