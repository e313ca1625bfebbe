// Derives a reading plan for a paper that has no guide, from the titles and lengths of its sections alone.
import { memoize } from "#base/maps";
import type { PlanStep, ReadingDepth } from "../../model/session";
import { findFloats } from "../structure/floats";
import { isBibliographyTitle } from "../structure/headings";
import { joinLines, type PaperLine } from "../text/lines";
import { findSections, isInRange, type LineRange, type Section } from "./plan-anchors";

const wordsPerMinute: Readonly<Record<ReadingDepth, number>> = { read: 170, skim: 500, skip: Infinity };
const minutesPerFloat = 0.75;
/** The time for a proof, on top of reading its words. */
const minutesPerProof = 2;

/** Returns the reading time for a section, in whole minutes. Only a skipped section takes zero. */
function minutesFor(lines: readonly PaperLine[], { start, end }: LineRange, depth: ReadingDepth): number {
  const own = lines.slice(start, end).filter(({ isOutsideChapter }) => !isOutsideChapter);
  const words = joinLines(own).match(/\p{L}{2,}/gu)?.length ?? 0;
  const floats = findFloats(lines).filter(({ line }) => own.includes(line)).length;
  const proofs = own.filter(({ text }) => /^P(?:roof|ROOF)(?: ?[.:(]| of | sketch)/.test(text)).length;
  const minutes = words / wordsPerMinute[depth] + floats * minutesPerFloat + proofs * minutesPerProof;
  return depth === "skip" ? 0 : Math.max(1, Math.round(minutes));
}

const frontOrBackMatter = /^(abstract|acknowledge?ments?)$/i;
const relatedWork = /\b(related|previous|prior) (work|research|systems)\b|^appendix/i;
const evaluation = /\b(evaluation|experiment(s|al)?|measurements|(micro)?benchmarks)\b|^(performance|results)$/i;
const discussion = /discussion|conclu|limitation|future|background/i;
const stepsMax = 50;
/** A longer section is divided at its subsections. */
const stepMinutesMax = 12;
const preambleLinesMin = 4;

/** An evaluation may be named after what it measures, but then it usually opens with its method. */
export function isEvaluation(section: Section, all: readonly Section[]): boolean {
  const opening = all.find(({ start }) => start > section.start && start < section.end)?.title ?? "";
  return evaluation.test(section.title) || /^(evaluation|experimental) /i.test(opening);
}

function paperSections(all: readonly Section[]): readonly Section[] {
  const bibliography = all.find(({ title }) => isBibliographyTitle(title))?.start ?? Infinity;
  const body = all.filter(({ title, start }) => start < bibliography && !frontOrBackMatter.test(title));
  // A book's chapter titles may go unrecognised, which leaves only their sections.
  const top = body.filter(({ heading }) => heading.depth === 1);
  return top.length > 1 ? top : body.filter(({ heading }) => heading.depth === 2);
}

/** A chapter's number and title take up to this many lines. Anything more is its introduction. */
const chapterHeadingLines = 2;

/** Returns each chapter's introduction and sections, or the chapters themselves if those would be too many. */
function chapterSections(all: readonly Section[]): readonly Section[] {
  const outermost = all.filter((section) => !all.some((other) => other !== section && isInRange(section.start, other)));
  const parts = outermost.flatMap((section) =>
    section.heading.depth === 1 || outermost.length === 1 ? partsOf(section, all, chapterHeadingLines) : section,
  );
  return (parts.length > stepsMax ? outermost : parts).filter(
    ({ title }) => !isBibliographyTitle(title) && !frontOrBackMatter.test(title),
  );
}

/** Returns a step for each section, or none if the paper has no recognisable outline. */
export function suggestPlan(lines: readonly PaperLine[], isChapter = false): readonly PlanStep[] {
  const all = findSections(lines);
  const sections = isChapter && !all[0]?.heading.line.heading ? chapterSections(all) : paperSections(all);
  if (sections.length < 2 || sections.length > stepsMax) return [];
  const depthOf = (section: Section): ReadingDepth => {
    if (relatedWork.test(section.title)) return discussion.test(section.title) ? "skim" : "skip";
    return isEvaluation(section, all) ? "skim" : "read";
  };
  const stepFor = (section: Section, depth: ReadingDepth): PlanStep => ({
    depth,
    ...(section.printedNumber !== undefined && { number: section.printedNumber }),
    title: sentenceCase(section.title, lines),
    minutes: minutesFor(lines, section, depth),
  });
  const divided = sections.flatMap((section) => {
    const depth = depthOf(section);
    const isLong = depth === "read" && minutesFor(lines, section, depth) > stepMinutesMax;
    return (isLong ? partsOf(section, all) : [section]).map((part) => stepFor(part, depth));
  });
  // A book is read by chapter.
  return divided.length <= stepsMax ? divided : sections.map((section) => stepFor(section, depthOf(section)));
}

/** Returns the reading plan. A paper without an outline is one step, and a scan has no plan. */
export function derivePlan(lines: readonly PaperLine[], isChapter = false): readonly PlanStep[] {
  const sections = suggestPlan(lines, isChapter);
  if (sections.length > 0 || lines.length === 0) return sections;
  return [{ depth: "read", minutes: minutesFor(lines, { start: 0, end: lines.length }, "read") }];
}

/** Whether a chapter lacks most of a plan's sections. Numbers decide, because chapters repeat one another's titles. */
export function isOtherChaptersPlan(plan: readonly PlanStep[], lines: readonly PaperLine[]): boolean {
  const names = new Set(
    findSections(lines).flatMap(({ printedNumber, title }) => [printedNumber, title.toLowerCase()]),
  );
  return plan.filter(({ number, title = "" }) => names.has(number ?? title.toLowerCase())).length * 2 < plan.length;
}

/** Returns a section's subsections, preceded by any text before them. */
function partsOf(section: Section, all: readonly Section[], linesMin = preambleLinesMin): readonly Section[] {
  const parts = all.filter(
    ({ heading, start }) => heading.depth === section.heading.depth + 1 && isInRange(start, section),
  );
  const end = parts[0]?.start ?? section.end;
  return end - section.start > linesMin || parts.length === 0 ? [{ ...section, end }, ...parts] : parts;
}

const spellingsIn = memoize(
  (lines: readonly PaperLine[]): ReadonlySet<string> =>
    new Set(joinLines(lines.filter(({ text }) => /\p{Ll}/u.test(text))).match(/\p{L}+/gu)),
);

/** Converts a title if it is in capitals. A word keeps its capitals if the running text never has it in lower case. */
export function sentenceCase(title: string, lines: readonly PaperLine[]): string {
  if (/\p{Ll}/u.test(title)) return title;
  const spellings = spellingsIn(lines);
  const converted = title.replaceAll(/\p{L}+/gu, (word) => {
    const lower = word.toLowerCase();
    return spellings.has(lower) ? lower : ([...spellings].find((each) => each.toLowerCase() === lower) ?? lower);
  });
  return converted.charAt(0).toUpperCase() + converted.slice(1);
}
