// Decides whether a run has reached its scenario's conclusion.
import { getOrInsert } from "../../base/maps";
import { canonicalJson } from "../../kernel/canonical";
import type { RunSetup } from "../../kernel/model";
import type { Recording } from "../../kernel/recording";
import type { Lab, Scenario } from "../lab";
import { ScriptRunner } from "../runs/script-runner";
import { openScenario, setupFor } from "../settings";

interface ScenarioPosition {
  readonly lab: Lab;
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly run: Recording;
  readonly cursor: number;
}

const ownRuns = new WeakMap<Scenario, Recording>();

/** Returns the run of an unmodified scenario, up to its last step. Callers must not extend it. */
const ownRunOf = (lab: Lab, scenario: Scenario): Recording =>
  getOrInsert(ownRuns, scenario, () => {
    const run = openScenario(lab, scenario, setupFor(lab, scenario));
    new ScriptRunner(scenario).prepare(run);
    return run;
  });

/** Cached per recording, because comparing the steps of a long run is slow. */
const matches = new WeakMap<Recording, boolean>();

/** Returns whether the cursor is at the last step of the scenario's own run, with nothing changed by the user. */
export function isAtScenarioEnd({ lab, scenario, setup, run, cursor }: ScenarioPosition): boolean {
  const mayBeEnd = cursor === scenario.steps || (cursor < scenario.steps && cursor === run.length && !run.choose());
  if (cursor === 0 || !mayBeEnd || canonicalJson(setup) !== canonicalJson(setupFor(lab, scenario))) return false;
  const { steps } = ownRunOf(lab, scenario);
  const isSame = () => steps.every((step, index) => canonicalJson(step) === canonicalJson(run.steps[index] ?? null));
  return steps.length === cursor && getOrInsert(matches, run, isSame);
}

/** Returns the scenario's claim at the end of its own run, provided that the run confirms it. */
export function conclusionAt(position: ScenarioPosition): string | undefined {
  const { lab, scenario } = position;
  const isShown = scenario.claim !== "" && isAtScenarioEnd(position) && scenario.shows(ownRunOf(lab, scenario));
  return isShown ? scenario.claim : undefined;
}
