// Joins a PDF's text pieces (pdf.js text items) into one string, and maps between the two. Words that were hyphenated
// at a line break are rejoined, so that a sentence reads the same in every edition.
import { bisect } from "#base/binary-search";
import { unspacedScriptPattern } from "../../anchors/match-ignoring-spacing";
import { withBoldHeadings } from "./bold-headings";
import { type ChapterExtent, withChapterMarked } from "../books/chapter-extent";
import { letterSpacingRepair } from "./letter-spacing";
import { continuesWord, groupIntoLines, type PaperLine } from "./lines";
import { lostGlyphRepair } from "./lost-glyphs";
import { findMarginPieces } from "./page-margins";
import { withoutPastedPages } from "./pasted-pages";
import type { CompoundTest } from "./prose";
import { isArticleText, normalizeGlyphs, type TextPiece } from "./text-piece";

/** A character in the PDF: the index of its piece on the page, and its offset within that piece. */
export interface CharacterPosition {
  /** 1-based. */
  readonly page: number;
  readonly piece: number;
  readonly offset: number;
}

/** A link annotation that leads to a web page, with its rectangle in PDF units. */
export interface PdfLink {
  readonly page: number;
  readonly url: string;
  readonly left: number;
  readonly bottom: number;
  readonly right: number;
  readonly top: number;
}

/** A link annotation that leads to another place in the file. `to.top` is undefined for a whole page. */
export interface InternalLink extends Omit<PdfLink, "url"> {
  readonly to: { readonly page: number; readonly top: number | undefined; readonly left: number };
}

export interface PaperText {
  readonly text: string;
  readonly lines: readonly PaperLine[];
  readonly links: readonly PdfLink[];
  readonly isCompound: CompoundTest;
  /** Undoes this PDF's faults of extraction. `lines` are already repaired; `text` is not, because notes quote it. */
  readonly repair: (text: string) => string;
  /** The offset in `text` at which each page starts. */
  readonly pages: readonly number[];
  /** Set if only these pages of a book were read. The others are empty. */
  readonly chapter?: ChapterExtent | undefined;
  /** Returns a character's offset in `text`. */
  offsetOf(position: CharacterPosition): number;
  /** Returns the character at an offset in `text`; undefined if the paper has no text. */
  characterAt(textOffset: number): CharacterPosition | undefined;
  /** Returns the piece that holds a character. Pieces in the page margins have empty text. */
  pieceOf(letter: Omit<CharacterPosition, "offset">): TextPiece | undefined;
}

/** Returns the pages that were read: a chapter's, or else all. */
export const pagesRead = ({ pages, chapter }: Pick<PaperText, "pages" | "chapter">): readonly number[] =>
  chapter?.pages ?? pages.map((_, index) => index + 1);

interface PlacedPiece {
  readonly page: number;
  readonly piece: number;
  /** Offset in the joined text. */
  readonly start: number;
  readonly source: TextPiece;
}

export function buildPaperText(
  pages: readonly (readonly TextPiece[])[],
  links: readonly PdfLink[] = [],
  chapter?: ChapterExtent,
): PaperText {
  const placed: PlacedPiece[] = [];
  /** For each page, the index of its first piece in `placed`. */
  const firstPieces: number[] = [];
  const starts: number[] = [];
  const parts: string[] = [];
  let length = 0;
  const append = (part: string): void => {
    if (part === "" || (part === "\n" && parts.at(-1) === "\n")) return;
    parts.push(part);
    length += part.length;
  };
  const { first = 1, last } = chapter ?? {};
  const margins = [
    ...pages.slice(0, first - 1).map(() => undefined),
    ...findMarginPieces(pages.slice(first - 1, last)),
  ];
  const printed = pages.flatMap((pieces, index) =>
    groupIntoLines(pieces, index + 1).map((line) => withMarginFlag(line, pieces, margins[index])),
  );
  const repair = textRepair(printed.map(({ text }) => text).join("\n"));
  const isInArticle = isArticleText(pages);
  const repaired = printed.map((line) => ({ ...line, text: repair(line.text), ...(isInArticle && { isInArticle }) }));
  const headed = isInArticle ? withBoldHeadings(repaired, pages) : repaired;
  const lines = chapter ? withChapterMarked(headed, chapter) : headed;
  const isCompound: CompoundTest = isInArticle ? () => true : compoundsIn(lines);
  pages.forEach((pieces, index) => {
    firstPieces.push(placed.length);
    starts.push(length);
    pieces.forEach((piece, number) => {
      const isInMargin = margins[index]?.has(number) === true;
      placed.push({
        page: index + 1,
        piece: number,
        start: length,
        source: isInMargin ? { ...piece, text: "" } : piece,
      });
      if (isInMargin) return;
      const words = normalizeGlyphs(piece.text);
      const next = piece.endsLine ? nextPiece(pieces, number) : undefined;
      const hyphenated =
        next !== undefined &&
        (isInArticle
          ? isSameParagraph(piece, next) && continuesWord((parts.at(-1) ?? "") + words, next.text)
          : isHyphenated(words, next.text));
      append(hyphenated && !isCompound(words, next.text) ? words.slice(0, -1) : words);
      const continues = hyphenated || (next !== undefined && continuesUnspaced(piece, next));
      if (piece.endsLine && !continues) append("\n");
    });
    if (length > 0) append("\n");
  });
  const find = ({ page, piece }: Omit<CharacterPosition, "offset">): PlacedPiece | undefined => {
    const found = placed[(firstPieces[page - 1] ?? placed.length) + piece];
    return found?.page === page ? found : undefined;
  };
  return {
    text: parts.join(""),
    lines: withoutPastedPages(lines),
    links,
    isCompound,
    repair,
    pages: starts,
    chapter,
    pieceOf: (letter) => find(letter)?.source,
    offsetOf: (position) => {
      const found = find(position);
      if (!found) return length;
      return Math.min(found.start + normalizeGlyphs(found.source.text.slice(0, position.offset)).length, length);
    },
    characterAt: (textOffset) => {
      const found = placed[lastUpTo(placed, textOffset)];
      if (!found) return undefined;
      const { text } = found.source;
      let offset = Math.min(textOffset - found.start, text.length);
      // Expanded ligatures make the joined text longer than the piece.
      while (offset > 0 && normalizeGlyphs(text.slice(0, offset)).length > textOffset - found.start) offset--;
      return { page: found.page, piece: found.piece, offset };
    },
  };
}

