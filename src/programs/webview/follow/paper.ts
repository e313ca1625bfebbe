// Follows a paper that is read from top to bottom, in any of its layouts. Its passages are the openings of the plan's
// sections, and the paragraphs that have a remark. Only the reader's scrolling moves on, and never a timer.
import { choosePassage } from "./choice";
import {
  type Extent,
  heightOf,
  isJump,
  isLegible,
  isStride,
  lineAt,
  type Passage,
  readingLine,
  type View,
} from "./layout";

/** A section's note, or one of its remarks. */
export interface PaperPlace {
  /** The id of the plan's step. */
  readonly section: string;
  readonly remark?: string | undefined;
}

export type PaperPassage = PaperPlace & Extent;

export interface PaperLayout {
  readonly view: View;
  /** The remarks are in reading order. A section's `bottom` is ignored, because it lasts until the next one. */
  readonly passages: readonly PaperPassage[];
  readonly scrollTop: number;
  /** In milliseconds. */
  readonly now: number;
}

/** Scrolling that is under way, such as several notches of a wheel. */
interface Burst {
  /** The cursor before it began. */
  readonly from: PaperCursor;
  readonly since: number;
  readonly movedAt: number;
}

export interface PaperCursor {
  /** The passage that has the pane. */
  readonly place: PaperPlace;
  /** Whether the reader has just come to its section, so that the section's note is shown even with a remark. */
  readonly isArrival: boolean;
  /** When it was reached. */
  readonly since: number;
  readonly scrollTop: number;
  /** Set while the reader has chosen it, to the scroll position at that time. */
  readonly chosenAt?: number | undefined;
  /** The keys of the passages that have had the pane for longer than a glance. */
  readonly seen: readonly string[];
  readonly burst?: Burst | undefined;
}

const GLANCE_MS = 700;
/** Moves make one burst if they are no further apart than this, and no longer in all. */
const BURST = { gapMs: 350, totalMs: 1200 };
/** The height of a line of text. In pixels, as are the next two. */
const LINE = 14;
/** About two lines, with the space between them. */
const READABLE_HEIGHT = 30;
/** A chosen passage keeps the pane until the page has moved this far. */
const CHOICE_SLACK = 60;
/** A passage is being read until its last line is above this share of the view. */
const LEAVING_LINE = 0.22;
/** A passage that starts above this share of the view is about to be read. */
const NEAR_LINE = 0.6;
/** The next press of Page Down would leave too little of a section that ends above this share of the view. */
const LAST_CHANCE_LINE = 1.1;
/** A figure is on screen if this share of it is. */
const FIGURE_SHARE = 0.9;

export const keyOf = ({ section, remark = "" }: PaperPlace): string => `${section} ${remark}`;

type Moment = Pick<PaperLayout, "scrollTop" | "now">;

export const cursorAt = (place: PaperPlace, { scrollTop, now }: Moment, before?: PaperCursor): PaperCursor => ({
  place,
  isArrival: place.remark === undefined,
  since: now,
  scrollTop,
  seen: before ? seenBy(before, now) : [],
});

/** A note that stands above the remarks stays there, so that no title moves from under the pointer. */
export function chosen(before: PaperCursor, place: PaperPlace, moment: Moment): PaperCursor {
  const keepsNote = before.isArrival && before.place.remark !== undefined && before.place.section === place.section;
  const isArrival = keepsNote || place.remark === undefined;
  return { ...cursorAt(place, moment, before), isArrival, chosenAt: moment.scrollTop };
}

function seenBy({ place, isArrival, since, seen }: PaperCursor, now: number): readonly string[] {
  const shown = [keyOf(place), ...(isArrival ? [keyOf({ section: place.section })] : [])];
  return now - since > GLANCE_MS ? [...new Set([...seen, ...shown])] : seen;
}

export const holdsChoice = ({ chosenAt = Infinity }: PaperCursor, scrollTop: number): boolean =>
  Math.abs(scrollTop - chosenAt) < CHOICE_SLACK;

const heightInView = ({ top, bottom }: Extent, view: View): number =>
  Math.min(bottom, view.bottom) - Math.max(top, view.top);

/** Whether the pane names a remark. */
export const isListed = (passage: Extent, view: View): boolean =>
  heightInView(passage, view) >= Math.min(LINE, heightOf(passage) - 1);

