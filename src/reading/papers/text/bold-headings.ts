// Many blogs start a section with a short paragraph in bold instead of a heading. These are recognised in the saved
// copy and not while it is made, so that copies which readers already have get their sections too.
import { addToGroup } from "#base/maps";
import { sum } from "#base/numbers";
import { articlePage } from "../layout/article-page";
import { isNextLine, joinLines, type PaperLine } from "./lines";
import type { TextPiece } from "./text-piece";

/** The widths of common characters in Times Bold, in ems. The other faces of Times are narrower. */
const boldWidths = new Map(
  [
    500, 556, 444, 556, 444, 333, 500, 556, 278, 333, 556, 278, 833, 556, 500, 556, 556, 444, 389, 333, 556, 500, 722,
    500, 500, 444, 722, 667, 722, 722, 667, 611, 778, 778, 389, 500, 778, 667, 944, 722, 778, 611, 778, 722, 556, 667,
    722, 722, 1000, 722, 722, 667, 250, 500, 333, 333,
  ].map((width, at) => ["abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ ?:-".charAt(at), width / 1000]),
);
/** Digits have this width, and most other characters come close. */
const usualWidth = 0.5;
const widthTolerance = 0.015;
const headingLengthMax = 90;
/** In PDF units. Only an article's title is set larger. */
const headingSizeMax = 14;

/** pdf.js does not name the fonts of a page's text, so the bold one is identified by its widths. */
function boldFonts(pieces: readonly TextPiece[]): ReadonlySet<string> {
  const byFont = new Map<string, TextPiece[]>();
  for (const piece of pieces) if (/^[\w ?:-]*[a-z][\w ?:-]*$/i.test(piece.text)) addToGroup(byFont, piece.font, piece);
  const widthInBold = ({ text, height }: TextPiece): number =>
    height * sum([...text].map((character) => boldWidths.get(character) ?? usualWidth));
  const isBold = (own: readonly TextPiece[]): boolean =>
    Math.abs(sum(own.map(({ width }) => width)) / sum(own.map(widthInBold)) - 1) < widthTolerance;
  return new Set([...byFont].flatMap(([font, own]) => (isBold(own.slice(0, 50)) ? font : [])));
}

/** Lists, quotations and the cells of tables are indented. */
const isAtMargin = ({ left }: PaperLine): boolean => left < articlePage.margins.side / 2 + 1;

const isShort = ({ right }: PaperLine): boolean =>
  right < (articlePage.margins.side + 0.75 * articlePage.textWidth) / 2;

const isNumbered = (text: string): boolean => /^(?:\p{L}+ )?\d+(?:\.\d+)*[.:)] /u.test(text);

/** A sentence in bold is emphasis, unless it is numbered. A phrase with a colon may introduce a list or a listing. */
function readsAsHeading(text: string, precedesProse: boolean): boolean {
  if (text.length > headingLengthMax || /[,;]$/.test(text)) return false;
  if (/[.!。]["”’)]?$/.test(text)) return isNumbered(text);
  return precedesProse || !text.endsWith(":");
}

/** Marks the lines of a saved article's bold paragraphs as headings, one level below the heading above them. */
export function withBoldHeadings(
  lines: readonly PaperLine[],
  pages: readonly (readonly TextPiece[])[],
): readonly PaperLine[] {
  const isProse = ({ height, heading, codeGap }: TextPiece): boolean =>
    !heading && codeGap === undefined && height > 0.9 * (articlePage.textSize / 2);
  const bold = boldFonts(pages.flat().filter(isProse));
  const proseIn = ({ page, pieces: [first, last] }: PaperLine): readonly TextPiece[] =>
    (pages[page - 1] ?? []).slice(first, last + 1).filter((piece) => isProse(piece) && /[a-z]/i.test(piece.text));
  const isBold = (line: PaperLine): boolean =>
    isAtMargin(line) && proseIn(line).length > 0 && proseIn(line).every(({ font }) => bold.has(font));
  /** For example, “Published:” followed by a date or by code. */
  const isLabelledValue = (paragraph: readonly PaperLine[]): boolean =>
    /:\s*$/.test(paragraph.flatMap(proseIn).at(-1)?.text ?? "") && !joinLines(paragraph).endsWith(":");
  const paragraphs: PaperLine[][] = [];
  lines.forEach((line, at) => {
    const current = isNextLine(lines[at - 1], line) ? paragraphs.at(-1) : undefined;
    // A heading may be parted from its text by only a line break, which leaves its line short.
    const followsHeading = current?.length === 1 && current.every((each) => isBold(each) && isShort(each));
    if (current && !(followsHeading && isAtMargin(line) && !isBold(line))) current.push(line);
    else paragraphs.push([line]);
  });
  const isTitle = ({ heading, height }: PaperLine): boolean => heading !== undefined && height > headingSizeMax;
  // The sections of a single article are level with its title.
  const hasOneTitle = paragraphs.filter((paragraph) => paragraph.some(isTitle)).length <= 1;
  let depth = 1;
  return paragraphs.flatMap((paragraph, at) => {
    const [first] = paragraph;
    if (first?.heading) depth = at === 0 || isTitle(first) ? (hasOneTitle ? 1 : 2) : first.heading + 1;
    const text = joinLines(paragraph);
    const next = paragraphs[at + 1]?.[0];
    const isHeading =
      next &&
      !isTitle(next) &&
      paragraph.every(isBold) &&
      (isNumbered(text) || !isLabelledValue(paragraph)) &&
      readsAsHeading(text, isAtMargin(next) && proseIn(next).length > 0);
    return isHeading ? paragraph.map((line) => ({ ...line, heading: depth })) : paragraph;
  });
}
