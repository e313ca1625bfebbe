// Finds numbered equations. An equation fills the gap in the running text around its number.
import { memoize } from "#base/maps";
import { baselineOf, type Excerpt, piecesOfLine, printOf } from "./excerpt";
import { findFloats } from "./floats";
import { findHeadings } from "./headings";
import { dominantTextStyle, linesByPage, type PaperLine } from "../text/lines";
import type { PaperText } from "../text/paper-text";
import { type Column, columnFinder } from "../layout/text-columns";
import { hasWords } from "../formulas/text-levels";

/** Matches "3", "2.14", "A.1" and "4b". */
export const equationNumber = String.raw`(?:[A-Z]\.?)?\d{1,3}(?:\.\d{1,2}){0,2}[a-z]?`;

export const trailingLabel = new RegExp(String.raw`\((${equationNumber})\)$`);
const leadingLabel = new RegExp(String.raw`^\((${equationNumber})\)`);

/** In ems: a wider gap between rows ends a formula, and a taller block is divided at its other numbers. */
const rowGapMax = 3.2;
const blockHeightMax = 11;

const withoutSpaces = (text: string): string => text.replaceAll(" ", "");

/** A word in a script does not count. */
const wordCount = (paper: PaperText, line: PaperLine): number =>
  piecesOfLine(paper, line)
    .filter(({ height }) => height > 0.85 * line.height)
    .flatMap(({ text }) => text.split(" "))
    .filter(hasWords).length;

/** Running text starts at its column's edge, or nearly so. A formula may too, but has few words. */
function isProse(paper: PaperText, line: PaperLine, column: Column, em: number): boolean {
  const { text, left, right } = line;
  const words = wordCount(paper, line);
  const indent = (left - column.left) / em;
  const isFull = Math.abs(right - column.right) < 2 && !trailingLabel.test(text);
  if (indent > 3.2) return words >= 6 && isFull;
  if (words >= 3 && (isFull || !/[=≤≥<>]/.test(text))) return true;
  const startsWithWord = /^[A-Za-z][a-z]+[,.:]?(?: |$)/.test(text) && hasWords(text.split(" ")[0] ?? "");
  return indent < 0.2
    ? (startsWithWord && !/^(?:and|for|if) .*[=≤≥<>]/.test(text)) || words >= 3
    : indent < 1.8 && startsWithWord && words >= 2 && !trailingLabel.test(text);
}

/** Returns the number that stands apart from a formula, at either edge of the column. */
function labelOf(paper: PaperText, line: PaperLine, column: Column, em: number): string | undefined {
  const trailing = trailingLabel.exec(line.text);
  // A number whose characters are set apart is extracted as "( 3 . 1 )".
  const text = line.text.replace(/^\([\d. ]+\)/, withoutSpaces);
  const leading = leadingLabel.exec(text);
  if (!trailing && !leading) return undefined;
  // Two equations may stand side by side.
  if (trailing?.index === 0 && line.left > column.left + 6 * em && line.height > 0.85 * em) return trailing[1];
  const pieces = piecesOfLine(paper, line);
  const gaps = pieces.slice(1).map(({ x }, at) => x - (pieces[at]?.x ?? 0) - (pieces[at]?.width ?? 0));
  if (trailing && line.right > column.right - 2.5 * em) {
    // A link may divide the number into three pieces.
    const isApart = trailing.index === 0 || Math.max(...gaps.slice(-3)) > 0.9 * em;
    // A long formula may leave only a word's space before its number.
    const isFormula = /[=≤≥<>]/.test(line.text) || line.left > column.left + 2 * em;
    const followsSymbol = /(?:^| )\S*[^\p{L} ]\S* \([^()]+\)$/u.test(line.text) && wordCount(paper, line) < 2;
    if (isApart || (isFormula && followsSymbol && line.right > column.right - 2)) return trailing[1];
  }
  if (!leading || Math.abs(line.left - column.left) >= 1) return undefined;
  const gap = Math.max(...gaps.slice(0, 3)) / em;
  // A tab may leave little room after the number, as it does in a list.
  const isRelation =
    /[=≤≥<>]/.test(text) && !text.split(" ").some((word) => /^.?\p{Ll}{2}/u.test(word) && hasWords(word));
  const isLabel = leading[0] === text || (gap > 1.5 && wordCount(paper, line) < 4) || (gap > 0.5 && isRelation);
  return isLabel ? leading[1] : undefined;
}

