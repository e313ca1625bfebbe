// What the forward button and the paging keys do. They go from passage to passage, and never past unseen text.
import { isSeen, nextPhrase } from "./cursor";
import { type Extent, heightOf, type Layout, lineAt, passageAt, readingLine, type View } from "./layout";
import { cursorOf, type FollowState, isPaced } from "./state";

/** The share of the view to which a passage is brought, which leaves the end of the one before in view. */
const STARTING_LINE = 0.12;
/** The share of the view that is scrolled at a time within a long passage. */
const PAGE = 0.8;
/** Every press moves the page at least this far, in pixels. */
const DISTANCE_MIN = 40;

/** Returns the distance that brings a passage to the top. A short one stays lower, to span the reading line. */
function distanceToFrame(passage: Extent, view: View): number {
  const lowest = readingLine(view) - heightOf(passage) + 8;
  return passage.top - Math.max(lineAt(view, STARTING_LINE), lowest);
}

interface PageTurn {
  readonly distance: number;
  /** Whether the next passage takes the stage. */
  readonly isLeaving: boolean;
}

/** Goes to the rest of a passage, or else to the next. One that is low in the view and unfinished is raised first. */
export function pageOnward(passage: Extent, next: Extent | undefined, view: View, isFinished: boolean): PageTurn {
  const page = PAGE * heightOf(view);
  const isLow = passage.top > readingLine(view);
  const isCutOff = passage.bottom > view.bottom;
  if (isLow && (isCutOff || !isFinished))
    return { distance: Math.min(distanceToFrame(passage, view), page), isLeaving: false };
  if (!next) return { distance: page, isLeaving: false };
  if (isCutOff) return { distance: Math.min(passage.bottom - lineAt(view, 0.6), page), isLeaving: false };
  return { distance: Math.max(distanceToFrame(next, view), DISTANCE_MIN), isLeaving: true };
}

/** Returns the distance, which is negative, to the start of the last passage that begins above the view. */
export function distanceBack(passages: readonly Extent[], view: View): number {
  const above = passages.findLast(({ top }) => top < view.top);
  return Math.max(above ? distanceToFrame(above, view) : -Infinity, -PAGE * heightOf(view));
}

/** Whether a paging key may leave the current picture without raising its passage first. */
export function isFinished(state: FollowState, layout: Layout): boolean {
  const passage = passageAt(layout, state.stage.at);
  return !passage || !isPaced(state.stage) || isSeen(cursorOf(state, passage));
}

type ForwardMove = { readonly kind: "phrase"; readonly index: number } | { readonly kind: "page" | "skip" | "leave" };

/**
 * The forward button goes through the phrases in view, skips a question, and turns the page, in that order. It leaves
 * the text once the last passage has the stage and `end`, the position of the text's end, is in view.
 */
export function forwardMove(state: FollowState, layout: Layout, end: number): ForwardMove {
  const { view, passages } = layout;
  const passage = passageAt(layout, state.stage.at);
  if (passage && isPaced(state.stage)) {
    const cursor = cursorOf(state, passage);
    const phrase = nextPhrase(cursor, passage);
    if (phrase) return phrase.bottom <= view.bottom ? { kind: "phrase", index: cursor.reached + 1 } : { kind: "page" };
  }
  if (passage?.question && passage.question.bottom < view.bottom) return { kind: "skip" };
  return { kind: passage === passages.at(-1) && end < view.bottom ? "leave" : "page" };
}
