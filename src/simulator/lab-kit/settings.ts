// Builds and validates a simulation's setup from a scenario and the user's overrides.
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import { Recording } from "#simulator/kernel/recording";
import { faultParameters } from "./fault-parameters";
import { isUserLab } from "./user-lab";
import type { Lab, DependentMax, Parameter, ProtocolRule, Scenario } from "./lab";

export interface SetupOverrides {
  readonly parameters?: Readonly<Record<string, ParameterValue>>;
  readonly off?: readonly string[];
  readonly seed?: number;
}

/** Returns the scenario's setup with the overrides applied and the defaults filled in. */
export function setupFor(lab: Lab, scenario: Scenario, overrides: SetupOverrides = {}): RunSetup {
  const requested = { ...scenario.parameters, ...overrides.parameters };
  const parameters = lab.parameters.map(
    (parameter) => [parameter.id, asDeclared(parameter, requested[parameter.id] ?? parameter.initial)] as const,
  );
  return {
    lab: lab.id,
    parameters: Object.fromEntries(parameters),
    off: overrides.off ?? scenario.off,
    seed: overrides.seed ?? scenario.seed,
  };
}

/** Links and the command line read digits as a number, even where they name a choice, such as "011". */
export function asDeclared(parameter: Parameter | undefined, value: ParameterValue): ParameterValue {
  if (parameter?.kind !== "choice" || typeof value !== "number") return value;
  return (
    parameter.options.find((option) => option.value !== "" && Number(option.value) === value)?.value ?? String(value)
  );
}

/** Overrides a setup's parameters. Unknown ones are kept, so that validation reports them. */
export function withParameters(lab: Lab, setup: RunSetup, parameters: RunSetup["parameters"] = {}): RunSetup {
  const declared = new Map(lab.parameters.map((parameter) => [parameter.id, parameter]));
  const changes = Object.entries(parameters).map(([id, value]) => [id, asDeclared(declared.get(id), value)] as const);
  return { ...setup, parameters: { ...setup.parameters, ...Object.fromEntries(changes) } };
}

/** Returns the parameters that lists, controls and hints may name. */
export const offeredParameters = ({ parameters }: Pick<Lab, "parameters">): readonly Parameter[] =>
  parameters.filter(({ isRetired }) => !isRetired);

/** Returns every rule that a setup may switch off, including those with a proposal. */
export const switchableRules = ({ rules, proposals }: Lab): readonly ProtocolRule[] => [...rules, ...proposals];

/** Returns the rules of the design that a setup selects, and any other that is off, so that it can be restored. */
export const rulesInUse = ({ rules }: Lab, { parameters, off }: RunSetup): readonly ProtocolRule[] =>
  rules.filter((rule) => off.includes(rule.id) || rule.applies?.(parameters) !== false);

/** Returns the rules that are switched on, but that the settings break, as small quorums break R + W > N. */
export const unmetRules = ({ rules }: Lab, { parameters, off }: RunSetup): readonly ProtocolRule[] =>
  rules.filter((rule) => !off.includes(rule.id) && rule.isMetBy?.(parameters) === false);

export const hasAdoptedProposal = ({ proposals }: Lab, { off }: RunSetup): boolean =>
  proposals.some(({ id }) => off.includes(id));

/** Finds a listed scenario, or the stored run of a proposal. */
export const findScenario = ({ scenarios, proposals }: Lab, id: string | undefined): Scenario | undefined =>
  [...scenarios, ...proposals.flatMap(({ scenario }) => scenario ?? [])].find((scenario) => scenario.id === id);

/** Returns one sentence for each problem with a setup. */
export function validateSetup(lab: Lab, setup: RunSetup): readonly string[] {
  const declared = new Map(lab.parameters.map((parameter) => [parameter.id, parameter]));
  const unknown = Object.keys(setup.parameters).filter((id) => !declared.has(id));
  const rules = setup.off.filter((id) => !switchableRules(lab).some((rule) => rule.id === id));
  return [
    ...unknown.map((id) => `${lab.title} has no parameter "${id}".${faultAdvice(lab, id)}`),
    ...lab.parameters.flatMap((parameter) => validateParameter(parameter, setup.parameters[parameter.id])),
    ...rules.map((id) => `${lab.title} has no rule "${id}".`),
    ...(Number.isSafeInteger(setup.seed) ? [] : ["The seed must be a whole number."]),
  ];
}

