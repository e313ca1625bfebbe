// The reader's place within one passage. People scroll, stop, and then read down the screen, so the estimate moves at
// the pace of reading, but never beyond what they can see. A cursor outlives its picture's time on the stage, so the
// picture comes back as it was left.
import { clamp } from "#base/numbers";
import { type Layout, type Passage, type Phrase, readingLine, type View } from "./layout";

/** Skimming speed, as a multiple of reading speed. */
const SKIMMING = 2.5;
/** How many times faster the picture reads in order to catch up. */
const CATCHING_UP = 1.7;
/** A reader's overall speed includes their looks at the picture, so they read this many times faster in between. */
const BETWEEN_LOOKS = 1.3;
/** Reading stops at each step, for a look at the picture. */
const LOOK_MS = 500;
/** Each step stays for at least this long, however close together the phrases are. */
const STEP_MS = 1000;
/** The least time for a step that the reader has asked for, and for each position of a handle. */
const LONG_STEP_MS = 2500;
/** The first phrase in view, and any above the reading line, waits no longer than this, so that nothing looks stuck. */
const OPENING_MS = 3000;
/** A picture that has been on the stage for less than this has not been looked at. */
const GLANCE_MS = 1500;
/** A passage that is still on the reading line keeps the stage for at least this long. */
const STAY_MS = 10_000;

/** The step that a picture is asked to show. Arriving at a phrase again makes a new value. */
export interface ReadingPlace {
  /**
   * The index of the phrase: -1 before the first, their number once the passage has been read, and Infinity to show the
   * end with nothing lit.
   */
  readonly phrase: number;
  /** Whether the reader has asked for this phrase, rather than read or scrolled to it. Only then is it announced. */
  readonly isChosen?: boolean;
}

export interface Cursor {
  /** When "playing", the picture goes through its phrases wherever the text is. */
  readonly mode: "reading" | "playing" | "paused";
  readonly place: ReadingPlace;
  /** The last phrase that the picture has shown, or their number once it has been sent to its end. */
  readonly reached: number;
  /** The last phrase that may be shown although it is below the view. */
  readonly earned: number;
  /** The reader's likely place and the furthest that they could have skimmed, in pixels below the passage's start. */
  readonly depth: number;
  readonly skimmed: number;
  /** Whether the picture is going to take another step by itself. */
  readonly isAdvancing: boolean;
  /** The picture's latest report: whether it is at its end and, for a clip, the state that it shows. */
  readonly isAtEnd: boolean;
  readonly frame?: number | undefined;
  /** The time on the stage: in all, at the current step, and at the picture's end. */
  readonly shownMs: number;
  readonly stepMs: number;
  readonly endMs: number;
}

const stepTo = ({ isCover }: Passage, index: number, isChosen = false) => ({
  reached: index,
  stepMs: 0,
  place: { phrase: index < 0 && isCover ? Infinity : index, isChosen },
});

const atDepth = (depth: number) => ({ depth, skimmed: depth });

export const newCursor = (passage: Passage): Cursor => ({
  ...stepTo(passage, -1),
  ...atDepth(0),
  mode: "reading",
  earned: -1,
  isAdvancing: false,
  isAtEnd: true,
  shownMs: 0,
  endMs: 0,
});

/** Whether the reader has had a look at the picture's end, or has moved the picture by hand. */
export const isSeen = ({ mode, endMs }: Cursor): boolean => mode === "paused" || endMs >= GLANCE_MS;

/** Whether the passage is in view from its top to the reading line, and has had the stage too briefly to be left. */
export const isOwedTime = ({ mode, shownMs }: Cursor, { top, bottom }: Passage, view: View): boolean =>
  mode !== "paused" && shownMs < STAY_MS && top >= view.top && top <= readingLine(view) && bottom > readingLine(view);

/** Whether the picture waits for the reader. */
export const isParked = ({ mode }: Cursor, { picture, invitation }: Passage): boolean =>
  mode === "paused" || invitation !== undefined || picture === "handles" || picture === "turn";

/** Returns the first phrase that the picture has yet to show. */
export const nextPhrase = ({ mode, reached }: Cursor, { phrases }: Passage): Phrase | undefined =>
  mode === "paused" ? undefined : phrases[reached + 1];

/** Whether the cursor has come to a position or, if that is out of sight, to the foot of the view. */
export const hasReadTo = ({ depth }: Cursor, { start }: Passage, position: number, view: View): boolean =>
  start + depth >= Math.min(position, view.bottom - 1);

/** Passes over the phrases that start above a position. */
function skipTo(cursor: Cursor, passage: Passage, position: number): Cursor {
  const index = passage.phrases.findLastIndex(({ top }) => top < position);
  return cursor.mode === "reading" && index > cursor.reached ? { ...cursor, ...stepTo(passage, index) } : cursor;
}

/** Resumes when the picture comes on the stage. A step that was once asked for is not announced again. */
export function resume(cursor: Cursor, passage: Passage, view: View): Cursor {
  const mode = cursor.mode === "paused" ? "paused" : "reading";
  const step = cursor.place.isChosen ? stepTo(passage, cursor.reached) : { stepMs: 0 };
  return skipTo({ ...cursor, ...step, mode }, passage, view.top);
}

/** Whether the picture has a step to take without any more scrolling. */
function canAdvance(cursor: Cursor, passage: Passage, view: View): boolean {
  const { mode, reached, earned } = cursor;
  const next = nextPhrase(cursor, passage);
  if (!next) return mode !== "paused" && passage.phrases[reached] !== undefined;
  return next.firstLineBottom <= view.bottom || mode === "playing" || reached < earned;
}

