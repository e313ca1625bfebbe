// Parses and validates command-line arguments.
import type { ParameterValue } from "#simulator/kernel/model";
import type { Lab, ProtocolRule, Scenario } from "#simulator/lab-kit/lab";
import type { Study } from "#simulator/lab-kit/charts/study";
import { findLab, labs, studies } from "#simulations/index";
import { commandByName, type CommandName } from "./commands";
import { listCommandHint } from "./help";
import type { OptionName, OptionValues } from "./options";
import { findUserLab } from "./user-lab";
import { findScenario, parseSettingValue, switchableRules } from "#simulator/lab-kit/settings";

export const workersMax = 64;
/** The largest value of `--memory`, in megabytes. The maximum length of a typed array imposes this limit. */
const memoryMax = 16_384;

/**
 * An error in how a command was called. `forAssistant` is the message for MCP clients, which names tools instead of
 * terminal commands.
 */
export class UsageError extends Error {
  constructor(
    message: string,
    readonly forAssistant = message,
  ) {
    super(message);
  }
}

export interface CommandArguments {
  readonly lab: Lab;
  readonly scenario: string | undefined;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly off: readonly string[] | undefined;
  readonly seed: number | undefined;
  readonly steps: number | undefined;
  readonly states: number | undefined;
  /** The memory limit, in megabytes. */
  readonly memory: number | undefined;
  readonly workers: number;
  readonly seeds: number | undefined;
  readonly rules: boolean;
  readonly proposals: boolean;
  readonly progress: boolean;
  readonly json: boolean;
}

/** Throws if the command does not take one of the given options or positional arguments. */
export function rejectUnknownArguments(
  command: CommandName,
  values: OptionValues,
  positionals: readonly string[],
): void {
  const { options, positionalLimit } = commandByName(command);
  const given = Object.keys(values) as readonly OptionName[];
  const unknownOption = given.find((name) => !options.includes(name));
  if (unknownOption !== undefined)
    throw new UsageError(
      `${command} takes no --${unknownOption}${options.length > 0 ? `; it takes ${options.map((name) => `--${name}`).join(", ")}` : ""}.`,
    );
  if (values.merge) {
    const extra = given.find((name) => !["merge", "json", "csv", "out"].includes(name));
    if (extra !== undefined) throw new UsageError(`--merge puts parts together as they are: it takes no --${extra}.`);
  } else if (positionalLimit && positionals.length > positionalLimit.max) {
    throw new UsageError(`${command} cannot use "${positionals[positionalLimit.max]}": ${positionalLimit.hint}.`);
  }
}

/**
 * Looks up a simulation of either kind, a protocol or a study. Throws an error that suggests similar ids if there is
 * none.
 */
export function requireSimulation(id: string): Lab | Study {
  if (id === "") throw new UsageError(`Which simulation? ${listCommandHint}`);
  // In the bundle, reading `labs` or `studies` loads them all.
  const found = findUserLab(id) ?? findLab(id) ?? studies.find((study) => study.id === id);
  if (found) return found;
  const all: readonly (Lab | Study)[] = [...labs, ...studies];
  const similar = all.filter((simulation) =>
    `${simulation.id} ${simulation.title.toLowerCase()}`.includes(id.toLowerCase()),
  );
  const suggestion = similar.length > 0 ? ` Perhaps ${similar.map((simulation) => simulation.id).join(" or ")}?` : "";
  const problem = `There is no simulation "${id}".${suggestion}`;
  const tools = id.endsWith(".lab.ts")
    ? "For a file, use the tools run_file and check_file."
    : "The tool describe_simulation lists them all.";
  throw new UsageError(`${problem} ${listCommandHint}`, `${problem} ${tools}`);
}

/** Looks up a simulation that runs a protocol. Throws if the id is unknown or names a study. */
export function requireProtocolLab(id: string): Lab {
  const found = requireSimulation(id);
  if (found.kind === "study")
    throw new UsageError(
      `${id} computes numbers and has no nodes. Use: study ${id}`,
      `${id} computes numbers and has no nodes. Use the tool run_study.`,
    );
  return found;
}

/** Looks up a study. Throws if the id is unknown or names a protocol. */
export function requireStudy(id: string): Study {
  const found = requireSimulation(id);
  if (found.kind !== "study")
    throw new UsageError(
      `${id} is a protocol. Use: run ${id}`,
      `${id} is a protocol. Use the tool run_simulation or check_simulation.`,
    );
  return found;
}

/** Returns the scenario with this id, or undefined if no id was given. Throws if the lab has no such scenario. */
export function resolveScenario(lab: Lab, id: string | undefined): Scenario | undefined {
  const found = findScenario(lab, id);
  if (id !== undefined && !found)
    throw new UsageError(
      `${lab.id} has no scenario "${id}"; it has ${lab.scenarios.map((scenario) => scenario.id).join(", ")}.`,
    );
  return found;
}

export function requireRule(lab: Lab, id: string): ProtocolRule {
  const found = switchableRules(lab).find((rule) => rule.id === id);
  if (!found)
    throw new UsageError(
      `${lab.id} has no rule "${id}"; it has ${lab.rules.map((rule) => rule.id).join(", ") || "none"}.`,
    );
  return found;
}

export function parseCommandArguments(
  values: OptionValues,
  [labId = "", scenario]: readonly string[],
): CommandArguments {
  const lab = requireProtocolLab(labId);
  return {
    lab,
    scenario,
    off: values.off,
    parameters: Object.fromEntries((values.set ?? []).map(parseSetting)),
    seed: parseCount("seed", values.seed),
    steps: parseCount("steps", values.steps),
    states: parseCount("states", values.states),
    memory: validateMemory(parseCount("memory", values.memory)),
    workers: validateWorkers(parseCount("workers", values.workers)),
    seeds: parseCount("seeds", values.seeds),
    rules: values.rules === true,
    proposals: values.proposals === true,
    progress: values.progress === true,
    json: values.json === true,
  };
}

export function parseSetting(text: string): readonly [string, ParameterValue] {
  const [, name, value] = /^([^=]+)=(.*)$/.exec(text) ?? [];
  if (name === undefined || value === undefined) throw new UsageError(`--set takes SETTING=VALUE, not "${text}".`);
  return [name, parseSettingValue(value)];
}

function validateWorkers(count = 1): number {
  if (count < 1 || count > workersMax)
    throw new UsageError(`--workers takes a number from 1 to ${workersMax}, not ${count}.`);
  return count;
}

function validateMemory(megabytes: number | undefined): number | undefined {
  if (megabytes !== undefined && (megabytes < 1 || megabytes > memoryMax))
    throw new UsageError(`--memory takes megabytes, from 1 to ${memoryMax}, not ${megabytes}.`);
  return megabytes;
}

export function parseCount(name: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (text.trim() === "" || !Number.isSafeInteger(value) || value < 0)
    throw new UsageError(`--${name} takes a whole number, not "${text}".`);
  return value;
}
