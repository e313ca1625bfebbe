// Compares a run with its scenario's own, and decides whether it has reached the scenario's conclusion.
import { getOrInsert } from "#base/maps";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Recording } from "#simulator/kernel/recording";
import type { Lab, Scenario } from "../lab";
import { ScriptRunner } from "../runs/script-runner";
import type { RunPosition } from "./diagram-of-run";
import { openScenario, setupFor } from "../settings";

interface ScenarioPosition extends RunPosition {
  readonly scenario: Scenario;
}

const ownRuns = new WeakMap<Scenario, { readonly run: Recording; readonly script: ScriptRunner }>();

/** Returns the run of an unmodified scenario, computed at least as far as `length`. Callers must not extend it. */
export function ownRunOf(lab: Lab, scenario: Scenario, length = Infinity): Recording {
  const { run, script } = getOrInsert(ownRuns, scenario, () => ({
    run: openScenario(lab, scenario, setupFor(lab, scenario)),
    script: new ScriptRunner(scenario),
  }));
  script.prepare(run, length);
  return run;
}

/** For each recording, the number of leading steps known to match. Comparing the steps of a long run is slow. */
const matches = new WeakMap<Recording, { length: number }>();

/**
 * Compares the first `limit` steps of a run with the scenario's own. Returns the index of the first step that differs,
 * Infinity if none does, or -1 if the settings differ. Steps that only one of the two runs has do not count.
 */
export function firstDeviation({ lab, scenario, setup, run }: Omit<ScenarioPosition, "cursor">, limit: number): number {
  if (canonicalJson(setup) !== canonicalJson(setupFor(lab, scenario))) return -1;
  const own = ownRunOf(lab, scenario, Math.min(limit, run.length));
  const end = Math.min(limit, own.length, run.length);
  const match = getOrInsert(matches, run, () => ({ length: 0 }));
  const stepOf = ({ steps }: Recording): string => canonicalJson(steps[match.length] ?? null);
  while (match.length < end && stepOf(own) === stepOf(run)) match.length++;
  return match.length < end ? match.length : Infinity;
}

/** Returns whether the cursor is at the last step of the scenario's own run, with nothing changed by the user. */
export function isAtScenarioEnd(position: ScenarioPosition): boolean {
  const { lab, scenario, run, cursor } = position;
  const mayBeEnd = cursor === scenario.steps || (cursor < scenario.steps && cursor === run.length && !run.choose());
  if (cursor === 0 || !mayBeEnd || firstDeviation(position, cursor) !== Infinity) return false;
  return ownRunOf(lab, scenario).length === cursor;
}

/** Returns the scenario's claim at the end of its own run, provided that the run confirms it. */
export function conclusionAt(position: ScenarioPosition): string | undefined {
  const { lab, scenario } = position;
  const isShown = scenario.claim !== "" && isAtScenarioEnd(position) && scenario.shows(ownRunOf(lab, scenario));
  return isShown ? scenario.claim : undefined;
}
