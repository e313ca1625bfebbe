// A numbered part of a paper's running text that other passages refer to: an equation, or a theorem or the like.
import { joinLines, type PaperLine } from "../text/lines";
import type { PaperText } from "../text/paper-text";
import type { PrintedArea } from "../formulas/printed-area";
import type { TextPiece } from "../text/text-piece";

export interface Excerpt {
  /** "equation", "lemma", "definition" and so on. */
  readonly of: string;
  /** As printed. */
  readonly number: string;
  /** "Equation 21", "Lemma 3.2". */
  readonly name: string;
  /** The line that holds the number, and its index. */
  readonly line: PaperLine;
  readonly index: number;
  /** There are several if it continues in another column. */
  readonly areas: readonly PrintedArea[];
  /** As extracted, for a screen reader. */
  readonly text: string;
}

export const isExcerpt = (item: object): item is Excerpt => "areas" in item;

/** Returns a line's visible pieces. */
export function piecesOfLine(paper: PaperText, { page, pieces: [first, last] }: PaperLine): readonly TextPiece[] {
  return Array.from({ length: last - first + 1 }, (_, at) => paper.pieceOf({ page, piece: first + at }) ?? [])
    .flat()
    .filter(({ text, rotated }) => /[^ ]/.test(text) && !rotated);
}

export const baselineOf = ({ top, height }: PaperLine): number => top - height;

/** Whether a line is in a later column than the one before it. The parts of a tall formula may rise by less. */
export const startsColumn = (previous: PaperLine, line: PaperLine): boolean =>
  line.page !== previous.page || line.top - previous.top > 6 * previous.height;

/** `omitted` is a piece that need not be shown. */
export function printOf(
  paper: PaperText,
  lines: readonly PaperLine[],
  omitted?: TextPiece,
): Pick<Excerpt, "areas" | "text"> {
  const areas: { readonly page: number; readonly pieces: TextPiece[] }[] = [];
  for (const [at, line] of lines.entries()) {
    const previous = lines[at - 1];
    if (!previous || startsColumn(previous, line)) areas.push({ page: line.page, pieces: [] });
    areas.at(-1)?.pieces.push(...piecesOfLine(paper, line).filter((piece) => piece !== omitted));
  }
  return { areas: areas.filter(({ pieces }) => pieces.length > 0), text: joinLines(lines) };
}
