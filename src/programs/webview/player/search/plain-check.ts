// The plain check in the player: its verdict, what it covered, and the run that it found.
import { upperFirst } from "#base/text";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { PlainCheckRequest, PlainCheckResult } from "#simulator/lab-kit/checks/plain-check";
import {
  randomSearchScope,
  safetyScope,
  type ScopeSection,
  scopeSections,
} from "#simulator/lab-kit/checks/search-scope";
import { livenessVerdict } from "#simulator/lab-kit/checks/search-scope";
import { coverageSections, describeFinding, describeLemma } from "#simulator/lab-kit/checks/survey/describe";
import { replayFinding, summarizeCoverage } from "#simulator/lab-kit/checks/survey/describe";
import type { SurveyFinding } from "#simulator/lab-kit/checks/survey/findings";
import type { Lab } from "#simulator/lab-kit/lab";
import { describeGrade, gradeExercise } from "#simulator/lab-kit/checks/grade";
import { isUserLab } from "#simulator/lab-kit/user-lab";
import { openTarget } from "../state/opening";
import { type PlayerState, undoSnapshot, withStory } from "../state/player-state";
import { missedGoalButtons } from "./liveness";
import { describeSafetyResult, panelSearchBounds, propertyTitle, showSearchPath } from "./searches";

export const plainCheckRequest: PlainCheckRequest = { plain: true, bounds: panelSearchBounds };

/** Returns the failure to show, wherever the check found it. */
export function failureOf(lab: Lab, { finding, smallest }: PlainCheckResult): SurveyFinding | undefined {
  const [violation] = smallest.violations.toSorted((a, b) => a.path.length - b.path.length);
  return finding ?? (violation && { kind: "safety", setup: modelCheckingSetup(lab), ...violation });
}

export function describePlainCheck(lab: Lab, result: PlainCheckResult): string {
  const { smallest, covered, seconds } = result;
  const failure = failureOf(lab, result);
  if (failure?.kind === "liveness") return livenessVerdict(lab, failure.setup, failure.result, "titles");
  if (failure) {
    const verdict = upperFirst(describeFinding(lab, failure)).replace(/(?<![.!?”])$/, ".");
    return `${verdict} ${describeLemma(lab, result.lemma) ?? ""}`.trim();
  }
  const grade = isUserLab(lab) ? gradeExercise(lab, modelCheckingSetup(lab), smallest) : undefined;
  if (grade?.kind === "too careful") return `${upperFirst(describeGrade(grade))}.`;
  const first = describeSafetyResult(smallest, seconds.smallest, "the smallest configuration");
  const rest = covered ? `Beyond it, ${summarizeCoverage(covered)}. ` : "";
  return `${first} ${rest}Other settings and longer runs were not checked.`;
}

/** Describes the configuration of the failure or, if there is none, everything that was and was not tried. */
export function plainCheckSections(lab: Lab, result: PlainCheckResult): readonly ScopeSection[] {
  const failure = failureOf(lab, result);
  if (failure) return scopeSections(lab, randomSearchScope(lab, failure.setup), "titles");
  const smallest = scopeSections(lab, safetyScope(lab, modelCheckingSetup(lab), result.smallest), "titles");
  return [...smallest, ...(result.covered ? coverageSections(lab, result.covered, "titles") : [])];
}

/** Replaces the current run with the failing one, at its last step. */
export function showFailure(state: PlayerState, failure: SurveyFinding): PlayerState {
  const { lab } = state;
  if (failure.kind === "liveness")
    return missedGoalButtons(state, { setup: failure.setup, progress: failure.result })[0]?.show(state) ?? state;
  if (failure.kind === "recovery") {
    const { run, what } = replayFinding(lab, failure);
    return showSearchPath(state, failure.setup, run, "A run that goes wrong", what);
  }
  const violated = `“${propertyTitle(state, failure.property)}” is violated`;
  if (failure.kind !== "scenario")
    return showSearchPath(state, failure.setup, failure.path, "A run that goes wrong", `${violated}.`);
  const { scenario, step } = failure;
  const opened = openTarget(lab, { lab: lab.id, scenario, off: [], steps: [step], step });
  const found = { text: `${violated} with every rule on.`, undo: undoSnapshot(state), isDeadEnd: false };
  return withStory(opened, { found });
}
