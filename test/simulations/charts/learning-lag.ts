// The closing article's stored experiments, for the bench that writes their results and the test that checks them.
import {
  type BenchSettings,
  calmWorld,
  type ContenderId,
  periods,
  trialOf,
  type World,
} from "#simulations/charts/bandits/bench";
import { frozenWeights } from "#simulations/charts/bandits/contenders";
import { ranked, surpriseIds } from "#simulations/charts/bandits/stored-results";

/** Runs one of the closing article's experiments, and returns its lag as it is stored: in whole milliseconds. */
export const lagOf = (at: Partial<BenchSettings>, seed: number): number =>
  Math.round(1000 * trialOf({ contender: "learner", ...calmWorld, ...frozenWeights, ...at }, seed).lag);

const experimentsOn = (changes: readonly Partial<World>[], rivals: readonly ContenderId[]) =>
  changes.flatMap((change) =>
    rivals.map((contender) => ({ key: `${Object.values(change).join()} ${contender}`, at: { ...change, contender } })),
  );

export const storedExperiments: readonly { readonly key: string; readonly at: Partial<BenchSettings> }[] = [
  ...experimentsOn([{ period: "never" }, { slow: "Atlantic" }, { writers: "Mumbai" }], ranked),
  ...experimentsOn(
    periods.slice(1).map((period) => ({ period })),
    ["fixed", "stopwatch", "learner"],
  ),
  ...experimentsOn(
    surpriseIds.map((surprise) => ({ surprise })),
    ranked,
  ),
];
