// Measures a paper's type area and columns, and tells its running text from the text within figures and tables.
import { memoize } from "#base/maps";
import { dominantTextStyle, isNextLine, linesByPage, type PaperLine } from "../text/lines";

export interface PageLayout {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly lineHeight: number;
  /** The share by which the size of running text varies. OCR reports sizes that differ by about a tenth. */
  readonly sizeTolerance: number;
  readonly columnWidth: number;
  readonly columns: number;
}

export const bottomOf = ({ top, height }: PaperLine): number => top - 1.25 * height;

/** Whether the text comes from OCR, which reports many different sizes for running text. */
export const isScanned = memoize((lines: readonly PaperLine[]): boolean => {
  const body = dominantTextStyle(lines).height;
  const long = lines.filter(({ text, height }) => text.length > 30 && Math.abs(height - body) < 0.15 * body);
  const sizes = Map.groupBy(long, ({ height }) => Math.round(10 * height));
  return (
    [...sizes.values()].filter(({ length }) => length > 0.015 * long.length).length > 3 ||
    hasPagesInOtherSizes(long, body)
  );
});

/** The last pages are left out, because a bibliography or an appendix may be set smaller. */
const hasPagesInOtherSizes = (lines: readonly PaperLine[], body: number): boolean =>
  [...linesByPage(lines.slice(0, 0.6 * lines.length)).values()].some(
    (page) => page.length > 20 && page.every(({ height }) => Math.abs(height - body) > 0.2),
  );

/** Returns undefined if there is no running text. */
export function layoutOf(lines: readonly PaperLine[]): PageLayout | undefined {
  const { height: lineHeight } = dominantTextStyle(lines);
  const sizeTolerance = isScanned(lines) ? 0.15 : 0.04;
  const long = lines.filter(
    (line) => hasBodySize(line, { lineHeight, sizeTolerance }) && line.text.length > 30 && !line.isInMargin,
  );
  const paragraphs = long.filter(
    (line, at) => isNextLine(long[at - 1], line) || isNextLine(line, long[at + 1] ?? line),
  );
  const body = paragraphs.length > 0 ? paragraphs : long;
  if (body.length === 0) return undefined;
  const quantile = (valueOf: (line: PaperLine) => number, share: number): number =>
    Float64Array.from(body, valueOf).toSorted()[Math.floor(share * (body.length - 1))] ?? 0;
  const left = quantile((line) => line.left, 0.02);
  const right = quantile((line) => line.right, 0.98);
  const columnWidth = quantile((line) => line.right - line.left, 0.7);
  return {
    left,
    right,
    top: quantile(({ top }) => top, 0.999),
    bottom: quantile(bottomOf, 0.002),
    lineHeight,
    sizeTolerance,
    columnWidth,
    columns: columnWidth < 0.34 * (right - left) ? 3 : columnWidth < 0.6 * (right - left) ? 2 : 1,
  };
}

export const hasBodySize = (
  { height }: PaperLine,
  { lineHeight, sizeTolerance }: Pick<PageLayout, "lineHeight" | "sizeTolerance">,
): boolean => height > (1 - sizeTolerance) * lineHeight && height < 1.25 * lineHeight;

/** A row of labels or cells may be as wide as a line of prose, but has few characters for its width. */
export const isDense = ({ text, height, left, right }: PaperLine): boolean =>
  text.length * height > 1.7 * (right - left);

/** Returns a page's running text: the lines that fill a column, and the short last lines of their paragraphs. */
export function runningText(page: readonly PaperLine[], layout: PageLayout): readonly PaperLine[] {
  const isFull = (line: PaperLine | undefined): line is PaperLine =>
    line !== undefined &&
    hasBodySize(line, layout) &&
    line.right - line.left > 0.8 * layout.columnWidth &&
    (line.page === 1 || layout.columns === 1 || line.right - line.left < 1.08 * layout.columnWidth) &&
    isDense(line) &&
    // Subcaptions and pseudocode.
    !/^\([a-h]\) \p{Lu}|^\d{1,2}: |←|\/\/ /u.test(line.text);
  const isLinked = (upper: PaperLine | undefined, lower: PaperLine | undefined): boolean =>
    isFull(upper) &&
    lower !== undefined &&
    isNextLine(upper, lower) &&
    hasBodySize(lower, layout) &&
    Math.abs(upper.left - lower.left) < 3 * layout.lineHeight &&
    (/[.:?][”)\d]?$/.test(lower.text) ||
      (isFull(lower) && /\p{Ll}{2} \p{Ll}+ \p{Ll}{2}/u.test(upper.text + lower.text)));
  return page.filter(
    (line, index) =>
      isLinked(page[index - 1], line) || isLinked(line, page[index + 1]) || (isFull(line) && /[.:]$/.test(line.text)),
  );
}
