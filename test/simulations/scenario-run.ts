// Runs a scenario to its end, following its script if it has one.
import { mapValues } from "#base/maps";
import type { World } from "#simulator/kernel/world";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import type { Recording } from "#simulator/kernel/recording";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { openScenario, type SetupOverrides, setupFor } from "#simulator/lab-kit/settings";
import { byScript } from "./by-script";

export function scenarioRun(
  lab: Lab,
  scenario: Scenario,
  overrides: SetupOverrides = {},
): Recording<unknown, unknown, unknown> {
  const recording = openScenario(lab, scenario, setupFor(lab, scenario, overrides));
  return simulate(recording, scenario.script ? byScript(scenario.script) : chooseBySeed, scenario.steps);
}

export function scenarioOf(lab: Lab, id: string): Scenario {
  const found = lab.scenarios.find((scenario) => scenario.id === id);
  if (!found) throw new Error(`${lab.id} has no scenario ${id}.`);
  return found;
}

/** Presents a kernel world to a protocol's own functions, which read `states`. */
export const statesOf = <S, M>({ nodes }: World<S, M>): { readonly states: Readonly<Record<string, S>> } => ({
  states: mapValues(nodes, ({ state }) => state),
});
