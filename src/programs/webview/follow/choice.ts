// Chooses the passage that a scroll leads to. Several passages share the screen, so the choice depends on where the
// reader has come from, and on what they have seen.
import { isAnswerable, isJump, isLegible, isStride, lineAt, type Passage, readingLine, type View } from "./layout";

/** A turn keeps the stage until its solution has come this far, by when its instruction is leaving the view. */
const SOLUTION_LINE = 0.14;
/** The target of a link is scrolled to somewhere above this share of the view. */
const TARGET_LINE = 0.1;
/** A question whose passage starts above this share of the view fills the screen. */
const QUESTION_LINE = 0.2;
/** The height of a passage's last two lines, with the space below them. In pixels. */
const TAIL_HEIGHT = 90;

export interface Movement {
  /** The index of the passage that had the stage, or -1. */
  readonly from: number;
  /** How far the page has scrolled down since, in pixels. */
  readonly distance: number;
  /** Whether that passage's picture waits for the reader, so that reading along will not leave it. */
  readonly isParked: boolean;
  /** Whether a passage's picture has yet to be seen, and is worth stopping for. */
  readonly isUnseen: (passage: Passage) => boolean;
}

/** Returns the index of the last passage that has reached its line, or else 0. */
export function indexAtLine(passages: readonly Passage[], view: View): number {
  const hasArrived = ({ top, isSolution }: Passage): boolean =>
    top <= (isSolution ? lineAt(view, SOLUTION_LINE) : readingLine(view));
  return Math.max(passages.findLastIndex(hasArrived), 0);
}

/**
 * Whether enough of a passage is in view to go with its picture: its middle or its last phrase. Its last lines will do
 * if the picture would otherwise be skipped, but a still needs all of it.
 */
function hasTextLeft(passage: Passage, view: View, isAhead: boolean): boolean {
  const { top, bottom, picture } = passage;
  if (picture === "still") return top >= view.top;
  if (isAhead && bottom - TAIL_HEIGHT >= view.top) return true;
  return (top + bottom) / 2 >= view.top || (passage.phrases.at(-1)?.top ?? -Infinity) >= view.top;
}

export function questionFillsView(passages: readonly Passage[], view: View): boolean {
  const asking = passages.find(({ question }) => question);
  return asking !== undefined && isAnswerable(asking, view) && asking.top <= lineAt(view, QUESTION_LINE);
}

/**
 * Scrolling down leads to the reading line, or to a question that can be answered, but stops at any picture on the way
 * that has yet to be seen and whose text is still in view. The stage never goes past a waiting question.
 */
export function choosePassage(passages: readonly Passage[], view: View, movement: Movement): number {
  const { from, distance, isParked, isUnseen } = movement;
  const waiting = passages.findIndex(({ question }) => question);
  const limit = waiting < 0 ? Infinity : waiting;
  const atLine = Math.min(indexAtLine(passages, view), limit);
  const current = passages[from];
  if (isJump(distance, view) || !current) {
    // A jump puts its target at the top.
    const first = passages.findIndex(({ top }) => top >= view.top && top <= lineAt(view, TARGET_LINE));
    return first < 0 ? atLine : Math.min(first, atLine);
  }
  if (distance < 0 || current.top > view.bottom) return Math.min(from, atLine);
  if (distance === 0 && current.bottom > view.top) return Math.min(from, limit);
  const next = passages[from + 1];
  const isDone = isParked && current.top < view.top && isStride(distance, view);
  const least = isDone && next && !next.isSolution && isLegible(next, view) ? from + 1 : from;
  const asking = passages[waiting];
  const isAsked = asking && isAnswerable(asking, view) && !asking.isSolution;
  // The picture before a question may contradict it.
  if (isAsked && atLine === waiting && waiting === from + 1) return waiting;
  const goal = isAsked ? waiting : Math.min(Math.max(least, atLine), limit);
  const unseen = passages.findIndex(
    (passage, at) => at >= from && isUnseen(passage) && hasTextLeft(passage, view, at > from),
  );
  return unseen < 0 ? goal : Math.min(unseen, goal);
}
