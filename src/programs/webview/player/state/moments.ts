// Locates the scenario's key steps in the player's run.
import { firstMatchingSteps } from "#simulator/lab-kit/story/step-search";
import { type PlayerState, recordingOf } from "./player-state";

const none: ReadonlyMap<string, number> = new Map();

/**
 * Maps the id of each key step ("moment") that has occurred to its event index. A run found by the checker has none,
 * because their titles describe the events and nodes of the scenario's own run.
 */
export const momentIndices = (state: PlayerState): ReadonlyMap<string, number> =>
  state.title === state.scenario.title ? firstMatchingSteps(recordingOf(state), state.scenario.moments) : none;
