// Anchors the steps of a reading plan in one edition of a paper. Editions differ in their pages and often in their
// section numbers, so a step is matched by title. A step that cannot be matched gets no position rather than a guess.
import { memoize } from "#base/maps";
import { sum } from "#base/numbers";
import type { PdfBox } from "../../model/pdf-box";
import { foldText, lettersAndDigits } from "#base/text";
import {
  findHeadings,
  headingCandidates,
  isBibliographyTitle,
  type PaperHeading,
  withoutNumber,
} from "../structure/headings";
import { dominantTextStyle, isNextLine, type PaperLine } from "../text/lines";
import { canonicalSectionNumber } from "../structure/numerals";

interface SectionName {
  readonly number?: string | undefined;
  readonly title?: string | undefined;
}

/** A range of indexes into a paper's lines. `end` is exclusive. */
export interface LineRange {
  readonly start: number;
  readonly end: number;
}

export interface Section extends LineRange {
  readonly heading: PaperHeading;
  /** Without the number. */
  readonly title: string;
  /** The number in the paper's own style: "4.2" or "IV.B". */
  readonly printedNumber: string | undefined;
}

/** Returns a paper's sections in document order. Each includes its subsections. */
export const findSections = memoize((lines: readonly PaperLine[]): readonly Section[] => {
  const headings = findHeadings(lines);
  return headings.map((heading, index) => {
    const next = headings.slice(index + 1).find(({ depth }) => depth <= heading.depth);
    return {
      heading,
      printedNumber: printedNumberOf(heading, headings),
      title: heading.number === undefined ? heading.title : withoutNumber(heading.title),
      start: lines.indexOf(heading.line),
      end: next ? lines.indexOf(next.line) : lines.length,
    };
  });
});

function printedNumberOf({ number, title, depth }: PaperHeading, all: readonly PaperHeading[]): string | undefined {
  const [, letters] = /^([A-Z]+(?:\.\d+)?)[.\s]/.exec(title) ?? [];
  if (number === undefined || letters === undefined) return number;
  if (depth === 1) return letters;
  const [section] = number.split(".");
  const parent = all.find((each) => each.number === section);
  return `${parent ? printedNumberOf(parent, all) : section}.${letters}`;
}

/** Returns the lines of each step, or undefined if this edition lacks it. A step lasts until the next begins. */
export function anchorPlan(
  steps: readonly SectionName[],
  lines: readonly PaperLine[],
): readonly (LineRange | undefined)[] {
  const sections = findSections(lines);
  const titled = steps.map((step) =>
    step.title === undefined
      ? undefined
      : (startOfTitled(step.title, canonical(step.number), sections, lines) ?? startOfRepeated(step, steps, sections)),
  );
  // Do not match by number alone if this edition numbers the sections that matched by title differently.
  const isRenumbered = steps.some(({ number }, index) => {
    const printed = sections.find(({ start }) => start === titled[index])?.heading.number;
    return number !== undefined && printed !== undefined && printed !== canonical(number);
  });
  const starts = steps.map(({ number, title }, index) =>
    title !== undefined || isRenumbered ? titled[index] : startOfNumbered(canonical(number), sections, lines),
  );
  const bibliographies = sections.filter(({ title }) => isBibliographyTitle(title)).map(({ start }) => start);
  const chapterEnds = lines.flatMap(({ isOutsideChapter }, at) => (isOutsideChapter ? at : []));
  const boundaries = [
    ...chapterEnds,
    ...starts.filter((start) => start !== undefined),
    ...bibliographies,
    lines.length,
  ];
  return starts.map((start, index) => {
    if (start === undefined) return undefined;
    // If the next step was not found, end this one at the end of its enclosing section.
    const enclosing = starts[index + 1] === undefined ? sections.findLast((each) => each.start <= start) : undefined;
    const isLast = index === steps.length - 1;
    const ends = enclosing && !isLast ? [...boundaries, enclosing.end] : boundaries;
    return { start, end: Math.min(...ends.filter((end) => end > start)) };
  });
}

/**
 * Returns the index of the step to show while these lines are on screen. The current step stays for as long as any of
 * it is visible, because a two-column page shows several steps at once.
 */
