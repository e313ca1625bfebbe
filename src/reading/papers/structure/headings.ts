// Derives an outline from a paper's text. Addresses, list items and bibliography entries also start with numbers, so
// each candidate is scored by its typography, and the outline is the best-scoring sequence of consecutive numbers.
import { memoize, uniqueBy } from "#base/maps";
import { dominantTextStyle, isNextLine, joinLines, linesByPage, type PaperLine, type TextStyle } from "../text/lines";
import { alphabetPosition, numeralValue, romanPattern } from "./numerals";
import { isScanned } from "../layout/page-layout";

export interface PaperHeading {
  readonly line: PaperLine;
  /** Includes the second line of a heading that wraps, and omits the paragraph that follows a run-in heading. */
  readonly title: string;
  /** 1 for a section, 2 for a subsection. */
  readonly depth: number;
  /** Canonical, as in `PaperLocation`; undefined for an unnumbered heading. */
  readonly number?: string;
}

const printedNumber = new RegExp(
  `^(?:(?:§|Section|Chapter|CHAPTER)\\s*)?(?:(\\d{1,2}(?:\\.\\d{1,2}){0,3})\\.?|(${romanPattern})\\.)(?:[\\s:]+|$)`,
  "u",
);
/** IEEE style: "B. Corrections" and "E.1 Joins" are subsections of the current section. */
const printedLetter = /^([A-Z])\.(\d{1,2})?\.?\s+/;

/** Removes the section number or letter from the start of a heading. */
export const withoutNumber = (title: string): string => title.replace(printedNumber, "").replace(printedLetter, "");

/** Returns a heading's line without the paragraph that may run on from it. */
export function headingIn(lines: readonly PaperLine[], line: PaperLine): string {
  const title = findHeadings(lines).find((each) => each.line === line)?.title ?? "";
  return title !== "" && line.text.startsWith(title) ? title : (line.opening?.text ?? line.text);
}

/** Returns the canonical numbers that a title could have if it follows section `last`. "I." and "V." are ambiguous. */
export function possibleSectionNumbers(title: string, last: readonly number[]): readonly (readonly number[])[] {
  const [, arabic, roman] = printedNumber.exec(title) ?? [];
  const [, letter, below] = printedLetter.exec(title) ?? [];
  const [section] = last;
  return [
    ...(arabic === undefined ? [] : [arabic.split(".").map(Number)]),
    ...(roman === undefined ? [] : [[numeralValue(roman)]]),
    ...(letter === undefined || section === undefined
      ? []
      : [[section, alphabetPosition(letter), ...(below === undefined ? [] : [Number(below)])]]),
  ];
}

/** Counts the sections missing between two numbers: 0 from 2.2.4 to 2.3, 1 from 2 to 4. Infinity if out of order. */
export function sectionsSkipped(last: readonly number[], number: readonly number[]): number {
  const level = number.findIndex((part, index) => part !== last[index]);
  const step = (number[level] ?? 0) - (last[level] ?? 0);
  if (level < 0 || step < 1 || number.includes(0)) return Infinity;
  return number.slice(level + 1).reduce((sum, part) => sum + part, step - 1);
}

const standardTitle =
  /^(abstract|introduction|summary|references|bibliography|conclusions?|acknowledge?ments?|related work)$/i;
export const isBibliographyTitle = (text: string): boolean => /^(\S{1,5}\s)?(references|bibliography)$/i.test(text);

interface Candidate {
  readonly line: PaperLine;
  readonly title: string;
  /** Positive if the line looks more like a heading than not. */
  readonly score: number;
}

