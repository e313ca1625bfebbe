// Follows a PDF's text operators (ISO 32000, section 9.4), to tell where each glyph is printed.
import { OPS, Util } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { GlyphPlace } from "#reading/papers/formulas/formulas";

export interface TextCursor {
  /** The matrix at the start of the line, and the distance from there in its units. */
  readonly line: readonly number[];
  readonly advance: number;
  readonly size: number;
  readonly leading: number;
  readonly rise: number;
  readonly stretch: number;
  readonly letterSpacing: number;
  readonly wordSpacing: number;
}

export const identityMatrix = [1, 0, 0, 1, 0, 0];

export const initialCursor: TextCursor = {
  line: identityMatrix,
  advance: 0,
  size: 0,
  leading: 0,
  rise: 0,
  stretch: 1,
  letterSpacing: 0,
  wordSpacing: 0,
};

/** Returns the cursor unchanged for an operation that does not position text. */
export function afterOperation(cursor: TextCursor, operation: number, operands: readonly unknown[] | null): TextCursor {
  const [first = 0, second = 0] = (operands ?? []) as readonly number[];
  const moved = (x: number, y: number): TextCursor => ({
    ...cursor,
    line: Util.transform(cursor.line, [1, 0, 0, 1, x, y]),
    advance: 0,
  });
  switch (operation) {
    case OPS.beginText:
      return { ...cursor, line: identityMatrix, advance: 0 };
    case OPS.setTextMatrix:
      return { ...cursor, line: Array.from(operands?.[0] as ArrayLike<number>), advance: 0 };
    case OPS.moveText:
      return moved(first, second);
    case OPS.setLeadingMoveText:
      return { ...moved(first, second), leading: -second };
    case OPS.nextLine:
      return moved(0, -cursor.leading);
    case OPS.setLeading:
      return { ...cursor, leading: first };
    case OPS.setFont:
      return { ...cursor, size: second };
    case OPS.setTextRise:
      return { ...cursor, rise: first };
    case OPS.setHScale:
      return { ...cursor, stretch: first / 100 };
    case OPS.setCharSpacing:
      return { ...cursor, letterSpacing: first };
    case OPS.setWordSpacing:
      return { ...cursor, wordSpacing: first };
    default:
      return cursor;
  }
}

/** Moves on by a width in ems, and by a spacing in the units of the line. */
export const advanced = (cursor: TextCursor, ems: number, spacing = 0): TextCursor => ({
  ...cursor,
  advance: cursor.advance + (ems * cursor.size + spacing) * cursor.stretch,
});

/** Returns the place of a glyph that is `ems` wide. `matrix` leads from user space to the page. */
export function placeAt(cursor: TextCursor, ems: number, matrix: readonly number[]): GlyphPlace {
  const { line, advance, rise, size, stretch } = cursor;
  const [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: readonly number[] = Util.transform(matrix, line);
  return {
    x: a * advance + c * rise + e,
    y: b * advance + d * rise + f,
    width: Math.abs(a * ems * size * stretch),
    size: Math.abs(d * size),
  };
}
