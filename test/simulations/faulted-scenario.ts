// Plays a scenario under settings and faults that it does not cover.
import type { Recording } from "#simulator/kernel/recording";
import { simulate } from "#simulator/kernel/step-choosers";
import type { Scenario } from "#simulator/lab-kit/lab";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { stallOf } from "#simulator/lab-kit/story/stall";
import { openScenario, type SetupOverrides, setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { scenarioOf, scenarioRun } from "./scenario-run";
import { injectActions } from "./inject-actions";

function stepOf(moment: string, { moments }: Scenario, { events, worlds }: Recording): number {
  const when = moments.find(({ id }) => id === moment)?.when;
  const index = events.findIndex((event, at) => when?.(event, worlds[at + 1]!, worlds[at]!));
  if (index < 0) throw new Error(`The run never reaches “${moment}”.`);
  return index + 1;
}

/** Plays "lab/scenario" to its end, or else to a moment, and then through the faults and 25 steps more. */
export function play(name: string, overrides: SetupOverrides = {}, moment = "start", ...faults: readonly string[]) {
  const [id = "", scenarioId = ""] = name.split("/");
  const lab = findLab(id)!;
  const scenario = scenarioOf(lab, scenarioId);
  const setup = setupFor(lab, scenario, overrides);
  const run = openScenario(lab, scenario, setup);
  const script = new ScriptRunner(scenario);
  const step = moment === "start" ? 0 : stepOf(moment, scenario, scenarioRun(lab, scenario, overrides));
  injectActions(
    { lab, setup, run },
    script,
    faults.map((fault) => `${step}:${fault}`),
  );
  simulate(run, () => script.next(run), faults.length > 0 ? run.length + 25 : scenario.steps);
  return { run, step, stall: () => stallOf(lab, setup, run), stateOf: (node: string) => run.last.nodes[node]!.state };
}

export const violated = ({ model, worlds }: Recording): readonly string[] =>
  model.properties
    .filter((each) => each.kind === "always" && !worlds.every((world) => each.holds(world)))
    .map(({ id }) => id);