function isDue(cursor: Cursor, passage: Passage, view: View): boolean {
  const { mode, reached, earned, stepMs, place } = cursor;
  const hasHandles = passage.picture === "handles";
  if (stepMs < (place.isChosen || hasHandles ? LONG_STEP_MS : STEP_MS)) return false;
  if (mode === "playing") return true;
  const next = nextPhrase(cursor, passage);
  const isOpening = reached < 0 && !passage.isCover && !hasHandles;
  const isPassed = next !== undefined && next.top <= readingLine(view);
  if ((isOpening || isPassed || reached < earned) && stepMs >= OPENING_MS) return true;
  const { top = 0, bottom = 0 } = passage.phrases.at(-1) ?? {};
  // A handle's last phrase is often an aside, whose sentence is read before the handle goes back.
  return hasReadTo(cursor, passage, next?.reach ?? bottom + (hasHandles ? bottom - top : 0), view);
}

interface Interval {
  readonly ms: number;
  /** The reader's own speed, in pixels per millisecond. It counts if it is higher than usual. */
  readonly speed: number;
  /** Whether their attention is probably further down. */
  readonly isBehind: boolean;
}

/** Reads on for an interval, and takes the next step if it is due. */
export function read(cursor: Cursor, passage: Passage, { view, pace }: Layout, interval: Interval): Cursor {
  if (cursor.mode === "paused") return cursor;
  const { ms, speed, isBehind } = interval;
  const usual = ms * pace;
  const stride = clamp(ms * speed * BETWEEN_LOOKS, isBehind ? CATCHING_UP * usual : usual, SKIMMING * usual);
  const stepMs = cursor.stepMs + ms;
  const isLooking = stepMs <= (cursor.place.isChosen ? LONG_STEP_MS : LOOK_MS);
  const inView = (depth: number): number =>
    Math.max(clamp(depth, view.top - passage.start, view.bottom - passage.start), 0);
  const moved: Cursor = {
    ...cursor,
    stepMs,
    shownMs: cursor.shownMs + ms,
    endMs: cursor.isAtEnd && !nextPhrase(cursor, passage) ? cursor.endMs + ms : 0,
    depth: inView(cursor.depth + (isLooking ? 0 : stride)),
    skimmed: inView(cursor.skimmed + SKIMMING * usual),
  };
  const steps = canAdvance(moved, passage, view) && isDue(moved, passage, view);
  const after = steps ? { ...moved, ...stepTo(passage, cursor.reached + 1, cursor.mode === "playing") } : moved;
  return { ...after, isAdvancing: canAdvance(after, passage, view) };
}

/** Text that is scrolled up past the reading line has been read, if there was time to skim it. */
export function scroll(cursor: Cursor, passage: Passage, view: View, distance: number): Cursor {
  if (cursor.mode !== "reading" || distance === 0) return cursor;
  if (distance > 0) {
    const depth = Math.max(cursor.depth, Math.min(cursor.skimmed, readingLine(view) - passage.start));
    return skipTo({ ...cursor, depth }, passage, view.top);
  }
  // Replay the missed steps when the reader overshoots and scrolls back.
  if (cursor.shownMs >= GLANCE_MS || passage.phrases.length === 0) return cursor;
  return skipTo({ ...cursor, ...atDepth(0), ...stepTo(passage, -1) }, passage, view.top);
}

/** Goes straight to the reading line. */
export function catchUp(cursor: Cursor, passage: Passage, view: View): Cursor {
  const line = readingLine(view);
  return skipTo({ ...cursor, ...atDepth(Math.max(cursor.depth, line - passage.start)) }, passage, line);
}

/** A place in a passage that the reader can point at: a phrase, a question or a switch. */
export interface Stop {
  /** The index of the phrase itself, or else of the last one before the stop. */
  readonly phrase: number;
  readonly isPhrase: boolean;
  readonly position: number;
}

/** Moves to a phrase or, for any other stop, to what has been read before it. Reading goes on from there. */
export function moveTo(cursor: Cursor, passage: Passage, { phrase, isPhrase, position }: Stop): Cursor {
  const index = !isPhrase && phrase === passage.phrases.length - 1 ? phrase + 1 : phrase;
  return { ...cursor, ...stepTo(passage, index, isPhrase), ...atDepth(position - passage.start), mode: "reading" };
}

const restart = (cursor: Cursor, passage: Passage): Cursor => ({
  ...cursor,
  ...atDepth(0),
  ...stepTo(passage, -1, true),
  mode: "reading",
  endMs: 0,
});

export const replay = (cursor: Cursor, passage: Passage): Cursor => ({
  ...restart(cursor, passage),
  mode: "playing",
  isAdvancing: true,
});

/** Starts again as an answer's outcome, whose first paragraph plays even if it is below the view. */
export function playOutcome(cursor: Cursor, passage: Passage): Cursor {
  const earned = passage.phrases.findLastIndex(({ isInFirstParagraph }) => isInFirstParagraph);
  // A handle starts where its cue puts it, which is the run that the question asked about.
  if (earned < 0 || passage.picture === "handles") return restart(cursor, passage);
  return { ...restart(cursor, passage), ...stepTo(passage, 0, true), earned };
}

export const pause = (cursor: Cursor): Cursor => ({ ...cursor, mode: "paused", isAdvancing: false });

/** Whether the reader has been watching a picture that has yet to end. */
export const isMidway = ({ mode, isAtEnd, shownMs }: Cursor): boolean =>
  mode !== "paused" && !isAtEnd && shownMs >= GLANCE_MS;

export const finish = (cursor: Cursor, passage: Passage): Cursor => ({
  ...cursor,
  ...stepTo(passage, passage.phrases.length),
});
