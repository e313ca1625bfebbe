// Resolves the random choices that a transition makes. They are either drawn from the seed and recorded, or replayed
// from a recording.
import type { Choose } from "./model";
import { keyedRandom, uniformIndex, randomPurpose, weightedIndex } from "./random";

/** The seed and the current step number, which key a random draw together with the choice's index within the step. */
interface DrawContext {
  readonly seed: number;
  readonly steps: number;
}

const noPicks: readonly number[] = [];

/** Supplies the `Choose` function of a run. One instance serves the whole run; call `beginStep` before each step. */
export class ChoiceSource {
  #recorded: readonly number[] | undefined;
  #picks = noPicks;

  constructor(readonly context: DrawContext) {}

  /** Starts a step: choices are replayed from `recorded`, or drawn if it is missing. */
  beginStep(recorded?: readonly number[]): void {
    this.#recorded = recorded;
    this.#picks = noPicks;
  }

  /** The choices made in this step, each as an index into its options. */
  get picks(): readonly number[] {
    return this.#picks;
  }

  readonly pick: Choose = (options, weights) => {
    const choiceIndex = this.#picks.length;
    const index = this.#recorded
      ? recordedChoice(this.#recorded, choiceIndex)
      : this.#draw(choiceIndex, options.length, weights);
    if (index < 0 || index >= options.length)
      throw new Error(`choice ${index} is out of range: there are ${options.length} options.`);
    this.#picks = [...this.#picks, index];
    return options[index] as (typeof options)[number];
  };

  #draw(choiceIndex: number, size: number, weights: readonly number[] | undefined): number {
    const sample = keyedRandom(this.context.seed, randomPurpose.pick, this.context.steps, choiceIndex);
    return weights ? weightedIndex(sample, weights) : uniformIndex(sample, size);
  }
}

/**
 * Returns a recorded choice. Throws if the step makes more choices than were recorded, as when the model has changed.
 */
function recordedChoice(recorded: readonly number[], choiceIndex: number): number {
  const index = recorded[choiceIndex];
  if (index === undefined)
    throw new Error(`the run recorded ${recorded.length} choices for this step, but the step now makes more.`);
  return index;
}

/** Takes the first option, where the result must not depend on the seed. */
export const chooseFirst: Choose = (options) => {
  if (options.length === 0) throw new Error("There is nothing to choose from.");
  return options[0] as never;
};

/** Returns a seeded `Choose` that records nothing, for computations that may make millions of choices. */
export function seededChoose(seed: number): Choose {
  let choiceIndex = 0;
  return (options, weights) => {
    const sample = keyedRandom(seed, randomPurpose.pick, 0, choiceIndex++);
    return options[
      weights ? weightedIndex(sample, weights) : uniformIndex(sample, options.length)
    ] as (typeof options)[number];
  };
}
