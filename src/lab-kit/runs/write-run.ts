// Serialises a recording. The whole form has every step and survives changes to the scenario. The short form, for links
// and texts, omits whatever the scenario and the seed reproduce.
import { canonicalJson } from "../../kernel/canonical";
import { ChoiceSource } from "../../kernel/choice-source";
import { type NetStep, Recording } from "../../kernel/recording";
import { actionTime } from "../../kernel/timing";
import { defaultsField } from "./defaults";
import { ScriptRunner } from "./script-runner";
import type { Lab, Scenario } from "../lab";
import type { RunSetup } from "../../kernel/model";
import type { SavedRun, RunStep, SavedTurn } from "./run";
import { checkOf } from "./run-check";
import { setupFor } from "../settings";

export interface DisplayedRun {
  readonly lab: Lab;
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly recording: Recording;
  /** The number of steps before the displayed state. */
  readonly step: number;
  readonly turn?: SavedTurn | undefined;
}

export function wholeRun({ lab, scenario, setup, recording, step, turn }: DisplayedRun): SavedRun {
  return {
    lab: lab.id,
    scenario: scenario.id,
    parameters: setup.parameters,
    off: setup.off,
    seed: setup.seed,
    ...defaultsField(lab, scenario),
    steps: recording.steps,
    step,
    ...(turn && { turn }),
    check: checkOf(recording),
  };
}

export function shortRun({ lab, scenario, setup, recording, step, turn }: DisplayedRun): SavedRun {
  const scenarioSetup = setupFor(lab, scenario);
  const parameters = Object.entries(setup.parameters).filter(([id, value]) => scenarioSetup.parameters[id] !== value);
  const { steps, prepared } = shortSteps(recording, scenario, turn);
  return {
    lab: lab.id,
    scenario: scenario.id,
    ...(parameters.length > 0 && { parameters: Object.fromEntries(parameters) }),
    ...(canonicalJson(setup.off) !== canonicalJson(scenarioSetup.off) && { off: setup.off }),
    ...(setup.seed !== scenarioSetup.seed && { seed: setup.seed }),
    ...defaultsField(lab, scenario),
    ...(!prepared && { steps }),
    step,
    ...(turn && { turn }),
    check: checkOf(recording),
  };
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
