// Derives small configurations from those that a simulation declares. Arbitrary combinations of settings would be
// unfair: R = 1 and W = 1 may each be safe in a scenario of its own, but not together. A configuration therefore keeps
// the settings of one rule or scenario, and varies only switches and what `smallest` has scaled down.
import { searchedFaults } from "#simulator/checker/search/best-counterexample";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import { keyedRandom, randomPurpose, uniformIndex } from "#simulator/kernel/random";
import type { FaultKind } from "#simulator/kernel/world";
import { modelCheckingSetup } from "../ablation";
import { faultParameters } from "../../fault-parameters";
import type { Lab, Parameter } from "../../lab";
import type { Claims } from "./claims";

type Values = RunSetup["parameters"];

const isCosmetic = (parameter: Parameter): boolean => parameter.kind === "choice" && parameter.cosmetic === true;
export const isFault = (id: string): boolean => Object.values(faultParameters).some(([name]) => name === id);

export const withValues = (setup: RunSetup, values: Values): RunSetup => ({
  ...setup,
  parameters: { ...setup.parameters, ...values },
});

/** Returns the kinds of fault that break an assumption which every invariant depends on. */
export function excludedFaults(lab: Lab, setup: RunSetup): readonly FaultKind[] {
  const kinds = (lab.build(setup).assumptions ?? []).flatMap(({ excludes, invariants }) =>
    invariants ? [] : excludes,
  );
  return searchedFaults.filter((kind) => kinds.includes(kind === "oneWayCut" ? "cut" : kind));
}

/** Sets the budget of each excluded kind of fault to 0. */
function withinAssumptions(lab: Lab, setup: RunSetup): RunSetup {
  const budgets = excludedFaults(lab, setup).map((kind) => faultParameters[kind][0]);
  return withValues(setup, Object.fromEntries(budgets.filter((id) => id in setup.parameters).map((id) => [id, 0])));
}

/** Raises each of the simulation's bounds by `by`, within its range. */
export function withBoundsRaised(lab: Lab, setup: RunSetup, by: number): RunSetup {
  const raised = lab.parameters.flatMap((one) =>
    one.kind === "integer" && lab.bounds?.includes(one.id)
      ? [[one.id, Math.min(one.max, Number(setup.parameters[one.id]) + by)] as const]
      : [],
  );
  return withValues(setup, Object.fromEntries(raised));
}

/** Returns a key that is equal for setups that behave alike. */
export const configurationKey = (lab: Lab, { parameters }: RunSetup): string =>
  canonicalJson(lab.parameters.filter((one) => !isCosmetic(one)).map(({ id }) => parameters[id]));

export function distinctSetups(lab: Lab, setups: readonly RunSetup[]): readonly RunSetup[] {
  const keys = setups.map((setup) => configurationKey(lab, setup));
  return setups.filter((setup, at) => keys.indexOf(configurationKey(lab, setup)) === at);
}

/** Returns the smallest configuration, followed by those of the rules. */
export const declaredSetups = (lab: Lab): readonly RunSetup[] =>
  distinctSetups(lab, [modelCheckingSetup(lab), ...lab.rules.map(({ broken }) => modelCheckingSetup(lab, broken))]);

/**
 * Returns the smallest configuration with room for a second attempt, in which a reply to the first can arrive late.
 * Bounds grow by two, because three nodes that take numbers in rotation need 4 for a retry after 1 and 2.
 */
export const secondAttemptSetup = (lab: Lab): RunSetup => withBoundsRaised(lab, modelCheckingSetup(lab), 2);

/**
 * Returns the smallest configuration with one crash, and with one duplicate, if the simulation allows them. Losses and
 * cuts are left to random runs, because to most invariants they look like delays.
 */
export function singleFaultSetups(lab: Lab): readonly RunSetup[] {
  const smallest = modelCheckingSetup(lab);
  return lab.parameters
    .filter(({ id }) => id === faultParameters.crash[0] || id === faultParameters.duplicate[0])
    .filter(({ id, initial }) => Number(initial) > 0 && smallest.parameters[id] === 0)
    .map(({ id }) => withinAssumptions(lab, withValues(smallest, { [id]: 1 })));
}

