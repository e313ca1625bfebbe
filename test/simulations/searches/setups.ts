// The settings beyond `smallest` under which a protocol is searched.
import { uniqueBy } from "#base/maps";
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { isFault, withValues } from "#simulator/lab-kit/checks/survey/configurations";
import type { Lab, Parameter } from "#simulator/lab-kit/lab";
import { clampParameters } from "#simulator/lab-kit/settings";

export type Values = RunSetup["parameters"];

/** Changes some settings, and lowers any that then exceed their range, as the player does. */
export const withChange = (lab: Lab, setup: RunSetup, change: Values): RunSetup => ({
  ...setup,
  parameters: clampParameters(lab.parameters, withValues(setup, change).parameters),
});

/** Returns the other options of a choice or a switch, or the next number. A number at its maximum steps down. */
function nextValues(parameter: Parameter, value: ParameterValue | undefined): readonly ParameterValue[] {
  if (parameter.kind === "switch") return [!value];
  if (parameter.kind === "choice")
    return parameter.cosmetic ? [] : parameter.options.map((option) => option.value).filter((one) => one !== value);
  const step = parameter.kind === "number" ? parameter.step : 1;
  return [Number(value) + (Number(value) + step <= parameter.max ? step : -step)];
}

/** Returns each change that moves one setting by one step from `smallest`. */
export function singleSteps(lab: Lab): readonly Values[] {
  const { parameters } = modelCheckingSetup(lab);
  return lab.parameters.flatMap((one) => nextValues(one, parameters[one.id]).map((value) => ({ [one.id]: value })));
}

/** Returns the counts of nodes, tasks and requests that a setup keeps below their defaults. */
export const scaledDown = (lab: Lab, { parameters }: RunSetup): readonly Extract<Parameter, { kind: "integer" }>[] =>
  lab.parameters
    .filter((one) => one.kind === "integer")
    .filter(({ id, initial }) => !isFault(id) && !lab.bounds?.includes(id) && Number(parameters[id]) < initial);

/** Returns a change for each number of nodes that a setting can give. */
export function clusterSizes(lab: Lab): readonly Values[] {
  const smallest = modelCheckingSetup(lab);
  const nodeCount = (change: Values): number => lab.build(withValues(smallest, change)).nodes.length;
  return lab.parameters.flatMap((one) => {
    if (one.kind !== "integer" || nodeCount({ [one.id]: one.min }) === nodeCount({ [one.id]: one.max })) return [];
    const changes = Array.from({ length: one.max - one.min + 1 }, (_, at) => ({ [one.id]: one.min + at }));
    return uniqueBy(changes, nodeCount);
  });
}
