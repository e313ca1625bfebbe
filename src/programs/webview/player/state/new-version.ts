// Carries the user's position over to a new version of a simulation's code.
import type { Lab } from "#simulator/lab-kit/lab";
import type { LabTarget, SavedLab } from "#programs/wire/run";
import { startsWithScenarioRun, openTarget } from "./opening";
import { type PlayerState, viewSettingsOf, withStory } from "./player-state";
import { fromSavedLab } from "./saved-state";

/**
 * Regenerates the scenario's own run and shows the same step, so that the change is visible immediately. Any other run
 * is replayed as far as its steps are still possible.
 */
export function reopenInNewVersion(before: Lab, after: Lab, saved: SavedLab): PlayerState {
  const prev = fromSavedLab(before, saved);
  const { scenario, cursor: step, setup, defaults, steps, turn } = saved;
  if (!after.scenarios.some(({ id }) => id === scenario)) return openTarget(after, { lab: after.id });
  const { parameters, off, seed } = setup;
  const target: LabTarget = { lab: after.id, scenario, step };
  const isScenario = startsWithScenarioRun(prev);
  const reopened = openTarget(after, isScenario ? target : { ...target, parameters, off, seed, defaults, steps, turn });
  const isFound = !isScenario && prev.title !== prev.scenario.title;
  return {
    ...withStory(reopened, { asking: false }),
    ...viewSettingsOf(prev),
    title: isFound ? replayedTitle : reopened.title,
    notice: !isScenario && reopened.length < steps.length ? { text: replayFailure(reopened.length) } : reopened.notice,
  };
}

/** The title for a counterexample from an earlier version, which may or may not still fail. */
const replayedTitle = "The same steps in the new version";

const replayFailure = (length: number): string =>
  length === 0
    ? "This run cannot be replayed with your changes."
    : `With your changes, this run can be replayed only up to step ${length}.`;
