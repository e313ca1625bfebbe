// A random search for violations that can be split into shards. A shard's result is its first failing seed, from which
// the run can be replayed.
import { mapProgress, runToEnd } from "#base/generators";
import { anyProperty } from "#simulator/checker/search/exploration";
import {
  type RandomCounterexample,
  randomSearch,
  type RandomSearchResult,
} from "#simulator/checker/random/random-search";
import type { RunSetup } from "#simulator/kernel/model";
import { counterexamplePatterns } from "./ablation";
import type { Lab, Scenario } from "../lab";
import {
  expectObject,
  requireSamePlan,
  serializeShardFile,
  parseParameters,
  parseShardFile,
  parseRulesOff,
  parseSeeds,
  parseShard,
  expectString,
  expectInteger as wholeNumber,
} from "../work-shard-file";
import { validateSetup, setupFor, switchableRules } from "../settings";
import { isInShard, describeMissingShards, type Shard, singleShard } from "../work-shard";
import { claimsOf } from "./survey/claims";
import { variedSetups } from "./survey/configurations";
import { playSeed } from "./survey/survey";

export interface RandomSearchPlan {
  readonly lab: string;
  readonly parameters: RunSetup["parameters"];
  readonly off: readonly string[];
  readonly seeds: { readonly first: number; readonly count: number };
  /** The step limit of a run. */
  readonly steps: number;
  /** Set if each seed has settings of its own. `parameters` is then the smallest configuration. */
  readonly varied?: true;
}

export interface RandomSearchShard {
  readonly plan: RandomSearchPlan;
  readonly shard: Shard;
  /** The shard's first failing seed, or null. */
  readonly seed: number | null;
}

/** Returns the scenario that allows the most faults. Ties go to the one with the most nodes. */
function scenarioWithMostFaults(lab: Lab): Scenario {
  const faultCount = (scenario: Scenario): number => {
    const {
      init: { budget },
      nodes,
    } = lab.build(setupFor(lab, scenario));
    return Object.values(budget).reduce((sum, faults) => sum + faults, 0) * 100 + nodes.length;
  };
  const [first, ...others] = lab.scenarios.map((scenario) => [scenario, faultCount(scenario)] as const);
  if (!first) throw new Error(`${lab.title} has no scenario.`);
  return others.reduce((best, other) => (other[1] > best[1] ? other : best), first)[0];
}

/**
 * Returns the settings of the scenario with the most faults, with the given rules off. Settings that such a rule needs
 * in order to matter, such as a lease or a second client, are added from the configuration that the rule declares.
 */
export function adversarialSetup(lab: Lab, off: readonly string[]): RunSetup {
  const setup = setupFor(lab, scenarioWithMostFaults(lab), { off });
  const needed = switchableRules(lab)
    .filter(({ id }) => off.includes(id))
    .flatMap(({ broken }) =>
      lab.parameters.flatMap(({ id, kind, initial }) => {
        const small = broken.parameters[id] ?? initial;
        const lacks =
          kind === "integer" || kind === "number" ? small > (setup.parameters[id] ?? initial) : small !== initial;
        return lacks ? [[id, small] as const] : [];
      }),
    );
  return { ...setup, parameters: { ...setup.parameters, ...Object.fromEntries(needed) } };
}

/**
 * Plays a shard's runs in seed order, yielding their number. `isSuperseded` tells whether an earlier seed has already
 * failed.
 */
export function* searchShard(
  lab: Lab,
  plan: RandomSearchPlan,
  shard: Shard = singleShard,
  isSuperseded = (_index: number): boolean => false,
): Generator<number, RandomSearchShard, void> {
  const setup = setupFromPlan(plan);
  const problems = [
    ...validateSetup(lab, setup),
    ...(plan.seeds.count < 1 || plan.steps < 1 ? ["A hunt needs at least one seed and one step."] : []),
  ];
  if (problems.length > 0) throw new Error(problems.join(" "));
  const seeds = function* (): Generator<number, void, void> {
    for (let index = 0; index < plan.seeds.count && !isSuperseded(index); index++)
      if (isInShard(shard, index)) yield plan.seeds.first + index;
  };
  const { caught } = yield* searchSeeds(lab, plan, seeds());
  return { plan, shard, seed: caught?.seed ?? null };
}

