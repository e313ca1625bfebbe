// Converts the scenarios in a simulation's definition to the form that `Lab` uses.
import type { PlanEntry } from "#simulator/kernel/timing";
import { type FaultKind, faultKindOf, type NetAction } from "#simulator/kernel/world";
import type { LabMoment } from "../lab";
import { faultParameters } from "../fault-parameters";
import type { AnyDefinition, AnyLab, AnyMessage, AnyTypes, Settings } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import type { Scenario, Step } from "../contract/contract";
import type { AnyCue } from "./kit-cues";
import { MissingNodeError, PublicStep, PublicTrace } from "./traces";

/** A page plays a scenario synchronously, so a protocol that never becomes idle needs a step limit. */
const sandboxedStepsMax = 5000;

/** Counts the faults in a scenario's schedule, keyed by the name of their setting. */
export function countPlannedFaults({
  schedule = [],
}: Pick<Scenario<AnyTypes>, "schedule">): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { action } of schedule) {
    const kind = faultKindOf(action as NetAction<unknown>);
    if (!Object.hasOwn(faultParameters, kind)) continue;
    const [name] = faultParameters[kind as FaultKind];
    counts[name] = (counts[name] ?? 0) + 1;
  }
  return counts;
}

export const adaptScenarios = (definition: AnyDefinition, calls: CallGuard): AnyLab["scenarios"] =>
  Object.entries(definition.scenarios ?? { start: { title: definition.title } }).map(([id, one]) => ({
    ...scenarioOf(definition, one, calls),
    id,
  }));

export const adaptFormerDefaults = (definition: AnyDefinition): NonNullable<AnyLab["formerDefaults"]> =>
  (definition.formerDefaults ?? []).map(({ settings, scenarios = {} }, version, all) => ({
    ...(settings && { parameters: settings as Settings }),
    scenarios: Object.fromEntries(
      Object.keys(scenarios).map((id) => {
        // The fault budget depends on both the settings and the schedule, so resolve the whole scenario first.
        const former = all
          .slice(version)
          .reduceRight<Partial<Scenario<AnyTypes>>>((later, change) => ({ ...later, ...change.scenarios?.[id] }), {
            ...definition.scenarios?.[id],
          });
        const { without: off = [], seed = 1, schedule = [], script = [], steps } = former;
        const parameters = parametersOf(definition, former);
        return [
          id,
          {
            parameters,
            off,
            seed,
            schedule: schedule as readonly PlanEntry<object>[],
            script: script as readonly AnyCue[],
            ...(steps && { steps }),
          },
        ];
      }),
    ),
  }));

/** Returns a scenario's settings, with a fault budget that covers its schedule. */
function parametersOf(
  definition: AnyDefinition,
  scenario: Pick<Scenario<AnyTypes>, "settings" | "schedule">,
): Settings {
  const declared: Readonly<Record<string, number>> = definition.faults ?? {};
  const extraFaults = Object.entries(countPlannedFaults(scenario)).filter(
    ([name, count]) => count > (declared[name] ?? 0),
  );
  return { ...Object.fromEntries(extraFaults), ...(scenario.settings as Settings | undefined) };
}

/** Evaluates a scenario's predicate. Returns false if it refers to a node that the current settings have removed. */
function holdsSafely(calls: CallGuard, predicate: () => boolean): boolean {
  const holds = (): boolean => {
    try {
      return predicate();
    } catch (error) {
      if (error instanceof MissingNodeError) return false;
      throw error;
    }
  };
  return callWithFallback(calls, holds, false);
}

function scenarioOf(
  definition: AnyDefinition,
  scenario: Scenario<AnyTypes>,
  calls: CallGuard,
): Omit<AnyLab["scenarios"][number], "id"> {
  const { title, watch = "", without = [], seed = 1, schedule = [], moments = {}, claim = "" } = scenario;
  const { question, opens, steps = 40, predictions, goal, shows, tryNext, script, repeatsFrom, layers } = scenario;
  const onStep =
    (test: (step: Step<AnyTypes>) => boolean): LabMoment<object, AnyMessage, object>["when"] =>
    (event, after, before) =>
      holdsSafely(calls, () => test(new PublicStep(event, after, before)));
  return {
    title,
    watch,
    seed,
    claim,
    parameters: parametersOf(definition, scenario),
    off: without,
    schedule: schedule as readonly PlanEntry<object>[],
    shows: (run) => !shows || holdsSafely(calls, () => shows(new PublicTrace(run))),
    moments: Object.entries(moments).map(([id, moment]) => ({ ...moment, id, when: onStep(moment.when) })),
    ...(question !== undefined && { question }),
    ...(scenario.premise !== undefined && { premise: scenario.premise }),
    ...(scenario.spotlight && { spotlight: scenario.spotlight }),
    ...(opens && { opens }),
    ...(scenario.poster !== undefined && { poster: scenario.poster }),
    steps: calls.isSandboxed ? Math.min(steps, sandboxedStepsMax) : steps,
    ...(script && { script: script as readonly AnyCue[] }),
    ...(repeatsFrom !== undefined && { repeatsFrom }),
    ...(layers && { layers }),
    ...(goal && { goal }),
    ...(tryNext && { tryNext }),
    ...(predictions && {
      predictions: Object.entries(predictions).map(([id, { ask, when, answers }]) => ({
        id,
        ask,
        when: onStep(when),
        answers: answers.map((answer) => ({
          ...answer,
          holds: onStep(answer.holds ?? ((step) => !answers.some((other) => other.holds?.(step)))),
        })),
      })),
    }),
  };
}
