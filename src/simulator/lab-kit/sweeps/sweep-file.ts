// Parses and serialises sweeps and their shards, and exports them as CSV.
import { formatCsv } from "#base/csv";
import type { JsonObject } from "#base/json";
import {
  expectObject,
  expectArray,
  expectNumber,
  expectParameterValue,
  serializeShardFile,
  parseParameters,
  parseShardFile,
  parseRulesOff,
  parseSeeds,
  parseShard,
  expectString,
  expectInteger,
} from "../work-shard-file";
import { summarizeSamples } from "./estimate";
import { mergeSweeps, type SweepSample, type Sweep, type SweepPlan } from "./sweep";

export const serializeSweep = ({ plan, shard, samples }: Sweep): string =>
  serializeShardFile("sweep", { plan, ...(shard && { shard }), samples });

/** Parses a sweep or one of its shards. Throws if the text is neither. */
export function parseSweep(text: string): Sweep {
  const file = parseShardFile(text, "sweep");
  const plan = parsePlan(expectObject(file["plan"], "the plan"));
  const samples = expectArray(file["samples"], "the samples").map((valueSamples) =>
    expectArray(valueSamples, "the samples of a value").map(parseSample),
  );
  if (samples.length !== plan.axis.values.length)
    throw new Error("Expected one list of samples for each value of the axis.");
  const shard = file["shard"] === undefined ? undefined : parseShard(expectObject(file["shard"], "the part"));
  return { ...mergeSweeps([{ plan, samples }]), ...(shard && { shard }) };
}

function parsePlan(plan: JsonObject): SweepPlan {
  const axis = expectObject(plan["axis"], "the axis");
  return {
    lab: expectString(plan["lab"], "the lab"),
    scenario: expectString(plan["scenario"], "the scenario"),
    parameters: parseParameters(expectObject(plan["parameters"], "the parameters")),
    off: parseRulesOff(plan["off"]),
    axis: {
      parameter: expectString(axis["parameter"], "the axis"),
      values: expectArray(axis["values"], "the axis").map(expectParameterValue),
    },
    measure: expectString(plan["measure"], "the measure"),
    seeds: parseSeeds(expectObject(plan["seeds"], "the seeds")),
    steps: expectInteger(plan["steps"], "the number of steps"),
    ...(plan["until"] !== undefined && { until: expectNumber(plan["until"], "the time at which runs end") }),
  };
}

function parseSample(value: unknown): SweepSample {
  const [seed, measured, ...rest] = expectArray(value, "a sample");
  if (rest.length > 0 || (measured !== null && typeof measured !== "number"))
    throw new Error("Each sample must be a seed followed by a number or null.");
  return [expectInteger(seed, "a seed"), measured];
}

/** Returns a CSV header and one row per axis value. `yesValue` is the value of "yes" for a yes/no measure. */
export function sweepCsv({ plan, samples }: Sweep, yesValue?: number): string {
  const rows = plan.axis.values.map((value, at) => {
    const { runs, reached, mean, band } = summarizeSamples(samples[at] ?? [], yesValue);
    return [value, mean, band?.[0], band?.[1], runs, reached];
  });
  const heading = [plan.axis.parameter, plan.measure, "low", "high", "runs", "reached"];
  return formatCsv([heading, ...rows]);
}
