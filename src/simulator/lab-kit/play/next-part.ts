// Leads a turn from one part of its lesson to the next.
import { sum } from "#base/numbers";
import type { Lab } from "../lab";
import { partOf } from "./current-part";
import { isInLesson, lessonLength, promptAt, showsIdea } from "./first-moves";
import type { LessonPart } from "./lesson-part";
import { laterParts } from "./lesson-plan";
import { beginTurn, startLesson } from "./start";
import { act, advance, isAtRest, latestMove, movesOf, truncate, type Turn } from "./turn";

/** Returns the part that follows, if the turn is at the end of one. */
export const nextPartOf = (turn: Turn): LessonPart | undefined =>
  showsIdea(turn) ? laterParts(turn.lab)[turn.earlier?.length ?? 0] : undefined;

/**
 * Counts the presses of a whole lesson, given those that have been `made` in the turn's part. The later parts count
 * from the end of the first, which would otherwise look like the end of the lesson.
 */
export function lessonProgress(turn: Turn, made: number): { readonly made: number; readonly count: number } {
  if (!turn.earlier && !showsIdea(turn)) return { made, count: lessonLength(turn) };
  const { earlier = [] } = turn;
  return {
    made: made + sum(earlier.map((end) => lessonLength(end) + 1)),
    count: lessonLength(earlier[0] ?? turn) + sum(laterParts(turn.lab).map(({ stops }) => stops.length)),
  };
}

/** Begins the part that follows the `earlier` ones. It shows its harm on purpose, so no goal can be won in it. */
function beginPart(lab: Lab, earlier: readonly Turn[]): Turn | undefined {
  const part = laterParts(lab)[earlier.length - 1];
  if (!part) return undefined;
  const turn = beginTurn({ ...part, run: part.run.fork(part.from), cursor: part.from });
  return { ...turn, part, earlier, eligible: [], won: earlier.at(-1)?.won ?? [] };
}

export const beginNextPart = (turn: Turn): Turn =>
  (nextPartOf(turn) && beginPart(turn.lab, [...(turn.earlier ?? []), truncate(turn)])) ?? turn;

/** In a later part, returns its start or, if no move has been made in it, the lesson's. */
export function restartPart(turn: Turn): Turn | undefined {
  if (!turn.earlier || !isInLesson(turn)) return undefined;
  return latestMove(turn) ? beginPart(turn.lab, turn.earlier) : { ...startLesson(turn.lab), won: turn.won };
}

/** Returns the options that the user picked in a turn. */
export const pickedOptions = (turn: Turn): readonly string[] => movesOf(turn).flatMap(({ option }) => option ?? []);

/** A part that is longer than this goes round in circles. */
const PART_STEPS_MAX = 1000;

/** Makes each move that a part suggests, with the options that were picked. */
function finishPart(start: Turn, picked: readonly string[]): Turn {
  let turn = start;
  let followed: number | undefined;
  while (!showsIdea(turn) && turn.cursor - start.cursor < PART_STEPS_MAX) {
    const { move, step, options = [] } = promptAt(turn) ?? {};
    const isDue = move && (step !== followed || isAtRest(turn));
    const next = isDue ? act(turn, move, 0, options.find(({ label }) => picked.includes(label))?.label) : advance(turn);
    if (next === turn) break;
    if (isDue) followed = step;
    turn = next;
  }
  return turn;
}

/** Makes a turn play a later part, given the options that were picked in each earlier one, which it plays again. */
export function resumePart(turn: Turn, picks: readonly (readonly string[])[]): Turn {
  const { lab } = turn;
  const part = picks.length > 0 ? laterParts(lab)[picks.length - 1] : undefined;
  // Another release may have planned the lesson differently.
  if (!part || !partOf({ ...turn, part })) return turn;
  const earlier: Turn[] = [];
  for (const picked of picks) {
    const start = earlier.length === 0 ? startLesson(lab) : beginPart(lab, [...earlier]);
    if (start) earlier.push(finishPart(start, picked));
  }
  return { ...turn, part, earlier, eligible: [] };
}
