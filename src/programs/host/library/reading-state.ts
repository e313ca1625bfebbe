// How far the reader has come in a session, or in one of the papers between which it offers a choice.
import { outlineOf, outlineSteps, stepsOfReading } from "#reading/path/outline";
import { type ReadingStatus, summariseSteps } from "#reading/path/parts";
import { hasWorked, isDone, isStarted, minutesLeft, type PathProgress } from "#reading/path/progress";
import { isInGuide, mainReadings, pathReadings } from "#reading/path/steps";
import type { Session } from "#reading/model/session";
import { sum } from "#base/numbers";
import { composePage } from "#reading/path/compose-page";
import type { ReadingPosition } from "#programs/wire/reader";

const optionsOf = (session: Session): readonly string[] =>
  outlineOf(session).readings.flatMap(({ id, isOption }) => (isOption ? [id] : []));

export const isOption = (session: Session, reading: string | undefined): reading is string =>
  reading !== undefined && optionsOf(session).includes(reading);

/** Progress is shared by paper, so a session's further reading may have been read in another session. */
function withoutFurtherReading(session: Session, path: PathProgress): PathProgress {
  const further = pathReadings(session).filter((reading) => !mainReadings(session).includes(reading));
  const isOwn = (step: string): boolean => !further.some(({ id }) => step.startsWith(`read:${id}/`));
  return {
    ...path,
    at: path.at !== undefined && isOwn(path.at) ? path.at : undefined,
    done: path.done.filter(isOwn),
    readAt: Object.fromEntries(Object.entries(path.readAt ?? {}).filter(([id]) => isOwn(`read:${id}/`))),
  };
}

const hasWorkedIn = ({ readAt = {} }: PathProgress, reading: string): boolean => Object.hasOwn(readAt, reading);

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
    hasBegun =
      hasWorkedIn(path, reading) ||
      steps.some(({ id }) => !shared.has(id) && (id === path.at || path.done.includes(id)));
  }
  if (!hasBegun) return "new";
  return minutesLeft(steps, path) === 0 ? "done" : "started";
}

/** What is left of a guide or of a reading. */
export interface Remainder {
  readonly status: ReadingStatus;
  readonly minutes: number;
  /** The number of the section that the reader has come to. */
  readonly section?: string | undefined;
}

/** A reader who has passed fewer of a guide's scenes has only glanced at it. */
const scenesReadMin = 2;

/** About two screens. A longer move is a jump, and counts as reading one scene. */
const scenesPerMoveMax = 5;

export const furthestScene = (place: ReadingPosition | undefined): string | undefined =>
  place?.furthest ?? place?.scene;

/** Returns the place to store after a move in a guide. Going back loses no progress. */
export function placeAfterMove(
  session: Session,
  path: PathProgress,
  from: ReadingPosition | undefined,
  to: ReadingPosition,
): ReadingPosition {
  const ids = composePage(outlineOf(session), path).scenes.map(({ id }) => id);
  const [read = 0, left = 0, reached = 0] = [furthestScene(from), from?.scene, to.scene].map((id = "") =>
    Math.max(ids.indexOf(id), 0),
  );
  const gain = reached - left > scenesPerMoveMax ? 1 : reached - left;
  return { ...to, furthest: ids[Math.max(read, Math.min(reached, read + gain))] };
}

/** `scene` is the id of the furthest scene read. Each scene counts as an equal share of the guide's time. */
export function guideRemainder(session: Session, path: PathProgress, scene: string | undefined): Remainder {
  const { scenes, steps } = composePage(outlineOf(session), path);
  const guide = steps.filter(({ part }) => part === "guide");
  if (guide.length > 0 && guide.every((step) => isDone(step, path))) return { status: "done", minutes: 0 };
  const minutes = sum(guide.map((step) => step.minutes));
  const unread = sum(guide.filter((step) => !isDone(step, path)).map((step) => step.minutes));
  const answered = scenes.findLastIndex(({ prediction }) => prediction && path.done.includes(prediction.id)) + 1;
  const reached = scenes.findIndex(({ id }) => id === scene);
  const passed = Math.max(answered, reached < scenesReadMin ? 0 : reached);
  const left = Math.min(unread, passed === 0 ? minutes : minutes * (1 - passed / scenes.length));
  return { status: left < minutes ? "started" : "new", minutes: left };
}

/** Merely opening a reading does not begin it, but a note or time spent in it does. */
export function readingRemainder(session: Session, path: PathProgress, reading: string): Remainder {
  const steps = stepsOfReading(session, withOptionChosen(session, path, reading), reading);
  const unread = steps.filter((step) => !isDone(step, path));
  const minutes = sum(unread.map((step) => step.minutes));
  if (unread.length === steps.length && !hasWorkedIn(path, reading)) return { status: "new", minutes };
  const step = steps.find((each) => each === summariseSteps(steps, path)?.step);
  return {
    status: unread.length === 0 ? "done" : "started",
    minutes,
    section: step?.part === "read" ? step.number : undefined,
  };
}

/** Like `readingStatus`, but a glance does not count. `remainder` belongs to the text that the reader is in. */
export function sessionProgress(
  session: Session,
  progress: PathProgress,
  scene: string | undefined,
  reading?: string,
): { readonly status: ReadingStatus; readonly remainder?: Remainder | undefined } {
  const status = readingStatus(session, progress, reading);
  if (status !== "started") return { status };
  const path = withOptionChosen(session, progress, reading);
  const guide = guideRemainder(session, path, scene);
  const readings = mainReadings(session)
    .filter(({ id }) => !isOption(session, reading) || id === reading)
    .map(({ id }) => readingRemainder(session, path, id));
  const texts = isInGuide(path.at) ? [guide, ...readings] : [...readings, guide];
  const remainder = texts.find((each) => each.status === "started");
  return { status: remainder || hasWorked(withoutFurtherReading(session, path)) ? status : "new", remainder };
}

/** Chooses an option, unless the reader already has. The steps that are done in the other options stay done. */
export const withOptionChosen = (session: Session, path: PathProgress, reading: string | undefined): PathProgress =>
  isOption(session, reading) && !path.chosen?.includes(reading) ? { ...path, chosen: [reading], isOpen: false } : path;

/** Adds an option to the path. It replaces only those that the reader has neither chosen nor begun. */
export function withOptionAdded(session: Session, path: PathProgress, reading: string): PathProgress {
  const kept = path.chosen ?? optionsOf(session).filter((id) => readingStatus(session, path, id) !== "new");
  return { ...path, chosen: [...new Set([...kept, reading])] };
}
