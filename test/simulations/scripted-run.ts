// Runs a test's own script from the start of a scenario, and then lets the seeded scheduler continue.
import { type ScriptCue, simulate } from "#simulator/kernel/step-choosers";
import type { Recording } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import { openScenario, type SetupOverrides, setupFor } from "#simulator/lab-kit/settings";
import { byScript } from "./by-script";
import { scenarioOf } from "./scenario-run";

export function scriptedRun<S, M, I>(
  lab: Lab<S, M, I>,
  id: string,
  script: readonly NoInfer<ScriptCue<S, M, I>>[],
  overrides: SetupOverrides = {},
  steps = 100,
): Recording<S, M, I> {
  const scenario = { ...scenarioOf(lab, id), schedule: [] };
  const run = openScenario(lab, scenario, setupFor(lab, scenario, overrides)) as Recording<S, M, I>;
  return simulate(run, byScript(script), steps);
}

/** The ids of the invariants that a run violates. */
export const violatedIn = <S, M, I>(run: Recording<S, M, I>): readonly string[] =>
  run
    .verdicts()
    .filter(({ decidedAt }, at) => decidedAt !== undefined && run.model.properties[at]?.kind === "always")
    .map(({ property }) => property);
