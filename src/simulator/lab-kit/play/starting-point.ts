// Where free play and the lesson start, and with which settings.
import type { RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import type { Lab, Scenario } from "../lab";
import { ScriptRunner } from "../runs/script-runner";
import { openingScenario, clampParameters, openScenario, setupFor, type SetupOverrides } from "../settings";
import { firstMatchingSteps } from "../story/step-search";

export interface StartingPoint {
  readonly scenario: Scenario;
  /** A key step's id or a number of steps. Undefined for the scenario's end. */
  readonly step?: string | undefined;
}

/** Parses "scenario#step". Without a reference, returns the point where the simulation's free play starts. */
export function startingPoint(lab: Lab, reference = lab.play.from): StartingPoint {
  const [id, step] = reference?.split("#") ?? [];
  const scenario = id === undefined ? openingScenario(lab) : lab.scenarios.find((one) => one.id === id);
  if (!scenario) throw new Error(`${lab.title} has no scenario “${id}”.`);
  return { scenario, step };
}

/** A lesson that is derived from a scenario cannot start at its end. */
export function lessonStart(lab: Lab): StartingPoint {
  const { scenario, step } = startingPoint(lab);
  return { scenario, step: lab.play.firstMoves ? step : (step ?? "0") };
}

/** Returns the settings of free play, including those that an adopted proposal needs. */
export const playValues = (lab: Lab, setup: RunSetup): RunSetup["parameters"] =>
  lab.proposals
    .filter(({ id }) => setup.off.includes(id))
    .reduce((values, { playSettings }) => ({ ...values, ...playSettings }), lab.play.values(setup));

export function playSetup(lab: Lab, scenario: Scenario, overrides: SetupOverrides): RunSetup {
  const values = playValues(lab, setupFor(lab, scenario, overrides));
  const asked = setupFor(lab, scenario, { ...overrides, parameters: { ...values, ...overrides.parameters } });
  return { ...asked, parameters: clampParameters(lab.parameters, asked.parameters) };
}

/** Plays a scenario up to a starting point. If a key step never happens, it plays to its end. */
export function stepsBefore(lab: Lab, { scenario, step }: StartingPoint, setup: RunSetup): Recording {
  const run = openScenario(lab, scenario, setup);
  const script = new ScriptRunner(scenario);
  const hasArrived = (): boolean =>
    step !== undefined && (String(run.length) === step || firstMatchingSteps(run, scenario.moments).has(step));
  while (!hasArrived() && !script.prepare(run, run.length + 1));
  return run;
}
