// Finds each remark's passage in the reader's copy of a paper. It never guesses: a remark whose opening words are
// absent or ambiguous stays unplaced.
import { memoize } from "#base/maps";
import { sum } from "#base/numbers";
import type { TextSpan } from "../anchors/searchable-text";
import type { PaperText } from "../papers/text/paper-text";
import type { PassageFinder } from "../papers/quotations/passages";
import { FragmentFinder, type FragmentMatch } from "./fragment-finder";
import { type Fragment, joinedFragments, type Remark, type Remarks } from "./remark";

/** Offsets are into `paper.text`, and lines are indexes in `paper.lines`. */
export interface LocatedFragment {
  /** It may run around a figure or a footnote, which `PassageFinder.parts` omits. */
  readonly span: TextSpan;
  /** The line on which the fragment starts. */
  readonly line: number;
}

export interface LocatedRemark {
  readonly remark: Remark;
  /** From the first fragment to the last one that was found. */
  readonly span: TextSpan;
  readonly firstLine: number;
  /** Inclusive. */
  readonly lastLine: number;
  /** One for each of the remark's fragments; undefined if this copy lacks it. */
  readonly fragments: readonly (LocatedFragment | undefined)[];
}

/** The most characters of running text between one fragment and the next, which is about a page. */
const reach = 5000;

const finderOf = memoize((passages: PassageFinder) => new FragmentFinder(passages));

/** Returns every occurrence of fragments that no ellipsis separates, in the paper's order. */
export const occurrencesOf = (joined: readonly Fragment[], passages: PassageFinder): readonly FragmentMatch[] =>
  finderOf(passages).find(joined.map(({ words }) => words));

/** Returns the remarks that can be placed, in the paper's order. */
export const locateRemarks = (
  { remarks }: Pick<Remarks, "remarks">,
  passages: PassageFinder,
): readonly LocatedRemark[] =>
  remarks
    .flatMap((remark) => {
      const passage = locatePassage(remark.fragments, passages);
      return passage ? { remark, ...passage } : [];
    })
    .toSorted((one, other) => one.span.start - other.span.start);

export function locatePassage(
  fragments: readonly Fragment[],
  passages: PassageFinder,
): Omit<LocatedRemark, "remark"> | undefined {
  const { paper } = passages;
  const [opening = [], ...later] = joinedFragments(fragments);
  const [first, rival] = occurrencesOf(opening, passages);
  if (!first || rival) return undefined;
  const spans: (TextSpan | undefined)[] = [...first.parts];
  let last = first;
  for (const joined of later) {
    const next = nextMatch(occurrencesOf(joined, passages), last, first.isInBody, passages);
    spans.push(...joined.map((_, at) => next?.parts[at]));
    last = next ?? last;
  }
  const firstLine = lineAt(paper, first.start);
  if (firstLine < 0) return undefined;
  return {
    span: { start: first.start, end: last.end },
    firstLine,
    lastLine: Math.max(lineAt(paper, last.end - 1), firstLine),
    fragments: spans.map((span) => span && { span, line: Math.max(lineAt(paper, span.start), firstLine) }),
  };
}

/** A figure or a footnote that interrupts a passage may well use the same words, so the running text comes first. */
function nextMatch(
  matches: readonly FragmentMatch[],
  previous: TextSpan,
  isInBody: boolean,
  passages: PassageFinder,
): FragmentMatch | undefined {
  const distanceTo = ({ start: end }: TextSpan): number =>
    sum(passages.parts({ start: previous.end - 1, end: end + 1 }).map((part) => part.end - part.start));
  const near = matches.filter((match) => match.start >= previous.end && distanceTo(match) <= reach);
  return near.find((match) => !isInBody || match.isInBody) ?? near[0];
}

/** Returns the index in `paper.lines` of the line that has an offset, or -1. */
export function lineAt(paper: PaperText, offset: number): number {
  const at = paper.characterAt(offset);
  return paper.lines.findIndex(
    ({ page, pieces }) => page === at?.page && pieces[0] <= at.piece && at.piece <= pieces[1],
  );
}
