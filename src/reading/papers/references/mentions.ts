// Finds the words with which a paper's running text cites its figures, statements, equations, acronyms and other works.
import { bisect } from "#base/binary-search";
import { memoize } from "#base/maps";
import type { TextSpan } from "../../anchors/searchable-text";
import { type Acronym, findAcronyms } from "./acronyms";
import { findBibliographies } from "../structure/bibliography";
import { readBody } from "../structure/body";
import { findEquations } from "../structure/equations";
import type { Excerpt } from "../structure/excerpt";
import { findExcerptReferences } from "./excerpt-references";
import { type CitedWork, firstLook, type PaperFigure } from "../plans/first-look";
import type { PaperLine } from "../text/lines";
import { outlineEntryAt } from "../structure/outline";
import type { InternalLink } from "../text/paper-text";
import type { PassageFinder } from "../quotations/passages";
import type { LineRange } from "../plans/plan-anchors";
import { citationsIn, floatsCitedIn } from "./reference";
import { findStatements } from "../structure/statements";

/** The span of the citing words, and the index of the line on which they start. */
export interface Mention<T> extends TextSpan {
  readonly line: number;
  readonly target: T;
}

/** What the pane can show as it is printed. */
export type CitedItem = PaperFigure | Excerpt;

export interface FigureMention extends Mention<CitedItem> {
  readonly paragraph: LineRange;
  /** The innermost section, with its subsections. */
  readonly section: LineRange;
}

/** Each list is in document order. */
export interface Mentions {
  /** Statements and equations count as figures. */
  readonly figures: readonly FigureMention[];
  readonly acronyms: readonly Mention<Acronym>[];
  readonly works: readonly Mention<CitedWork>[];
}

/** An acronym that is used more often than this is the paper's subject, and would never leave the pane. */
const acronymUsesMax = 45;

const byStart = (one: TextSpan, other: TextSpan): number => one.start - other.start;

const noLinks: readonly InternalLink[] = [];
const cached = memoize((passages: PassageFinder) =>
  memoize((links: readonly InternalLink[]) => mentionsIn(passages, links)),
);

/** The PDF's `links` are read after its text, and until then the words alone decide. */
export const findMentions = (passages: PassageFinder, links = noLinks): Mentions => cached(passages)(links);

/** Finds "Figure 2" or "Lemma 1". */
export const itemNamed = ({ paper }: PassageFinder, name: string | undefined): CitedItem | undefined =>
  name === undefined
    ? undefined
    : [...firstLook(paper).figures, ...findStatements(paper), ...findEquations(paper)].find(
        (each) => each.name === name,
      );

