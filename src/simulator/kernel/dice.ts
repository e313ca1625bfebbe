// Seeded random choices for code that plays a simulation.
import { keyedRandom, randomPurpose } from "./random";

export class Dice {
  #rolls = 0;
  constructor(readonly seed: number) {}

  below(limit: number): number {
    return Math.floor(keyedRandom(this.seed, randomPurpose.pick, this.#rolls++) * limit);
  }
  pick<T>(options: readonly T[]): T {
    return options[this.below(options.length)] as T;
  }
}
