// Finds the blocks of code in a saved article, which have no captions to find them by.
import { memoize } from "#base/maps";
import type { PaperLine } from "../papers/text/lines";
import type { PaperText } from "../papers/text/paper-text";
import { isInRange, type LineRange } from "../papers/plans/plan-anchors";

/** A shorter block is a command or a fragment, which leaves little to discuss. */
const linesMin = 4;
const listingsMax = 8;

const findCodeBlocks = memoize((paper: PaperText): readonly LineRange[] => {
  const isCode = ({ page, pieces: [first, last] }: PaperLine): boolean =>
    Array.from({ length: last - first + 1 }, (_, at) => paper.pieceOf({ page, piece: first + at })).some(
      (piece) => piece?.codeGap !== undefined,
    );
  const code = [...paper.lines.map(isCode), false];
  return code.flatMap((isIn, start) => (isIn && !code[start - 1] ? { start, end: code.indexOf(false, start) } : []));
});

/** Returns the lines of the listing that holds the line with this index, if there is one. */
export function listingAround(paper: PaperText, line: number): readonly PaperLine[] | undefined {
  const block = findCodeBlocks(paper).find((each) => isInRange(line, each));
  return block && paper.lines.slice(block.start, block.end);
}

/** Returns the longest listings, in the article's order. */
export const findListings = (paper: PaperText): readonly LineRange[] =>
  findCodeBlocks(paper)
    .filter(({ start, end }) => end - start >= linesMin)
    .toSorted((one, other) => other.end - other.start - (one.end - one.start))
    .slice(0, listingsMax)
    .toSorted((one, other) => one.start - other.start);
