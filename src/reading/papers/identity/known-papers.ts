// The papers that the built-in guides cover or discuss.
import { guidePapers } from "./guide-papers";
import type { KnownPaper } from "./known-paper";
import { aliases, unlistedPapers } from "./paper-aliases";

export const knownPapers: readonly KnownPaper[] = [
  ...guidePapers.map((paper): KnownPaper => {
    const { links = [], ...alias } = aliases[paper.id] ?? {};
    return { names: [], ...paper, ...alias, links: [...paper.links, ...links] };
  }),
  ...unlistedPapers.map((paper) => ({ ...paper, hasGuide: false })),
];

/** Returns the papers of the built-in guide named "SEASON/SESSION"; none if there is no such guide. */
export const papersOfGuide = (name: string): readonly KnownPaper[] =>
  knownPapers.filter(({ guide, hasGuide }) => hasGuide && `${guide.season}/${guide.session}` === name);

export const guideNames: readonly string[] = [
  ...new Set(guidePapers.map(({ guide }) => `${guide.season}/${guide.session}`)),
];