function textRepair(paper: string): PaperText["repair"] {
  const glyphs = lostGlyphRepair(paper);
  const spacing = letterSpacingRepair(paper);
  return (text) => spacing(glyphs(text));
}

function withMarginFlag(
  line: PaperLine,
  pieces: readonly TextPiece[],
  margin: ReadonlySet<number> | undefined,
): PaperLine {
  for (let at = line.pieces[0]; at <= line.pieces[1]; at++)
    if (!margin?.has(at) && pieces[at]?.text.trim()) return line;
  return { ...line, isInMargin: true };
}

/** Returns the next piece on the page that is not blank, with its text normalised. */
function nextPiece(pieces: readonly TextPiece[], number: number): TextPiece | undefined {
  for (const piece of pieces.slice(number + 1, number + 5)) {
    const text = normalizeGlyphs(piece.text).trim();
    if (text !== "") return { ...piece, text };
  }
  return undefined;
}

const isHyphenated = (words: string, next: string): boolean =>
  /\p{L}[-\u00ad\u2010]$/u.test(words) && /^\p{Ll}/u.test(next);

/** Takes the last piece of a saved article's line, and the first of the next. */
const isSameParagraph = (piece: TextPiece, next: TextPiece): boolean =>
  !next.codeGap?.includes("\n") && piece.y > next.y && piece.y - next.y < 1.85 * Math.max(piece.height, next.height);

/** Whether a line continues on the next one in a script that has no spaces between words. */
const continuesUnspaced = (piece: TextPiece, next: TextPiece): boolean =>
  unspacedScriptPattern.test(piece.text.trimEnd().at(-1) ?? "") &&
  unspacedScriptPattern.test(next.text.charAt(0)) &&
  piece.font === next.font &&
  piece.y > next.y &&
  piece.y - next.y < 2.5 * piece.height;

/** Words that are also the start or the end of many longer ones. */
const affixPattern = /^(?:over|under|inter|trans|with|there|where|some|through)-|-(?:able|ability|fully|less|wise)$/;

/**
 * Returns a test for hyphens that belong to the word rather than to the line break. The paper must never have the
 * joined form. It must have the hyphenated form elsewhere, or else use both halves as words.
 */
function compoundsIn(lines: readonly PaperLine[]): CompoundTest {
  const plain = (text: string): string => text.toLowerCase().replaceAll("\u2010", "-");
  const unbroken = plain(lines.map(({ text }) => text).join("\n")).replaceAll(/(?<!\p{L})\p{L}+-\n\p{L}*/gu, " ");
  const vocabulary = new Set<string>();
  for (const word of unbroken.match(/\p{L}+(?:-\p{L}+)*/gu) ?? [])
    word.split("-").forEach((_, at, parts) => vocabulary.add(parts.slice(at, at + 2).join("-")));
  const has = (word: string): boolean =>
    [word, `${word}s`, word.replace(/s$/, "")].some((form) => vocabulary.has(form));
  return (words, next) => {
    const first = /(\p{L}+)-$/u.exec(plain(words.slice(words.lastIndexOf(" ") + 1)))?.[1] ?? "";
    const last = /^\p{L}+/u.exec(plain(next))?.[0] ?? "";
    const compound = `${first}-${last}`;
    const areWords = [first, last].every((half) => half.length > 3 && vocabulary.has(half));
    return !has(first + last) && (has(compound) || (areWords && !affixPattern.test(compound)));
  };
}

/** Binary search for the last piece that starts at or before an offset. Earlier pieces with that start are empty. */
function lastUpTo(placed: readonly PlacedPiece[], textOffset: number): number {
  return bisect(0, placed.length, (at) => (placed[at]?.start ?? 0) > textOffset) - 1;
}
