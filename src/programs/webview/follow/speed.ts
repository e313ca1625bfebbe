// Estimates the reader's speed from the rate of scrolling, and tells a skimmer from a reader.
import { heightOf, isJump, type Layout } from "./layout";

/** A shorter interval covers only one gesture, or a quick skim. */
const SAMPLE_MS = 8000;

export interface Speed {
  /** Zero until there is a sample. */
  readonly pixelsPerMs: number;
  /** The start of the current sample. */
  readonly since?: Pick<Layout, "now" | "scrollTop">;
}

/** Records a scroll. Going back, or jumping, says nothing about reading. */
export function sampleSpeed(speed: Speed, { now, scrollTop, view }: Layout): Speed {
  const { since, pixelsPerMs } = speed;
  const distance = since ? scrollTop - since.scrollTop : 0;
  if (!since || distance <= 0 || isJump(distance, view)) return { pixelsPerMs, since: { now, scrollTop } };
  if (now - since.now < SAMPLE_MS) return speed;
  const sample = distance / (now - since.now);
  return { pixelsPerMs: (sample + (pixelsPerMs || sample)) / 2, since: { now, scrollTop } };
}

/** Nobody reads faster than this multiple of the usual pace. */
const FASTEST = 3;
/** In screenfuls. A reader may turn a whole page at once, so skimming starts well above one. */
const SKIMMING_BACKLOG = 1.25;
const BACKLOG_MAX = 1.75;

/** The text that had been scrolled by at a time, less what the fastest reader could have read: a leaky bucket. */
export interface Backlog {
  readonly pixels: number;
  readonly at: number;
}

export const noBacklog: Backlog = { pixels: 0, at: 0 };

const drained = ({ pixels, at }: Backlog, { now, pace }: Layout): number =>
  Math.max(pixels - (now - at) * FASTEST * pace, 0);

/** Records a scroll. Someone who goes back, or jumps, has found something to read. */
export function addToBacklog(backlog: Backlog, distance: number, layout: Layout): Backlog {
  const { view, now } = layout;
  if (distance < 0 || isJump(distance, view)) return noBacklog;
  return { pixels: Math.min(drained(backlog, layout) + distance, BACKLOG_MAX * heightOf(view)), at: now };
}

export const isSkimming = (backlog: Backlog, layout: Layout): boolean =>
  drained(backlog, layout) > SKIMMING_BACKLOG * heightOf(layout.view);
