// Finds the numbered theorems, lemmas, definitions and the like that a paper states.
import { memoize } from "#base/maps";
import { upperFirst } from "#base/text";
import { baselineOf, type Excerpt, piecesOfLine, printOf, startsColumn } from "./excerpt";
import { linesInFloats } from "./floats";
import { findFooterLines, findFootnotes } from "./footnotes";
import { findHeadings } from "./headings";
import { dominantTextStyle, isNextLine, type PaperLine, type TextStyle } from "../text/lines";
import { isScanned } from "../layout/page-layout";
import type { PaperText } from "../text/paper-text";
import { endsSentence, listMarker } from "../text/prose";
import { columnFinder } from "../layout/text-columns";
import { hasWords } from "../formulas/text-levels";

/** Each kind, with its plurals and abbreviations. A ligature may be extracted as a space. */
const kinds: Readonly<Record<string, string>> = {
  theorem: String.raw`theorems?|thms?\.?`,
  lemma: String.raw`lemmas?|lemmata|lems?\.`,
  proposition: String.raw`propositions?|props?\.`,
  corollary: String.raw`corollary|corollaries|cors?\.`,
  definition: String.raw`de(?:fi| )nitions?|defn?s?\.`,
  property: "property|properties",
  hypothesis: "hypothesis|hypotheses",
  ...Object.fromEntries(
    "claim fact observation assumption conjecture invariant remark example axiom condition problem"
      .split(" ")
      .map((kind) => [kind, `${kind}s?`]),
  ),
};

export const statementKind = Object.values(kinds).join("|");
/** Matches "3", "2.14", "A.1", "IV.2", "II" and "B". */
export const statementNumber = String.raw`(?:(?:[IVX]{1,4}\.|[A-Z]\.?)?\d{1,3}(?:\.\d{1,2}){0,2}|(?:[IVX]{2,4}|[A-Z])(?![\p{L}’']))(?!\d)`;

export const kindNamed = (word: string): string | undefined =>
  Object.entries(kinds).find(([, pattern]) => new RegExp(`^(?:${pattern})$`, "i").test(word))?.[0];

/** Small capitals may be extracted with a space after the first. Some styles put a triangle before the label. */
const opening = new RegExp(String.raw`^(?:[^\p{L}\d(\[] ?|I )?(\p{Lu} ?\p{L}{3,10}) ?(${statementNumber})(.*)`, "u");
const proof = /^(?:\S )?P ?roof\b/i;

/** In ems. A longer statement has probably run on into the text. */
const heightMax = 30;

/** Slanted type may be the upright font, sheared, which makes it slightly taller. A scan's sizes mean nothing. */
const faceOf = ({ lines }: PaperText, { font, height }: TextStyle): string =>
  isScanned(lines) ? font : `${font} ${height.toFixed(1)}`;

/** Returns the face of most of the lines' words; undefined if they have none. */
function wordFaceOf(paper: PaperText, lines: readonly PaperLine[]): string | undefined {
  const letters = new Map<string, number>();
  for (const piece of lines.flatMap((line) => piecesOfLine(paper, line))) {
    const face = faceOf(paper, piece);
    if (hasWords(piece.text)) letters.set(face, (letters.get(face) ?? 0) + piece.text.length);
  }
  return [...letters].toSorted((one, other) => other[1] - one[1])[0]?.[0];
}

