// A survey tries what a simulation declares beyond its smallest configuration: scenarios, the settings of its rules,
// a second attempt, single faults, goals and random runs. It stops at the first violation. Its budgets count states and
// steps rather than seconds, so every machine gives the same answer.
import { mapProgress, runToEnd } from "#base/generators";
import { missesGoal } from "#simulator/checker/liveness/search-liveness";
import { defaultStepsPerRun, randomSearch, type RandomSearchResult } from "#simulator/checker/random/random-search";
import { searchedFaults } from "#simulator/checker/search/best-counterexample";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { anyProperty, type SearchProgress } from "#simulator/checker/search/exploration";
import type { RunSetup } from "#simulator/kernel/model";
import { modelCheckingSetup, runFromPath, searchSafety, withoutProperties } from "../ablation";
import { faultParameters } from "../../fault-parameters";
import type { Lab } from "../../lab";
import { goalTitle, searchLabLiveness } from "../liveness";
import { asymmetryMessage } from "../../public/definition-symmetry";
import { livenessOutcome } from "../search-scope";
import { type Claims, claimsOf, isExcused } from "./claims";
import {
  configurationKey,
  declaredSetups,
  distinctSetups,
  excludedFaults,
  largerClusterSetups,
  secondAttemptSetup,
  singleFaultSetups,
  variedSetups,
  withValues,
} from "./configurations";
import { replayFinding } from "./describe";
import type { Coverage, CoveredSearch, SurveyFinding } from "./findings";
import { declaredGoalSetups, knownLimit, scenarioGoalSetups } from "./goals";
import { playHealedRuns } from "./recovery";
import { offeredParameters } from "../../settings";

interface SurveyResult {
  readonly covered: Coverage;
  readonly finding: SurveyFinding | undefined;
}

/**
 * A shallow pass over everything precedes a deeper one, so that easy mistakes are found at once. The configurations of
 * a pass share its states.
 */
const passes = [
  { safetyStates: 50_000, livenessStates: 10_000, randomSteps: 30_000 },
  { safetyStates: 1_200_000, livenessStates: 50_000, randomSteps: 200_000 },
] as const;
/** Setting up a run costs about as much as this many steps. */
const setupSteps = 10;
/** Random runs end after this many consecutive seeds whose configurations have already been searched in full. */
const skippedSeedsMax = 200;
/** The number of random runs whose fault budgets are inspected. A fault that none of them allows is all but untried. */
const inspectedSetupsMax = 200;
const bytesMax = 2 ** 27;

type Stage = Generator<SearchProgress, SurveyFinding | undefined, void>;

/** `bounds` caps each search, and the steps of all random runs. */
export function* surveyLab(lab: Lab, bounds: SearchBounds): Generator<SearchProgress, SurveyResult, void> {
  const survey = new Survey(lab, claimsOf(lab), bounds);
  let finding: SurveyFinding | undefined;
  for (const { safetyStates, livenessStates, randomSteps } of passes)
    finding ??=
      (yield* survey.searchInvariants(safetyStates)) ??
      survey.violatedScenario() ??
      (yield* survey.searchGoals(livenessStates)) ??
      (yield* survey.playRandomRuns(randomSteps));
  finding ??= yield* survey.playHealedRuns();
  return { covered: survey.coverage(), finding };
}

/** Plays one random run. `hunt` plays the same runs. */
export function playSeed(
  lab: Lab,
  setup: RunSetup,
  seed: number,
  steps = defaultStepsPerRun,
): RandomSearchResult<unknown, unknown> {
  const { caught, ...effort } = runToEnd(
    randomSearch(lab.build(setup), { until: anyProperty, seeds: [seed], steps, isPhased: true }),
  );
  if (!caught) return effort;
  const { what, run, property } = replayFinding(lab, { kind: "random", setup, ...caught });
  // Random runs do not use symmetry, so `symmetric` need not be right for their settings.
  return what.includes(asymmetryMessage) || isExcused(run, property) ? effort : { ...effort, caught };
}

