// A plain check, which the terminal, the MCP server and the panel all run: it searches the smallest configuration in
// full, and surveys everything else that the simulation declares. A failure is then made as readable as possible.
import { mapProgress } from "#base/generators";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { anyProperty, type SearchProgress } from "#simulator/checker/search/exploration";
import type { Lab } from "../lab";
import { assertInvariantsJudged, confirmPass } from "./confirm-pass";
import { assertCheckable } from "./user-code-findings";
import { gradeExercise } from "./grade";
import { isUserLab } from "../user-lab";
import { modelCheckingSetup, type SafetyResult, searchSafety } from "./ablation";
import { continueToFailure, isLemma, withoutLemmas } from "./lemmas";
import { simplifyFinding } from "./simplify-finding";
import type { Coverage, SafetyFinding, SurveyFinding, ViolatedLemma } from "./survey/findings";
import { surveyLab } from "./survey/survey";

/** A plain check, as data that can be sent to a worker. */
export interface PlainCheckRequest {
  readonly plain: true;
  readonly bounds: SearchBounds;
}

export interface PlainCheckProgress extends SearchProgress {
  readonly stage: "smallest" | "survey" | "simplifying";
}

export interface PlainCheckResult {
  /** The search of the smallest configuration. */
  readonly smallest: SafetyResult;
  /** Undefined if the smallest configuration already failed. */
  readonly covered: Coverage | undefined;
  /** The failure to report, unless it is among the violations in `smallest`. */
  readonly finding: SurveyFinding | undefined;
  /** Set if the first violation was only that of a lemma. */
  readonly lemma?: ViolatedLemma;
  /** The time taken by the smallest configuration, and by all the rest. */
  readonly seconds: { readonly smallest: number; readonly rest: number };
}

type Check<T> = Generator<PlainCheckProgress, T, void>;
type Outcome = Pick<PlainCheckResult, "smallest" | "covered" | "finding"> & { readonly smallestSeconds: number };

/** A larger search waits until after the survey, because a mistake can make the state space infinite. */
const firstSearchStatesMax = 400_000;

const inStage = <T>(stage: PlainCheckProgress["stage"], work: Generator<SearchProgress, T, void>): Check<T> =>
  mapProgress(work, (progress) => ({ ...progress, stage }));

/** `clock` returns a time in milliseconds. It affects nothing but `seconds`. */
export function* plainCheck(lab: Lab, bounds: SearchBounds, clock: () => number): Check<PlainCheckResult> {
  const started = clock();
  const { smallestSeconds, ...outcome } = yield* findFailure(lab, bounds, clock);
  assertCheckable(lab);
  const first = firstFailure(lab, outcome);
  if (!first && outcome.covered) {
    const { smallest } = outcome;
    const setup = modelCheckingSetup(lab);
    const progress = { states: smallest.states, depth: smallest.depth, stage: "survey" } as const;
    yield* mapProgress(confirmPass(lab, setup, smallest), () => progress);
    assertInvariantsJudged(lab, setup);
  }
  const lemma = first && first.kind !== "liveness" && isLemma(lab, first.setup, first.property) ? first : undefined;
  const consequence = lemma && (yield* inStage("simplifying", findConsequence(lab, lemma, bounds, clock)));
  const found = consequence ?? outcome.finding;
  const finding = found && "path" in found ? yield* inStage("simplifying", simplifyFinding(lab, found, bounds)) : found;
  return {
    ...outcome,
    finding,
    ...(lemma && { lemma: { property: lemma.property, hasConsequence: consequence !== undefined } }),
    seconds: { smallest: smallestSeconds, rest: (clock() - started) / 1000 - smallestSeconds },
  };
}

function* findFailure(lab: Lab, bounds: SearchBounds, clock: () => number): Check<Outcome> {
  const setup = modelCheckingSetup(lab);
  function* search(statesMax: number): Check<Pick<Outcome, "smallest" | "smallestSeconds">> {
    const started = clock();
    const request = { setup, bounds: { ...bounds, statesMax }, until: anyProperty };
    const smallest = yield* inStage("smallest", searchSafety(lab, request));
    return { smallest, smallestSeconds: (clock() - started) / 1000 };
  }
  const first = yield* search(Math.min(bounds.statesMax, firstSearchStatesMax));
  const { smallest } = first;
  const isTooCareful = isUserLab(lab) && gradeExercise(lab, setup, smallest).kind === "too careful";
  if (smallest.violations.length > 0 || isTooCareful) return { ...first, covered: undefined, finding: undefined };
  const survey = yield* inStage("survey", surveyLab(lab, bounds));
  const isPostponed = smallest.end === "states" && bounds.statesMax > firstSearchStatesMax;
  return { ...(isPostponed && !survey.finding ? yield* search(bounds.statesMax) : first), ...survey };
}

/** Returns the survey's finding or else a violation in the smallest configuration, if possible not that of a lemma. */
function firstFailure(lab: Lab, outcome: Pick<Outcome, "smallest" | "finding">): SurveyFinding | undefined {
  const setup = modelCheckingSetup(lab);
  const { violations } = outcome.smallest;
  const violation = violations.find(({ property }) => !isLemma(lab, setup, property)) ?? violations[0];
  return outcome.finding ?? (violation && { kind: "safety", setup, ...violation });
}

/** Looks for a real failure: first by continuing the run that violates a lemma, and then by a check without lemmas. */
function* findConsequence(
  lab: Lab,
  lemma: SafetyFinding,
  bounds: SearchBounds,
  clock: () => number,
): Generator<SearchProgress, SurveyFinding | undefined, void> {
  const continued = yield* continueToFailure(lab, lemma, bounds);
  return continued ?? firstFailure(lab, yield* findFailure(withoutLemmas(lab), bounds, clock));
}