export const isFigureOnScreen = (figure: Extent, view: View): boolean =>
  heightInView(figure, view) >= FIGURE_SHARE * Math.min(heightOf(figure), heightOf(view));

/** Whether enough of a passage is in view for its remark to be open. */
const isReadable = (passage: Extent, view: View): boolean =>
  heightInView(passage, view) >= Math.min(READABLE_HEIGHT, heightOf(passage) - 1);

const isLeaving = ({ bottom }: Extent, view: View): boolean => bottom <= lineAt(view, LEAVING_LINE);

const isNear = ({ top }: Extent, view: View): boolean => top <= lineAt(view, NEAR_LINE);

/** What the reader has done since the burst began. */
interface Move {
  readonly from: PaperPlace;
  /** Downwards, in pixels. */
  readonly distance: number;
  readonly view: View;
  readonly isUnseen: (place: PaperPlace) => boolean;
}

/** Returns the section at the reading line, but stops on the way at a short one whose note has not been seen. */
function sectionAfter(headings: readonly PaperPassage[], move: Move): PaperPassage | undefined {
  const { distance, view, isUnseen } = move;
  const sections = headings
    .toSorted((a, b) => a.top - b.top)
    .map((heading, at, all): PaperPassage & Passage => ({
      ...heading,
      id: heading.section,
      start: heading.top,
      bottom: all[at + 1]?.top ?? Infinity,
      phrases: [],
      picture: "clip",
    }));
  const from = sections.findIndex(({ id }) => id === move.from.section);
  const movement = { from, distance, isParked: false, isUnseen: ({ id }: Passage) => isUnseen({ section: id }) };
  const [own, next] = sections.slice(choosePassage(sections, view, movement));
  // A jump to a heading is a request for that section.
  const isPaging = isJump(distance, view) || isStride(distance, view);
  if (!own || !next || !isPaging || isUnseen(own) || own.top >= view.top) return own;
  return isNear(next, view) || next.bottom <= lineAt(view, LAST_CHANCE_LINE) ? next : own;
}

function mostCentral(passages: readonly PaperPassage[], view: View): PaperPassage | undefined {
  const middle = lineAt(view, 1 / 2);
  const distanceOf = ({ top, bottom }: Extent): number => Math.max(top - middle, middle - bottom);
  return passages.toSorted((a, b) => distanceOf(a) - distanceOf(b))[0];
}

/**
 * Each stop opens one remark. Returns one that another such stride would pass, or else one that would then have to
 * share its last stop with another.
 */
function mostUrgent(unseen: readonly PaperPassage[], view: View, stride: number): PaperPassage | undefined {
  const viewAfter = (strides: number): View => ({
    top: view.top + strides * stride,
    bottom: view.bottom + strides * stride,
  });
  const lastAfter = (strides: number): readonly PaperPassage[] =>
    unseen.filter((each) => isReadable(each, viewAfter(strides)) && !isReadable(each, viewAfter(strides + 1)));
  const rivals = lastAfter(1);
  const early = rivals.length > 1 ? rivals.find((each) => isReadable(each, view)) : undefined;
  return mostCentral(lastAfter(0), view) ?? early;
}

/**
 * Each move opens at most one remark. Returns the first of those that are waiting if, at this pace, one of them would
 * otherwise leave the screen before its turn.
 */
function overdue(waiting: readonly PaperPassage[], { distance, view }: Move): PaperPassage | undefined {
  const queue = waiting.toSorted((a, b) => a.bottom - b.bottom);
  const isLate = (each: PaperPassage, at: number): boolean =>
    !isReadable(each, { top: view.top + (at + 1) * distance, bottom: Infinity });
  return queue.some(isLate) ? queue[0] : undefined;
}