/** Scores the lines that start like a numbered heading, appendices included. */
export function headingCandidates(lines: readonly PaperLine[]): readonly Candidate[] {
  const { height } = dominantTextStyle(lines);
  return [...linesByPage(lines).values()].flatMap((page) => {
    // Some files embed their fonts once per page, under different names.
    const body = {
      font: dominantTextStyle(page.filter((line) => Math.abs(line.height - height) < 0.1 * height)).font,
      height,
    };
    return page.flatMap((line, index) => {
      const chapter = chapterOpening(page, index, body);
      if (chapter) return [chapter];
      const [number] = printedNumber.exec(line.text) ?? /^(?:Appendix )?[A-Z][.\d]*:?\s+/.exec(line.text) ?? [];
      const words = line.text.slice(number?.length);
      if (number === undefined || !/^[\W\d]?\p{L}/u.test(words) || words.length > 90) return [];
      const next = page[index + 1];
      const wraps =
        next !== undefined &&
        isNextLine(line, next) &&
        next.font === line.font &&
        line.font !== body.font &&
        Math.abs(next.height - line.height) < 0.1 &&
        !printedNumber.test(next.text);
      const runIn = runInTitle(line, body);
      const title = runIn ?? (wraps ? joinLines([line, next]) : line.text);
      // The paragraph that follows a subsection's title on its line is no evidence against it.
      const scored = runIn && /\d\.\d/.test(number) ? runIn.slice(number.length) : words;
      return [{ line, title, score: scoreOf(line, scored, page[index - 1], body) }];
    });
  });
}

/** A run-in heading shares its line with the start of its paragraph, and ends where the body's type begins. */
function runInTitle({ text, opening }: PaperLine, body: TextStyle): string | undefined {
  if (opening?.nextFont !== body.font || !/\p{L}{2}/u.test(opening.text)) return undefined;
  return /^[.:]? \p{Lu}/u.test(text.slice(opening.text.length)) ? opening.text.replace(/[.:]$/, "") : undefined;
}

const chapterScore = 5;
const chapterTitleLinesMax = 3;

/** In a thesis or a monograph, a chapter's number has a line of its own, above its title in large type. */
function chapterOpening(page: readonly PaperLine[], index: number, body: TextStyle): Candidate | undefined {
  const line = page[index];
  const first = page[index + 1];
  if (!line || !first || !/^(?:Chapter |CHAPTER )?\d{1,2}$/.test(line.text)) return undefined;
  const isLarge = ({ height }: PaperLine): boolean => height > 1.15 * body.height;
  if (!isLarge(line) || !isLarge(first) || first.top > line.top || !/^\p{Lu}\P{N}{2}/u.test(first.text))
    return undefined;
  const following = page.slice(index + 1, index + 1 + chapterTitleLinesMax);
  const end = following.findIndex(({ height }) => Math.abs(height - first.height) > 0.1);
  const title = joinLines(end < 0 ? following : following.slice(0, end));
  return { line, title: `${line.text.replace(/^\D+/, "")} ${title}`, score: chapterScore };
}

function scoreOf(line: PaperLine, words: string, previous: PaperLine | undefined, body: TextStyle): number {
  const evidence: readonly (readonly [boolean, number])[] = [
    [line.font !== body.font, 2],
    [line.height > 1.04 * body.height, 1],
    [line.height < 0.88 * body.height, -4],
    [!isNextLine(previous, line), 2],
    [!/(?:^|\s)\p{Ll}{5}/u.test(words), 2],
    [words.length > 48, -1],
    // A name such as "f4" or "eLedger" may start in lower case, but an ordinary word may not.
    [/^\p{Ll}+(?![\p{L}\p{N}])/u.test(words), -4],
    // Sentences, authors' initials, postcodes and years.
    [/[.,;:]$/.test(words), -2],
    [/[\p{L})]\.\s+\S|[=←@]/u.test(words), -3],
    [/\d{4}/.test(words), -4],
    // An entry in a table of contents ends in a page number.
    [/(\.\s?\.|\s)\s?\d{1,3}$/.test(words), -5],
  ];
  return evidence.reduce((sum, [applies, weight]) => sum + (applies ? weight : 0), -2.5);
}

interface Sequence {
  readonly heading?: PaperHeading;
  readonly before?: Sequence;
  readonly number: readonly number[];
  readonly score: number;
}

/** The maximum number of consecutive headings that may be missed because they are unreadable or in an unknown style. */
const skippedMax = 2;
const skipPenalty = 2;
/** The minimum score of a heading. It is low enough to accept a doubtful line that fills a gap in the numbering. */
const scoreMin = -1;

/** Returns the number of the first heading, if the text starts with a chapter or in the middle of a book. */
function firstChapterNumber(
  first: Candidate | undefined,
  [opening]: readonly PaperLine[],
): readonly number[] | undefined {
  const isExcerpt =
    first && opening && (opening.page > 1 || (first.line.page === 1 && /^chapter/i.test(first.line.text)));
  return isExcerpt ? possibleSectionNumbers(first.line.text, [])[0] : undefined;
}