/** A sentence may also put "Lemma 2" first on a line, but does not set it off. */
function labelOf(
  paper: PaperText,
  line: PaperLine,
  previous: PaperLine | undefined,
): Pick<Excerpt, "of" | "number"> | undefined {
  const [, word = "", number = "", rest = ""] = opening.exec(line.text) ?? [];
  const of = word === "" ? undefined : kindNamed(word.replace(" ", ""));
  if (of === undefined || word.replace(" ", "").toLowerCase() !== of || /(?:\. ?){4}/.test(rest)) return undefined;
  const label = piecesOfLine(paper, line).find(({ text }) => /\p{L}{2}/u.test(text)) ?? line;
  const isBelow = previous !== undefined && isNextLine(previous, line);
  const isStyled =
    word === word.toUpperCase() ||
    (label.font !== dominantTextStyle(paper.lines).font &&
      !(isBelow && faceOf(paper, label) === wordFaceOf(paper, [previous])));
  const isPunctuated = /^(?:[.:](?!\d)|$| ?[([—–]| \p{Lu})/u.test(rest);
  const continuesSentence = previous !== undefined && /[\p{Ll},(]$/u.test(previous.text) && hasWords(previous.text);
  const isLabel = isStyled
    ? isPunctuated || !(/^(?:[,;)]| \p{Ll}{2,} )/u.test(rest) || (isBelow && continuesSentence))
    : isPunctuated && !isBelow && !continuesSentence && !/^ ?\(\w\)/.test(rest);
  return isLabel ? { of, number } : undefined;
}

/** Returns the statements in document order. One that is restated is there twice. */
export const findStatements = memoize((paper: PaperText): readonly Excerpt[] => {
  const { lines } = paper;
  const body = dominantTextStyle(lines);
  const columnOf = columnFinder(lines);
  // "Theorem 4:" and "Theorem 20:" at the top of two pages are marked as a running head, but neither is repeated.
  const isRunningHead = (line: PaperLine): boolean =>
    line.isInMargin === true &&
    (!/\d[.:]$/.test(line.text) ||
      lines.some((other) => other !== line && other.isInMargin && other.text === line.text));
  const labels = new Map(
    lines.flatMap((line, index) => {
      const label = isRunningHead(line) ? undefined : labelOf(paper, line, lines[index - 1]);
      return label ? [[line, { ...label, index }] as const] : [];
    }),
  );
  if (labels.size === 0) return [];
  const headings = new Set(findHeadings(lines).map(({ line }) => line));
  const feet = new Set([...findFootnotes(lines), ...findFooterLines(lines)]);
  const indentOf = (line: PaperLine): number => (line.left - columnOf(line).left) / body.height;
  const isText = (line: PaperLine): boolean => indentOf(line) < 2.2 && hasWords(line.text);

  /** Whether a line starts the paragraph that follows the statement's lines. */
  const isAfter = (own: readonly PaperLine[], line: PaperLine): boolean => {
    const last = own.findLast(({ text }) => text.length > 1) ?? line;
    if (!isText(line) || (own.length === 1 && /^\S+ ?\S+ ?\S+(?: \(.*\))?[.:]?$/.test(last.text))) return false;
    const face = wordFaceOf(paper, own.length > 2 ? own.slice(1) : own);
    const isItalic = face !== undefined && face !== faceOf(paper, body);
    if (isItalic && wordFaceOf(paper, [line]) === face) return false;
    if (listMarker.test(line.text) || /^\p{Ll}/u.test(line.text)) return false;
    // The full stop after a displayed formula may be extracted as a colon.
    if (/[,:;]$/.test(last.text) && (isText(last) || !isItalic)) return false;
    const isFinished = endsSentence(last.text) || /[□■∎◻]$/.test(last.text);
    const isShort = last.right < columnOf(last).right - body.height;
    const above = own.findLast(isText) ?? last;
    const isSpaced = startsColumn(last, line) ? isShort : baselineOf(above) - baselineOf(line) > 1.42 * body.height;
    if (isItalic) return isSpaced || (isFinished && (isShort || indentOf(line) > 0.5));
    // After a displayed formula there is always a space.
    return isText(last) ? isFinished && isSpaced : indentOf(line) > 0.5 || isFinished;
  };

  return [...labels].map(([line, { of, number, index }]) => {
    const own = [line];
    let height = 0;
    for (const next of lines.slice(index + 1, index + 200)) {
      const last = own.at(-1) ?? line;
      if (labels.has(next) || headings.has(next) || proof.test(next.text) || next.page > line.page + 1) break;
      const drop = startsColumn(last, next) ? undefined : (last.top - next.top) / body.height;
      // A float's area is an estimate, which may take in the formulas below it.
      const isAside =
        next.isInMargin || feet.has(next) || (linesInFloats(lines).has(next) && !(drop !== undefined && drop < 3));
      const isPageNumber = drop === undefined && /^\W*\d+\W*$/.test(next.text);
      if (isAside || isPageNumber) continue;
      height += drop ?? 0;
      if (height > heightMax || (drop ?? 0) > 6 || isAfter(own, next)) break;
      own.push(next);
    }
    return { of, number, name: `${upperFirst(of)} ${number}`, line, index, ...printOf(paper, own) };
  });
});
