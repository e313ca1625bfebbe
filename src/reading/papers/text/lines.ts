// Groups a page's text pieces into lines, from which headings, captions and references are recognised.
import { memoize } from "#base/maps";
import { sum } from "#base/numbers";
import { attachAccents } from "./accents";
import { normalizeGlyphs, type TextPiece } from "./text-piece";

export interface PaperLine {
  /** 1-based. */
  readonly page: number;
  readonly text: string;
  readonly top: number;
  readonly left: number;
  readonly right: number;
  readonly height: number;
  /** The font of the first piece. */
  readonly font: string;
  /** Set if the font changes within a numbered line: the text before the change, and the font after it. */
  readonly opening?: { readonly text: string; readonly nextFont: string };
  /** Indexes of the line's first and last piece on its page. */
  readonly pieces: readonly [first: number, last: number];
  /** Set for a page number, a running header or a footer. */
  readonly isInMargin?: boolean;
  /** Set in a saved article, which never hyphenates a word. */
  readonly isInArticle?: boolean;
  /** In a saved article, the depth of the heading that holds this line. */
  readonly heading?: number;
  /** In a chapter, the entry of the book's outline that starts at this line. */
  readonly bookHeading?: { readonly title: string; readonly depth: number; readonly number?: string };
  /** Set on a page that the chapter shares, for a line of its neighbour. */
  readonly isOutsideChapter?: boolean;
}

export type TextStyle = Pick<PaperLine, "font" | "height">;

/** Returns a page's lines in content order. Rotated text is omitted, unless most of the page is rotated. */
export function groupIntoLines(pieces: readonly TextPiece[], page: number): readonly PaperLine[] {
  const isSideways = pieces.filter(({ rotated }) => rotated === true).length * 2 > pieces.length;
  const lines: PaperLine[] = [];
  let start = 0;
  let previous: TextPiece | undefined;
  const endLine = (end: number): void => {
    const linePieces = pieces.slice(start, end).filter(({ rotated }) => isSideways || rotated !== true);
    const visible = linePieces.filter(({ text }) => text.trim() !== "");
    const text = textOfPieces(linePieces);
    const [first] = visible;
    if (first && text !== "") {
      // A footnote mark or a symbol from a bitmap font may report any size.
      const main = visible.reduce((one, other) => (other.text.length > one.text.length ? other : one));
      const worded = visible.filter(
        (piece) => /[\p{L}\p{N}]/u.test(piece.text) && (main.text.length < 12 || piece.height < 2 * main.height),
      );
      const height = (worded.length > 0 ? worded : visible).reduce((max, piece) => Math.max(max, piece.height), 0);
      const right = visible.reduce((max, { x, width }) => Math.max(max, x + width), first.x);
      const { font, x: left, y } = first;
      // Only a numbered line can be a run-in heading.
      const next = /^\d/.test(text) ? afterTitle(visible, text) : undefined;
      const opening = next && {
        text: textOfPieces(linePieces.slice(0, linePieces.indexOf(next))),
        nextFont: next.font,
      };
      const line = { page, text, height, font, top: y + height, left, right, pieces: [start, end - 1] as const };
      lines.push({ ...line, ...(opening && { opening }), ...(first.heading && { heading: first.heading }) });
    }
    start = end;
    previous = undefined;
  };
  pieces.forEach((piece, index) => {
    if (previous && startsLine(previous, piece)) endLine(index);
    if (piece.text.trim() !== "") previous = piece;
    if (piece.endsLine) endLine(index + 1);
  });
  endLine(pieces.length);
  return lines;
}

/** Returns the first piece in another font. A subsection's number may have a font of its own, which does not count. */
function afterTitle(pieces: readonly TextPiece[], line: string): TextPiece | undefined {
  const start = /^\d+\.\d/.test(line) ? pieces.findIndex(({ text }) => /\p{L}/u.test(text)) : 0;
  return pieces.find(({ font }, at) => at > start && font !== pieces[start]?.font);
}

const textOfPieces = (pieces: readonly TextPiece[]): string =>
  attachAccents(normalizeGlyphs(pieces.map(({ text }) => text).join("")))
    .replaceAll(/\s+/g, " ")
    .trim();

/** pdf.js reports no line break where a drawing ends, so its last label runs into the next line or the caption. */
function startsLine(previous: TextPiece, { text, x, y, height, rotated }: TextPiece): boolean {
  if (text.trim() === "" || rotated === true || previous.rotated === true) return false;
  const gap = x - previous.x - previous.width;
  const rise = Math.abs(y - previous.y);
  if (rise > 1.2 * Math.max(height, previous.height)) return true;
  if (rise > 0.6 * height && gap > 4 * height) return true;
  return (
    /^\s*(?:Fig\.|Figure|Table|Algorithm \d|Listing \d)/i.test(text) &&
    (gap > 1.5 * height || gap < -height || rise > 0.6 * height)
  );
}

/** Returns the font and size in which most characters of these lines are set. */
export const dominantTextStyle = memoize((lines: readonly PaperLine[]): TextStyle => {
  const styles = new Map<string, TextStyle & { characters: number }>();
  for (const { font, height, text } of lines) {
    const key = `${font} ${Math.round(10 * height)}`;
    const style = styles.get(key) ?? { font, height, characters: 0 };
    style.characters += text.length;
    styles.set(key, style);
  }
  // OCR spreads the running text over many sizes, each of which may have fewer characters than the small print.
  const bySize = [...styles.values()].toSorted((one, other) => one.height - other.height);
  let rest = sum(bySize.map(({ characters }) => characters)) / 2;
  const median = bySize.find(({ characters }) => (rest -= characters) <= 0)?.height ?? 0;
  return [...styles.values()]
    .filter(({ height }) => height >= 0.85 * median)
    .reduce((one, other) => (other.characters > one.characters ? other : one), {
      font: "",
      height: 0,
      characters: 0,
    });
});

export const linesByPage = (lines: readonly PaperLine[]): ReadonlyMap<number, readonly PaperLine[]> =>
  Map.groupBy(lines, ({ page }) => page);

/** Whether `line` is set directly below `previous`, at normal line spacing and in the same column. */
export function isNextLine(previous: PaperLine | undefined, line: PaperLine): boolean {
  if (previous?.page !== line.page) return false;
  const spacing = previous.top - previous.height - (line.top - line.height);
  return (
    spacing > 0 &&
    spacing < 1.45 * Math.max(line.height, previous.height) &&
    line.left < previous.right &&
    line.right > previous.left
  );
}

/** Whether a line of a saved article ends within a word, as in "zero-copy" but not in "pre- and post-". */
export const continuesWord = (text: string, next: string): boolean =>
  (/\S[-\u2010–—]$/.test(text.slice(-2)) && !/^(?:and|or)(?!\S)/.test(next)) || /^—\S/.test(next);

/** Joins lines into running text, rejoining words that were hyphenated at a line break. */
export function joinLines(lines: readonly Pick<PaperLine, "text" | "isInArticle">[]): string {
  const texts = lines.map(({ text }) => text.trim());
  if (lines[0]?.isInArticle)
    return texts.map((text, at) => (at === 0 || continuesWord(texts[at - 1] ?? "", text) ? text : ` ${text}`)).join("");
  return texts
    .join("\n")
    .replaceAll(/(\p{L})[-\u00ad\u2010]\n(?=\p{Ll})/gu, "$1")
    .replaceAll("\n", " ");
}