const likelyHeadings = (lines: readonly PaperLine[]): readonly Candidate[] =>
  headingCandidates(lines).filter((each) => each.score > scoreMin);

function numberedHeadings(lines: readonly PaperLine[]): readonly PaperHeading[] {
  const candidates = likelyHeadings(lines);
  // A chapter's numbers go on from those of the chapter before it, which is not in the text.
  const [chapter = 1, section = 1] = firstChapterNumber(candidates[0], lines) ?? [];
  return bestSequence(candidates, [
    [],
    ...(chapter > 1 ? [[chapter - 1]] : []),
    ...(section > 1 ? [[chapter, section - 1]] : []),
  ]);
}

/** Returns a chapter's headings from the book's outline, each followed by any subsections that the outline omits. */
function chapterHeadings(lines: readonly PaperLine[]): readonly PaperHeading[] {
  const listed = lines.flatMap((line, at) => (line.bookHeading ? { at, heading: { ...line.bookHeading, line } } : []));
  const candidates = listed.length === 0 ? [] : likelyHeadings(lines).filter(({ line }) => !line.isOutsideChapter);
  return listed.flatMap(({ at, heading }, index) => {
    const below = new Set(lines.slice(at + 1, listed[index + 1]?.at));
    const own = candidates.filter(({ line }) => below.has(line) && line.text.startsWith(`${heading.number}.`));
    return [heading, ...bestSequence(own, [heading.number?.split(".").map(Number) ?? []])];
  });
}

/** The sequence goes on from one of the `starts`. */
function bestSequence(
  candidates: readonly Candidate[],
  starts: readonly (readonly number[])[],
): readonly PaperHeading[] {
  // Dynamic programming: the best sequence so far that ends in each section number.
  const best = new Map<string, Sequence>(starts.map((number) => [number.join("."), { number, score: 0 }]));
  for (const { line, title, score } of candidates) {
    for (const before of Array.from(best.values())) {
      for (const number of possibleSectionNumbers(line.text, before.number)) {
        const skipped = sectionsSkipped(before.number, number);
        const key = number.join(".");
        const total = before.score + score - skipPenalty * skipped;
        if (skipped > skippedMax || total <= (best.get(key)?.score ?? -Infinity)) continue;
        best.set(key, { heading: { line, title, depth: number.length, number: key }, before, number, score: total });
      }
    }
  }
  const headings: PaperHeading[] = [];
  let last: Sequence | undefined = [...best.values()].reduce((one, other) => (other.score > one.score ? other : one));
  for (; last?.heading; last = last.before) headings.push(last.heading);
  return headings.toReversed();
}

const headingsMin = 3;

/** In a paper without section numbers, the headings are the lines set like "Introduction" or "References". */
function unnumberedHeadings(lines: readonly PaperLine[]): readonly PaperLine[] {
  const styleKey = ({ font, height }: TextStyle): string => (isScanned(lines) ? font : `${font} ${height.toFixed(1)}`);
  const styles = new Set(lines.filter(({ text }) => standardTitle.test(text)).map(styleKey));
  styles.delete(styleKey(dominantTextStyle(lines)));
  // An abstract may be set in the same bold type, but in paragraphs.
  const continues = (at: number): boolean => {
    const previous = lines[at - 1];
    const line = lines[at];
    return line !== undefined && previous?.font === line.font && isNextLine(previous, line);
  };
  const isInParagraph = (at: number): boolean => continues(at) || (continues(at + 1) && continues(at + 2));
  const { height } = dominantTextStyle(lines);
  const found = lines.filter(
    (line, at) =>
      styles.has(styleKey(line)) &&
      !isInParagraph(at) &&
      (!isScanned(lines) || Math.abs(line.height - height) < 0.17 * height) &&
      /^\p{Lu}.{0,78}[^.,]$/u.test(line.text),
  );
  return found.length >= headingsMin ? found : [];
}

/** A saved article marks its headings, so nothing is guessed. */
function markedHeadings(lines: readonly PaperLine[]): readonly PaperHeading[] {
  const groups: [PaperLine, ...PaperLine[]][] = [];
  for (const line of lines.filter(({ heading }) => heading)) {
    const last = groups.at(-1);
    if (last && isNextLine(last.at(-1), line)) last.push(line);
    else groups.push([line]);
  }
  return groups.map((group) => {
    const [line] = group;
    // A title such as "10 lessons" starts with no section number.
    const number = line === groups[0]?.[0] ? undefined : printedNumber.exec(line.text)?.[1];
    return { line, title: joinLines(group), depth: line.heading ?? 1, ...(number && { number }) };
  });
}

