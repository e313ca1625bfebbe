// Virtualises a long space-time diagram: computes the range of visible columns, which follows the playhead.
import { clamp } from "#base/numbers";
import { createStore, type Store } from "../platform/store";
import { useScrollOffset } from "./use-scroll";

/** The possible step widths in pixels, widest first. There are few, so that a growing run rarely needs a new layout. */
const stepWidths = [92, 69] as const;
const MIN_STEP_WIDTH = 46;

/** Returns the widest step width that fits, so that the labels of a short run do not overlap. */
export const stepWidthFor = (steps: number, availableWidth: number): number =>
  stepWidths.find((width) => steps * width <= availableWidth) ?? MIN_STEP_WIDTH;

/** Padding for the playhead before the first step, in pixels. */
export const PLAYHEAD_PADDING = 8;
/** The range moves in blocks of this many columns, so that labels do not shift during scrolling. */
const BLOCK_COLUMNS = 8;

export const diagramWidth = (length: number, names: number, stepWidth: number): number =>
  names + length * stepWidth + 3 * PLAYHEAD_PADDING;

export function visibleColumns(
  offset: number,
  width: number,
  length: number,
  stepWidth: number,
): readonly [number, number] {
  const first = Math.floor(offset / stepWidth / BLOCK_COLUMNS - 0.25) * BLOCK_COLUMNS;
  const last = Math.ceil((offset + width) / stepWidth / BLOCK_COLUMNS + 0.25) * BLOCK_COLUMNS;
  return [clamp(first, 0, length), Math.min(last, length)];
}

interface FollowOptions {
  /** The playhead's column. `length` is the number of columns. */
  readonly cursor: number;
  readonly length: number;
  readonly width: number;
  readonly names: number;
  readonly stepWidth: number;
}

/** Scrolls to keep the playhead and the next few steps visible. */
export function useFollowPlayhead(
  ref: { readonly current: HTMLElement | null },
  { cursor, length, width, names, stepWidth }: FollowOptions,
) {
  const availableWidth = Math.max(width - names, stepWidth * 2);
  return useScrollOffset(ref, `${cursor} ${width} ${stepWidth}`, (offset) => {
    const x = cursor * stepWidth;
    const lookAhead = Math.min(stepWidth * 3, availableWidth / 3);
    const end = Math.max(diagramWidth(length, names, stepWidth) - width, 0);
    if (x + lookAhead > offset + availableWidth) return Math.min(x + lookAhead - availableWidth, end);
    return x - stepWidth < offset ? Math.min(Math.max(x - availableWidth / 2, 0), end) : Math.min(offset, end);
  });
}

type Extent = readonly [from: number, to: number];

/** The steps that the diagram has in view. */
export type VisibleRange = Store<Extent, Extent>;

export const createVisibleRange = (): VisibleRange =>
  createStore<Extent, Extent>([0, 0], (before, next) =>
    before[0] === next[0] && before[1] === next[1] ? before : next,
  );
