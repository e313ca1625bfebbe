// Finds where each letter of a text piece is printed. A PDF's text gives only the width of the whole piece.
import { sum } from "#base/numbers";
import type { TextPiece } from "./text-piece";

/** The width of each of a font's glyphs in ems, by the text that it stands for. */
export type GlyphWidths = ReadonlyMap<string, number>;

const usualSpace = 0.25;
/** Narrower or wider spaces than these mean that the letters are scaled, as in a scan's hidden text. */
const spaceRange = [0.1, 0.8] as const;

/** Returns the share of a piece's width that lies before an offset; undefined if a glyph's width is unknown. */
export function shareBefore(
  { text, width, height }: Pick<TextPiece, "text" | "width" | "height">,
  offset: number,
  widths: GlyphWidths,
): number | undefined {
  const lettersIn = (part: string): number =>
    sum([...part].map((letter) => (letter === " " ? 0 : (widths.get(letter) ?? Number.NaN))));
  const spacesIn = (part: string): number => part.split(" ").length - 1;
  // Justification stretches only the spaces.
  const stretched = (width / height - lettersIn(text)) / spacesIn(text);
  const space = stretched > spaceRange[0] && stretched < spaceRange[1] ? stretched : usualSpace;
  const widthOf = (part: string): number => lettersIn(part) + space * spacesIn(part);
  const share = widthOf(text.slice(0, offset)) / widthOf(text);
  return Number.isFinite(share) ? share : undefined;
}
