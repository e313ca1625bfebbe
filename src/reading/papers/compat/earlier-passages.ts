// Earlier versions took a footnote's first lines for running text if they lay close under it. A quotation that they
// stored across such a column break holds those lines, but not the rest of the footnotes.
import { memoize } from "#base/maps";
import { PassageFinder } from "../quotations/passages";

export const earlierPassages = memoize(({ paper }: PassageFinder) => new PassageFinder(paper, []));
