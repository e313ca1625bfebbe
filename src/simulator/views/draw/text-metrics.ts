// Measures and wraps text without the DOM. Layouts need exact widths, so drawings use the faces whose metrics are the
// same on every system: Helvetica, Times and Courier, or their clones.
//
// A page replaces Helvetica with its bundled sans-serif font, which is almost never wider.
import { sum } from "#base/numbers";
import { plainText, type RichText, type Span, spansOf } from "./rich-text";

export const fontFamilies = {
  sans: "Helvetica, Arial, Liberation Sans, sans-serif",
  serif: "Times New Roman, Times, Liberation Serif, serif",
  mono: "Menlo, Liberation Mono, Courier New, monospace",
} as const;

type Face = keyof typeof fontFamilies;

export interface Font {
  /** In pixels. Defaults to 13. */
  readonly size?: number | undefined;
  readonly bold?: boolean | undefined;
  readonly face?: Face | undefined;
}

export const defaultFontSize = 13;

/** Printable ASCII, then common typographic characters. */
const measured = `${String.fromCharCode(...Array.from({ length: 95 }, (_, at) => 32 + at))}‘’“”…–—−×±·→µ°`;

/** The advance of each measured character in hundredths of an em, regular and bold. */
const advances = {
  sans: [
    [
      28, 28, 35, 56, 56, 89, 67, 19, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 28, 28,
      58, 58, 58, 56, 102, 67, 67, 72, 72, 67, 61, 78, 72, 28, 50, 67, 56, 83, 72, 78, 67, 78, 72, 67, 61, 72, 67, 94,
      67, 67, 61, 28, 28, 28, 47, 56, 33, 56, 56, 50, 56, 56, 28, 56, 56, 22, 22, 50, 22, 83, 56, 56, 56, 56, 33, 50,
      28, 56, 50, 72, 50, 50, 50, 33, 26, 33, 58, 22, 22, 33, 33, 100, 56, 100, 58, 58, 55, 28, 100, 58, 40,
    ],
    [
      28, 33, 47, 56, 56, 89, 72, 24, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 33, 33,
      58, 58, 58, 61, 98, 72, 72, 72, 72, 67, 61, 78, 72, 28, 56, 72, 61, 83, 72, 78, 67, 78, 72, 67, 61, 72, 67, 94,
      67, 67, 61, 33, 28, 33, 58, 56, 33, 56, 61, 56, 61, 56, 33, 61, 61, 28, 28, 56, 28, 89, 61, 61, 61, 61, 39, 56,
      33, 61, 56, 78, 56, 56, 50, 39, 28, 39, 58, 28, 28, 50, 50, 100, 56, 100, 58, 58, 55, 28, 100, 58, 40,
    ],
  ],
  serif: [
    [
      25, 33, 41, 50, 50, 83, 78, 18, 33, 33, 50, 56, 25, 33, 25, 28, 50, 50, 50, 50, 50, 50, 50, 50, 50, 50, 28, 28,
      56, 56, 56, 44, 92, 72, 67, 67, 72, 61, 56, 72, 72, 33, 39, 72, 61, 89, 72, 72, 56, 72, 67, 56, 61, 72, 72, 94,
      72, 72, 61, 33, 28, 33, 47, 50, 33, 44, 50, 44, 50, 44, 33, 50, 50, 28, 28, 50, 28, 78, 50, 50, 50, 50, 33, 39,
      28, 50, 50, 72, 50, 50, 44, 48, 20, 48, 54, 33, 33, 44, 44, 100, 50, 100, 56, 56, 55, 25, 100, 58, 40,
    ],
    [
      25, 33, 56, 50, 50, 100, 83, 28, 33, 33, 50, 57, 25, 33, 25, 28, 50, 50, 50, 50, 50, 50, 50, 50, 50, 50, 33, 33,
      57, 57, 57, 50, 93, 72, 67, 72, 72, 67, 61, 78, 78, 39, 50, 78, 67, 94, 72, 78, 61, 78, 72, 56, 67, 72, 72, 100,
      72, 72, 67, 33, 28, 33, 58, 50, 33, 50, 56, 44, 56, 44, 33, 50, 56, 28, 33, 56, 28, 83, 56, 50, 56, 56, 44, 39,
      33, 56, 50, 72, 50, 50, 44, 39, 22, 39, 52, 33, 33, 50, 50, 100, 50, 100, 57, 57, 55, 25, 100, 58, 40,
    ],
  ],
} as const;

