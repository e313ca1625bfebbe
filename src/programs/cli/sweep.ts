// `sweep`: computes a measure over the values of a setting, with many seeds each. The result is a table, or JSON that
// can be merged with other shards.
import { runToEnd } from "#base/generators";
import type { Lab } from "#simulator/lab-kit/lab";
import { setupFor, withParameters } from "#simulator/lab-kit/settings";
import { parseAxisValues } from "#simulator/lab-kit/sweeps/axis";
import { confidenceLabel, summarizeSamples, confidenceIntervalName } from "#simulator/lab-kit/sweeps/estimate";
import {
  mergeSweeps,
  mergeCompleteSweep,
  describeMissingRuns,
  scenarioForMeasure,
  type Sweep,
  runSweep as runs,
  type SweepPlan,
} from "#simulator/lab-kit/sweeps/sweep";
import { parseSweep, sweepCsv, serializeSweep } from "#simulator/lab-kit/sweeps/sweep-file";
import { type CommandArguments, parseCommandArguments, resolveScenario, UsageError } from "./arguments";
import { commandUsage } from "./help";
import type { OptionValues } from "./options";
import { StatusLine } from "./status-line";
import { findAnyLab } from "./user-lab";
import { writeOutput, readShardFiles, parseShard } from "./shards";
import { sweepInThreads } from "./workers";

/** Returns 1 if at some value no run produced the measure, otherwise 0. A finished shard always returns 0. */
export async function sweepCommand(values: OptionValues, positionals: readonly string[]): Promise<number> {
  const { merge: merging = false, json = false, csv = false, out } = values;
  if (merging && json && !csv) return mergeStage(readShardFiles(positionals, parseSweep), out);
  const sweep = merging
    ? mergeCompleteSweep(readShardFiles(positionals, parseSweep))
    : await computeSweep(values, parseCommandArguments(values, positionals));
  if (csv)
    writeOutput(
      sweepCsv(sweep, findAnyLab(sweep.plan.lab)?.measures.find(({ id }) => id === sweep.plan.measure)?.yes),
      out,
    );
  else if (json || out !== undefined) writeOutput(`${serializeSweep(sweep)}\n`, out);
  else printSweep(sweep);
  return values.shard !== undefined || hasEveryPoint(sweep) ? 0 : 1;
}

const hasEveryPoint = ({ samples }: Sweep): boolean => samples.every((point) => summarizeSamples(point).reached > 0);

/**
 * Merges shards into one JSON file, which can itself be merged later. A message names any runs that are still missing.
 */
function mergeStage(parts: readonly Sweep[], out: string | undefined): number {
  const merged = mergeSweeps(parts);
  const missing = describeMissingRuns(merged, parts);
  if (missing !== undefined) console.error(`This is not the whole sweep yet: ${missing}.`);
  writeOutput(`${serializeSweep(merged)}\n`, out);
  return missing !== undefined || hasEveryPoint(merged) ? 0 : 1;
}

async function computeSweep(values: OptionValues, args: CommandArguments): Promise<Sweep> {
  const plan = buildPlan(values, args);
  const shard = parseShard(values.shard);
  const totalRuns = Math.ceil((plan.axis.values.length * plan.seeds.count) / shard.of);
  const progress = new StatusLine();
  const reportRuns = (runsDone: number): void => progress.updatePercentage(runsDone, totalRuns);
  const sweep =
    args.workers > 1
      ? await sweepInThreads(plan, shard, args.workers, reportRuns)
      : runToEnd(runs(args.lab, plan, shard), (progress) => reportRuns(progress.done));
  progress.end();
  return sweep;
}

function buildPlan(
  values: OptionValues,
  { lab, scenario: scenarioId, parameters, off, seed, steps, seeds }: CommandArguments,
): SweepPlan {
  const { measure = "", axis = "", until } = values;
  const scenario = resolveScenario(lab, scenarioId) ?? scenarioForMeasure(lab, measure, undefined);
  if (!scenario) throw new UsageError(`${lab.id} has no scenario to sweep.`);
  const [, parameter, valuesText] = /^([^=]+)=(.+)$/.exec(axis) ?? [];
  if (parameter === undefined || valuesText === undefined)
    throw new UsageError(`--axis takes SETTING=VALUES, not "${axis}".\n${commandUsage("sweep")}`);
  const declared = lab.parameters.find(({ id }) => id === parameter);
  const setup = setupFor(lab, scenario, { parameters, ...(off && { off }) });
  return {
    lab: lab.id,
    scenario: scenario.id,
    parameters: withParameters(lab, setup, parameters).parameters,
    off: setup.off,
    measure,
    axis: { parameter, values: parseAxisValues(valuesText, declared) },
    seeds: { first: seed ?? 1, count: seeds ?? 100 },
    steps: steps ?? 1000,
    ...(until !== undefined && { until: Number(until) }),
  };
}

function printSweep(sweep: Sweep): void {
  const { plan, samples } = sweep;
  const lab: Lab | undefined = findAnyLab(plan.lab);
  const measure = lab?.measures.find(({ id }) => id === plan.measure);
  const scenario = lab?.scenarios.find(({ id }) => id === plan.scenario);
  const measureLabel = measure ? `${measure.title} (${measure.unit})` : plan.measure;
  console.log(
    `${lab?.title ?? plan.lab}, ${scenario?.title ?? plan.scenario}: ${measureLabel}, by ${plan.axis.parameter}`,
  );
  console.log(
    `${plan.axis.parameter.padStart(12)}  mean  [${confidenceLabel} interval, ${confidenceIntervalName(measure?.yes)}]  runs that came to it`,
  );
  for (const [at, value] of plan.axis.values.entries()) {
    const { mean, band, reached, runs: totalRuns } = summarizeSamples(samples[at] ?? [], measure?.yes);
    const figures =
      mean === undefined
        ? "not reached"
        : `${mean.toFixed(2)}${band ? `  [${band[0].toFixed(2)}, ${band[1].toFixed(2)}]` : ""}`;
    console.log(`${String(value).padStart(12)}  ${figures}  ${reached} of ${totalRuns}`);
  }
  if (measure?.paper)
    console.log(
      `The paper: ${measure.paper.figure} (${measure.paper.source}). ${measure.paper.differs ?? ""}`.trimEnd(),
    );
  if (sweep.shard) console.log(`This is a part; the others have the other seeds.`);
}