export function stepInView(
  ranges: readonly (LineRange | undefined)[],
  current: number,
  visibleLines: readonly number[],
): number {
  const counts = ranges.map((range) => visibleLines.filter((line) => range && isInRange(line, range)).length);
  const most = Math.max(0, ...counts);
  return most === 0 || !ranges[current] || counts[current] !== 0 ? current : counts.indexOf(most);
}

/** A shorter line in small type is taken for a figure's label, and not for a footnote or a reference. */
const smallProseLengthMin = 40;

/**
 * Drops the labels of figures from some indexes into `lines`. A PDF may draw its figures after the rest of their page,
 * which puts their labels in a later section.
 */
export function withoutLabels(lines: readonly PaperLine[], indexes: readonly number[]): readonly number[] {
  const { height } = dominantTextStyle(lines);
  return indexes.filter((at) => {
    const line = lines[at];
    const next = lines[at + 1];
    if (!line) return false;
    const isInParagraph = isNextLine(lines[at - 1], line) || (next !== undefined && isNextLine(line, next));
    return line.height > 0.92 * height || (line.text.length >= smallProseLengthMin && isInParagraph);
  });
}

/** The bounds of some lines within one column. */
interface LineBlock extends PdfBox {
  readonly page: number;
  readonly isLeftColumn: boolean;
}

/** Returns the area that a range of lines occupies in each column of each page. */
export function lineBlocks(lines: readonly PaperLine[], { start, end }: LineRange): readonly LineBlock[] {
  const { height } = dominantTextStyle(lines);
  // Ignore figure labels, footnotes and running headers, which would enlarge the area.
  const isText = (line: PaperLine): boolean => line.height > 0.92 * height && line.text.length > 8;
  const text = lines.filter(isText);
  const middle = sum(text.map(({ left, right }) => (left + right) / 2)) / text.length;
  const hasColumns = text.filter(({ left }) => left > middle - 2 * height).length > text.length / 4;
  const continues = (index: number): boolean =>
    lines[index] !== undefined && isNextLine(lines[index - 1], lines[index]);
  const isInParagraph = (index: number): boolean => continues(index) || continues(index + 1);
  const blocks = new Map<string, LineBlock>();
  for (const line of lines
    .slice(start, end)
    .filter((each, index) => index === 0 || (isText(each) && isInParagraph(start + index)))) {
    const { page, left, right, top } = line;
    const isLeftColumn = hasColumns && left < middle - 2 * height;
    const key = `${page} ${isLeftColumn}`;
    const block = blocks.get(key) ?? { page, isLeftColumn, left, right, top, bottom: top };
    blocks.set(key, { ...block, top: Math.max(block.top, top), bottom: Math.min(block.bottom, top - line.height) });
  }
  return [...blocks.values()];
}

export const isInRange = (line: number, { start, end }: LineRange): boolean => line >= start && line < end;

const canonical = (number: string | undefined): string | undefined => number && canonicalSectionNumber(number);

const only = <T>(items: readonly T[]): T | undefined => (items.length === 1 ? items[0] : undefined);

/** Each of several chapters may have a "Summary". They are matched in order, if the plan lists them all. */
function startOfRepeated(
  step: SectionName,
  steps: readonly SectionName[],
  sections: readonly Section[],
): number | undefined {
  const isNamesake = ({ title = "" }: SectionName): boolean => keyOf(title) === keyOf(step.title ?? "");
  const planned = steps.filter(isNamesake);
  const printed = sections.filter(isNamesake);
  return planned.length === printed.length ? printed[planned.indexOf(step)]?.start : undefined;
}

function startOfNumbered(
  number: string | undefined,
  sections: readonly Section[],
  lines: readonly PaperLine[],
): number | undefined {
  const section = sections.find(({ heading }) => heading.number === number);
  if (section) return section.start;
  const isNumbered = (text: string): boolean => /^(?:Appendix )?([A-Z\d][.\d]*?)[.:]?\s/.exec(text)?.[1] === number;
  const candidate = only(headingCandidates(lines).filter(({ line, score }) => score > 0 && isNumbered(line.text)));
  return candidate && lines.indexOf(candidate.line);
}

