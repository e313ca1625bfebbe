// A session's path without its texts, for the sidebar and for commands.
import { getOrInsert } from "../../base/maps";
import type { Session } from "../session/session";
import { composePage, type ReaderRecord } from "./compose-page";
import { fullPath } from "./full-path";
import { summariseParts } from "./parts";
import type { FullPath, Path, PathPart } from "./path";
import { pathNotStarted, type PathProgress, withStepDone, withStepOpen } from "./progress";
import { readyStep } from "./steps";

const outlines = new WeakMap<Session, FullPath>();

export const outlineOf = (session: Session): FullPath => getOrInsert(outlines, session, () => fullPath(session));

/** Returns the steps of a reader's path. Without a record, they cover every reading. */
export const outlineSteps = (
  session: Session,
  record: ReaderRecord = { chosen: session.readings.map(({ id }) => id) },
): Path["steps"] => composePage(outlineOf(session), record).steps;

/** Opens one part of the path, at the step where the reader left it. */
export function withPartOpen(progress: PathProgress, session: Session, part: PathPart): PathProgress {
  const summary = summariseParts(outlineSteps(session, progress), progress).find((each) => each.part === part);
  if (!summary) return progress;
  return part === "guide" ? { ...progress, isOpen: false } : withStepOpen(progress, summary.step.id);
}

/** Marks every step as done, or starts the path afresh. The links to the reader's written answers are kept. */
export function withAllSteps(progress: PathProgress, session: Session, isDone: boolean): PathProgress {
  if (!isDone) return { ...progress, ...pathNotStarted, at: undefined, choices: undefined };
  const steps = outlineSteps(session, progress).map(({ id }) => id);
  return { ...steps.reduce(withStepDone, progress), at: readyStep.id };
}
