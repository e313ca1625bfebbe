// Finds, among a paper's references, the papers that have a guide.
import { lettersAndDigits } from "#base/text";
import type { Reading } from "../../model/session";
import { citesPaper } from "./cited-entry";
import type { CitedWork } from "../plans/first-look";

type GuidedPaper = Pick<Reading, "title" | "authors">;

/** Returns the guided paper that each reference cites, if any, in the order of the references. */
export function guidesByReference<Guided extends GuidedPaper>(
  references: readonly CitedWork[],
  guided: readonly Guided[],
): ReadonlyMap<CitedWork, Guided> {
  const citedBy = citedAmong(guided);
  return new Map(
    references.flatMap((work) =>
      citedBy(work.text)
        .slice(0, 1)
        .map((paper) => [work, paper] as const),
    ),
  );
}

/** Returns a function that finds those of the papers that a bibliography entry cites. */
export function citedAmong<Paper extends GuidedPaper>(papers: readonly Paper[]): (entry: string) => readonly Paper[] {
  const starts = papers.map(({ title }) => lettersAndDigits(title).slice(0, 12));
  return (entry) => {
    const letters = lettersAndDigits(entry);
    return papers.filter((each, at) => letters.includes(starts[at] ?? "") && citesPaper(entry, each));
  };
}