/** Returns the smallest configuration with one more node, unless another number might have to grow with it. */
export function largerClusterSetups(lab: Lab): readonly RunSetup[] {
  const smallest = modelCheckingSetup(lab);
  const [size, ...others] = lab.parameters.filter(
    ({ id, kind }) => kind === "integer" && !isFault(id) && !lab.bounds?.includes(id),
  );
  if (size?.kind !== "integer" || others.length > 0) return [];
  const larger = withValues(smallest, { [size.id]: Math.min(size.max, Number(smallest.parameters[size.id]) + 1) });
  return lab.build(larger).nodes.length > lab.build(smallest).nodes.length ? [larger] : [];
}

/** The two ends between which each setting may vary. */
interface Range {
  readonly small: Values;
  readonly large: Values;
}

function rangesOf(lab: Lab, claims: Claims): readonly Range[] {
  const smallest = modelCheckingSetup(lab).parameters;
  const valuesOf = (value: (parameter: Parameter) => ParameterValue | undefined): Values =>
    Object.fromEntries(
      lab.parameters.map((one) => [one.id, (isCosmetic(one) ? undefined : value(one)) ?? one.initial]),
    );
  const ofRules = declaredSetups(lab).map(({ parameters }) => ({
    small: valuesOf(({ id }) => parameters[id]),
    large: valuesOf(({ id, initial }) => (smallest[id] === initial ? parameters[id] : initial)),
  }));
  const ofScenarios = claims.scenarios.map(({ setup: { parameters } }) => ({
    small: valuesOf(({ id, initial }) => (parameters[id] === initial || isFault(id) ? smallest[id] : parameters[id])),
    large: valuesOf(({ id }) => parameters[id]),
  }));
  return [...new Map([...ofScenarios, ...ofRules].map((range) => [canonicalJson(range.small), range])).values()];
}

/** How far a number grows. Most mistakes show in the smallest cluster, where runs are also cheapest. */
const clusterGrowths = [0, 0, 0, 0, 0, 0, 1, 2] as const;
const limitGrowths = [0, 1, 2, Infinity, Infinity, Infinity, Infinity, Infinity] as const;
const clusterGrowthMax = Math.max(...clusterGrowths);
/** The seeds up to this one leave the cluster at its smallest. */
const smallSeedsMax = 100;
const switchProbability = 0.1;
const attemptsMax = 20;

/** Returns a function from a seed to its configuration (“swarm testing”, Groce et al., 2012). */
export function variedSetups(lab: Lab, claims: Claims): (seed: number) => RunSetup {
  const smallest = modelCheckingSetup(lab);
  const ranges = rangesOf(lab, claims);
  const nodeCount = (values: Values): number => lab.build(withValues(smallest, values)).nodes.length;
  const smallRanges = ranges.filter(({ small }) => nodeCount(small) <= nodeCount({}));
  const sample = (seed: number, attempt: number): RunSetup => {
    let draws = 0;
    const draw = (): number => keyedRandom(seed, randomPurpose.setting, attempt, draws++);
    const pick = <T>(list: readonly T[]): T => list[uniformIndex(draw(), list.length)] as T;
    const { small, large } = pick(seed <= smallSeedsMax || draw() < 0.5 ? smallRanges : ranges);
    const growth = seed <= smallSeedsMax ? 0 : pick(clusterGrowths);
    const valueOf = ({ id, kind, initial }: Parameter): ParameterValue => {
      const from = small[id] ?? initial;
      const to = large[id] ?? initial;
      // Each attempt that falls outside the claims is followed by a more modest one.
      if (attempt > 0 && draw() < attempt / attemptsMax) return from;
      const isFeature = kind === "switch" && !initial && ranges.some((range) => range.large[id] === true);
      if (isFeature && draw() < switchProbability) return true;
      if (kind !== "integer") return pick([from, to]);
      if (lab.bounds?.includes(id)) return Math.max(Number(from), Number(to), Number(initial));
      const room = Math.max(0, Number(to) - Number(from));
      // Numbers with little room, such as the sizes of the cluster and of its quorums, grow together.
      return Number(from) + Math.min(room, room > clusterGrowthMax || isFault(id) ? pick(limitGrowths) : growth);
    };
    return withValues(smallest, Object.fromEntries(lab.parameters.map((one) => [one.id, valueOf(one)])));
  };
  return (seed) => {
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const setup = withinAssumptions(lab, sample(seed, attempt));
      if (claims.covers(setup)) return setup;
    }
    return smallest;
  };
}
