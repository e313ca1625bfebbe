// Finds the line of a paper on which a quotation begins.
import { QuotationFinder } from "./quotations";
import type { PaperLine } from "../text/lines";
import type { PaperText } from "../text/paper-text";

/** Returns undefined if the words are missing or ambiguous. */
export function quotedLine(paper: PaperText, words: string): PaperLine | undefined {
  const [offset, ...others] = new QuotationFinder(paper.text).find(words);
  const position = offset === undefined || others.length > 0 ? undefined : paper.characterAt(offset);
  return (
    position &&
    paper.lines.find(
      ({ page, pieces: [first, last] }) => page === position.page && first <= position.piece && position.piece <= last,
    )
  );
}
