// Checks that each remark has one place in the paper: in its own section, in order, and clear of its neighbours.
import { joinList } from "#base/text";
import { anchorPlan, isInRange } from "../papers/plans/plan-anchors";
import { readSteps } from "../path/steps";
import { type LocatedRemark, locateRemarks, occurrencesOf } from "../remarks/locate-remarks";
import type { ParsedRemarks } from "../remarks/parse-remarks";
import { joinedFragments, openingWords, type Remark } from "../remarks/remark";
import { type Problem, Problems } from "../model/problem";
import type { Reading } from "../model/session";
import type { SourcePaper } from "./source-paper";

export function anchorProblems(parsed: ParsedRemarks, reading: Reading, paper: SourcePaper): readonly Problem[] {
  const problems = new Problems();
  const rangeOf = ({ id }: Remark) => ({ line: parsed.lines.get(id)?.quotation ?? 0 });
  const located = new Map(locateRemarks(parsed, paper.passages).map((each) => [each.remark, each]));
  const isInStep = stepTest(reading, paper);
  let previous: LocatedRemark | undefined;
  for (const remark of parsed.remarks) {
    const place = located.get(remark);
    for (const message of place ? missingFragments(place, paper) : [whyUnplaced(remark, paper)])
      problems.error(rangeOf(remark), message);
    // A figure or a footnote may be printed far from the text that it belongs to.
    if (!place || paper.passages.bodyText[place.span.start] === " ") continue;
    if (!isInStep(place)) {
      const where = paper.sectionAt(place.span.start)?.name ?? `p. ${paper.pageAt(place.span.start)}`;
      problems.error(rangeOf(remark), `This passage is in ${where}, outside the step that its heading names.`);
    }
    // A drafted run may share its passage with one of the commentary's remarks.
    if (
      previous &&
      place.span.start < previous.span.end &&
      previous.remark.simulation?.lab === remark.simulation?.lab
    ) {
      const relation = place.span.end <= previous.span.start ? "comes before" : "overlaps";
      const other = rangeOf(previous.remark).line + 1;
      problems.warn(rangeOf(remark), `In the paper, this passage ${relation} the one on line ${other}.`);
    }
    previous = place;
  }
  return problems.all();
}

/** Accepts any place for a step that this PDF lacks. The first step also has whatever precedes it. */
function stepTest(reading: Reading, { lines }: SourcePaper): (place: LocatedRemark) => boolean {
  const ranges = anchorPlan(reading.plan ?? [], lines);
  const steps = readSteps(reading);
  return ({ remark, firstLine }) => {
    const at = steps.findIndex(({ id }) => id === remark.step);
    const range = ranges[at];
    return !range || isInRange(firstLine, at === 0 ? { ...range, start: 0 } : range);
  };
}

const absent = (words: string): string =>
  `“${words}” is not in the paper. Copy a few plain words from its text, without a formula or a footnote's mark.`;

function whyUnplaced({ fragments }: Remark, paper: SourcePaper): string {
  const words = openingWords(fragments);
  const found = occurrencesOf(joinedFragments(fragments)[0] ?? [], paper.passages);
  if (found.length < 2) return absent(words);
  const pages = [...new Set(found.map(({ start }) => `p. ${paper.pageAt(start)}`))];
  return `“${words}” occurs ${found.length} times (${joinList(pages.slice(0, 4))}), so the remark has no place. Quote more words.`;
}

function missingFragments({ remark, fragments }: LocatedRemark, paper: SourcePaper): readonly string[] {
  return joinedFragments(remark.fragments)
    .filter(([first]) => first && !fragments[remark.fragments.indexOf(first)])
    .map((joined) =>
      occurrencesOf(joined, paper.passages).length === 0
        ? absent(openingWords(joined))
        : `“${openingWords(joined)}” is in the paper, but not within a page after the words before it.`,
    );
}
