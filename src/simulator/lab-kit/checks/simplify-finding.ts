// Makes a counterexample easier to read: resets the settings that it does not need, and looks for a shorter run in the
// small configurations nearby.
import { mapProgress } from "#base/generators";
import { defaultStepsPerRun, randomSearch } from "#simulator/checker/random/random-search";
import { adaptPath } from "#simulator/checker/random/shrink";
import { searchToDepth } from "#simulator/checker/search/best-counterexample";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { withExactTimes } from "#simulator/checker/search/exact-times";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import type { Lab, Parameter } from "../lab";
import { clampParameters, validateSetup } from "../settings";
import { modelCheckingSetup } from "./ablation";
import { type Claims, claimsOf } from "./survey/claims";
import { distinctSetups, isFault, withBoundsRaised, withValues } from "./survey/configurations";
import type { PathFinding } from "./survey/findings";

/** The effort spent on each nearby configuration: states of an exhaustive search, and random runs. */
const nearbyStatesMax = 1_000_000;
const nearbyRuns = 1000;

export function* simplifyFinding(
  lab: Lab,
  finding: PathFinding,
  bounds: SearchBounds,
): Generator<SearchProgress, PathFinding, void> {
  const claims = claimsOf(lab);
  const reduced = resetSettings(lab, claims, finding);
  // An exhaustive search has already found a shortest run.
  if (finding.kind === "safety") return reduced;
  return resetSettings(lab, claims, yield* searchNearby(lab, claims, reduced, bounds));
}

const isAllowed = (lab: Lab, claims: Claims, setup: RunSetup): boolean =>
  validateSetup(lab, setup).length === 0 &&
  Object.entries(clampParameters(lab.parameters, setup.parameters)).every(
    ([id, one]) => setup.parameters[id] === one,
  ) &&
  claims.covers(setup);

/** Moves each setting as close to the smallest configuration as it can go while the same steps still fail. */
function resetSettings(lab: Lab, claims: Claims, finding: PathFinding): PathFinding {
  const smallest = modelCheckingSetup(lab).parameters;
  for (const parameter of lab.parameters) {
    const { id, initial } = parameter;
    for (const value of simplerValues(parameter, smallest[id] ?? initial, finding.setup.parameters[id] ?? initial)) {
      const setup = withValues(finding.setup, { [id]: value });
      const path = isAllowed(lab, claims, setup) && adaptPath(lab.build(setup), finding.path, finding.property);
      if (path) return resetSettings(lab, claims, { ...finding, setup, path });
    }
  }
  return finding;
}

const simplerValuesMax = 12;

/** Returns the values to try instead of `current`, simplest first. */
function simplerValues({ kind }: Parameter, small: ParameterValue, current: ParameterValue): readonly ParameterValue[] {
  if (small === current) return [];
  if (kind !== "integer" || Number(current) < Number(small)) return [small];
  const length = Math.min(simplerValuesMax, Number(current) - Number(small));
  return Array.from({ length }, (_, above) => Number(small) + above);
}

/** Tries the finding's settings with the bounds at most one, and then two, above the smallest, and as they are. */
function* searchNearby(
  lab: Lab,
  claims: Claims,
  finding: PathFinding,
  { statesMax, bytesMax }: SearchBounds,
): Generator<SearchProgress, PathFinding, void> {
  const { property } = finding;
  const lowered = (by: number): RunSetup => {
    const limits = withBoundsRaised(lab, modelCheckingSetup(lab), by).parameters;
    const capped = lab.parameters
      .filter(({ id, kind }) => kind === "integer" && (lab.bounds?.includes(id) || isFault(id)))
      .map(({ id }) => [id, Math.min(Number(finding.setup.parameters[id]), isFault(id) ? by : Number(limits[id]))]);
    return withValues(finding.setup, Object.fromEntries(capped));
  };
  const setups = distinctSetups(lab, [lowered(1), lowered(2), finding.setup]);
  const bounds = { statesMax: Math.min(statesMax, nearbyStatesMax), bytesMax };
  let best = finding;
  for (const setup of setups.filter((one) => isAllowed(lab, claims, one))) {
    const model = lab.build(setup);
    const shortest = yield* searchToDepth(model, property, best.path.length, bounds);
    const path = shortest && withExactTimes(model, shortest, property);
    if (path) return { kind: "safety", setup, property, path };
    const seeds = Array.from({ length: nearbyRuns }, (_, at) => at + 1);
    const options = { until: property, seeds, steps: defaultStepsPerRun, isPhased: true, extraRuns: 100 };
    const { caught } = yield* mapProgress(randomSearch(model, options), (runs) => ({ states: 0, depth: 0, runs }));
    if (caught && caught.path.length < best.path.length) best = { ...best, setup, path: caught.path };
  }
  return best;
}

/**
 * Returns the settings that may be the cause of a failure, as opposed to the bounds, faults and sizes that merely give
 * it room: those whose values are neither the default, the smallest configuration's, nor between the two.
 */
export function suspectSettings(lab: Lab, { parameters }: RunSetup): RunSetup["parameters"] {
  const smallest = modelCheckingSetup(lab).parameters;
  const isSuspect = ({ id, kind, initial }: Parameter): boolean => {
    const value = parameters[id] ?? initial;
    const ends = [initial, smallest[id] ?? initial];
    if (isFault(id) || lab.bounds?.includes(id) || ends.includes(value)) return false;
    const isNumeric = kind === "integer" || kind === "number";
    return !isNumeric || ends.every((end) => end > value) || ends.every((end) => end < value);
  };
  return Object.fromEntries(lab.parameters.filter(isSuspect).map(({ id, initial }) => [id, parameters[id] ?? initial]));
}
