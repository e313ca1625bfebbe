// Chooses a scenario's default steps: from its script for as long as that matches, and then with the seeded scheduler.
import { chooseByCue, chooseBySeed } from "#simulator/kernel/step-choosers";
import type { NetStep, Recording } from "#simulator/kernel/recording";
import type { Scenario } from "../lab";

export class ScriptRunner {
  #isScripted: boolean;
  #mismatchStep: number | undefined;

  /** After `takeoverAt` steps the user is in charge, and nothing scripted or planned happens any more. */
  constructor(
    readonly scenario: Scenario,
    readonly takeoverAt = Infinity,
  ) {
    this.#isScripted = scenario.script !== undefined;
  }

  /** Reports the step at which the script stopped matching, as happens under other settings. Empty if it matched. */
  get misfit(): readonly string[] {
    return this.#mismatchStep === undefined
      ? []
      : [
          `With these settings, the scenario's script applies only up to step ${this.#mismatchStep}. The remaining steps are random.`,
        ];
  }

  /** Returns the next step, or undefined if nothing can happen. */
  next(recording: Recording): NetStep<unknown> | undefined {
    if (recording.length >= this.takeoverAt) return recording.nextEvent();
    const cue =
      this.#isScripted && recording.length < this.scenario.steps ? this.scenario.script?.[recording.length] : undefined;
    if (!cue) return chooseBySeed(recording);
    const step = chooseByCue(recording, cue);
    if (step) return step;
    this.#mismatchStep = recording.length;
    this.interfered();
    return chooseBySeed(recording);
  }

  /** Abandons the script after the user has chosen a step. */
  interfered(): void {
    this.#isScripted = false;
  }

  /** Appends the scenario's steps up to the length `upTo`. Returns true if none remain. */
  prepare(recording: Recording, upTo = Infinity): boolean {
    while (recording.length < Math.min(upTo, this.scenario.steps)) {
      const step = this.next(recording);
      if (!step) return true;
      recording.append(step);
    }
    return recording.length >= this.scenario.steps;
  }
}
