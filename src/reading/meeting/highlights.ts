// Chooses the few figures and sections of a paper that fit into a meeting. The choice is a guess from the paper's own
// cross-references, so the overview offers the remaining figures too.
import { firstLook, type PaperFigure } from "../papers/first-look";
import { isBibliographyTitle } from "../papers/headings";
import type { PaperText } from "../papers/paper-text";
import { findSections, isInRange, type Section } from "../papers/plan-anchors";
import { isEvaluation } from "../papers/suggested-plan";

interface Highlights {
  readonly figures: readonly PaperFigure[];
  readonly sections: readonly Section[];
}

const countMax = { guided: 3, unguided: 7 };
/** A section earns one figure for about every two pages. */
const linesPerFigure = 220;
/** The standard questions cover these sections. */
const framing = /^(abstract|acknowl|contents|introduction|background|motivation|related|conclu|summary|future)/i;

/** In square PDF units. A figure that fills a page matters even if the text seldom cites it. */
const areaPerMention = 50_000;
const weightOf = ({ mentions, drawing: { left, right, top, bottom } }: PaperFigure): number =>
  mentions.length + ((right - left) * (top - bottom)) / areaPerMention;

/** A guide has its own questions about the design, so it leaves room for a few figures only. */
export function highlightsOf(paper: PaperText, hasGuide: boolean): Highlights {
  const ranked = firstLook(paper).figures.toSorted(
    (one, other) => Number(one.isEvidence) - Number(other.isEvidence) || weightOf(other) - weightOf(one),
  );
  if (hasGuide) return { figures: ranked.slice(0, countMax.guided), sections: [] };
  const all = findSections(paper.lines);
  const end = all.find(({ title }) => isBibliographyTitle(title))?.start ?? Infinity;
  const parts = all
    .filter(({ heading, start }) => heading.depth === 1 && start < end)
    .toSorted((one, other) => other.end - other.start - (one.end - one.start));
  const homeOf = ({ mentions, line }: PaperFigure): number =>
    mentions.find((at) => Math.abs((paper.lines[at]?.page ?? 0) - line.page) <= 1) ?? paper.lines.indexOf(line);
  const chosen = parts.flatMap((part): readonly (PaperFigure | Section)[] => {
    const own = ranked.filter((figure) => isInRange(homeOf(figure), part));
    const share = isEvaluation(part, all) ? 1 : Math.ceil((part.end - part.start) / linesPerFigure);
    return own.length > 0 ? own.slice(0, share) : framing.test(part.title) || isEvaluation(part, all) ? [] : [part];
  });
  const kept = new Set([...new Set([...chosen, ...ranked])].slice(0, countMax.unguided));
  return { figures: ranked.filter((each) => kept.has(each)), sections: parts.filter((each) => kept.has(each)) };
}
