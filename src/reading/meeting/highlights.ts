// Chooses the few figures and claims of a paper that fit into a meeting. Without a guide, the choice is a guess from
// the paper's own cross-references, so the overview offers the remaining figures too.
import { readBody } from "../papers/structure/body";
import { firstLook, type PaperFigure } from "../papers/plans/first-look";
import { isBibliographyTitle } from "../papers/structure/headings";
import type { PaperText } from "../papers/text/paper-text";
import { findSections, isInRange, type Section } from "../papers/plans/plan-anchors";
import { sentencesOf } from "../papers/text/prose";
import { isEvaluation } from "../papers/plans/suggested-plan";
import { isNextLine, joinLines } from "../papers/text/lines";

interface Highlights {
  readonly figures: readonly PaperFigure[];
  /** For a section without figures: the sentence in which the authors state a decision, a guarantee or a result. */
  readonly claims: readonly { readonly section: Section; readonly sentence: string }[];
}

const countMax = { design: 3, evidence: 1, unguided: 7 };
/** A section earns one figure for about every two pages. */
const linesPerFigure = 220;
/** The standard questions cover these sections. */
const framing = /^(abstract|acknowl|contents|introduction|background|motivation|related|conclu|summary|future)/i;
/** A histogram, a count of lines of code, or a section that characterises a workload leaves little to discuss. */
const tally = /\b(?:distributions?|histograms?|CDFs?|frequenc(?:y|ies)|lines of code)\b/i;
const workload = /\bworkloads?\b/i;
const claim =
  /\b(?:key|main|central|basic) (?:idea|insight|observation)|\bwe (?:cho+se|decided|argue|prove|show that)\b|\b(?:trade-?offs?|guarantees)\b|\b(?:instead of|rather than)\b/i;
const claimLengthMax = 300;

/** In square PDF units. A figure that fills a page matters even if the text seldom cites it. */
const areaPerMention = 50_000;
const weightOf = ({ mentions, box: { left, right, top, bottom } }: PaperFigure): number =>
  mentions.length + ((right - left) * (top - bottom)) / areaPerMention;

const rankedFigures = (paper: PaperText): readonly PaperFigure[] =>
  firstLook(paper).figures.toSorted(
    (one, other) => Number(one.isEvidence) - Number(other.isEvidence) || weightOf(other) - weightOf(one),
  );

/** `names` are the figures that a guide discusses, in order of preference. A guide that names none gets a guess. */
export function guidedFigures(paper: PaperText, names: readonly string[]): readonly PaperFigure[] {
  if (names.length === 0) return rankedFigures(paper).slice(0, countMax.design);
  const named = names.flatMap((name) => firstLook(paper).figures.find((figure) => figure.name === name) ?? []);
  return [
    ...named.filter(({ isEvidence }) => !isEvidence).slice(0, countMax.design),
    ...named.filter(({ isEvidence }) => isEvidence).slice(0, countMax.evidence),
  ];
}

function claimIn(paper: PaperText, section: Section): string | undefined {
  const { paragraphs, indexAt } = readBody(paper);
  // An article's places are named by the nearest heading, which would contradict the stop's own.
  const next = section.heading.line.isInArticle && findSections(paper.lines).find(({ start }) => start > section.start);
  const own = next ? { start: section.start, end: next.start } : section;
  return paragraphs
    .filter((paragraph) => isInRange(indexAt(paragraph, 0), own))
    .flatMap(({ text }) => sentencesOf(text))
    .find((sentence) => claim.test(sentence) && sentence.length <= claimLengthMax);
}

/** Whether a figure is a picture in a saved article, whose caption is only the number that saving gave it. */
export const isUncaptioned = ({ lines }: PaperText, { line, mentions }: PaperFigure): boolean =>
  /^Figure \d+\.$/.test(line.text) && mentions.length === 0 && lines.some(({ heading }) => heading);

/** Returns the sentence just above a figure, if it points to the figure. */
export function leadInTo({ lines }: PaperText, { line }: PaperFigure): string | undefined {
  const above = lines.slice(0, lines.indexOf(line));
  const paragraph = above.slice(above.findLastIndex((each, at) => !isNextLine(above[at - 1], each)));
  const sentence = sentencesOf(joinLines(paragraph)).at(-1) ?? "";
  return /:$|\b(?:below|following|like (?:this|so)|diagram|graph|chart|shows?)\b/i.test(sentence)
    ? sentence
    : undefined;
}

const isDecorative = (paper: PaperText, figure: PaperFigure): boolean =>
  isUncaptioned(paper, figure) && leadInTo(paper, figure) === undefined;

const mainSectionsMax = 6;
const backMatter = /^(?:exercises|challenges|problems|homework|further reading)$/i;

/** Returns the longest sections of a chapter or an article. */
export function mainSections({ lines }: PaperText): readonly Section[] {
  const all = findSections(lines).filter(
    ({ title, start }) =>
      !lines[start]?.isOutsideChapter && !framing.test(title) && !backMatter.test(title) && !isBibliographyTitle(title),
  );
  const level = [1, 2]
    .map((depth) => all.filter(({ heading }) => heading.depth === depth))
    .find(({ length }) => length > 1);
  return (
    level?.toSorted((one, other) => other.end - other.start - (one.end - one.start)).slice(0, mainSectionsMax) ?? []
  );
}

export function highlightsOf(paper: PaperText): Highlights {
  const ranked = rankedFigures(paper)
    .filter((figure) => !figure.line.isOutsideChapter && !isDecorative(paper, figure))
    .filter(({ caption }) => !tally.test(sentencesOf(caption)[0] ?? ""));
  const all = findSections(paper.lines);
  const end = all.find(({ title }) => isBibliographyTitle(title))?.start ?? Infinity;
  const parts = all
    .filter(({ heading, start, title }) => heading.depth === 1 && start < end && !workload.test(title))
    .toSorted((one, other) => other.end - other.start - (one.end - one.start));
  const homeOf = ({ mentions, line }: PaperFigure): number =>
    mentions.find((at) => Math.abs((paper.lines[at]?.page ?? 0) - line.page) <= 1) ?? paper.lines.indexOf(line);
  const figuresIn = (part: Section): readonly PaperFigure[] => ranked.filter((each) => isInRange(homeOf(each), part));
  const claims = parts
    .filter((part) => figuresIn(part).length === 0 && !framing.test(part.title) && !isEvaluation(part, all))
    .flatMap((section) => [claimIn(paper, section) ?? []].flat().map((sentence) => ({ section, sentence })));
  const chosen = parts.flatMap((part): readonly (PaperFigure | Section)[] => {
    if (claims.some(({ section }) => section === part)) return [part];
    const figures = figuresIn(part);
    // An evaluation opens with its main result.
    return isEvaluation(part, all)
      ? figures.toSorted((one, other) => homeOf(one) - homeOf(other)).slice(0, 1)
      : figures.slice(0, Math.ceil((part.end - part.start) / linesPerFigure));
  });
  // A short paper has room for all of its figures, but a long one's spare room is not filled with measurements.
  const isShort = firstLook(paper).figures.length <= countMax.design;
  const further = ranked.filter(
    (each) =>
      isShort || parts.length === 0 || (!each.isEvidence && parts.some((part) => isInRange(homeOf(each), part))),
  );
  const kept = new Set([...new Set([...chosen, ...further])].slice(0, countMax.unguided));
  return {
    figures: ranked.filter((each) => kept.has(each)),
    claims: claims.filter(({ section }) => kept.has(section)),
  };
}
