// Text pieces as pdf.js would extract them, for layouts that need no PDF.
import type { TextPiece } from "#reading/papers/text/text-piece";

export const piece = (text: string, x: number, y: number, height = 10, endsLine = true): TextPiece => ({
  text,
  x,
  y,
  height,
  endsLine,
  width: 0.42 * height * text.length,
  font: `size ${height}`,
});
export const rows = (y: number, texts: readonly string[], height = 10, x = 54): TextPiece[] =>
  texts.map((text, row) => piece(text, x, y - 1.2 * height * row, height));
export const sentence = "The keeper lights the lamp at dusk and writes down the hour.";
export const prose = (y: number, x = 54): TextPiece[] => rows(y, Array<string>(10).fill(sentence), 10, x);
