// Finds what is drawn on a page from its pixels. Unlike the bounds of drawing operations, this takes account of
// clipping and of white fills, and it sees inside a scan.
import type { PageBox } from "./page-box";

interface Bitmap {
  /** RGBA, row by row. */
  readonly data: Uint8ClampedArray;
  readonly width: number;
  readonly height: number;
}

/** A page at one pixel per PDF unit. Each level is a pixel's darkness, from 0 for white to 255. */
interface Shades extends Omit<Bitmap, "data"> {
  readonly levels: ArrayLike<number>;
}

const white = -1;

/** Averages a rendering that has `across` by `down` pixels per unit. A colour is as dark as its darkest channel. */
export function shadesOf(bitmap: Bitmap, across = 1, down = across): Shades {
  const pixels = new Int32Array(bitmap.data.buffer, bitmap.data.byteOffset, bitmap.width * bitmap.height);
  const width = Math.ceil(bitmap.width / across);
  const height = Math.ceil(bitmap.height / down);
  const levels = new Float32Array(width * height);
  const columns = cellsOf(bitmap.width, across);
  const rows = cellsOf(bitmap.height, down);
  for (let y = 0, at = 0; y < bitmap.height; y++) {
    const start = width * (rows.cells[y] ?? 0);
    const share = rows.shares[y] ?? 1;
    for (let x = 0, end = bitmap.width; x < end; x++) {
      const pixel = pixels[at++] ?? white;
      if (pixel === white) continue;
      const darkness = 255 - Math.min(pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255);
      const cell = start + (columns.cells[x] ?? 0);
      levels[cell] = (levels[cell] ?? 0) + darkness * share * (columns.shares[x] ?? 1);
    }
  }
  return { levels, width, height };
}

/** Returns the unit in which each pixel along one side lies, and its share of that unit's pixels. */
function cellsOf(length: number, density: number): { readonly cells: Int32Array; readonly shares: Float32Array } {
  const cells = new Int32Array(length).map((_, at) => (at + 0.5) / density);
  const firstIn = (cell: number): number => Math.ceil(cell * density - 0.5);
  return { cells, shares: new Float32Array(cells).map((cell) => 1 / Math.max(firstIn(cell + 1) - firstIn(cell), 1)) };
}

/** A pixel is ink if it is at least this dark. */
const inkLevel = 6;
/** Ink this close together on a line is one box, in pixels. */
const letterGap = 2;

/** Returns the bounds of the patches of ink, in pixels. */
export function inkBoxes({ levels, width, height }: Shades): readonly PageBox[] {
  const finished: PageBox[] = [];
  // The patches that reached the previous row, from left to right.
  let open: Patch[] = [];
  for (let y = 0; y < height; y++) {
    const row: Patch[] = [];
    let next = 0;
    for (let x = 0; x < width; x++) {
      const left = x;
      while (x < width && (levels[y * width + x] ?? 0) >= inkLevel) x++;
      if (x === left) continue;
      for (let patch = open[next]; patch && patch.left <= left; patch = open[++next]) addPatch(row, patch);
      addPatch(row, { left, right: x, top: y, bottom: y + 1 });
    }
    for (const patch of open.slice(next)) addPatch(row, patch);
    open = [];
    for (const patch of row) (patch.bottom > y ? open : finished).push(patch);
  }
  return [...finished, ...open];
}

type Patch = Record<keyof PageBox, number>;

/** Appends a patch to those on its left, or merges it into the last. */
function addPatch(row: Patch[], patch: Patch): void {
  const last = row.at(-1);
  if (!last || patch.left > last.right + letterGap) return void row.push(patch);
  last.right = Math.max(last.right, patch.right);
  last.top = Math.min(last.top, patch.top);
  last.bottom = Math.max(last.bottom, patch.bottom);
}

/** Counts the dark pixels in a stretch of one row. The stretch is rounded to whole cells. */
export type InkRows = (y: number, stretch: Pick<PageBox, "left" | "right">) => number;

/** In a scan or in tight type, the grey fringes of one line touch those of the next. Darker pixels do not. */
const darkLevel = 85;
const cellWidth = 16;

/** One byte for each of a row's `cells`, row by row. */
export interface InkCounts {
  readonly cells: number;
  readonly counts: Uint8Array;
}

/** The result does not retain the bitmap. */
export const inkRows = (shades: Shades): InkRows => rowsOf(inkCounts(shades));

export function inkCounts({ levels, width, height }: Shades): InkCounts {
  const cells = Math.ceil(width / cellWidth);
  const counts = new Uint8Array(cells * height);
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++) {
      if ((levels[y * width + x] ?? 0) < darkLevel) continue;
      const cell = y * cells + Math.floor(x / cellWidth);
      counts[cell] = (counts[cell] ?? 0) + 1;
    }
  return { cells, counts };
}

export function rowsOf({ cells, counts }: InkCounts): InkRows {
  return (y, { left, right }) => {
    const first = Math.round(left / cellWidth);
    const end = Math.max(Math.round(right / cellWidth), first + 1);
    return counts.subarray(y * cells + first, y * cells + end).reduce((sum, count) => sum + count, 0);
  };
}

/** Returns how far below `y` a line's letters stand, which is where its ink thins out most sharply. */
export function baselineDrop(rows: InkRows, y: number, stretch: Pick<PageBox, "left" | "right">): number {
  const inkFrom = (top: number): number => rows(top, stretch) + rows(top + 1, stretch);
  const fallAt = (row: number): number => inkFrom(row - 2) - inkFrom(row);
  const near = Array.from({ length: 11 }, (_, at) => Math.round(y) - 2 + at);
  return near.reduce((best, row) => (fallAt(row) > fallAt(best) ? row : best), Math.round(y)) - y;
}
