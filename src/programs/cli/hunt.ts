// `hunt`: plays random runs until one violates a property. It can also run one shard, or merge the shards.
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { formatPathLength } from "#simulator/checker/search/replay-path";
import { defaultStepsPerRun } from "#simulator/checker/random/random-search";
import { deepEqual } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import { modelCheckingSetup, runFromPath } from "#simulator/lab-kit/checks/ablation";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { randomSearchScope } from "#simulator/lab-kit/checks/search-scope";
import {
  counterexampleForSeed,
  adversarialSetup,
  type RandomSearchShard,
  type RandomSearchPlan,
  serializeSearchShard,
  mergeSearchShards,
  parseSearchShard,
  setupForSeed,
  setupFromPlan,
} from "#simulator/lab-kit/checks/sharded-random-search";
import { simplifyFinding } from "#simulator/lab-kit/checks/simplify-finding";
import type { PathFinding } from "#simulator/lab-kit/checks/survey/findings";
import { assertCheckable } from "#simulator/lab-kit/checks/user-code-findings";
import { openScenario, validateSetup, setupFor, withParameters } from "#simulator/lab-kit/settings";
import { requireProtocolLab, parseCommandArguments, resolveScenario, UsageError } from "./arguments";
import type { OptionValues } from "./options";
import { StatusLine } from "./status-line";
import { writeOutput, readShardFiles, parseShard } from "./shards";
import { formatViolation, formatSteps } from "./run";
import { formatScope } from "./checks/report";
import { wrapWithHangingIndent } from "./hanging-indent";
import { randomSearchInThreads } from "./workers";

/** Returns 1 if a run fails, otherwise 0. A finished shard always returns 0, or a scheduler would run it again. */
export async function huntCommand(values: OptionValues, positionals: readonly string[]): Promise<number> {
  const { merge: merging = false, json = false, out } = values;
  const result = merging
    ? mergeSearchShards(readShardFiles(positionals, parseSearchShard))
    : await runHunt(values, positionals);
  if (json || out !== undefined) writeOutput(`${serializeSearchShard(result)}\n`, out);
  else printResult(result);
  return result.seed === null || values.shard !== undefined ? 0 : 1;
}

async function runHunt(values: OptionValues, positionals: readonly string[]): Promise<RandomSearchShard> {
  const { seeds, ...others } = values;
  const {
    lab,
    scenario: scenarioId,
    parameters,
    off,
    steps = defaultStepsPerRun,
    workers,
  } = parseCommandArguments(others, positionals);
  const scenario = resolveScenario(lab, scenarioId);
  const varied = !scenario && !off && Object.keys(parameters).length === 0;
  const setup = scenario
    ? setupFor(lab, scenario, off && { off })
    : varied
      ? modelCheckingSetup(lab)
      : adversarialSetup(lab, off ?? []);
  const plan: RandomSearchPlan = {
    lab: lab.id,
    parameters: withParameters(lab, setup, parameters).parameters,
    off: setup.off,
    seeds: parseSeedRange(seeds),
    steps,
    ...(varied && { varied }),
  };
  const problems = validateSetup(lab, setupFromPlan(plan));
  if (problems.length > 0) throw new UsageError(problems.join("\n"));
  const progress = new StatusLine();
  const part = await randomSearchInThreads(plan, parseShard(values.shard), workers, (runs) =>
    progress.update(() => `${runs.toLocaleString("en")} runs`),
  );
  progress.end();
  assertCheckable(lab);
  return part;
}

/** Parses an inclusive range such as `1..100000`. */
function parseSeedRange(text = "1..10000"): RandomSearchPlan["seeds"] {
  const [, first, last] = /^(\d{1,9})\.\.(\d{1,9})$/.exec(text) ?? [];
  const seeds = { first: Number(first), count: Number(last) - Number(first) + 1 };
  if (!(seeds.count > 0))
    throw new UsageError(`--seeds takes the first and the last, such as 1..100000, not "${text}".`);
  return seeds;
}

function printResult({ plan, seed, shard }: RandomSearchShard): void {
  const lab = requireProtocolLab(plan.lab);
  const { first, count } = plan.seeds;
  const shardNote = shard.of > 1 ? `, part ${shard.part} of ${shard.of}` : "";
  const seeds = `seeds ${first} to ${first + count - 1}${shardNote}`;
  const found = seed === null ? undefined : findingForSeed(lab, plan, seed);
  const setup = found?.setup ?? setupFromPlan(plan);
  const scope = formatScope(lab, randomSearchScope(lab, setup));
  if (!found) {
    console.log(`${lab.title}: no violation in the runs of ${seeds}. Other runs may still fail.`);
    if (plan.varied) console.log("The settings and faults varied between seeds, upwards from these:");
    for (const line of scope) console.log(line);
    return;
  }
  const { property, path } = found;
  console.log(`${lab.title}: violated in ${formatPathLength(path)}: ${property}`);
  const run = runFromPath(lab, setup, path);
  for (const line of [...scope, ...formatSteps(lab, run), ...formatViolation(lab, run, property, run.length)])
    console.log(line);
  if (setup.off.length === 0 && !plan.varied)
    for (const line of blameSettings(lab, setup, property)) console.log(wrapWithHangingIndent(line, 0));
  console.log(
    plan.varied
      ? `Seed ${seed} is the first of ${seeds} to go wrong. This is the simplest run that was found with the same failure.`
      : `This is the run of seed ${seed}, the first of ${seeds} to go wrong, without the steps that it does not need. There may be a shorter one.`,
  );
}

/** Where the user did not choose the settings, simplifies the run as a plain check does. */
function findingForSeed(lab: Lab, plan: RandomSearchPlan, seed: number): PathFinding {
  const setup = setupForSeed(lab, plan, seed);
  const finding = { kind: "random", setup, ...counterexampleForSeed(lab, plan, seed) } as const;
  return plan.varied ? runToEnd(simplifyFinding(lab, finding, defaultSearchBounds)) : finding;
}

/**
 * Explains a violation that occurs even with every rule on, by comparing the settings with those of the exhaustive
 * check.
 */
function blameSettings(lab: Lab, { parameters }: RunSetup, property: string): readonly string[] {
  const checked = modelCheckingSetup(lab).parameters;
  const changed = Object.keys(parameters).filter((id) => parameters[id] !== checked[id]);
  if (changed.length === 0) return [];
  const differences = changed.map((id) => `${id}=${String(parameters[id])} instead of ${String(checked[id])}`);
  const scenario = lab.scenarios.find((candidate) => deepEqual(setupFor(lab, candidate).parameters, parameters));
  return [
    `Every rule is on, but these are not the settings under which “check” verifies ${property}: ${differences.join(", ")}.`,
    ...(scenario ? [describeOrigin(lab, scenario, property)] : []),
  ];
}

function describeOrigin(lab: Lab, scenario: Scenario, property: string): string {
  const run = openScenario(lab, scenario, setupFor(lab, scenario));
  new ScriptRunner(scenario).prepare(run);
  const isIntended = run.violations().some((violation) => violation.property === property);
  const expected = isIntended ? ", which is designed to show this failure. The violation is expected" : "";
  return `They come from the scenario “${scenario.title}”${expected}.`;
}
