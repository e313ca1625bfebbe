// What the questions of "Check yourself" share: their numbering, and the way past one that is unanswered.
import type { Forward } from "#programs/prerendered/path-bar.tsx";
import type { CheckStep, Path } from "#reading/path/path";
import { withStepOpen } from "#reading/path/progress";
import type { PanePassage } from "../../pane/state";
import type { StepProps } from "../step-props";

export const checksOf = ({ steps }: Path): readonly CheckStep[] => steps.filter((step) => step.part === "check");

export const passageOf = ({ id, name }: CheckStep): PanePassage => ({ id, name, title: `The picture for ${name}` });

/** Returns a forward button that opens the next step without ticking this one. */
export function skipping({ path, step, update }: StepProps<CheckStep>): Forward {
  const next = path.steps[path.steps.findIndex(({ id }) => id === step.id) + 1];
  return {
    label: "Skip for now",
    scrolls: next?.part === "check",
    act: () => update((before) => withStepOpen(before, next?.id)),
  };
}
