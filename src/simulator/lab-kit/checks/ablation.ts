// Safety checks of a simulation, including ablation: finding the shortest run that violates a rule's property when that
// rule is off.
import { mapProgress } from "#base/generators";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { anyProperty, type ExplorationResult, type SearchProgress } from "#simulator/checker/search/exploration";
import { bestCounterexample } from "#simulator/checker/search/best-counterexample";
import { withExactTimes } from "#simulator/checker/search/exact-times";
import { explore } from "#simulator/checker/search/explore";
import {
  allSeeds,
  defaultStepsPerRun,
  randomSearch,
  type RandomSearchResult,
} from "#simulator/checker/random/random-search";
import type { SearchAction } from "#simulator/checker/encoding/node-states";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { replayPath } from "#simulator/checker/search/replay-path";
import { deepEqual } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import type { NetworkProperty } from "#simulator/kernel/network";
import type { Recording } from "#simulator/kernel/recording";
import { isUserLab } from "../user-lab";
import { assertCheckable, type UserCodeFindings, collectUserCodeFindings } from "./user-code-findings";
import type { Lab, ProtocolRule, Scenario } from "../lab";
import { openScenario, setupFor, switchableRules } from "../settings";

type Path = readonly SearchAction<unknown, unknown>[];
type Searched = ExplorationResult<SearchAction<unknown, unknown>>;

export interface SafetyResult extends Searched, UserCodeFindings {
  /** Set if no run recorded a client operation, so that properties of the client history held vacuously. */
  readonly noOperations?: true;
  /** A kind of operation that a user's simulation invoked in this search, and has never completed. */
  readonly pendingKind?: string;
  /** Set if no handler of a user's simulation changed a node's state or recorded an operation. */
  readonly isInert?: true;
  /** The number of random runs played alongside the search. */
  readonly runs?: number;
  /** Set if a random run found the result, which is then short but not necessarily shortest. */
  readonly byChance?: true;
  /** Invariants that failed only because timers were rounded to the model's times. The result is then not complete. */
  readonly undecided?: readonly string[];
}

export interface Ablation {
  readonly rule: ProtocolRule;
  readonly setup: RunSetup;
  readonly result: SafetyResult;
  /** The shortest run that violates the property, or undefined if the search found none within its limits. */
  readonly run: Recording | undefined;
}

/** A safety check, as data that can be sent to a worker. */
export interface SafetyRequest {
  readonly setup: RunSetup;
  readonly bounds: SearchBounds;
  /** Ends the search at the first violation of this property. By default, every state is searched. */
  readonly until?: string;
  /**
   * The number of search rounds, scaled down for models with slow rounds, after which random runs alternate with the
   * search. Whichever reaches `until` first ends both.
   */
  readonly huntAfter?: number;
}

/**
 * Values of `huntAfter`. The late one is for when a shortest run is wanted and known to be short; the early one starts
 * random runs after about a second.
 */
export const lateRandomSearchRound = 200;
export const earlyRandomSearchRound = 24;
/** Beyond this many transition rules, a round of the search takes proportionally longer. */
const rulesPerRound = 100;
/** The number of random runs that take about as long as one round of the search. */
const runsPerRound = 16;
/**
 * The number of random runs to play before the search resumes. If states have many successors, a second of random runs
 * finds more than ten seconds of search.
 */
const runsAtFirst = 256;
/** The number of runs to play after the first failure. If failures are common, one of them is likely to be shorter. */
const extraRuns = 16;

/** Runs a safety check. */
export function* searchSafety(lab: Lab, request: SafetyRequest): Generator<SearchProgress, SafetyResult, void> {
  assertCheckable(lab);
  const result = yield* mapProgress(searchUnrefined(lab, request), (progress) => (assertCheckable(lab), progress));
  assertCheckable(lab);
  return yield* refineResult(lab, request, result);
}

/**
 * Replaces each counterexample with an equally short one that has the fewest faults, and withdraws those that are
 * possible only because timers were rounded.
 */
function* refineResult(
  lab: Lab,
  { setup, bounds, until }: SafetyRequest,
  result: SafetyResult,
): Generator<SearchProgress, SafetyResult, void> {
  if (result.byChance) return result;
  const model = lab.build(setup);
  const progress = { states: result.states, depth: result.depth };
  const violations: SafetyResult["violations"][number][] = [];
  const undecided: string[] = [];
  for (const violation of result.violations) {
    const path = yield* mapProgress(bestCounterexample(model, violation, bounds), () => progress);
    if (path) violations.push({ ...violation, path });
    else undecided.push(violation.property);
  }
  // The search stopped at a violation that turned out to be spurious, and a real one may lie beyond it.
  if (until === anyProperty && violations.length === 0 && undecided.length > 0)
    return yield* searchSafety(lab, { setup, bounds });
  const witnesses = result.witnesses.map(({ property, path }) => ({
    property,
    path: withExactTimes(model, path, property) ?? path,
  }));
  return { ...result, violations, witnesses, ...(undecided.length > 0 && { undecided, complete: false }) };
}