class Survey {
  readonly #searches = { safety: new Map<string, CoveredSearch>(), liveness: new Map<string, CoveredSearch>() };
  /** For each goal that was missed because of a known limit, the reason. */
  readonly #limits = new Map<string, string>();
  readonly #randomSetups: RunSetup[] = [];
  readonly #smallestKey: string;
  #seed = 0;
  #healedRuns = 0;
  #steps = 0;
  #states = 0;

  constructor(
    readonly lab: Lab,
    readonly claims: Claims,
    readonly bounds: SearchBounds,
  ) {
    this.#smallestKey = configurationKey(lab, modelCheckingSetup(lab));
  }

  violatedScenario(): SurveyFinding | undefined {
    for (const { scenario, setup, violation } of this.claims.scenarios)
      if (violation) return { kind: "scenario", scenario: scenario.id, setup, ...violation };
    return undefined;
  }

  *searchInvariants(states: number): Stage {
    const { lab } = this;
    const setups = this.#unsettled("safety", [
      secondAttemptSetup(lab),
      ...declaredSetups(lab),
      ...singleFaultSetups(lab),
      ...largerClusterSetups(lab),
    ]);
    const bounds = this.#boundsFor(states / Math.max(4, setups.length));
    for (const setup of setups) {
      const finding = yield* this.#searchSetup(lab, setup, bounds);
      if (finding) return finding;
    }
    return undefined;
  }

  /** A search ends at its first violation. If a broken assumption excuses that, the other invariants get another. */
  *#searchSetup(lab: Lab, setup: RunSetup, bounds: SearchBounds): Stage {
    const { states, complete, violations } = yield* this.#track(
      searchSafety(lab, { setup, bounds, until: anyProperty }),
    );
    this.#record("safety", setup, states, complete && violations.length === 0 && lab === this.lab);
    const violation = violations.find(({ property, path }) => !isExcused(runFromPath(lab, setup, path), property));
    if (violation || violations.length === 0) return violation && { kind: "safety", setup, ...violation };
    const rest = withoutProperties(lab, ({ id }) => violations.some(({ property }) => property === id));
    const hasInvariants = rest.build(setup).properties.some(({ kind }) => kind === "always");
    return hasInvariants ? yield* this.#searchSetup(rest, setup, bounds) : undefined;
  }

  *searchGoals(states: number): Stage {
    const { lab, claims } = this;
    const declared = declaredGoalSetups(lab);
    const setups = this.#unsettled("liveness", [...declared, ...scenarioGoalSetups(lab, claims)]);
    for (const setup of setups) {
      const bounds = this.#boundsFor(states / 2 / (declared.includes(setup) ? declared : setups).length);
      const result = yield* this.#track(searchLabLiveness(lab, { setup, bounds }));
      const isComplete = result.complete && result.prematureMax === undefined && livenessOutcome(result) !== "bounded";
      this.#record("liveness", setup, result.states, isComplete);
      for (const goal of result.goals.filter(missesGoal)) {
        const limit = knownLimit(lab, setup, goal);
        if (limit === undefined) return { kind: "liveness", setup, result: { ...result, goals: [goal] } };
        const title = goalTitle(lab.build(setup).progress?.goals ?? [], goal);
        if (!this.#limits.has(title)) this.#limits.set(title, limit);
      }
    }
    return undefined;
  }

  /** Plays further runs, until all of them together have `stepsMax` steps. */
  *playRandomRuns(stepsMax: number): Stage {
    const { lab } = this;
    const setupOf = variedSetups(lab, this.claims);
    let skipped = 0;
    while (this.#steps + this.#seed * setupSteps < Math.min(stepsMax, this.bounds.statesMax)) {
      const setup = setupOf(++this.#seed);
      if (this.#isSettled("safety", setup)) {
        if (++skipped === skippedSeedsMax) break;
        continue;
      }
      skipped = 0;
      this.#randomSetups.push(setup);
      const { caught, steps } = playSeed(lab, setup, this.#seed);
      this.#steps += steps;
      yield { states: this.#states, depth: 0, runs: this.#randomSetups.length };
      if (caught) return { kind: "random", setup, ...caught };
    }
    return undefined;
  }

  *playHealedRuns(): Stage {
    if (this.bounds.statesMax < passes[0].randomSteps) return undefined;
    for (const finding of playHealedRuns(this.lab, this.claims)) {
      yield { states: this.#states, depth: 0, runs: this.#randomSetups.length + ++this.#healedRuns };
      if (finding) return finding;
    }
    return undefined;
  }

  coverage(): Coverage {
    const { lab } = this;
    const { scenarios, demonstrations, excluded } = this.claims;
    const searches = [...this.#searches.safety.values(), ...this.#searches.liveness.values()];
    const tried = [modelCheckingSetup(lab), ...scenarios.map(({ setup }) => setup), ...searches, ...this.#randomSetups];
    return {
      scenarios: scenarios.map(({ scenario }) => scenario.id),
      searches,
      runs: this.#randomSetups.length,
      healedRuns: this.#healedRuns,
      excluded: excluded.map(({ id }) => id),
      untried: offeredParameters(lab).flatMap((one) =>
        (one.kind === "switch" ? [false, true] : one.kind === "choice" ? one.options.map(({ value }) => value) : [])
          .filter((value) => !tried.some(({ parameters }) => parameters[one.id] === value))
          .map((value) => `${one.id}=${value}`),
      ),
      untriedFaults: this.#untriedFaults(),
      warnings: [
        ...demonstrations.map(
          ({ scenario, violation }) =>
            `The scenario “${scenario.title}” violates ${violation?.property}. This is presumably intended, because it has settings or faults of its own.`,
        ),
        ...scenarios
          .filter(({ scenario, run }) => scenario.off.length === 0 && !scenario.shows(run))
          .map(({ scenario }) => `The scenario “${scenario.title}” does not bear out its claim.`),
        ...[...this.#limits].map(
          ([goal, limit]) =>
            `“${goal}” can be missed ${limit}. This is presumably a known limit; a liveness check (--progress) counts it as a failure.`,
        ),
      ],
    };
  }

  #untriedFaults(): readonly string[] {
    const { lab } = this;
    if (lab.presenter.alone) return [];
    const smallest = modelCheckingSetup(lab);
    const searched = [...this.#searches.safety.values()].map(({ parameters }) => withValues(smallest, parameters));
    const excluded = excludedFaults(lab, smallest);
    const untried = new Set(searchedFaults.filter((kind) => kind !== "oneWayCut" && !excluded.includes(kind)));
    for (const setup of [smallest, ...searched, ...this.#randomSetups.slice(0, inspectedSetupsMax)]) {
      const { budget } = lab.build(setup).init;
      for (const kind of untried) if (budget[kind] > 0) untried.delete(kind);
    }
    return [...untried].map((kind) => faultParameters[kind][0]);
  }

  /** The caller searches the smallest configuration for violations of invariants. */
  #isSettled(kind: CoveredSearch["kind"], setup: RunSetup): boolean {
    const key = configurationKey(this.lab, setup);
    return (kind === "safety" && key === this.#smallestKey) || this.#searches[kind].get(key)?.complete === true;
  }

  #unsettled(kind: CoveredSearch["kind"], setups: readonly RunSetup[]): readonly RunSetup[] {
    return distinctSetups(this.lab, setups).filter((one) => this.claims.covers(one) && !this.#isSettled(kind, one));
  }

  #boundsFor(states: number): SearchBounds {
    const { bounds } = this;
    return { statesMax: Math.min(bounds.statesMax, Math.ceil(states)), bytesMax: Math.min(bounds.bytesMax, bytesMax) };
  }

  #record(kind: CoveredSearch["kind"], setup: RunSetup, states: number, complete: boolean): void {
    this.#states += states;
    this.#searches[kind].set(configurationKey(this.lab, setup), {
      kind,
      parameters: setup.parameters,
      states,
      complete,
    });
  }

  /** Reports a search's progress as that of the whole survey. */
  #track<T>(search: Generator<SearchProgress, T, void>): Generator<SearchProgress, T, void> {
    const runs = this.#randomSetups.length;
    return mapProgress(search, ({ states, depth }) => ({ states: this.#states + states, depth, runs }));
  }
}
