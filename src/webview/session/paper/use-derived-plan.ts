// For a paper without a guide, stores the reading plan and the abstract that its PDF yields.
import { useLayoutEffect } from "preact/hooks";
import { firstLook } from "../../../reading/papers/first-look";
import type { PaperText } from "../../../reading/papers/paper-text";
import { derivePlan } from "../../../reading/papers/suggested-plan";
import { isTopicPlan, withDerivedPlan } from "../../../reading/path/derived-plans";
import type { PathReading, ReadStep } from "../../../reading/path/path";
import type { StepProps } from "../step-props";

export function useDerivedPlan(
  { path, progress, update }: StepProps<ReadStep>,
  reading: PathReading,
  paper: PaperText | undefined,
): void {
  useLayoutEffect(() => {
    if (!paper) return;
    // Never replace a stored plan that has sections, because the reader's ticks refer to them.
    const followsPdf = !reading.hasWrittenPlan || isTopicPlan(reading.steps);
    if (followsPdf && !progress.plans?.[reading.id]?.some(({ number, title }) => number ?? title))
      update((before) => withDerivedPlan(before, reading, derivePlan(paper.lines)));
    const isNeeded =
      path.readings[0]?.id === reading.id && path.steps.some((step) => step.part === "check" && step.standard);
    const abstract = isNeeded ? firstLook(paper).abstract : "";
    if (abstract !== "" && abstract !== progress.abstract) update((before) => ({ ...before, abstract }));
  }, [paper]);
}
