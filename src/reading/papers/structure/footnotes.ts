// Finds what is printed under a column's running text: footnotes, the licence, and the rest of a running footer.
import { memoize } from "#base/maps";
import { findBibliographies } from "./bibliography";
import { findFloats } from "./floats";
import { isNextLine, linesByPage, type PaperLine } from "../text/lines";
import { isScanned, layoutOf } from "../layout/page-layout";
import { findStamps } from "../text/stamps";
import { layoutOnPage } from "../layout/text-columns";

/** Footnotes are set in at most this share of the size of their column's text. */
const sizeShareMax = 0.92;
/** The least distance between baselines, as a multiple of the type size. */
const leadingMin = 1.15;
/** A footer starts below this height, and recurs on this many pages. */
const footer = { topMax: 100, pagesMin: 3 };
const footnoteMark = /^(?:\d{1,2}|[∗*⋆†‡¶]) ?(?:[\p{Lu}“"]|http|www)/u;
/** A raised number is extracted without a space after it, unlike that of a heading or a step. */
const raisedMark = /^\d{1,2}(?:\p{Lu}\p{Ll}|[AI] |http)/u;
export const licence = /©|\bcopyright\b|\bpermission to\b|\blicensed under\b/i;

/** Finds the footers that `findMarginPieces` misses. */
export const findFooterLines = memoize(
  (lines: readonly PaperLine[]): ReadonlySet<PaperLine> => new Set([...longFooters(lines), ...imprintOf(lines)]),
);

const imprint = /©|\b(?:proceedings|conference|symposium|copyright|isbn|doi)\b/i;

/** Returns the lines under the first page's type area, if they name the proceedings or the publisher. */
function imprintOf(lines: readonly PaperLine[]): readonly PaperLine[] {
  const bottom = layoutOf(lines)?.bottom ?? 0;
  const page = lines.filter((line) => line.page === 1 && !line.isInArticle);
  const low = page.filter(({ top }) => top < Math.min(bottom, footer.topMax));
  const continuesText = page.some((above) => !low.includes(above) && low.some((line) => isNextLine(above, line)));
  return !continuesText &&
    low.some(({ text }) => imprint.test(text)) &&
    !low.some(({ text }) => footnoteMark.test(text))
    ? low
    : [];
}

/** Returns all of a three-line running footer, of which at most two lines count as the margin. */
function longFooters(lines: readonly PaperLine[]): readonly PaperLine[] {
  const openings = lines.filter((line, at) => {
    const next = lines[at + 1];
    return (
      line.top < footer.topMax &&
      !line.isInMargin &&
      next?.isInMargin &&
      isNextLine(line, next) &&
      !isNextLine(lines[at - 1], line)
    );
  });
  const first = openings.find(({ text }) => openings.filter((other) => other.text === text).length >= footer.pagesMin);
  if (!first) return [];
  return [...linesByPage(lines).values()].flatMap((page) => {
    // A page may have been scanned higher or lower than the rest, so that none of its footer counts as the margin.
    const own = page.find(({ text, top }) => text === first.text && top < footer.topMax);
    const low = page.filter(({ top }) => top < (own ?? first).top + first.height / 2);
    return own || low.some(({ isInMargin }) => isInMargin) ? low : [];
  });
}

/** Finds the small print that ends a column. It goes by position, because a licence may be last in the file. */
export const findFootnotes = memoize((lines: readonly PaperLine[]): ReadonlySet<PaperLine> => {
  const layout = layoutOf(lines);
  if (!layout || layout.columns > 2) return new Set();
  const otherSmallPrint = new Set([
    ...findFloats(lines).flatMap(({ captionLines, content }) => [...captionLines, ...content]),
    ...findBibliographies(lines).flatMap(({ entries }) => [...entries.values()].flatMap((entry) => entry.lines)),
  ]);
  const footers = new Set([...findStamps(lines), ...findFooterLines(lines)]);
  const isScan = isScanned(lines);
  // OCR reads the rule above the footnotes as punctuation, which would make the last line of the text seem close-set.
  const wording = isScan ? /\p{L}|\d\D|\D\d/u : /\D/;
  const text = lines.filter((line) => !line.isInMargin && !footers.has(line) && wording.test(line.text));
  const footOf = (column: readonly PaperLine[]): readonly PaperLine[] => {
    // OCR may report one size for a whole page, and garbles the marks, but it gets the baselines right.
    const sizeOf = (line: PaperLine, at: number): number =>
      Math.min(line.height, isScan ? leadingAt(column, at) / leadingMin : Infinity);
    const size = Math.min(layout.lineHeight, column.map(sizeOf).toSorted((a, b) => b - a)[column.length >> 2] ?? 0);
    const last = column.findLastIndex(
      (line, at) => sizeOf(line, at) >= sizeShareMax * size || otherSmallPrint.has(line),
    );
    const foot = column.slice(last + 1);
    const first = foot.findIndex((line) =>
      isScan
        ? line.right - line.left > 0.8 * layout.columnWidth
        : footnoteMark.test(line.text) || licence.test(line.text),
    );
    if (first < 0) return isScan ? [] : fullSizeFoot(column).filter((line) => !otherSmallPrint.has(line));
    // A footnote may continue from the last column, but a listing or a quotation above the footnotes stands apart.
    return foot.slice(foot.findLastIndex((line, at) => at <= first && !isNextLine(foot[at - 1], line)));
  };
  return new Set(
    [...linesByPage(text)].flatMap(([number, page]) => {
      const area = layoutOnPage(lines, layout, number);
      const isOnRight = ({ left, right }: PaperLine): boolean =>
        layout.columns === 2 && left + right > area.left + area.right;
      const fromTop = page.toSorted((one, other) => other.top - one.top);
      return [fromTop.filter((line) => !isOnRight(line)), fromTop.filter(isOnRight)].flatMap(footOf);
    }),
  );
});

/** Finds footnotes in the size of the text: unbroken blocks that end a column, each opened by a raised number. */
function fullSizeFoot(column: readonly PaperLine[]): readonly PaperLine[] {
  const opensBlock = (line: PaperLine, at: number): boolean => !isNextLine(column[at - 1], line);
  const lastText = column.findLastIndex((line, at) => opensBlock(line, at) && !raisedMark.test(line.text));
  const first = column.findIndex((line, at) => at > lastText && opensBlock(line, at));
  return first > 0 ? column.slice(first) : [];
}

/** Returns the distance from a line's baseline to the nearest other one. */
function leadingAt(column: readonly PaperLine[], at: number): number {
  const baseline = (line: PaperLine | undefined): number => (line ? line.top - line.height : Infinity);
  return Math.min(...[at - 1, at + 1].map((other) => Math.abs(baseline(column[other]) - baseline(column[at]))));
}
