// Reconciles a scanned page's ink with its hidden text. OCR misses some of the print, and the scanner adds to it.
import { boundsOf, gapBetween, heightOf, holds, overlaps, type PageBox, widthOf } from "./page-box";

/** A mark in the margin is dirt if it is no larger than this, and at least this far from the print. */
const dirt = { sizeMax: 16, gapMin: 12 };
const pageNumberWidthMax = 24;

/**
 * Dirt would widen a column, which then shrinks, and would keep the running footer beside it in the text. A mark
 * within `typeArea` may be a label that OCR missed.
 */
export function withoutDirt(ink: readonly PageBox[], text: readonly PageBox[], typeArea: PageBox): readonly PageBox[] {
  if (text.length === 0) return ink;
  const print = boundsOf([...text, ...ink.filter((box) => Math.max(widthOf(box), heightOf(box)) > dirt.sizeMax)]);
  const column = { ...print, top: -Infinity, bottom: Infinity };
  return ink.filter((box) => overlaps(typeArea, box) || gapBetween(column, box) < dirt.gapMin);
}

/** A misread word may be wider than its print, and so seem to bridge the gutter. */
export function trimmedToInk(word: PageBox, ink: readonly PageBox[]): PageBox {
  const own = ink.filter((box) => overlaps(word, box));
  const { left, right } = own.length > 0 ? boundsOf(own) : word;
  return { ...word, left: Math.max(word.left, left), right: Math.min(word.right, right) };
}

/** Returns the ink that is level with a footer and has no text, if there is no more of it than a page number has. */
export function unreadPageNumber(
  footer: readonly PageBox[],
  ink: readonly PageBox[],
  text: readonly PageBox[],
): readonly PageBox[] {
  if (footer.length === 0) return [];
  const bounds = boundsOf(footer);
  const band = { ...bounds, left: -Infinity, right: Infinity };
  const unread = ink.filter((box) => holds(band, box) && ![bounds, ...text].some((read) => overlaps(read, box)));
  return unread.length > 0 && widthOf(boundsOf(unread)) < pageNumberWidthMax ? unread : [];
}
