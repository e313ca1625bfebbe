// A session's path without its texts, for the sidebar and for commands.
import { getOrInsert } from "#base/maps";
import type { Session } from "../model/session";
import { composePage, type ReaderRecord } from "./compose-page";
import { fullPath } from "./full-path";
import { partOf, summariseSteps } from "./parts";
import type { FullPath, Path, PathPart, StepOutline } from "./path";
import { pathNotStarted, type PathProgress, withStepDone, withStepOpen } from "./progress";
import { readyStep } from "./steps";

const outlines = new WeakMap<Session, FullPath>();

export const outlineOf = (session: Session): FullPath => getOrInsert(outlines, session, () => fullPath(session));

/** Returns the steps of a reader's path. Without a record, they cover every reading. */
export const outlineSteps = (
  session: Session,
  record: ReaderRecord = { chosen: session.readings.map(({ id }) => id) },
): Path["steps"] => composePage(outlineOf(session), record).steps;

/** A part that the sidebar lists as one row. It lists the readings by name instead. */
export type ListedPart = Exclude<PathPart, "read">;

export const stepsOfPart = (session: Session, progress: PathProgress, part: ListedPart): Path["steps"] =>
  outlineSteps(session, progress).filter((step) => partOf(step) === part);

/** Returns no steps for a reading that is not on the reader's path. */
export const stepsOfReading = (session: Session, progress: PathProgress, reading: string): Path["steps"] =>
  outlineSteps(session, progress).filter((step) => step.part === "read" && step.reading === reading);

/** Opens the steps of one part or reading where the reader left them. The guide keeps the place among the others. */
export function withStepsOpen(progress: PathProgress, steps: readonly StepOutline[]): PathProgress {
  const step = summariseSteps(steps, progress)?.step;
  if (!step) return progress;
  return step.part === "guide" ? { ...progress, isOpen: false } : withStepOpen(progress, step.id);
}

/** Marks every step as done, or starts the path afresh. The links to the reader's written answers are kept. */
export function withAllSteps(progress: PathProgress, session: Session, isDone: boolean): PathProgress {
  if (!isDone)
    return {
      ...progress,
      ...pathNotStarted,
      at: undefined,
      choices: undefined,
      workedAt: undefined,
      readAt: undefined,
    };
  const steps = outlineSteps(session, progress).map(({ id }) => id);
  return { ...steps.reduce(withStepDone, progress), at: readyStep.id };
}