/** Replays a failing seed and returns its shortened run. */
export function counterexampleForSeed(
  lab: Lab,
  plan: RandomSearchPlan,
  seed: number,
): RandomCounterexample<unknown, unknown> {
  const { caught } = runToEnd(searchSeeds(lab, plan, [seed]));
  if (!caught)
    throw new Error(
      `Seed ${seed} no longer violates any property. The parts may come from another version of the simulation.`,
    );
  return caught;
}

/** Yields the number of runs played. */
function* searchSeeds(
  lab: Lab,
  plan: RandomSearchPlan,
  seeds: Iterable<number>,
): Generator<number, Pick<RandomSearchResult<unknown, unknown>, "caught">, void> {
  if (plan.varied) return yield* searchVariedSeeds(lab, seeds, plan.steps);
  const setup = setupFromPlan(plan);
  const patterns = yield* mapProgress(counterexamplePatterns(lab, setup, anyProperty), () => 0);
  return yield* randomSearch(lab.build(setup), { until: anyProperty, seeds, steps: plan.steps, patterns });
}

function* searchVariedSeeds(
  lab: Lab,
  seeds: Iterable<number>,
  steps: number,
): Generator<number, Pick<RandomSearchResult<unknown, unknown>, "caught">, void> {
  const setupOf = variedSetups(lab, claimsOf(lab));
  let runs = 0;
  for (const seed of seeds) {
    const { caught } = playSeed(lab, setupOf(seed), seed, steps);
    yield ++runs;
    if (caught) return { caught };
  }
  return {};
}

export const setupForSeed = (lab: Lab, plan: RandomSearchPlan, seed: number): RunSetup =>
  plan.varied ? variedSetups(lab, claimsOf(lab))(seed) : setupFromPlan(plan);

export const setupFromPlan = ({ lab, parameters, off, seeds }: RandomSearchPlan): RunSetup => ({
  lab,
  parameters,
  off,
  seed: seeds.first,
});

/** Merges all shards of a search and returns the lowest failing seed. Throws an error that names any missing shards. */
export function mergeSearchShards(parts: readonly RandomSearchShard[]): RandomSearchShard {
  const plan = requireSamePlan(
    "hunt",
    parts.map((part) => part.plan),
  );
  const shards = parts.map(({ shard }) => shard);
  const shardCount = Math.min(plan.seeds.count, Math.max(...shards.map(({ of }) => of)));
  const missing = Array.from({ length: shardCount }, (_, index) => index).filter(
    (index) => !shards.some((shard) => isInShard(shard, index)),
  );
  if (missing.length > 0) throw new Error(`The hunt is incomplete: ${describeMissingShards(shards, missing)}.`);
  const seeds = parts.flatMap(({ seed }) => seed ?? []);
  return { plan, shard: singleShard, seed: seeds.length > 0 ? Math.min(...seeds) : null };
}

export const serializeSearchShard = (part: RandomSearchShard): string => serializeShardFile("hunt", part);

/** Parses a shard file. Throws a readable error if the text is not one. */
export function parseSearchShard(text: string): RandomSearchShard {
  const file = parseShardFile(text, "hunt");
  const plan = expectObject(file["plan"], "the plan");
  return {
    plan: {
      lab: expectString(plan["lab"], "the lab"),
      parameters: parseParameters(expectObject(plan["parameters"], "the parameters")),
      off: parseRulesOff(plan["off"]),
      seeds: parseSeeds(expectObject(plan["seeds"], "the seeds")),
      steps: wholeNumber(plan["steps"], "the number of steps"),
      ...(plan["varied"] === true && { varied: true }),
    },
    shard: parseShard(expectObject(file["shard"], "the part")),
    seed: file["seed"] === null ? null : wholeNumber(file["seed"], "a seed"),
  };
}