function startOfTitled(
  title: string,
  number: string | undefined,
  sections: readonly Section[],
  lines: readonly PaperLine[],
): number | undefined {
  const isNumbered = ({ heading }: Section): boolean => number !== undefined && heading.number === number;
  const same = sections.filter(
    (section) => keyOf(section.title) === keyOf(title) || lettersAndDigits(section.title) === lettersAndDigits(title),
  );
  const depth = number?.split(".").length;
  // An article's sections have no numbers, and a plan may shorten the titles of the top-level ones.
  const isAtDepth = ({ heading }: Section): boolean =>
    heading.depth === (depth ?? (heading.line.heading ? 1 : undefined));
  if (same.length > 0) {
    const tied = same.length === 1 ? same : same.filter(isAtDepth);
    return (same.find(isNumbered) ?? only(tied))?.start;
  }
  return (
    startOfPrinted(title, lines, { start: 0, end: lines.length }, number) ??
    startOfPart(title, number, sections, lines) ??
    sections.find((section) => isNumbered(section) && isRewording(title, section.title))?.start ??
    only(sections.filter((section) => isAtDepth(section) && isExtended(title, section.title)))?.start
  );
}

/** Resolves "Main Result: Lemma 2" to the part of a section that is labelled so. */
function startOfPart(
  title: string,
  number: string | undefined,
  sections: readonly Section[],
  lines: readonly PaperLine[],
): number | undefined {
  const [, whole, part = ""] = /^(.+?)[:,] (.+)$/.exec(title) ?? [];
  const start = whole === undefined ? undefined : startOfTitled(whole, number, sections, lines);
  const section = sections.find((each) => each.start === start);
  return section && startOfPrinted(part, lines, section, undefined);
}

/** Finds a heading that the outline lacks: an appendix, an unnumbered subsection, or one that runs into its text. */
function startOfPrinted(
  title: string,
  lines: readonly PaperLine[],
  { start, end }: LineRange,
  number: string | undefined,
): number | undefined {
  const key = keyOf(title);
  const matches = lines.flatMap((line, index) => {
    if (index < start || index >= end) return [];
    const words = withoutNumber(line.text);
    const isWhole = keyOf(words) === key && !/[.,;]$/.test(words);
    const isNumbered = number !== undefined && line.text.startsWith(number);
    // A heading that runs into its text without punctuation can be recognised only by its number.
    const isRunIn =
      keyOf(words.split(/[.:—](?:\s|$)/, 1)[0] ?? "") === key || (isNumbered && keyOf(words).startsWith(key));
    // A table of contents repeats the title, followed only by its page number.
    const isInContents = !isWhole && keyOf(words.replace(/[\s.]+\d{1,3}$/, "")) === key && /\d$/.test(words);
    if (!/^\p{Lu}/u.test(words) || !(isWhole || isRunIn) || isInContents) return [];
    const previous = lines[index - 1];
    // A line in the middle of a paragraph may start with the same words by chance.
    const startsParagraph = !isNextLine(previous, line) || /[.:!?□∎]$/u.test(previous?.text ?? "");
    return startsParagraph ? [{ index, isWhole, isNumbered }] : [];
  });
  const preferred = [matches.filter((each) => each.isNumbered), matches.filter((each) => each.isWhole), matches];
  return only(preferred.find((each) => each.length > 0) ?? [])?.index;
}

/** Reduces a word to a form that its plural and its British and American spellings share. */
const stemOf = (word: string): string =>
  lettersAndDigits(foldText(word))
    .replace(/is(?=e|ation|ing)/, "iz")
    .replace(/our/, "or")
    .replace(/s$/, "");

const fillers = new Set(["a", "an", "the", "of", "and", "in", "for", "with", "to", "on", ""]);
const stemsOf = (title: string): readonly string[] =>
  title
    .split(/[\s/-]+/)
    .map(stemOf)
    .filter((stem) => !fillers.has(stem));

const keyOf = (title: string): string => stemsOf(title).join("") || lettersAndDigits(title);

/** Whether `longer` adds words to a title that is distinctive on its own. */
const isExtended = (title: string, longer: string): boolean =>
  stemsOf(title).length > 1 && stemsOf(title).every((stem) => stemsOf(longer).includes(stem));

/** Whether one title contains every significant word of the other, as a shortened or extended title does. */
function isRewording(one: string, other: string): boolean {
  const [shorter = [], longer = []] = [stemsOf(one), stemsOf(other)].toSorted((a, b) => a.length - b.length);
  return shorter.length > 0 && shorter.every((stem) => longer.includes(stem));
}
