// A first look at a paper, in its own words: what it claims, what it shows and what it cites. Whatever is not found is
// omitted.
import { addToGroup, memoize } from "#base/maps";
import { sum } from "#base/numbers";
import { findAbstract } from "../structure/abstract";
import { type BibliographyEntry, findBibliographies } from "../structure/bibliography";
import { type Body, readBody, type SectionRef } from "../structure/body";
import { withoutLabel } from "../structure/captions";
import { linkOfEntry, titleInEntry } from "../references/cited-entry";
import { findContributions } from "./contributions";
import { floatMentions } from "../references/float-mentions";
import { findFloats, type PaperFloat } from "../structure/floats";
import type { PaperText } from "../text/paper-text";
import { findSections, isInRange, type LineRange } from "./plan-anchors";
import { joinParagraph, leadingSentences, listMarker, type Paragraph, sentenceAt, sentencesOf } from "../text/prose";
import { citationsIn } from "../references/reference";
import { isEvaluation } from "./suggested-plan";

export interface PaperFigure extends PaperFloat {
  /** Without the label. */
  readonly caption: string;
  /** The indexes of the lines that refer to the figure. */
  readonly mentions: readonly number[];
  /** The section of the mention that is nearest to the figure. */
  readonly section: SectionRef | undefined;
  /** Whether that section is part of the evaluation. */
  readonly isEvidence: boolean;
}

interface Citation {
  /** The index of the line. */
  readonly line: number;
  readonly sentence: string;
  /** The number of works that the sentence cites. */
  readonly worksCited: number;
}

export interface CitedWork extends BibliographyEntry {
  readonly key: string;
  readonly title: string;
  /** The system in its title, as in "Spanner: …", by which the text may refer to the work. */
  readonly name: string | undefined;
  readonly link: string | undefined;
  /** In document order. */
  readonly citations: readonly Citation[];
  /** The number of sentences that cite the work, or that name the system in its title, as in "Spanner: …". */
  readonly mentions: number;
}

export interface FirstLook {
  /** Paragraphs are separated by line breaks. Empty if none was found. */
  readonly abstract: string;
  readonly contributions: { readonly section: SectionRef | undefined; readonly items: readonly string[] } | undefined;
  readonly conclusion: { readonly section: SectionRef | undefined; readonly text: string } | undefined;
  /** Figures, tables, algorithms and listings, in document order. */
  readonly figures: readonly PaperFigure[];
  /** The whole bibliography, most mentioned first. */
  readonly references: readonly CitedWork[];
}

const conclusionLengthMax = 1200;
const titleLinesMax = 3;

export function framingSections({ lines }: PaperText): Record<"introduction" | "conclusion", LineRange | undefined> {
  const sections = findSections(lines).filter(({ title }) => !/^abstract$/i.test(title));
  return {
    introduction: sections.find(({ title }) => /^introduction/i.test(title)) ?? sections[0],
    conclusion: sections.findLast(({ title, heading }) => heading.depth === 1 && /conclu|^summary/i.test(title)),
  };
}

/** Whether a line is in the title or the abstract. If the first heading comes late, earlier ones were missed. */
export function isFrontMatter(paper: PaperText, line: number): boolean {
  const pageOf = (index: number): number => paper.lines[index]?.page ?? 0;
  return line < (framingSections(paper).introduction?.start ?? 0) && pageOf(line) <= pageOf(0) + 1;
}

export const firstLook = memoize((paper: PaperText): FirstLook => {
  const body = readBody(paper);
  const { introduction, conclusion: closing } = framingSections(paper);
  const paragraphsIn = (range: LineRange): readonly Paragraph[] =>
    body.paragraphs.filter((paragraph) => isInRange(body.indexAt(paragraph, 0), range));
  const stated = introduction && findContributions(paragraphsIn(introduction));
  const conclusion =
    closing &&
    paragraphsIn(closing)
      .map(({ text }) => text)
      .join(" ")
      .replace(/ Acknowledge?ments?\b.*/, "");
  return {
    abstract: findAbstract(paper),
    contributions: stated && { section: body.sectionAt(body.indexAt(stated.paragraph, 0)), items: stated.items },
    conclusion: conclusion
      ? { section: body.sectionAt(closing.start), text: leadingSentences(conclusion, conclusionLengthMax) }
      : undefined,
    figures: figuresOf(paper, body),
    references: referencesOf(paper, body),
  };
});

