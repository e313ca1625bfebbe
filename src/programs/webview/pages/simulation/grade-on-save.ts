// Grades an exercise in a worker, by the same plain check as the terminal.
import { upperFirst } from "#base/text";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { PlainCheckProgress, PlainCheckRequest, PlainCheckResult } from "#simulator/lab-kit/checks/plain-check";
import { describeGrade, type Grade, gradeExercise } from "#simulator/lab-kit/checks/grade";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import type { ScopeSection } from "#simulator/lab-kit/checks/search-scope";
import { describeFinding } from "#simulator/lab-kit/checks/survey/describe";
import { runInWorker } from "../../player/code/run-in-worker";
import { failureOf, plainCheckRequest, plainCheckSections, showFailure } from "../../player/search/plain-check";
import { openTarget } from "../../player/state/opening";
import type { PlayerState } from "../../player/state/player-state";

export interface GradeStatus {
  readonly kind: Grade["kind"] | "checking" | "failed";
  readonly text: string;
  /** What was checked, once the exercise is solved. */
  readonly scope?: readonly ScopeSection[];
  readonly counterexample?: () => PlayerState;
}

/** Reports each verdict as it arrives, and returns a function that cancels the check. */
export function gradeOnSave(lab: UserLab, report: (verdict: GradeStatus) => void): () => void {
  let stage: PlainCheckProgress["stage"] = "smallest";
  return runInWorker<PlainCheckRequest, PlainCheckProgress, PlainCheckResult>({
    lab: lab.id,
    question: plainCheckRequest,
    hear: (message) => {
      if (message.kind === "done") return report(verdictOf(lab, message.result));
      if (message.kind === "failed")
        return report({ kind: "failed", text: `The check ended without a result. ${message.why}` });
      if (message.progress.stage === stage) return;
      stage = message.progress.stage;
      report({ kind: "checking", text: stageTexts[stage] });
    },
  });
}

const stageTexts: Readonly<Record<PlainCheckProgress["stage"], string>> = {
  smallest: "Checking your version…",
  survey: "No violation so far. Checking the scenarios, goals and other settings…",
  simplifying: "Found a violation. Looking for the simplest run that shows it…",
};

function verdictOf(lab: UserLab, result: PlainCheckResult): GradeStatus {
  const grade = gradeExercise(lab, modelCheckingSetup(lab), result.smallest);
  const failure = failureOf(lab, result);
  if (failure) {
    const text = upperFirst(result.finding ? describeFinding(lab, failure) : describeGrade(grade));
    return { kind: "violated", text, counterexample: () => showFailure(openTarget(lab, { lab: lab.id }), failure) };
  }
  return grade.kind === "correct"
    ? { kind: "correct", text: `Solved: ${describeGrade(grade)}`, scope: plainCheckSections(lab, result) }
    : { kind: grade.kind, text: upperFirst(describeGrade(grade)) };
}