/** Returns the headings in document order, or none if too few are recognised. */
export const findHeadings = memoize((lines: readonly PaperLine[]): readonly PaperHeading[] => {
  const marked = markedHeadings(lines);
  if (marked.length > 0) return marked;
  const listed = chapterHeadings(lines);
  if (listed.length > 1) return listed;
  const [chapter] = listed;
  if (!chapter) return printedHeadings(lines);
  // The sections may have no numbers, or count from 1 in each chapter.
  const inside = lines.filter((line) => !line.isOutsideChapter && !line.bookHeading);
  return [chapter, ...printedHeadings(inside).map((each) => ({ ...each, depth: each.depth + chapter.depth }))];
});

function printedHeadings(lines: readonly PaperLine[]): readonly PaperHeading[] {
  // Appendices restart the numbering with letters, which would be mistaken for subsections of the last section.
  const end = lines.findLastIndex(({ text }) => isBibliographyTitle(text));
  const numbered = numberedHeadings(end > lines.length / 2 ? lines.slice(0, end + 1) : lines);
  const plain = (line: PaperLine): PaperHeading => ({ line, title: line.text, depth: 1 });
  if (numbered.length < headingsMin) {
    const unnumbered = unnumberedHeadings(lines);
    if (unnumbered.length > 0 || numbered.length < 2) return unnumbered.map(plain);
  }
  const byLine = new Map(numbered.map((heading) => [heading.line, heading]));
  const isUnnumberedPart = ({ text }: PaperLine): boolean =>
    /^(abstract|references|bibliography|acknowledge?ments?)$/iu.test(text) && /^\p{Lu}/u.test(text);
  // List each unnumbered part only once, because an errata page may repeat its heading.
  const partOf = ({ text }: PaperLine): string => text.slice(0, 6).toLowerCase();
  const parts = lines.filter(isUnnumberedPart);
  const listed = new Set(uniqueBy(parts, partOf));
  return lines.flatMap((line) => byLine.get(line) ?? (listed.has(line) ? [plain(line)] : []));
}

/** An author's initial in the bibliography scores less. */
const appendixScoreMin = 1;

/**
 * Returns the headings of the appendices, for as long as their numbers run on from A. They start at "Appendix",
 * or else after the bibliography. Each `number` is as printed, such as "B", "A.1" or "A1", and is not in the title.
 */
export const findAppendices = memoize((lines: readonly PaperLine[]): readonly PaperHeading[] => {
  const lastNumbered = findHeadings(lines).findLast(({ number }) => number)?.line;
  const from = lastNumbered ? lines.indexOf(lastNumbered) : lines.length / 2;
  const { font } = dominantTextStyle(lines);
  const opening = lines.find(
    (line, at) =>
      at > from &&
      /^(?:Appendix|APPENDIX)(?:$|[:.] | A\b)/.test(line.text) &&
      !isNextLine(lines[at - 1], line) &&
      (line.font !== font || !/\p{Ll}/u.test(line.text)),
  );
  const start = opening ? lines.indexOf(opening) : lines.findLastIndex(({ text }) => isBibliographyTitle(text));
  const following = new Set(start < 0 ? [] : lines.slice(start));
  const found: PaperHeading[] = [];
  let last: readonly number[] = [];
  for (const { line, title, score } of headingCandidates(lines)) {
    const [label, number = "", letter = "", part] =
      /^(?:Appendix )?(([A-Z])(?:\.?(\d))?)[.:]?\s+(?=\p{Lu})/u.exec(title) ?? [];
    if (!following.has(line) || score < appendixScoreMin || label === undefined) continue;
    const place = [alphabetPosition(letter), ...(part === undefined ? [] : [Number(part)])];
    if (sectionsSkipped(last, place) > (opening && found.length === 0 && part === "1" ? 1 : 0)) continue;
    found.push({ line, number, title: title.slice(label.length), depth: place.length });
    last = place;
  }
  return opening && found[0]?.depth !== 1 ? [{ line: opening, title: opening.text, depth: 1 }, ...found] : found;
});
