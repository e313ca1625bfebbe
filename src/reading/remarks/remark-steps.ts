// Fits drafted remarks to a reading's plan. They were filed under the sections of one reader's PDF, and another
// session, another edition or a reader without the PDF has other steps.
import { getOrInsert, memoize } from "#base/maps";
import type { PassageFinder } from "../papers/quotations/passages";
import { anchorPlan } from "../papers/plans/plan-anchors";
import type { ReadStep } from "../path/path";
import { locatePassage } from "./locate-remarks";
import type { Remark, Remarks } from "./remark";

/** Returns a function from an index in the paper's lines to its step. Text above every step goes with the first. */
export function stepFinder<Step extends Pick<ReadStep, "number" | "title">>(
  steps: readonly Step[],
  { paper }: PassageFinder,
): (line: number) => Step | undefined {
  const ranges = anchorPlan(steps, paper.lines);
  return (line) => steps.findLast((_, at) => (ranges[at]?.start ?? Infinity) <= line) ?? steps[0];
}

/** A remark keeps its identity for as long as it keeps its step. */
const versionsOf = memoize((remark: Remark) => new Map([[remark.step, remark]]));

export function fittedToPlan(all: Remarks, steps: readonly ReadStep[], passages: PassageFinder | undefined): Remarks {
  if (!all.remarks.some(({ isDrafted }) => isDrafted)) return all;
  const stepAt = passages && stepFinder(steps, passages);
  let step = steps[0];
  const remarks = all.remarks.map((remark) => {
    const line = passages && locatePassage(remark.fragments, passages)?.firstLine;
    step = line === undefined ? (steps.find(({ id }) => id === remark.step) ?? step) : stepAt?.(line);
    const id = (remark.isDrafted && step?.id) || remark.step;
    return getOrInsert(versionsOf(remark), id, () => ({ ...remark, step: id }));
  });
  return { ...all, remarks };
}
