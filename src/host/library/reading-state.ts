// How far the reader has come in a session, or in one of the papers between which it offers a choice.
import { outlineOf, outlineSteps } from "../../reading/path/outline";
import type { ReadingStatus } from "../../reading/path/parts";
import { isStarted, minutesLeft, type PathProgress } from "../../reading/path/progress";
import { mainReadings, pathReadings } from "../../reading/path/steps";
import type { Session } from "../../reading/session/session";

const optionsOf = (session: Session): readonly string[] =>
  outlineOf(session).readings.flatMap(({ id, isOption }) => (isOption ? [id] : []));

export const isOption = (session: Session, reading: string | undefined): reading is string =>
  reading !== undefined && optionsOf(session).includes(reading);

/** Progress is shared by paper, so a session's further reading may have been read in another session. */
function withoutFurtherReading(session: Session, path: PathProgress): PathProgress {
  const further = pathReadings(session).filter((reading) => !mainReadings(session).includes(reading));
  const isOwn = (step: string): boolean => !further.some(({ id }) => step.startsWith(`read:${id}/`));
  return { ...path, at: path.at !== undefined && isOwn(path.at) ? path.at : undefined, done: path.done.filter(isOwn) };
}

/** With a `reading` that is one of several options, describes the path through that paper alone. */
export function readingStatus(session: Session, path: PathProgress, reading?: string): ReadingStatus {
  // Outlining a guide is slow, and the sidebar asks about all of them.
  if (!isStarted(path)) return "new";
  const stepsWith = (chosen: readonly string[]) => outlineSteps(session, { ...path, chosen });
  let steps = outlineSteps(session, path);
  let hasBegun = isStarted(withoutFurtherReading(session, path));
  if (isOption(session, reading)) {
    const shared = new Set(stepsWith(optionsOf(session).filter((id) => id !== reading)).map(({ id }) => id));
    steps = stepsWith([reading]);
    hasBegun = steps.some(({ id }) => !shared.has(id) && (id === path.at || path.done.includes(id)));
  }
  if (!hasBegun) return "new";
  return minutesLeft(steps, path) === 0 ? "done" : "started";
}

/** Chooses an option, unless the reader already has. The steps that are done in the other options stay done. */
export const withOptionChosen = (session: Session, path: PathProgress, reading: string | undefined): PathProgress =>
  isOption(session, reading) && !path.chosen?.includes(reading) ? { ...path, chosen: [reading], isOpen: false } : path;

/** Adds an option to the path. It replaces only those that the reader has neither chosen nor begun. */
export function withOptionAdded(session: Session, path: PathProgress, reading: string): PathProgress {
  const kept = path.chosen ?? optionsOf(session).filter((id) => readingStatus(session, path, id) !== "new");
  return { ...path, chosen: [...new Set([...kept, reading])] };
}
