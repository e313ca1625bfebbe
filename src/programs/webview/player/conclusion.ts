// The conclusion at the end of a scenario, and the suggestion for what to try next.
import type { FollowUp, Scenario } from "#simulator/lab-kit/lab";
import { conclusionAt, isAtScenarioEnd } from "#simulator/lab-kit/story/conclusion";
import { type PlayerState, recordingOf } from "./state/player-state";

export const isAtStoryEnd = (state: PlayerState): boolean => isAtScenarioEnd({ ...state, run: recordingOf(state) });

export const conclusionOf = (state: PlayerState): string | undefined =>
  conclusionAt({ ...state, run: recordingOf(state) });

/** Returns the scenario to see next. The featured ones come first. */
function nextScenario({ lab, scenario }: PlayerState): Scenario | undefined {
  const order = [...new Set([...(lab.featured ?? []), ...lab.scenarios.map(({ id }) => id)])];
  const { tryNext } = scenario;
  const next = tryNext && "scenario" in tryNext ? tryNext.scenario : order[order.indexOf(scenario.id) + 1];
  return lab.scenarios.find(({ id }) => id === next);
}

/** Returns the scenario's own suggestion or, failing that, the next scenario. */
export function suggestionOf(state: PlayerState): FollowUp | undefined {
  const next = nextScenario(state);
  return state.scenario.tryNext ?? (next && { text: next.title, scenario: next.id });
}
