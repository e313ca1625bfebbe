// Filters the library's shelves, and filters and sorts My papers.
import { matchesWords } from "#base/text";
import type { OwnPaper, Shelf } from "#programs/wire/library";
import type { View } from "./state";

/** Leaves out the shelves on which nothing matches. */
export function filterShelves(shelves: readonly Shelf[], query: string): readonly Shelf[] {
  return shelves
    .map((shelf) => ({
      ...shelf,
      cards: shelf.cards.filter(({ title, detail, keywords }) =>
        matchesWords(query, [shelf.title, title, detail, keywords]),
      ),
    }))
    .filter(({ cards }) => cards.length > 0);
}

const collator = new Intl.Collator(undefined, { numeric: true });
const surnameOf = ({ authors: [first] }: OwnPaper): string | undefined => first?.replace(/,.*/, "").split(" ").at(-1);

/** Numbers are negated, so that the newest or most annotated paper comes first. Undefined sorts last. */
const sortKeys: Readonly<Record<View["order"], (paper: OwnPaper, index: number) => string | number | undefined>> = {
  recent: (_, index) => index,
  title: ({ title }) => title,
  author: surnameOf,
  year: ({ year }) => year && -year,
  notes: ({ noteCount }) => -noteCount,
};

export function selectPapers(papers: readonly OwnPaper[], view: View): readonly OwnPaper[] {
  const sign = view.isReversed ? -1 : 1;
  return papers
    .filter(
      ({ title, authors, year, venue, tags, status }) =>
        (view.status === "any" || view.status === status) &&
        view.tags.every((wanted) => tags.some((tag) => tag.toLowerCase() === wanted)) &&
        matchesWords(view.query, [title, ...authors, year, venue, ...tags]),
    )
    .map((paper, index) => ({ paper, key: sortKeys[view.order](paper, index) }))
    .toSorted(({ key: one }, { key: other }) => {
      if (one === undefined || other === undefined) return Number(one === undefined) - Number(other === undefined);
      return sign * (typeof one === "number" ? one - Number(other) : collator.compare(one, String(other)));
    })
    .map(({ paper }) => paper);
}

/** Counts the papers with each tag, the commonest first. The tags are in lower case. */
export function countTags(papers: readonly OwnPaper[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const tag of papers.flatMap(({ tags }) => tags.map((each) => each.toLowerCase())))
    counts.set(tag, (counts.get(tag) ?? 0) + 1);
  return new Map([...counts].toSorted(([one, m], [other, n]) => n - m || collator.compare(one, other)));
}