/** Says where to declare a kind of fault that a user's file does not allow. */
const faultAdvice = (lab: Lab, id: string): string =>
  isUserLab(lab) && Object.values(faultParameters).some(([name]) => name === id)
    ? ` To allow this fault, add “${id}: 1” to “faults” in the file.`
    : "";

/** Limits a parameter to the value of another. */
export const atMostParameter =
  (id: string): DependentMax =>
  (others) =>
    Number(others[id]);

/** Narrows a parameter's range according to the values of the others. */
export function narrowRange(parameter: Parameter, others: RunSetup["parameters"]): Parameter {
  if ((parameter.kind !== "integer" && parameter.kind !== "number") || !parameter.most) return parameter;
  return { ...parameter, max: Math.min(parameter.max, Math.max(parameter.min, parameter.most(others))) };
}

/** Clamps each value to the range that the earlier parameters allow. */
export function clampParameters(
  parameters: readonly Parameter[],
  values: RunSetup["parameters"],
): RunSetup["parameters"] {
  return parameters.reduce((settled, parameter) => {
    const value = values[parameter.id];
    const ranged = narrowRange(parameter, settled);
    return "max" in ranged && typeof value === "number" && value > ranged.max
      ? { ...settled, [parameter.id]: ranged.max }
      : settled;
  }, values);
}

/** Returns the problem with a parameter's value, or nothing if it is valid. */
export function validateParameter(parameter: Parameter, value: ParameterValue | undefined): readonly string[] {
  const name = `"${parameter.title}"`;
  switch (parameter.kind) {
    case "integer":
      return typeof value === "number" && Number.isInteger(value) && value >= parameter.min && value <= parameter.max
        ? []
        : [`${name} must be a whole number from ${parameter.min} to ${parameter.max}.`];
    case "number":
      return typeof value === "number" && value >= parameter.min && value <= parameter.max
        ? []
        : [`${name} must be a number from ${parameter.min} to ${parameter.max}.`];
    case "choice": {
      const { options, typed } = parameter;
      if (options.some((option) => option.value === value)) return [];
      const listed = `${name} must be one of ${options.map((option) => option.value).join(", ")}`;
      if (!typed) return [`${listed}.`];
      const problem = typeof value === "string" ? typed.problem(value) : typed.says;
      return problem === undefined ? [] : [`${listed}, or text such as “${typed.example}”. ${problem}`];
    }
    case "switch":
      return typeof value === "boolean" ? [] : [`${name} must be on or off.`];
  }
}

/** Creates an empty recording of a scenario. Throws if the setup is invalid. */
export function openScenario(lab: Lab, scenario: Scenario, setup: RunSetup): Recording {
  const problems = validateSetup(lab, setup);
  if (problems.length > 0) throw new Error(problems.join(" "));
  return new Recording(lab.build(setup), { ...lab.timing(setup), plan: scenario.schedule }, setup.seed);
}

/** Returns the description of the chosen option, if it has one. */
export const choiceDescription = (parameter: Parameter, value: ParameterValue | undefined): string | undefined =>
  parameter.kind === "choice"
    ? (parameter.options.find((option) => option.value === value) ?? parameter.typed)?.says
    : undefined;

/** Reads a setting's value as it is typed in a link or on a command line. */
export function parseSettingValue(text: string): ParameterValue {
  if (text === "true" || text === "false") return text === "true";
  return text.trim() !== "" && Number.isFinite(Number(text)) ? Number(text) : text;
}

/** Whether settings and rules are named by the ids that commands take, or by the titles that the panel shows. */
export type Naming = "ids" | "titles";

export function valuesText(lab: Lab, values: RunSetup["parameters"], naming: Naming): string {
  const texts = Object.entries(values).map(([id, value]) => {
    const parameter = lab.parameters.find((each) => each.id === id);
    if (naming === "ids" || !parameter) return `${id}=${String(value)}`;
    const option = parameter.kind === "choice" ? parameter.options.find((each) => each.value === value) : undefined;
    const unit = "unit" in parameter && parameter.unit !== undefined ? ` ${parameter.unit}` : "";
    return `${parameter.title}: ${option?.title ?? (typeof value === "boolean" ? (value ? "on" : "off") : value)}${unit}`;
  });
  return texts.join(naming === "ids" ? ", " : "; ");
}

/** Returns the scenario that a simulation opens on. Stored runs that name no scenario use the first one instead. */
export const openingScenario = ({ scenarios }: Lab): Scenario | undefined =>
  scenarios.find(({ opens }) => opens) ?? scenarios[0];
