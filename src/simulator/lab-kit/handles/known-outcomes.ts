// Keeps the outcomes of a scene's runs, so that no strip runs a position twice.
import type { Handled } from "./handle";
import { runAt } from "./handled-run";
import { type Outcome, outcomeOf, positionsAlong, type Trial } from "./outcomes";

/** The time after which a move starts no more runs for its other handles' strips, in milliseconds. */
export const MOVE_BUDGET_MS = 4;

export interface StripRequest extends Trial {
  readonly handle: number;
}

const keyOf = ({ position, flipped }: Trial): string => JSON.stringify([position, flipped]);

export class KnownOutcomes {
  readonly #outcomes = new Map<string, Outcome>();

  constructor(readonly handled: Handled) {}

  add(trial: Trial, outcome: Outcome): void {
    this.#outcomes.set(keyOf(trial), outcome);
  }

  /** Returns undefined until the strip is complete. */
  stripOf(request: StripRequest): readonly Outcome[] | undefined {
    const strip = this.#trialsOf(request).map((trial) => this.#outcomes.get(keyOf(trial)));
    return strip.every((outcome) => outcome !== undefined) ? strip : undefined;
  }

  missing(requests: readonly StripRequest[]): readonly Trial[] {
    return requests.flatMap((request) => this.#trialsOf(request)).filter((trial) => !this.#outcomes.has(keyOf(trial)));
  }

  /** Runs the missing trials for as long as `hasTime` allows. */
  runMissing(requests: readonly StripRequest[], hasTime: () => boolean): void {
    for (const trial of this.missing(requests)) {
      if (!hasTime()) return;
      // Two strips share the position at which they cross.
      if (!this.#outcomes.has(keyOf(trial)))
        this.add(trial, outcomeOf(runAt(this.handled, trial.position, trial.flipped)));
    }
  }

  #trialsOf({ position, handle, flipped }: StripRequest): readonly Trial[] {
    return positionsAlong(this.handled, position, handle).map((each) => ({ position: each, flipped }));
  }
}
