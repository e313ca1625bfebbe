// A sweep runs a scenario for many seeds at each value of one parameter, and evaluates a measure on every run. It keeps
// individual samples, so that merged shards give exactly the result of a single machine.
import { chooseBySeed, type StepChooser, simulate } from "#simulator/kernel/step-choosers";
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import type { Lab, Measure, Scenario } from "../lab";
import { evaluateMeasure } from "./evaluate-measure";
import { requireSamePlan } from "../work-shard-file";
import { offeredParameters, openScenario, validateSetup, setupFor } from "../settings";
import { isInShard, describeMissingShards, type Shard, singleShard } from "../work-shard";

/** Shards can be merged only if their plans are equal. */
export interface SweepPlan {
  readonly lab: string;
  readonly scenario: string;
  /** The fixed parameters. The swept parameter's entry is ignored. */
  readonly parameters: RunSetup["parameters"];
  readonly off: readonly string[];
  readonly axis: { readonly parameter: string; readonly values: readonly ParameterValue[] };
  readonly measure: string;
  readonly seeds: { readonly first: number; readonly count: number };
  /** The step limit for each run. */
  readonly steps: number;
  /** Ends every run at this simulated time, so that rates are comparable. Without it, only `steps` applies. */
  readonly until?: number;
}

/** One run's seed and result, which is null if the measure had no value. */
export type SweepSample = readonly [seed: number, measured: number | null];

/** `samples` has a list for each axis value, ordered by seed. `shard` is set for a partial result. */
export interface Sweep {
  readonly plan: SweepPlan;
  readonly shard?: Shard;
  readonly samples: readonly (readonly SweepSample[])[];
}

export interface SweepProgress {
  readonly done: number;
  readonly all: number;
  /** The results so far. This object keeps growing. */
  readonly sweep: Sweep;
}

/** Runs one shard. Each seed visits all values, so that a rough curve appears early and then sharpens. */
export function* runSweep(
  lab: Lab,
  plan: SweepPlan,
  shard: Shard = singleShard,
): Generator<SweepProgress, Sweep, void> {
  const { scenario, measure } = validatePlan(lab, plan);
  const seeds = Array.from({ length: plan.seeds.count }, (_, index) => index)
    .filter((index) => isInShard(shard, index))
    .map((index) => plan.seeds.first + index);
  const samples: SweepSample[][] = plan.axis.values.map(() => []);
  const all = seeds.length * samples.length;
  let done = 0;
  for (const seed of seeds)
    for (const [at, value] of plan.axis.values.entries()) {
      const setup = setupAtPoint(plan, value, seed);
      const run = simulate(
        openScenario(lab, scenario, setup),
        plan.until === undefined ? chooseBySeed : bySeedUntil(plan.until),
        plan.steps,
      );
      samples[at]?.push([seed, evaluateMeasure(measure, run, setup) ?? null]);
      yield { done: ++done, all, sweep: { plan, samples } };
    }
  return { plan, ...(shard.of > 1 && { shard }), samples };
}

/** Chooses steps with the seeded scheduler until the simulated time passes `until`. */
const bySeedUntil =
  (until: number): StepChooser<unknown, unknown, unknown> =>
  (recording) => {
    const step = chooseBySeed(recording);
    return step && step.at <= until ? step : undefined;
  };

/**
 * Returns a scenario in which the measure has a value, trying `preferred` first. Scripted scenarios are excluded,
 * because they ignore the seed.
 */
export function scenarioForMeasure(lab: Lab, measure: string, preferred: Scenario | undefined): Scenario | undefined {
  const found = lab.measures.find(({ id }) => id === measure);
  const hasValue = (scenario: Scenario): boolean => {
    const setup = setupFor(lab, scenario);
    const run = simulate(openScenario(lab, scenario, setup), chooseBySeed, scenario.steps);
    return found !== undefined && evaluateMeasure(found, run, setup) !== undefined;
  };
  // A scenario without a schedule still qualifies if its nodes act on their own.
  const seeded = lab.scenarios.filter(({ script }) => script === undefined);
  const first = preferred && seeded.includes(preferred) ? [preferred, ...seeded] : seeded;
  return first.find(hasValue) ?? first[0];
}