function mentionsIn({ paper, bodyText }: PassageFinder, links: readonly InternalLink[]): Mentions {
  const { lines } = paper;
  const { text, offsetOf } = onOneLine(bodyText);
  const { figures, references } = firstLook(paper);
  const bibliographies = findBibliographies(lines);
  const captions = new Set<PaperLine | undefined>(figures.flatMap(({ captionLines }) => captionLines));
  const skipped = new Set([
    ...figures.flatMap(({ labels }) => labels),
    ...bibliographies.flatMap(({ entries }) => [...entries.values()].flatMap((entry) => entry.lines)),
  ]);
  const lineStarts = lines.map(({ page, pieces: [piece] }) => paper.offsetOf({ page, piece, offset: 0 }));
  const mentionAt = <T>(start: number, end: number, target: T | undefined): readonly Mention<T>[] => {
    const line = bisect(0, lines.length, (at) => (lineStarts[at] ?? 0) > start) - 1;
    const own = lines[line];
    const isOnLine = own && start < paper.offsetOf({ page: own.page, piece: own.pieces[1], offset: Infinity });
    return target && isOnLine && !skipped.has(own) ? [{ start, end, line, target }] : [];
  };
  const mention = <T>(from: number, to: number, target: T | undefined): readonly Mention<T>[] =>
    mentionAt(offsetOf(from), offsetOf(to - 1) + 1, target).filter(({ line }) => !captions.has(lines[line]));
  const body = readBody(paper);
  const paragraphs = body.paragraphs.map((each) => ({
    start: body.indexAt(each, 0),
    end: body.indexAt(each, each.text.length) + 1,
  }));
  const surroundingsOf = (line: number): Pick<FigureMention, "paragraph" | "section"> => {
    const holdsLine = ({ start, end }: LineRange): boolean => start <= line && line < end;
    const paragraph = paragraphs.find(holdsLine) ?? { start: line, end: line + 1 };
    return { paragraph, section: outlineEntryAt(lines, line) ?? paragraph };
  };
  // In a collection, later chapters use the same numbers for other works.
  const [first, another] = bibliographies;
  const citingEnd = first && another ? lines.indexOf(first.start) : lines.length;
  const works = new Map(references.map((work) => [work.key, work]));
  const items = [
    ...floatsCitedIn(text).flatMap(({ name, start, end }) =>
      mention<CitedItem>(
        start,
        end,
        figures.find((each) => each.name === name),
      ),
    ),
    ...findExcerptReferences(paper, withInserts(paper.text, bodyText), links).flatMap(({ start, end, target }) =>
      mentionAt(start, end, target),
    ),
  ];
  return {
    figures: items.toSorted(byStart).map((each) => ({ ...each, ...surroundingsOf(each.line) })),
    acronyms: findAcronyms(paper)
      .flatMap((acronym) => {
        const uses = [...text.matchAll(new RegExp(`\\b${acronym.letters}s?\\b`, "g"))];
        if (uses.length > acronymUsesMax) return [];
        return uses.flatMap(({ 0: word, index }) => mention(index, index + word.length, acronym));
      })
      .toSorted(byStart),
    works: citationsIn(text)
      .flatMap(({ start, end, keys }) => keys.flatMap((key) => mention(start, end, works.get(key))))
      .concat(references.flatMap((work) => namings(work, text).flatMap(({ start, end }) => mention(start, end, work))))
      .filter(({ line }) => line < citingEnd)
      .toSorted(byStart),
  };
}

/** Returns where the text names a work's system. A name that is also an ordinary word of the paper does not count. */
function namings({ name }: CitedWork, text: string): readonly TextSpan[] {
  if (name === undefined) return [];
  const uses = [...text.matchAll(new RegExp(`\\b${name}\\b`, "gi"))];
  const isOrdinary = uses.some(([word]) => word === name.toLowerCase());
  return isOrdinary ? [] : uses.map(({ index }) => ({ start: index, end: index + name.length }));
}

/** Puts captions and footnotes after the running text, so that they are searched too and interrupt no sentence. */
function withInserts(whole: string, bodyText: string): ReturnType<typeof onOneLine> {
  const inserts = bodyText.replaceAll(/ {2,}|([^ ]+)/g, (run, words: string | undefined, at: number) =>
    words ? " ".repeat(run.length) : whole.slice(at, at + run.length),
  );
  const { text, offsetOf } = onOneLine(bodyText + inserts);
  return { text, offsetOf: (at) => offsetOf(at) % whole.length };
}

/** Closes the gaps that lines, columns and figures leave in a text. `offsetOf` leads back to the source. */
function onOneLine(source: string): { readonly text: string; readonly offsetOf: (at: number) => number } {
  const shifts = [{ from: 0, by: 0 }];
  const text = source.replaceAll(/-\s+(?=\p{Ll})|\s{2,}/gu, (gap, index: number) => {
    const kept = gap.startsWith("-") ? "" : " ";
    const before = shifts.at(-1)?.by ?? 0;
    shifts.push({ from: index - before + kept.length, by: before + gap.length - kept.length });
    return kept;
  });
  const shiftAt = (at: number): number =>
    shifts[bisect(0, shifts.length, (index) => (shifts[index]?.from ?? 0) > at) - 1]?.by ?? 0;
  return { text: text.replaceAll("\n", " "), offsetOf: (at) => at + shiftAt(at) };
}
