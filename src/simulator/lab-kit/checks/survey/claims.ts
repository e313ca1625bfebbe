// Works out under which settings a simulation claims its properties. Some scenarios break a property on purpose, and a
// check must not report those as mistakes.
import { excusesFor } from "#simulator/kernel/assumptions";
import type { RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import { modelCheckingSetup } from "../ablation";
import type { Lab, Scenario } from "../../lab";
import { noErrorsPropertyId } from "../../user-lab";
import { ScriptRunner } from "../../runs/script-runner";
import { openScenario, setupFor } from "../../settings";

type Values = RunSetup["parameters"];

/** A scenario, played with every rule on. */
export interface PlayedScenario {
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly run: Recording;
  /** The first violation of an invariant. */
  readonly violation: { readonly property: string; readonly step: number } | undefined;
}

export interface Claims {
  /** The scenarios in which every invariant should hold. */
  readonly scenarios: readonly PlayedScenario[];
  /** The scenarios whose violation appears to be their point, although `assumes` does not exclude them. */
  readonly demonstrations: readonly PlayedScenario[];
  /** The scenarios that `assumes` excludes, or whose violation follows a broken assumption. */
  readonly excluded: readonly Scenario[];
  /** Returns whether the properties should hold under a setup. */
  covers(setup: RunSetup): boolean;
}

/** Plays a scenario with every rule on, for at most `steps` steps. */
export function playWithRulesOn(lab: Lab, scenario: Scenario, steps?: number): PlayedScenario {
  const setup = setupFor(lab, scenario, { off: [] });
  const run = openScenario(lab, scenario, setup);
  new ScriptRunner(scenario).prepare(run, steps);
  const [violation] = run.violations().toSorted((a, b) => a.step - b.step);
  return { scenario, setup, run, violation };
}

/** Returns whether an assumption that an invariant depends on was broken by the time it was violated. */
export const isExcused = (run: Recording, invariant: string, step = run.length): boolean =>
  excusesFor(run, invariant, step).length > 0;

export function claimsOf(lab: Lab): Claims {
  const isAssumed = (setup: RunSetup): boolean => lab.assumes?.(setup) !== false;
  const excluded = lab.scenarios.filter((scenario) => !isAssumed(setupFor(lab, scenario)));
  const played = lab.scenarios.filter((one) => !excluded.includes(one)).map((one) => playWithRulesOn(lab, one));
  const excused = played.filter(
    ({ run, violation }) => violation && isExcused(run, violation.property, violation.step),
  );
  const demonstrations = played.filter((one) => !excused.includes(one) && isDemonstration(lab, one));
  const unsafe = demonstrations
    .map(({ setup }) => Object.entries(unusualValues(lab, setup)))
    .filter((values) => values.length > 0);
  return {
    scenarios: played.filter((one) => !demonstrations.includes(one) && !excused.includes(one)),
    demonstrations,
    excluded: [...excluded, ...excused.map(({ scenario }) => scenario)],
    covers: (setup) =>
      isAssumed(setup) && !unsafe.some((values) => values.every(([id, value]) => setup.parameters[id] === value)),
  };
}

/**
 * Guesses that a violation is intended if the run bears out the scenario's claim and leaves the failure model: through
 * a pause or a clock fault or, unless the simulation states what it assumes, through settings of its own.
 */
function isDemonstration(lab: Lab, { scenario, setup, run, violation }: PlayedScenario): boolean {
  if (!violation || violation.property === noErrorsPropertyId || scenario.off.length > 0 || !scenario.shows(run))
    return false;
  return (
    run.events.slice(0, violation.step).some(({ action }) => ["pause", "skew", "drift"].includes(action.type)) ||
    (!lab.assumes && Object.keys(unusualValues(lab, setup)).length > 0)
  );
}

/** Returns the values that are neither defaults nor part of a configuration that was declared for the checker. */
function unusualValues(lab: Lab, { parameters }: RunSetup): Values {
  const declared = [lab.smallest, ...lab.rules.map(({ broken }) => broken)].map((one) => modelCheckingSetup(lab, one));
  return Object.fromEntries(
    lab.parameters.flatMap(({ id, initial }) => {
      const value = parameters[id] ?? initial;
      return value === initial || declared.some((one) => one.parameters[id] === value) ? [] : [[id, value]];
    }),
  );
}
