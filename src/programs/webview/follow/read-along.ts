// One tick of the clock by which the picture reads along while the page rests. At the end of a passage it continues
// into the next, if that can be read without scrolling and nothing is waiting for the reader.
import { type Cursor, hasReadTo, isOwedTime, isParked, isSeen, nextPhrase, read } from "./cursor";
import { isAnswerable, isLegible, type Layout, type Passage, PASSAGE_GAP, passageAfter, readingLine } from "./layout";

export const TICK_MS = 250;
/** The time for which the end of a passage waits: for a last look at its picture, or for its switch to be tried. */
const PARTING_MS = 1000;
const SWITCH_MS = 4000;
/** Less than this much of a paragraph cannot be read. In pixels. */
const LINE_HEIGHT = 20;

interface Reader {
  /** In pixels per millisecond. */
  readonly speed: number;
  readonly continues: boolean;
}

interface Tick {
  readonly cursor: Cursor;
  /** Once the passage is over, the time after which the next one takes the stage. */
  readonly leavesAfterMs: number | undefined;
  /** Whether further ticks would change nothing. */
  readonly isIdle: boolean;
}

export function readAlong(before: Cursor, passage: Passage, layout: Layout, { speed, continues }: Reader): Tick {
  const { view } = layout;
  const { top, bottom } = passage;
  const next = passageAfter(layout, passage);
  const isOvertaken = bottom <= readingLine(view) || (next !== undefined && isAnswerable(next, view));
  const isStale = isOvertaken || (isSeen(before) && top < view.top);
  const isBehind = isStale || isAnswerable(passage, view);
  const cursor = read(before, passage, layout, { ms: TICK_MS, speed, isBehind });
  if (cursor.mode === "paused") return { cursor, leavesAfterMs: undefined, isIdle: true };

  const isLeaving = top < view.top && bottom <= readingLine(view);
  const isInviting = passage.invitation !== undefined && passage.invitation.bottom >= view.top + LINE_HEIGHT;
  const isFree = continues && !passage.question && !isInviting && (isLeaving || !isParked(cursor, passage));
  const willLeave = isFree && next !== undefined && !next.isSolution && isLegible(next, view);
  const isRead = isLeaving || hasReadTo(cursor, passage, bottom - PASSAGE_GAP, view);
  const isResting = !cursor.isAdvancing && (isSeen(cursor) || nextPhrase(cursor, passage) !== undefined);
  const wait = passage.hasSwitches && !isStale ? SWITCH_MS : PARTING_MS;
  return {
    cursor,
    leavesAfterMs: willLeave && isRead && isSeen(cursor) && !isOwedTime(cursor, passage, view) ? wait : undefined,
    isIdle: isResting && isRead && !willLeave,
  };
}
