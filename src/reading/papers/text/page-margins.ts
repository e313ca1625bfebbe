// Finds page numbers, running headers and footers, and manuscript line numbers. They are excluded from the text,
// because they would interrupt sentences that continue on the next page.
import { isArticleText, type TextPiece } from "./text-piece";

/** Returns the indexes of the text items in each page's margins. */
export function findMarginPieces(pages: readonly (readonly TextPiece[])[]): readonly ReadonlySet<number>[] {
  // A saved article has nothing in its margins, and its code often repeats.
  if (isArticleText(pages)) return pages.map(() => new Set());
  const numbers = pageNumbers(pages);
  const running = runningLines(pages);
  return pages.map((pieces, index) => {
    const number = numbers[index];
    return new Set([...(number === undefined ? [] : [number]), ...(running[index] ?? []), ...lineNumbers(pieces)]);
  });
}

const hasText = ({ text }: TextPiece): boolean => text.trim() !== "";

/**
 * Returns the text item that holds each page's number: its first or last item, if that number is consecutive across
 * pages. Any other number there may be the last cell of a table.
 */
function pageNumbers(pages: readonly (readonly TextPiece[])[]): readonly (number | undefined)[] {
  const found = pages.map((pieces, index) =>
    [pieces.findIndex(hasText), pieces.findLastIndex(hasText)]
      .filter((piece) => /^\s*\d{1,4}\s*$/.test(pieces[piece]?.text ?? ""))
      .map((piece) => ({ piece, before: Number(pieces[piece]?.text) - index })),
  );
  const counts = new Map<number, number>();
  for (const { before } of found.flat()) counts.set(before, (counts.get(before) ?? 0) + 1);
  const [begins] = [...counts].toSorted(([, one], [, other]) => other - one)[0] ?? [];
  return found.map((numbers) => numbers.findLast(({ before }) => before === begins)?.piece);
}

interface Line {
  readonly pieces: readonly number[];
  readonly text: string;
  readonly y: number;
  readonly height: number;
}

function linesOf(pieces: readonly TextPiece[]): readonly Line[] {
  const lines: Line[] = [];
  let line: number[] = [];
  pieces.forEach((piece, index) => {
    line.push(index);
    if (!piece.endsLine && index < pieces.length - 1) return;
    const text = line.map((each) => pieces[each]?.text ?? "").join("");
    const first = line.find((each) => hasText(pieces[each] ?? piece));
    if (first !== undefined) {
      const { y, height } = pieces[first] ?? piece;
      lines.push({ pieces: line, text, y, height });
    }
    line = [];
  });
  return lines;
}

/** The minimum number of letters in a running header or footer. Shorter lines may repeat at page edges by chance. */
const runningLettersMin = 6;

/** Finds top and bottom lines that recur at the same height on another page, ignoring their numbers. */
function runningLines(pages: readonly (readonly TextPiece[])[]): readonly (readonly number[])[] {
  // Odd and even pages may have the same words in a different order.
  const wordsOf = ({ text }: Line): string => (text.toLowerCase().match(/\p{L}+/gu) ?? []).toSorted().join(" ");
  const keyOf = (line: Line): string => `${Math.round(line.y / 4)} ${wordsOf(line)}`;
  // Slide titles repeat too, but they are large and part of the content.
  const heightMax = 1.1 * commonHeight(pages.flat());
  const edges = pages.map((pieces) => {
    const lines = linesOf(pieces).toSorted((one, other) => other.y - one.y);
    return [...new Set([...lines.slice(0, 2), ...lines.slice(-2)])].filter(
      (line) => wordsOf(line).length >= runningLettersMin && line.height <= heightMax,
    );
  });
  const counts = new Map<string, number>();
  for (const key of edges.flatMap((lines) => [...new Set(lines.map(keyOf))]))
    counts.set(key, (counts.get(key) ?? 0) + 1);
  return edges.map((lines) =>
    lines.filter((line) => (counts.get(keyOf(line)) ?? 0) >= 2).flatMap(({ pieces }) => pieces),
  );
}

/** Returns the height of most characters. */
function commonHeight(pieces: readonly TextPiece[]): number {
  const charactersByHeight = new Map<number, number>();
  for (const { height, text } of pieces)
    charactersByHeight.set(height, (charactersByHeight.get(height) ?? 0) + text.length);
  return [...charactersByHeight].reduce((one, other) => (other[1] > one[1] ? other : one), [0, 0])[0];
}

/** The minimum number of consecutively numbered lines that indicates a manuscript's line numbers rather than a list. */
const numberedMin = 4;

/** Finds line numbers: consecutive, vertically aligned numbers at the start of successive lines. */
function lineNumbers(pieces: readonly TextPiece[]): readonly number[] {
  const found: number[] = [];
  let run: { readonly piece: number; readonly number: number; readonly x: number }[] = [];
  const end = (): void => {
    if (run.length >= numberedMin) found.push(...run.map(({ piece }) => piece));
    run = [];
  };
  for (const line of linesOf(pieces)) {
    const piece = line.pieces.find((each) => (pieces[each]?.text ?? "").trim() !== "") ?? -1;
    const { text = "", x = 0 } = pieces[piece] ?? {};
    const isAlone = line.pieces.at(-1) === piece;
    if (!/^\s*\d{1,4}\s*$/.test(text) || isAlone) {
      end();
      continue;
    }
    const before = run.at(-1);
    if (before && (Number(text) !== before.number + 1 || Math.abs(x - before.x) > 12)) end();
    run.push({ piece, number: Number(text), x });
  }
  end();
  return found;
}