/** Runs the search without `refineResult`. */
function* searchUnrefined(
  lab: Lab,
  { setup, bounds, until, huntAfter }: SafetyRequest,
): Generator<SearchProgress, SafetyResult, void> {
  const changeCount = (): number | undefined => (isUserLab(lab) ? lab.changeCount() : undefined);
  const changesBefore = changeCount();
  const pendingKinds = (): ReadonlyMap<string, number> => (isUserLab(lab) ? lab.pendingKinds() : new Map());
  const pendingBefore = pendingKinds();
  const findPendingKind = (): Pick<SafetyResult, "pendingKind"> => {
    const [pendingKind] = [...pendingKinds()].find(([kind, count]) => count !== pendingBefore.get(kind)) ?? [];
    return pendingKind === undefined ? {} : { pendingKind };
  };
  const model = lab.build(setup);
  const packed = packNetwork(model);
  const search = explore(packed, { bounds, ...(until !== undefined && { until }) });
  const withFindings = (result: Searched): SafetyResult => ({
    ...result,
    // Report a goal's exception only if nothing is violated, because the violation may be what caused it.
    ...(result.violations.length === 0 && collectUserCodeFindings(lab)),
    ...(packed.hasOperations?.() === false && { noOperations: true }),
    ...findPendingKind(),
    ...(isUserLab(lab) && changeCount() === changesBefore && !packed.hasOperations?.() && { isInert: true }),
  });
  if (huntAfter === undefined || until === undefined) return withFindings(yield* search);
  let runs: ReturnType<typeof randomSearch<unknown, unknown, unknown>> | undefined;
  let played = 0;
  for (let round = 1; ; round++) {
    const step = search.next();
    if (step.done) return { ...withFindings(step.value), ...(played > 0 && { runs: played }) };
    const { states, depth } = step.value;
    yield { states, depth, runs: played };
    if (round < huntAfter * Math.min(1, rulesPerRound / packed.rules.length)) continue;
    if (!runs) {
      const patterns = yield* mapProgress(counterexamplePatterns(lab, setup, until), () => step.value);
      runs = randomSearch(model, { until, seeds: allSeeds(), steps: defaultStepsPerRun, patterns, extraRuns });
    }
    // Alternate by count, not by time, so that every machine gives the same result.
    do {
      for (let left = runsPerRound; left > 0; left--) {
        const run = runs.next();
        if (!run.done) played = run.value;
        else if (run.value.caught) return resultFromRandomSearch(model, step.value, run.value, packed.alike);
      }
      yield { states, depth, runs: played };
    } while (played < runsAtFirst);
  }
}

/** Limits for the searches in `counterexamplePatterns`. Every built-in rule's counterexample is found within them. */
const patternBounds: SearchBounds = { statesMax: 200_000, bytesMax: 2 ** 24 };

/**
 * Returns counterexamples for random runs to imitate: one for each rule that is off, found in the small configuration
 * that the rule declares. A rule is skipped if that is the configuration being searched anyway.
 */
export function* counterexamplePatterns(
  lab: Lab,
  { parameters, off }: Pick<RunSetup, "parameters" | "off">,
  until: string,
): Generator<SearchProgress, readonly Path[], void> {
  const patterns: Path[] = [];
  for (const rule of switchableRules(lab)) {
    if (!off.includes(rule.id) || (until !== anyProperty && until !== rule.protects)) continue;
    const question = { ...ablationRequest(lab, rule, patternBounds), huntAfter: earlyRandomSearchRound };
    if (deepEqual(question.setup.parameters, parameters)) continue;
    const { violations } = yield* searchSafety(lab, question);
    patterns.push(...violations.flatMap(({ property, path }) => (property === rule.protects ? [path] : [])));
  }
  return patterns;
}

/** Converts the result of a random search to the result of the exhaustive search that it ended. */
function resultFromRandomSearch(
  { properties }: ReturnType<Lab["build"]>,
  { states, depth }: SearchProgress,
  { runs, caught }: RandomSearchResult<unknown, unknown>,
  alike: readonly string[],
): SafetyResult {
  const found = caught ? [caught] : [];
  const violates = properties.find(({ id }) => id === caught?.property)?.kind === "always";
  return {
    states,
    depth,
    runs,
    byChance: true,
    complete: false,
    end: "found",
    bytes: 0,
    alike,
    violations: violates ? found : [],
    witnesses: violates ? [] : found,
  };
}

/** Returns the request that searches a rule's declared configuration (`ProtocolRule.broken`) with that rule off. */
export const ablationRequest = (lab: Lab, rule: ProtocolRule, bounds: SearchBounds): SafetyRequest => ({
  setup: smallSetup(lab, rule.broken.parameters, [rule.id]),
  bounds,
  until: rule.protects,
});

/** Interprets the result of an `ablationRequest`. */
export function interpretAblation(
  lab: Lab,
  rule: ProtocolRule,
  { setup }: SafetyRequest,
  result: SafetyResult,
): Ablation {
  const path = result.violations.find(({ property }) => property === rule.protects)?.path;
  return { rule, setup, result, run: path && runFromPath(lab, setup, path) };
}

/** Returns a simulation whose models lack the properties that match. */
export const withoutProperties = (
  lab: Lab,
  matches: (property: NetworkProperty<unknown, unknown>) => boolean,
): Lab => ({
  ...lab,
  build: (setup) => {
    const model = lab.build(setup);
    return { ...model, properties: model.properties.filter((property) => !matches(property)) };
  },
});

/** Replays a search path as a run. If the user continues the run, the scenario's schedule applies. */
export const runFromPath = (lab: Lab, setup: RunSetup, path: Path, scenario = firstScenario(lab)): Recording =>
  replayPath(openScenario(lab, scenario, setup), path);

/** Returns the setup of a declared configuration, by default the one for safety checks. */
export const modelCheckingSetup = (lab: Lab, { parameters } = lab.smallest): RunSetup =>
  smallSetup(lab, parameters, []);

function smallSetup(lab: Lab, parameters: ProtocolRule["broken"]["parameters"], off: readonly string[]): RunSetup {
  return setupFor(lab, firstScenario(lab), { parameters, off });
}

function firstScenario({ title, scenarios: [first] }: Lab): Scenario {
  if (!first) throw new Error(`${title} has no scenario.`);
  return first;
}
