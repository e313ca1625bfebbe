// Finds the listings of a saved article that are hard to read on its pages.
import type { TextSpan } from "../anchors/searchable-text";
import type { PaperLine } from "../papers/text/lines";
import type { PaperText } from "../papers/text/paper-text";
import type { TextPiece } from "../papers/text/text-piece";
import { articlePage } from "../papers/layout/article-page";

export interface Listing {
  readonly firstLine: PaperLine;
  readonly span: TextSpan;
  /** Undefined if the copy does not state it. */
  readonly language: string | undefined;
}

/** Returns the listings that have a wrapped line or small type. */
export function crampedListings(paper: PaperText): readonly Listing[] {
  const listings: (Listing & { span: TextSpan; isCramped: boolean })[] = [];
  let open: (typeof listings)[number] | undefined;
  for (const line of paper.lines.filter(({ isInArticle }) => isInArticle)) {
    const { page, pieces, height } = line;
    const { codeGap, language } = firstWordOf(line, paper) ?? {};
    if (codeGap === undefined || language !== undefined) open = undefined;
    if (codeGap === undefined) continue;
    const end = paper.offsetOf({ page, piece: pieces[1], offset: Infinity });
    if (open) {
      open.span = { ...open.span, end };
      open.isCramped ||= !codeGap.includes("\n");
    } else {
      const span = { start: paper.offsetOf({ page, piece: pieces[0], offset: 0 }), end };
      open = { firstLine: line, span, language, isCramped: 2 * height < 0.9 * articlePage.codeSize };
      listings.push(open);
    }
  }
  return listings.filter(({ isCramped }) => isCramped);
}

const firstWordOf = ({ page, pieces: [first, last] }: PaperLine, paper: PaperText): TextPiece | undefined =>
  Array.from({ length: last - first + 1 }, (_, at) => paper.pieceOf({ page, piece: first + at })).find((piece) =>
    piece?.text.trim(),
  );
