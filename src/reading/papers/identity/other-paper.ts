// Recognises a PDF that is a different paper from the reading to which it is attached, and names it.
import { lacksTitle } from "./lacks-title";
import type { PaperText } from "../text/paper-text";
import { guessNote, resolvePaper } from "./resolve-paper";
import { areUnrelatedTitles } from "./unrelated-titles";

export interface OtherPaper {
  /** Empty if the PDF's title could not be read. */
  readonly title: string;
}

/**
 * `found` is the title on the PDF's first page. A paper may mention the wanted title, as a successor often does, so a
 * known paper with an unrelated title also counts.
 */
export function otherPaperIn(text: Pick<PaperText, "lines">, found: string, wanted: string): OtherPaper | undefined {
  const { known } = resolvePaper({ title: found, note: guessNote });
  const { known: expected } = resolvePaper({ title: wanted });
  if (known && known === expected) return undefined;
  const isOther = (known && expected && areUnrelatedTitles(known.title, expected.title)) || lacksTitle(text, wanted);
  return isOther ? { title: known?.title ?? found } : undefined;
}
