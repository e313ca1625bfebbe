// Decides how much of a run its scenario's text describes. The opening, the questions and the titles of key steps were
// written for one run, and another setting, rule, seed or step can make them false.
import { firstDeviation } from "#simulator/lab-kit/story/conclusion";
import { INITIAL_STEPS, type PlayerState, recordingOf } from "./player-state";

/** Returns the number of leading steps that are the scenario's own: Infinity if all are, or -1 with other settings. */
export function scriptedSteps(state: PlayerState): number {
  const { lab, scenario, setup, mode } = state;
  if (mode.kind === "turn" || state.title !== scenario.title) return -1;
  return firstDeviation({ lab, scenario, setup, run: recordingOf(state) }, INITIAL_STEPS);
}

export const isScripted = (state: PlayerState): boolean => scriptedSteps(state) === Infinity;
