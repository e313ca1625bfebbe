// The reader's progress along a session's guided path, measured by the planned minutes of the unfinished steps.
import { sum } from "#base/numbers";
import type { StepOutline } from "./path";
import { type DerivedPlans, discussStep, guideStep, isInGuide, readyStep } from "./steps";
import type { Talk } from "./talk";

export interface PathProgress {
  /** The id of the step to return to; absent until the path has been started. */
  readonly at?: string | undefined;
  /**
   * While `at` is the notes or the group's points: the step that the reader was working on before. It is the guide,
   * whatever `at` is, from their work there until they work on another step or move on to it.
   */
  readonly worked?: string | undefined;
  /** Whether that step is on screen, as opposed to the guide. */
  readonly isOpen: boolean;
  readonly done: readonly string[];
  /** By step or proposal: the index of the option that the reader chose. A rule is listed once it is crossed out. */
  readonly choices?: Readonly<Record<string, number>> | undefined;
  /** By rule: the run that the reader saw fail, and the one in which they made it fail by hand, as JSON. */
  readonly runs?: Readonly<Record<string, string>> | undefined;
  /**
   * By step id: the note that holds an answer which does not name its step. Adding the step to such a note would
   * change the reader's files unasked.
   */
  readonly notes?: Readonly<Record<string, string>> | undefined;
  /** The ids of the readings that the reader has picked, where the session offers a choice. */
  readonly chosen?: readonly string[] | undefined;
  /** The vocabulary in which simulations are shown; absent for the paper's own. */
  readonly vocabulary?: string | undefined;
  readonly plans?: DerivedPlans | undefined;
  /** The paper's abstract, with which a session that is created from the paper begins. */
  readonly abstract?: string | undefined;
  /** When the reader last wrote, answered or read for a while outside the papers, in Unix milliseconds. */
  readonly workedAt?: number | undefined;
  /** By reading id: when they last did so in that paper. */
  readonly readAt?: Readonly<Record<string, number>> | undefined;
  readonly talk?: Talk | undefined;
  /** The length that the presenter has given their talk, in place of the meeting's. */
  readonly talkMinutes?: number | undefined;
}

export const pathNotStarted: PathProgress = { isOpen: false, done: [] };

export const isDone = ({ id, covers = [id] }: StepOutline, { done }: PathProgress): boolean =>
  covers.every((each) => done.includes(each));

/** Additions alone leave nothing unfinished, so that a path which the reader had completed stays complete. */
export function unfinishedSteps<T extends StepOutline>(steps: readonly T[], progress: PathProgress): readonly T[] {
  const left = steps.filter(
    (step) => step.part !== "ready" && step.part !== "discuss" && !step.isOptional && !isDone(step, progress),
  );
  return left.every(({ isAddition }) => isAddition) ? [] : left;
}

export const minutesLeft = (steps: readonly StepOutline[], progress: PathProgress): number =>
  sum(unfinishedSteps(steps, progress).map(({ minutes }) => minutes));

/** Returns the time of the reader's latest work, or 0 if none was recorded. */
export const lastWorkAt = ({ workedAt = 0, readAt = {} }: PathProgress): number =>
  Math.max(workedAt, ...Object.values(readAt));

/** Whether the reader has done more than look around. */
export const hasWorked = (progress: PathProgress): boolean => progress.done.length > 0 || lastWorkAt(progress) > 0;

export const isStarted = (progress: PathProgress): boolean => progress.at !== undefined || hasWorked(progress);

/** Records work in a paper or, without `reading`, elsewhere in the session. What is on screen becomes the place. */
export function withWork(progress: PathProgress, reading: string | undefined, now: number): PathProgress {
  const { at, isOpen, readAt } = progress;
  if (reading !== undefined) return { ...withPlaceTaken(progress), readAt: { ...readAt, [reading]: now } };
  const placed = isOpen || at === undefined ? withPlaceTaken(progress) : { ...progress, worked: guideStep.id };
  return { ...placed, workedAt: now };
}

/** Makes the open step the reader's place, unless it is the notes or the group's points. */
export function withPlaceTaken(progress: PathProgress): PathProgress {
  const { worked: _, ...rest } = progress;
  return isAside(progress.at) ? progress : rest;
}

/** Returns the step to show. If an edit has removed it, the first unfinished step takes its place. */
export const currentStep = <T extends StepOutline>(steps: readonly T[], progress: PathProgress): T | undefined =>
  steps.find(({ id }) => id === progress.at) ?? unfinishedSteps(steps, progress)[0] ?? steps.at(-1);

/** A look at the notes or the group's points does not move the reader's place. */
const isAside = (id: string | undefined): boolean => id === readyStep.id || id === discussStep.id;

const placeOf = ({ at, worked }: PathProgress): string | undefined =>
  isAside(at) || worked === guideStep.id ? worked : at;

/**
 * Returns the step at which to continue: the last one worked on or, if that is finished, the next unfinished one. A
 * reader who has finished everything from there on continues where they are, and so does one who rereads the guide.
 */
export function resumeStep<T extends StepOutline>(steps: readonly T[], progress: PathProgress): T | undefined {
  const guide = progress.worked === guideStep.id && steps.find(({ part }) => part === "guide");
  if (guide) return guide;
  const place = placeOf(progress);
  const index = steps.findIndex(({ id }) => id === place);
  if (steps[index]?.isOptional) return steps[index];
  return unfinishedSteps(steps.slice(Math.max(index, 0)), progress)[0] ?? currentStep(steps, progress);
}

/** The guide is what shows while no step is open. A look at a paper leaves the reader's place in the guide. */
export function withStepOpen(progress: PathProgress, id: string | undefined): PathProgress {
  const { worked, ...rest } = progress;
  const place = placeOf(progress);
  const staysInGuide = id?.startsWith("read:") ? isInGuide(place) : isInGuide(id) && worked === guideStep.id;
  const kept = staysInGuide ? guideStep.id : isAside(id) ? place : undefined;
  return { ...rest, at: id, isOpen: !isInGuide(id), ...(kept !== undefined && { worked: kept }) };
}

/** Returns from the notes or the group's points to what was being read before them, by default the guide. */
export function withAsideClosed(progress: PathProgress): PathProgress {
  const { at, isOpen, worked } = progress;
  if (!isOpen || !isAside(at)) return progress;
  return worked === undefined ? { ...progress, isOpen: false } : withStepOpen(progress, worked);
}

/** Opens the step at which to continue. A place in the guide is a scroll position, which is stored separately. */
export function withPathResumed(progress: PathProgress, steps: readonly StepOutline[]): PathProgress {
  const step = resumeStep(steps, progress);
  if (step?.part !== "guide") return withStepOpen(progress, step?.id);
  return withStepOpen(progress, isInGuide(progress.at) ? progress.at : guideStep.id);
}

export const withStepDone = (progress: PathProgress, id: string): PathProgress =>
  progress.done.includes(id) ? progress : { ...progress, done: [...progress.done, id] };
