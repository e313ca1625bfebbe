// A crop must never cut a table short, so it gives up on many floats that can safely be moved down the column. That
// needs only a band with blank paper above and below it, and no paragraph inside.
import type { PaperFloat } from "../structure/floats";
import { fromPdf, grow, holds, type PageBox } from "./page-box";
import { rowsOf } from "./slices";

/** The least blank paper between a float and the text. */
const gapMin = 7;

/** Returns the band of its column that a float fills; undefined if nothing sets it apart from the text. */
export function floatBand(float: PaperFloat, viewBox: readonly number[], ink: readonly PageBox[]): PageBox | undefined {
  const { around, side } = float;
  if (side === "around") return undefined;
  const caption = fromPdf(viewBox, float.captionBox);
  const column = { ...fromPdf(viewBox, float.box), top: -Infinity, bottom: Infinity };
  const others = [...around.text, ...around.headings, ...around.captions, ...around.floats]
    .map((box) => fromPdf(viewBox, box))
    .filter(({ left, right }) => left < column.right - gapMin && right > column.left + gapMin);
  const rows = rowsOf(ink.filter((box) => holds(column, box)));
  const isOwn = (row: PageBox): boolean => row.bottom > caption.top + 2 && row.top < caption.bottom - 2;
  const isOther = (row: (typeof rows)[number]): boolean =>
    row.ink.some((box) => others.some((other) => holds(grow(other, 1), box)));
  /** Returns the float's outermost row. `outwards` starts with the last of the caption's rows. */
  const edgeOf = (outwards: typeof rows, hasContent: boolean): PageBox | undefined => {
    const stop = outwards.findIndex((row, at) => at > 0 && isOther(row));
    const gaps = outwards.slice(Number(hasContent), stop < 0 ? undefined : stop).map((row) => {
      const next = outwards[outwards.indexOf(row) + 1];
      return { row, gap: next ? Math.max(next.top - row.bottom, row.top - next.bottom) : Infinity };
    });
    const widest = Math.max(gapMin, ...gaps.map(({ gap }) => gap));
    return gaps.find(({ gap }) => gap >= (hasContent ? widest : gapMin))?.row;
  };
  if (!rows.some(isOwn)) return undefined;
  const first = edgeOf(rows.slice(0, rows.findIndex(isOwn) + 1).toReversed(), side === "above");
  const last = edgeOf(rows.slice(rows.findLastIndex(isOwn)), side === "below");
  return first && last && { ...column, top: first.top, bottom: last.bottom };
}
