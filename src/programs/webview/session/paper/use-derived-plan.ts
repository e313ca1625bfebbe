// For a paper without a guide, stores the reading plan and the abstract that its PDF yields.
import { useLayoutEffect } from "preact/hooks";
import { firstLook } from "#reading/papers/plans/first-look";
import type { PaperText } from "#reading/papers/text/paper-text";
import { derivePlan, isOtherChaptersPlan } from "#reading/papers/plans/suggested-plan";
import { isTopicPlan, withDerivedPlan } from "#reading/path/derived-plans";
import type { PathReading, ReadStep } from "#reading/path/path";
import type { StepProps } from "../step-props";

export function useDerivedPlan(
  { path, progress, update }: StepProps<ReadStep>,
  reading: PathReading,
  paper: PaperText | undefined,
): void {
  useLayoutEffect(() => {
    if (!paper) return;
    const followsPdf = !reading.hasWrittenPlan || isTopicPlan(reading.steps);
    const stored = progress.plans?.[reading.id]?.filter(({ number, title }) => number ?? title) ?? [];
    const isChapter = paper.chapter !== undefined;
    // The reader's ticks refer to the stored sections, so those are replaced only if they are another chapter's.
    const isStale = isChapter && isOtherChaptersPlan(stored, paper.lines);
    if (followsPdf && (stored.length === 0 || isStale))
      update((before) => {
        const after = withDerivedPlan(before, reading, derivePlan(paper.lines, isChapter));
        return isStale ? { ...after, done: before.done } : after;
      });
    const isNeeded =
      path.readings[0]?.id === reading.id && path.steps.some((step) => step.part === "check" && step.standard);
    const abstract = isNeeded ? firstLook(paper).abstract : "";
    if (abstract !== "" && abstract !== progress.abstract) update((before) => ({ ...before, abstract }));
  }, [paper]);
}