/** An accented letter is as wide as its base letter. Other scripts are estimated. */
function advanceOf(character: string, face: Face, bold: boolean): number {
  const index = measured.indexOf(character);
  if (index >= 0) return face === "mono" ? 60.2 : (advances[face][bold ? 1 : 0][index] ?? 0);
  if (/\s/.test(character)) return advanceOf(" ", face, bold);
  if (/[\p{Mn}\p{Cf}]/u.test(character)) return 0;
  if (/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\u3000-\u30ff\uff00-\uffef]/u.test(character)) return 100;
  if (/\p{Extended_Pictographic}/u.test(character)) return 125;
  return /[\p{sc=Ethiopic}✓✗]/u.test(character) ? 80 : 64;
}

/** Returns a width in hundredths of an em. Layouts measure many labels, so ASCII takes a fast path. */
function totalAdvance(text: string, face: Face, bold: boolean): number {
  const table: readonly number[] = face === "mono" ? [] : advances[face][bold ? 1 : 0];
  let total = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    const advance = code < 127 ? table[code - 32] : undefined;
    if (advance === undefined) return sum([...text.normalize("NFD")].map((each) => advanceOf(each, face, bold)));
    total += advance;
  }
  return total;
}

/** Returns the width of one line of text, in pixels. */
export function measureText(
  text: RichText,
  { size = defaultFontSize, bold = false, face = "sans" }: Font = {},
): number {
  const hundredths =
    typeof text === "string"
      ? totalAdvance(text, face, bold)
      : sum(text.map((span) => totalAdvance(span.text, face, span.bold ?? bold)));
  return (hundredths * size) / 100;
}

/** Joins neighbouring pieces that were cut from the same span. */
function joinPieces(pieces: readonly Piece[]): readonly Span[] {
  const spans: Span[] = [];
  for (const [at, { span, text }] of pieces.entries()) {
    const start = pieces[at - 1]?.span === span ? (spans.pop()?.text ?? "") : "";
    spans.push({ ...span, text: start + text });
  }
  return spans;
}

interface Piece {
  readonly span: Span;
  readonly text: string;
}

/** Breaks text into lines at spaces, except in "4 ms" and "20 %". A word that is wider than `width` is not split. */
export function wrapText(text: RichText, width: number, font: Font = {}): readonly (readonly Span[])[] {
  const words: Piece[][] = [[]];
  for (const span of spansOf(text))
    for (const piece of span.text.split(/( (?!%|ms\b))/))
      if (piece === " ") words.push([{ span, text: piece }]);
      else if (piece !== "") words.at(-1)?.push({ span, text: piece });
  const widthOf = (pieces: readonly Piece[]): number =>
    sum(pieces.map((piece) => measureText([{ ...piece.span, text: piece.text }], font)));
  const lines: Piece[][] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last && widthOf(last) + widthOf(word) <= width) last.push(...word);
    else lines.push(word.filter((piece) => piece.text !== " "));
  }
  return lines.filter((pieces) => pieces.length > 0).map(joinPieces);
}

/** Like `wrapText`, for text without styles. */
export const wrapLines = (text: string, width: number, font?: Font): readonly string[] =>
  wrapText(text, width, font).map(plainText);

/** Shortens text to `width`, ending it with an ellipsis if anything was cut. */
export function truncateText(text: RichText, width: number, font: Font = {}): readonly Span[] {
  if (measureText(text, font) <= width) return spansOf(text);
  const kept: Span[] = [];
  let left = width - measureText("…", font);
  for (const span of spansOf(text)) {
    let start = "";
    for (const character of span.text) {
      left -= measureText([{ ...span, text: character }], font);
      if (left < 0) return [...kept, { ...span, text: `${start.trimEnd()}…` }];
      start += character;
    }
    kept.push(span);
  }
  return kept;
}
