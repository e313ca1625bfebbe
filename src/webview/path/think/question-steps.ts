// What the questions of "Think it over" share: their numbering, and the way past one that is unanswered.
import type { Forward } from "../../../overview/path-bar";
import type { CheckStep } from "../../../reading/path/path";
import { withStepOpen } from "../../../reading/path/progress";
import type { StepProps } from "../step-props";

export function questionNumber({ path, step }: StepProps<CheckStep>): string {
  const checks = path.steps.filter(({ part }) => part === "check");
  return `Question ${checks.findIndex(({ id }) => id === step.id) + 1} of ${checks.length}`;
}

/** Returns a forward button that opens the next step without ticking this one. */
export function skipping({ path, step, update }: StepProps<CheckStep>): Forward {
  const next = path.steps[path.steps.findIndex(({ id }) => id === step.id) + 1];
  return { label: "Skip for now", isQuiet: true, act: () => update((before) => withStepOpen(before, next?.id)) };
}