/** Returns the setup of one run, so that any point of the curve can be opened. */
export const setupAtPoint = (
  { lab, parameters, off, axis }: SweepPlan,
  value: ParameterValue,
  seed: number,
): RunSetup => ({
  lab,
  parameters: { ...parameters, [axis.parameter]: value },
  off,
  seed,
});

/** Merges shards. Throws if their plans differ or they disagree about a run. */
export function mergeSweeps(parts: readonly Sweep[]): Sweep {
  const plan = requireSamePlan(
    "sweep",
    parts.map((part) => part.plan),
  );
  return {
    plan,
    samples: plan.axis.values.map((value, at) =>
      mergeSamples(
        parts.map(({ samples }) => samples[at] ?? []),
        value,
      ),
    ),
  };
}

function mergeSamples(lists: readonly (readonly SweepSample[])[], value: ParameterValue): readonly SweepSample[] {
  const bySeed = new Map<number, number | null>();
  for (const [seed, measured] of lists.flat()) {
    const before = bySeed.get(seed);
    if (before !== undefined && before !== measured) {
      throw new Error(
        `Two parts disagree about seed ${seed} at ${String(value)}: ${before} and ${measured}. They may come from different versions of the simulation.`,
      );
    }
    bySeed.set(seed, measured);
  }
  return [...bySeed].sort(([a], [b]) => a - b);
}

/** Names the shards that are missing, or returns undefined if the sweep is complete. */
export function describeMissingRuns({ plan: { seeds }, samples }: Sweep, parts: readonly Sweep[]): string | undefined {
  const seedSets = samples.map((entries) => new Set(entries.map(([seed]) => seed)));
  const missing = Array.from({ length: seeds.count }, (_, index) => index).filter((index) =>
    seedSets.some((entries) => !entries.has(seeds.first + index)),
  );
  return missing.length === 0
    ? undefined
    : describeMissingShards(
        parts.map(({ shard = singleShard }) => shard),
        missing,
      );
}

/** Merges shards, and throws if any are missing. */
export function mergeCompleteSweep(parts: readonly Sweep[]): Sweep {
  const merged = mergeSweeps(parts);
  const missing = describeMissingRuns(merged, parts);
  if (missing !== undefined) throw new Error(`The sweep is incomplete: ${missing}.`);
  return merged;
}

function validatePlan(lab: Lab, plan: SweepPlan): { readonly scenario: Scenario; readonly measure: Measure } {
  const { axis } = plan;
  const scenario = lab.scenarios.find(({ id }) => id === plan.scenario);
  const measure = lab.measures.find(({ id }) => id === plan.measure);
  if (!scenario) throw new Error(`${lab.title} has no scenario “${plan.scenario}”.`);
  if (!measure)
    throw new Error(
      `${lab.title} has no measure “${plan.measure}”; it has ${lab.measures.map(({ id }) => id).join(", ")}.`,
    );
  if (!lab.parameters.some(({ id }) => id === axis.parameter)) {
    throw new Error(
      `${lab.title} has no parameter “${axis.parameter}”; it has ${offeredParameters(lab)
        .map(({ id }) => id)
        .join(", ")}.`,
    );
  }
  if (axis.values.length === 0) throw new Error(`“${axis.parameter}” has no values to sweep.`);
  if (plan.seeds.count < 1 || plan.steps < 1) throw new Error("A sweep needs at least one seed and one step.");
  if (plan.until !== undefined && !(plan.until > 0)) throw new Error("The end time must be greater than 0.");
  const problems = new Set(
    axis.values.flatMap((value) => validateSetup(lab, setupAtPoint(plan, value, plan.seeds.first))),
  );
  if (problems.size > 0) throw new Error([...problems].join(" "));
  return { scenario, measure };
}
