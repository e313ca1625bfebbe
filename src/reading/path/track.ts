// The path as the reader moves along it. The guide is one step, and so is a reading without its PDF. The steps that
// these stand for keep their ids, so that progress is the same with and without the paper.
import { sum } from "#base/numbers";
import type { Path, PathStep } from "./path";
import type { PathProgress } from "./progress";
import { guideStep } from "./steps";

/** By reading id: whether the reader has its PDF. A reading that has not been checked is absent. */
export type KnownPdfs = Readonly<Record<string, boolean>>;

const covering = (steps: readonly PathStep[]) => ({
  minutes: sum(steps.map(({ minutes }) => minutes)),
  covers: steps.map(({ id }) => id),
});

/** An unchecked reading with an article is taken to lack its PDF, unless the reader is ticking off its sections. */
export function trackOf(path: Path, pdfs: KnownPdfs, { at, done }: PathProgress): Path {
  const guide = path.steps.filter((step) => step.part === "guide");
  const unread = guide.filter(({ id }) => !done.includes(id));
  const readings = path.readings.flatMap(({ id, article, title }): readonly PathStep[] => {
    const plan = path.steps.filter((step) => step.part === "read" && step.reading === id);
    const isPartlyDone = new Set(plan.map((step) => done.includes(step.id))).size > 1;
    const hasPdf = Object.hasOwn(pdfs, id) ? pdfs[id] : !article || isPartlyDone;
    const current = plan.find((step) => step.id === at) ?? plan.find((step) => !done.includes(step.id)) ?? plan[0];
    return hasPdf || !current ? plan : [{ ...current, name: `“${title}”`, ...covering(plan) }];
  });
  const isAddition = unread.every((step) => step.isAddition);
  return {
    ...path,
    steps: [
      ...(guide.length > 0 ? [{ ...guideStep, ...covering(guide), isAddition }] : []),
      ...readings,
      ...path.steps.filter(({ part }) => part !== "guide" && part !== "read"),
    ],
  };
}