/** With fewer mentions, the order of the works is mostly chance. */
const mentionsMin = 4;

/** Returns up to three works that the paper keeps returning to, omitting web pages, which mostly document tools. */
export const mostCited = ({ references }: FirstLook): readonly CitedWork[] =>
  references.filter(({ mentions, text }) => mentions >= mentionsMin && !isWebPage(text)).slice(0, 3);

const isWebPage = (entry: string): boolean =>
  /https?:|www\./.test(entry) &&
  !/\b(?:Proc|In \p{Lu}|Journal|Trans|Conference|Symposium|arXiv|doi\b|pp?\. ?\d)/u.test(entry);

function figuresOf(paper: PaperText, body: Body): readonly PaperFigure[] {
  const { lines, isCompound } = paper;
  const evaluation = findSections(lines).filter((section, _, all) => isEvaluation(section, all));
  return findFloats(lines).map((float) => {
    const mentions = floatMentions(paper).get(float.name) ?? [];
    const isNear = (line: number): boolean => Math.abs((lines[line]?.page ?? 0) - float.line.page) <= 1;
    const home = mentions.find(isNear) ?? mentions[0] ?? lines.indexOf(float.line);
    return {
      ...float,
      caption: withoutLabel(joinParagraph(float.captionLines, isCompound).text),
      mentions,
      section: body.sectionAt(home),
      isEvidence: evaluation.some((section) => isInRange(home, section)),
    };
  });
}

function referencesOf({ lines, links }: PaperText, body: Body): readonly CitedWork[] {
  const [bibliography, another] = findBibliographies(lines);
  if (!bibliography) return [];
  // In a collection, later chapters use the same numbers for other works.
  const end = another ? lines.indexOf(bibliography.start) : lines.length;
  const citations = new Map<string, Citation[]>();
  for (const paragraph of [...body.paragraphs, ...body.asides])
    for (const { keys, start } of citationsIn(paragraph.text)) {
      const line = body.indexAt(paragraph, start);
      if (line >= end) continue;
      const sentence = sentenceAt(paragraph.text, start).replace(listMarker, "");
      const worksCited = citationsIn(sentence).flatMap((each) => each.keys).length;
      for (const key of keys) addToGroup(citations, key, { line, sentence, worksCited });
    }
  // Of two works that are cited equally often, the one that is cited on its own matters more.
  const weight = (work: CitedWork): number => sum(work.citations.map(({ worksCited }) => 1 / Math.max(worksCited, 1)));
  const sentences = body.paragraphs.flatMap(({ text }) => sentencesOf(text));
  const opening = lines
    .slice(0, titleLinesMax)
    .map(({ text }) => text)
    .join(" ");
  return [...bibliography.entries]
    .map(([key, entry]) => {
      const title = titleInEntry(entry.text);
      const cited = citations.get(key) ?? [];
      const system = /^\p{Lu}[\p{L}\d-]+(?=: )/u.exec(title)?.[0];
      // An earlier paper on this paper's own system would win by its name alone.
      const name = system === undefined || opening.includes(system) ? undefined : system;
      const pattern = name === undefined ? undefined : new RegExp(`\\b${name}\\b`);
      const naming = pattern ? sentences.filter((sentence) => pattern.test(sentence)) : [];
      return {
        ...entry,
        key,
        title,
        name,
        link: linkOfEntry(entry, links),
        citations: cited.toSorted((one, other) => one.line - other.line),
        mentions: Math.max(cited.length, new Set([...cited.map(({ sentence }) => sentence), ...naming]).size),
      };
    })
    .toSorted((one, other) => other.mentions - one.mentions || weight(other) - weight(one));
}
