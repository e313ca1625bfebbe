// Enumerates every outcome of a function that makes random choices, by counting through the choices like an odometer.
import type { Choose } from "#simulator/kernel/model";

interface Outcome<T> {
  readonly result: T;
  /** The choices, as indices. */
  readonly picks: readonly number[];
}

/** Calls `run` once for each combination of choices, skipping options with weight zero. */
export function enumerateChoices<T>(run: (pick: Choose) => T): readonly Outcome<T>[] {
  const outcomes: Outcome<T>[] = [];
  /** For each choice, in call order, the position among its eligible options that this iteration selects. */
  let digits: readonly number[] = [];
  for (;;) {
    const optionCounts: number[] = [];
    const picks: number[] = [];
    const pick: Choose = (options, weights) => {
      const eligible = options.flatMap((_, index) => (weights && (weights[index] ?? 0) <= 0 ? [] : [index]));
      const index = eligible[digits[optionCounts.length] ?? 0];
      if (index === undefined) throw new Error("There is nothing to choose from.");
      optionCounts.push(eligible.length);
      picks.push(index);
      return options[index] as never;
    };
    outcomes.push({ result: run(pick), picks });
    const digitToAdvance = optionCounts.findLastIndex((size, at) => (digits[at] ?? 0) + 1 < size);
    if (digitToAdvance < 0) return outcomes;
    digits = optionCounts
      .slice(0, digitToAdvance + 1)
      .map((_, at) => (digits[at] ?? 0) + (at === digitToAdvance ? 1 : 0));
  }
}