/** `section` is the one that is being read. Returns undefined if no remark's passage is. */
function remarkAfter(remarks: readonly PaperPassage[], section: string, move: Move): PaperPassage | undefined {
  const { from, distance, view, isUnseen } = move;
  const readable = remarks.filter((each) => isReadable(each, view));
  const staying = readable.filter((each) => !isLeaving(each, view));
  const own = staying.find(({ remark }) => remark === from.remark);
  const near = staying.filter((each) => isNear(each, view));
  const atLine = near.findLast(({ top }) => top <= readingLine(view));
  // A remark of the section being read need not wait for its passage to come up the screen.
  const coming = near[0] ?? staying.find((each) => each.section === section && isLegible(each, view));
  if (isJump(distance, view))
    return readable.find((each) => each.top >= view.top - LINE && isLeaving(each, view)) ?? near[0];
  if (distance < 0) return own && near.includes(own) ? own : (atLine ?? near[0]);
  if (!isStride(distance, view)) {
    const skipped = readable.find((each) => isUnseen(each) && each.top >= view.top && isLeaving(each, view));
    const waiting = readable.filter((each) => isUnseen(each) && each.remark !== from.remark);
    const hasHadTurn = own !== undefined && !isUnseen(own);
    return (hasHadTurn || !own ? overdue(waiting, move) : undefined) ?? own ?? skipped ?? near.find(isUnseen) ?? coming;
  }
  const isBeingRead = own !== undefined && own.bottom > readingLine(view);
  const unseen = readable.filter(isUnseen);
  return (
    mostUrgent(remarks.filter(isUnseen), view, distance) ??
    (isBeingRead ? own : undefined) ??
    unseen.find((each) => near.includes(each) || each === coming) ??
    own ??
    coming
  );
}

/** The remarks of later sections wait for a short section's note, unless a stride might pass them. */
function withoutPremature(
  remarks: readonly PaperPassage[],
  here: PaperPassage,
  headings: readonly PaperPassage[],
  { distance, view, isUnseen }: Move,
): readonly PaperPassage[] {
  const waits = isJump(distance, view) || (isUnseen(here) && !isStride(distance, view));
  const later = headings.filter(({ top }) => waits && top > here.top).map(({ section }) => section);
  return remarks.filter(({ section }) => !later.includes(section));
}

/** Between two remarks the earlier one stays, until the next is on screen or its passage is a whole screen behind. */
function remarkBehind(remarks: readonly PaperPassage[], section: string, { from, view }: Move) {
  const own = remarks.filter((each) => each.section === section);
  const passed = own.filter(({ top, bottom }) => top <= readingLine(view) && bottom > view.top - heightOf(view));
  const behind = passed.find(({ remark }) => remark === from.remark) ?? passed.at(-1);
  return behind && !isListed(behind, view) ? (own.find((each) => isReadable(each, view)) ?? behind) : behind;
}

function burstOf(cursor: PaperCursor, now: number): Burst {
  const { burst } = cursor;
  return burst && now - burst.movedAt < BURST.gapMs && now - burst.since < BURST.totalMs
    ? { ...burst, movedAt: now }
    : { from: { ...cursor, burst: undefined }, since: now, movedAt: now };
}

/** A remark stays open while its passage is being read. After a stride, one that would be missed comes first. */
export function followPaper(cursor: PaperCursor, layout: PaperLayout): PaperCursor {
  const { view, passages, scrollTop, now } = layout;
  if (holdsChoice(cursor, scrollTop)) return { ...cursor, scrollTop };
  const burst = burstOf(cursor, now);
  const seen = seenBy(cursor, now);
  const isUnseen = (place: PaperPlace): boolean => !seen.includes(keyOf(place));
  const move = { from: burst.from.place, distance: scrollTop - burst.from.scrollTop, view, isUnseen };
  const headings = passages.filter(({ remark }) => remark === undefined);
  const remarks = passages.filter(({ remark }) => remark !== undefined);
  const heading = sectionAfter(headings, move);
  const here = heading?.section ?? cursor.place.section;
  const offered = heading ? withoutPremature(remarks, heading, headings, move) : remarks;
  const open = remarkAfter(offered, here, move) ?? remarkBehind(remarks, here, move);
  const place = { section: open?.section ?? here, remark: open?.remark };
  const kept = [cursor, burst.from].find((each) => keyOf(each.place) === keyOf(place));
  const isOpening = !open || open === remarks.find(({ section }) => section === place.section);
  const hasHeading = headings.some(({ section, top }) => section === place.section && top >= view.top - LINE);
  const isDue = isUnseen({ section: place.section }) || (isOpening && hasHeading);
  // The note neither comes nor goes above an open remark, whose picture would jump.
  const isArrival = kept && open ? kept.isArrival : isDue;
  return { place, isArrival, since: kept === cursor ? cursor.since : now, scrollTop, seen, burst };
}