/** Returns the equations in document order. Several may have one number, or share one picture. */
export const findEquations = memoize((paper: PaperText): readonly Excerpt[] => {
  const { lines } = paper;
  const em = dominantTextStyle(lines).height;
  const columnOf = columnFinder(lines);
  const pages = linesByPage(lines);
  const titles = new Set([
    ...findHeadings(lines).map(({ line }) => line),
    ...findFloats(lines).flatMap(({ captionLines }) => captionLines),
  ]);
  const labels = new Map<PaperLine, string>();
  for (const line of lines) {
    const number =
      /\d[a-z]? ?\)/.test(line.text) && !line.isInMargin ? labelOf(paper, line, columnOf(line), em) : undefined;
    if (number !== undefined) labels.set(line, number);
  }
  return [...labels].flatMap(([line, number]) => {
    const column = columnOf(line);
    const inColumn = (pages.get(line.page) ?? []).filter(
      ({ left, right, isInMargin }) => left < Math.max(column.right, line.right) && right > column.left && !isInMargin,
    );
    const isBound = (other: PaperLine): boolean =>
      !labels.has(other) && (titles.has(other) || isProse(paper, other, column, em));
    const own = baselineOf(line);
    /** Returns the lines on one side, from the nearest. */
    const rowsTowards = (side: 1 | -1): readonly PaperLine[] => {
      const distance = (other: PaperLine): number => (side * (baselineOf(other) - own)) / em;
      const ahead = inColumn.filter((other) => distance(other) > 0 || (distance(other) === 0 && side === 1));
      // A line of text may be in several parts, such as those of a fraction.
      const limit = Math.min(...ahead.filter((other) => isBound(other) && distance(other) > 0.6).map(distance)) - 0.85;
      const rows = ahead
        .filter((other) => distance(other) < limit || other === line)
        .toSorted((a, b) => distance(a) - distance(b));
      const gap = rows.findIndex((row, at) => distance(row) - distance(rows[at - 1] ?? line) > rowGapMax);
      return gap < 0 ? rows : rows.slice(0, gap);
    };
    const sides = [rowsTowards(1), rowsTowards(-1)];
    const tops = sides.flat().map(baselineOf);
    const isTall = Math.max(...tops) - Math.min(...tops) > blockHeightMax * em;
    const block = new Set(
      sides.flatMap((rows) => {
        const next = isTall ? rows.find((row) => row !== line && labels.has(row)) : undefined;
        return next
          ? rows.filter((row) => Math.abs(baselineOf(row) - own) < Math.abs(baselineOf(next) - own) - em)
          : rows;
      }),
    );
    const shown = inColumn.filter((other) => block.has(other) || other === line);
    if (shown.every(({ text }) => trailingLabel.exec(text)?.index === 0)) return [];
    // The blank between a formula and its number would make the formula smaller.
    const isAlone = shown.every((other) => other === line || !labels.has(other));
    const label = isAlone
      ? piecesOfLine(paper, line).find(({ text }) => withoutSpaces(text) === `(${number})`)
      : undefined;
    const { areas, text } = printOf(paper, shown, label);
    const area = { page: line.page, pieces: areas.flatMap(({ pieces }) => pieces) };
    return {
      of: "equation",
      number,
      name: `Equation ${number}`,
      line,
      index: lines.indexOf(line),
      areas: [area],
      text,
    };
  });
});
