// Serialises a recording. The whole form has every step and survives changes to the scenario. The short form, for links
// and texts, omits the steps that the scenario and the seed reproduce.
import { canonicalJson } from "#simulator/kernel/canonical";
import { ChoiceSource } from "#simulator/kernel/choice-source";
import { type NetStep, Recording } from "#simulator/kernel/recording";
import { actionTime } from "#simulator/kernel/timing";
import { defaultsField } from "./defaults";
import { ScriptRunner } from "./script-runner";
import type { Lab, Scenario } from "../lab";
import type { RunSetup } from "#simulator/kernel/model";
import type { SavedRun, RunStep, SavedTurn } from "./run";
import { checkOf } from "./run-check";

export interface DisplayedRun {
  readonly lab: Lab;
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly recording: Recording;
  /** The number of steps before the displayed state. */
  readonly step: number;
  readonly turn?: SavedTurn | undefined;
}

/** Records every setting, so that the run does not depend on the defaults. */
function settingsOf({ lab, scenario, setup }: DisplayedRun): SavedRun {
  // The default of a retired setting never changes, but an earlier version of the scenario may override it.
  const unused = lab.parameters.filter(
    ({ id, isRetired, initial }) =>
      isRetired && setup.parameters[id] === initial && (scenario.parameters?.[id] ?? initial) === initial,
  );
  const parameters = Object.entries(setup.parameters).filter(([id]) => !unused.some((one) => one.id === id));
  return {
    lab: lab.id,
    scenario: scenario.id,
    parameters: Object.fromEntries(parameters),
    off: setup.off,
    seed: setup.seed,
    ...defaultsField(lab, scenario),
  };
}

export function wholeRun(run: DisplayedRun): SavedRun {
  const { recording, step, turn } = run;
  return { ...settingsOf(run), steps: recording.steps, step, ...(turn && { turn }), check: checkOf(recording) };
}

export function shortRun(run: DisplayedRun): SavedRun {
  const { scenario, recording, step, turn } = run;
  const { steps, prepared } = shortSteps(recording, scenario, turn);
  return { ...settingsOf(run), ...(!prepared && { steps }), step, ...(turn && { turn }), check: checkOf(recording) };
}

/**
 * Replaces each sequence of default steps with its length. `prepared` is true if the run is the unmodified scenario.
 */
function shortSteps(
  run: Recording,
  scenario: Scenario,
  turn: SavedTurn | undefined,
): { readonly steps: readonly (number | RunStep)[]; readonly prepared: boolean } {
  const replayed: Recording = new Recording(run.model, { ...run.timing, plan: scenario.schedule }, run.seed);
  const runner = new ScriptRunner(scenario, turn?.from);
  const steps: (number | RunStep)[] = [];
  for (const step of run.steps) {
    const defaultStep = runner.next(replayed);
    const picks = step.picks === undefined || matchesSeed(replayed, step) ? undefined : step.picks;
    const last = steps.at(-1);
    if (
      picks === undefined &&
      defaultStep &&
      defaultStep.at === step.at &&
      canonicalJson(defaultStep.action) === canonicalJson(step.action)
    ) {
      if (typeof last === "number") steps[steps.length - 1] = last + 1;
      else steps.push(1);
    } else {
      runner.interfered();
      const due = actionTime(replayed.schedule, step.action);
      steps.push({ action: step.action, ...(due !== step.at && { at: step.at }), ...(picks && { picks }) });
    }
    replayed.append(step);
  }
  const untouched = !turn && steps.every((step) => typeof step === "number");
  const ended =
    replayed.length === scenario.steps || (replayed.length < scenario.steps && runner.next(replayed) === undefined);
  return { steps, prepared: untouched && ended };
}

/** Whether a step's random choices are the ones that the seed would make. */
function matchesSeed({ model, last, length, seed }: Recording, step: NetStep<unknown>): boolean {
  const choices = new ChoiceSource({ seed, steps: length });
  model.apply(last, step.action, choices.pick, step.at);
  return canonicalJson(choices.picks) === canonicalJson(step.picks);
}
