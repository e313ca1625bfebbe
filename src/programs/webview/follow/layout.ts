// A text as its follower sees it: plain positions, in pixels from the top of the window. Any text that can be measured
// in this way can be followed.

export interface Extent {
  readonly top: number;
  readonly bottom: number;
}

/** The part of the window in which the text can be read. */
export interface View extends Extent {
  /** Overrides the position of the reading line. */
  readonly line?: number;
}

/** Words that name a step of their passage's picture. */
export interface Phrase extends Extent {
  /** The height at which it is reached. Of two that begin on one line, the later is reached later. */
  readonly reach: number;
  readonly firstLineBottom: number;
  /** Whether it is in the same paragraph as its passage's first phrase. */
  readonly isInFirstParagraph: boolean;
}

/** A stretch of text with one picture. The outcome of an answered question starts at that question. */
export interface Passage extends Extent {
  readonly id: string;
  /** The top of its own first block. */
  readonly start: number;
  readonly phrases: readonly Phrase[];
  /** A still needs no time, a clip is watched to its end, handles are dragged, and a turn is played. */
  readonly picture: "still" | "clip" | "handles" | "turn";
  /** The last paragraph in it that asks the reader to drag or click the picture. */
  readonly invitation?: Extent | undefined;
  /** Whether its picture opens complete, as the first of a guide does. */
  readonly isCover?: boolean;
  /** Whether its picture plays even if the page opens at it. */
  readonly playsOnOpening?: boolean;
  readonly hasSwitches?: boolean;
  /** Whether it is a turn's solution, and still blurred. */
  readonly isSolution?: boolean;
  /** Whether it ends in an unanswered question. */
  readonly isAsking?: boolean;
  /** That question's answers, for as long as it blurs what follows. */
  readonly question?: Extent | undefined;
}

/** Something in the text that the reader has pressed, as an index into a layout's `anchors`. */
export type Anchor = number;

export interface Layout {
  readonly view: View;
  readonly passages: readonly Passage[];
  readonly anchors: readonly Extent[];
  readonly scrollTop: number;
  /** The time of the measurement, in milliseconds. */
  readonly now: number;
  /** The usual pace of reading down this text, in pixels per millisecond. */
  readonly pace: number;
  /** Whether the reader's run hides the text's picture. */
  readonly isCovered: boolean;
}

/** The share of the view's height at which the text is being read. */
export const READING_LINE = 0.38;
/** The least space between two passages, which counts towards the first one's extent. */
export const PASSAGE_GAP = 24;
/** A passage that starts above this share of the view can be read without scrolling. */
const LEGIBLE_LINE = 0.8;
/** The height of a question's first two answers. */
const ANSWERS_HEIGHT = 80;

export const heightOf = ({ top, bottom }: Extent): number => bottom - top;

/** Returns the position that lies a share of the way down the view. */
export const lineAt = (view: View, share: number): number => view.top + share * heightOf(view);

export const readingLine = (view: View): number => view.line ?? lineAt(view, READING_LINE);

export const overlaps = ({ top, bottom }: Extent, view: View): boolean => bottom > view.top && top < view.bottom;

export const isLegible = ({ top, bottom }: Extent, view: View): boolean =>
  top <= lineAt(view, LEGIBLE_LINE) || bottom <= view.bottom;

export const isAnswerable = ({ question }: Passage, view: View): boolean =>
  question !== undefined && question.top + ANSWERS_HEIGHT <= view.bottom;

/** Whether a scroll moves on, rather than adjusts the view. */
export const isStride = (distance: number, view: View): boolean => distance > heightOf(view) / 3;

/** Whether a scroll goes to another place altogether, as from the list of contents. */
export const isJump = (distance: number, view: View): boolean => Math.abs(distance) > 1.5 * heightOf(view);

export const indexOf = ({ passages }: Layout, id: string | undefined): number =>
  passages.findIndex((passage) => passage.id === id);

export const passageAt = (layout: Layout, id: string | undefined): Passage | undefined =>
  layout.passages[indexOf(layout, id)];

export const passageAfter = (layout: Layout, { id }: Passage): Passage | undefined =>
  layout.passages[indexOf(layout, id) + 1];
