// Adds the strategies that need continuous random numbers, which the step-by-step simulation cannot enumerate.
import { normalQuantile } from "../chart-kit";
import {
  type ArmEstimates,
  bestArm,
  type RandomSource,
  selectArm,
  type Strategy,
} from "../../protocols/anti-entropy/bandit";

/** Returns a uniform sample from (0, 1), with 20 bits of precision. */
const uniformSample = (random: RandomSource): number => (random.below(2 ** 20) + 0.5) / 2 ** 20;

/** Chooses the next arm. Only distance-based selection uses `cumulativeWeights`. */
export function sampleArm(
  strategy: Strategy,
  arms: ArmEstimates,
  cumulativeWeights: Float64Array,
  randomTies: boolean,
  random: RandomSource,
): number {
  const { values, counts } = arms;
  const size = values.length;
  if (strategy === "distance") {
    const sample = uniformSample(random) * (cumulativeWeights[size - 1] ?? 0);
    return Math.min(
      size - 1,
      cumulativeWeights.findIndex((sum) => sample < sum),
    );
  }
  if (strategy !== "thompson") return selectArm(strategy, arms, randomTies, random);
  const estimate = (arm: number): number =>
    (values[arm] ?? 0) + (0.3 * normalQuantile(uniformSample(random))) / Math.sqrt((counts[arm] ?? 0) + 1);
  return bestArm(size, estimate, randomTies ? random : undefined);
}
