// Summarises the reader's progress through each part of a path, for the bar and Start here.
import { type PathPart, pathParts, type StepOutline } from "./path";
import { isDone, type PathProgress, unfinishedSteps } from "./progress";

export type ReadingStatus = "new" | "started" | "done";

export interface PartSummary {
  readonly part: PathPart;
  /** The last page is always "new", because it has nothing to finish. */
  readonly status: ReadingStatus;
  /** The step at which the part opens. */
  readonly step: StepOutline;
}

/** Returns the part under which a step is listed. */
export const partOf = ({ part }: StepOutline): PathPart => (part === "discuss" ? "check" : part);

/** Omits the parts that have no steps. */
export const summariseParts = (all: readonly StepOutline[], progress: PathProgress): readonly PartSummary[] =>
  pathParts.flatMap((part) => {
    const steps = all.filter((step) => partOf(step) === part);
    const summary = summariseSteps(steps, progress);
    return summary ? { part, ...summary } : [];
  });

/** Returns undefined if there are no steps. */
export function summariseSteps(
  steps: readonly StepOutline[],
  progress: PathProgress,
): Omit<PartSummary, "part"> | undefined {
  const [unfinished] = unfinishedSteps(steps, progress);
  const isBegun = steps.some((each) => each.part !== "ready" && (each.id === progress.at || isDone(each, progress)));
  const step =
    steps.find(({ id }) => id === progress.at) ??
    steps.find((each) => each.id === progress.worked && !isDone(each, progress)) ??
    // The discussion opens on the group's points, however many of our own questions are left.
    (isBegun && steps[0]?.part !== "discuss" ? unfinished : undefined) ??
    steps[0];
  const isFinished = steps.every((each) => each.part === "discuss" || isDone(each, progress));
  return step && { status: isBegun ? (isFinished ? "done" : "started") : "new", step };
}
