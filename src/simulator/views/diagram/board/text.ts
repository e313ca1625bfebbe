// Fits text into the room that the layout has given it.
import type { Point } from "../../draw/geometry";
import { plainText } from "../../draw/rich-text";
import { type Font, measureText, truncateText } from "../../draw/text-metrics";
import { type Shape, text, type TextShape } from "../shapes";
import { LEGIBLE_SIZE } from "./metrics";

interface TextStyle extends Partial<Pick<TextShape, "ink" | "bold" | "align" | "tint" | "opacity">> {
  readonly size: number;
}

interface FittedText {
  readonly lines: readonly string[];
  readonly size: number;
  readonly width: number;
  readonly height: number;
  /** False if the text had to be cut short. */
  readonly isWhole: boolean;
}

const LINE_HEIGHT = 1.22;

/** Splits text where a line may break. “2 votes, 3 needed” is easier to read if it breaks only at its comma. */
function unbrokenPieces(words: string, font: Font, width: number, maxLines: number): readonly string[] {
  if (!words.includes(" ")) return [words];
  const clauses = words.split(/(?<=[,:]) /);
  const widths = clauses.map((clause) => measureText(clause, font));
  const isBalanced = Math.min(...widths) * 3 >= Math.max(...widths);
  return clauses.length <= maxLines && isBalanced && Math.max(...widths) <= width ? clauses : words.split(" ");
}

/** Wraps the text, then shrinks it while it stays legible, and cuts it short only as a last resort. */
function fitText(words: string, style: TextStyle, width: number, maxLines = 1): FittedText {
  const { bold } = style;
  const size = Math.max(style.size, LEGIBLE_SIZE);
  if (words === "" && width >= 0) return { lines: [], size, width: 0, height: 0, isWhole: true };
  const lines: string[] = [];
  for (const word of unbrokenPieces(words, { size, bold }, width, maxLines).filter(Boolean)) {
    const longer = `${lines.at(-1)} ${word}`;
    const joins = lines.length === maxLines || (lines.length > 0 && measureText(longer, { size, bold }) <= width);
    if (joins) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  const widest = Math.max(0, ...lines.map((line) => measureText(line, { size, bold })));
  if (widest > width && size > LEGIBLE_SIZE)
    return fitText(words, { size: Math.max(size - 1, LEGIBLE_SIZE), bold }, width, maxLines);
  const shorten = (line: string): string => {
    const kept = plainText(truncateText(line, width, { size, bold }));
    return kept === "…" && line !== kept ? "" : kept;
  };
  const height = lines.length * size * LINE_HEIGHT;
  return {
    lines: widest <= width ? lines : lines.map(shorten),
    size,
    width: Math.min(widest, width),
    height,
    isWhole: widest <= width,
  };
}

export type Paragraph = readonly [fitted: FittedText, style: TextStyle];

export const paragraph = (words: string | undefined, style: TextStyle, width: number, maxLines = 1): Paragraph => [
  fitText(words ?? "", style, width, maxLines),
  style,
];

export const heightOf = (paragraphs: readonly Paragraph[]): number =>
  paragraphs.reduce((total, [{ height }]) => total + height, 0);

export const widestOf = (paragraphs: readonly Paragraph[]): number =>
  Math.max(0, ...paragraphs.map(([{ width }]) => width));

/** The words of a dimmed mark fade only this far, so that they stay legible. */
const OPACITY_MIN = 0.8;

/** Stacks the paragraphs, centred vertically on `at`. */
export function textBlock(key: string, at: Point, paragraphs: readonly Paragraph[]): readonly Shape[] {
  let y = at.y - heightOf(paragraphs) / 2;
  return paragraphs.flatMap(([{ lines, size }, style], index) =>
    lines.map((line, row) => {
      const opacity = style.opacity && Math.max(style.opacity, OPACITY_MIN);
      y += size * LINE_HEIGHT;
      return text(`${key} ${index}.${row}`, { x: at.x, y: y - (size * LINE_HEIGHT) / 2 }, line, {
        ...style,
        size,
        opacity,
      });
    }),
  );
}
