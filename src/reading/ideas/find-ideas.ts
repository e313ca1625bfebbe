// Finds the ideas that a paper is about or assumes, by matching words in its running text.
import { addToGroup, getOrInsert, memoize } from "#base/maps";
import { sum } from "#base/numbers";
import { lettersAndDigits } from "#base/text";
import { findBibliographies } from "../papers/structure/bibliography";
import { readBody, type SectionRef } from "../papers/structure/body";
import { firstLook } from "../papers/plans/first-look";
import type { PaperText } from "../papers/text/paper-text";
import { findSections } from "../papers/plans/plan-anchors";
import { listMarker } from "../papers/text/prose";
import type { Idea } from "./idea";
import { PhraseFinder, type PhraseMatch } from "./phrases";
import {
  isClaimed,
  isPassing,
  isProse,
  isUnderTest,
  type Sentence,
  readSentences,
  type PaperRegion,
} from "./sentences";

export interface IdeaMention {
  /** The index of the line on which the name starts. */
  readonly line: number;
  /** 1-based. */
  readonly page: number;
  readonly section: SectionRef | undefined;
  /** As the paper spells it. */
  readonly name: string;
  readonly sentence: string;
  /** Whether the paper relies on the idea here: in its body, and not just in passing. */
  readonly isUse: boolean;
}

export interface FoundIdea {
  readonly idea: Idea;
  /** In document order, and at most one in each sentence. */
  readonly mentions: readonly IdeaMention[];
  readonly firstUse: IdeaMention;
  /** Whether the idea is the paper's subject, or the paper needs it early and keeps returning to it. */
  readonly isCentral: boolean;
}

const zoneWeights: Readonly<Record<PaperRegion, number>> = { abstract: 1.5, body: 1, related: 0.2 };
const passingWeight = 0.4;
const commonWeight = 0.6;
const hintWeight = 0.25;
/** A use counts 1, so a single one needs support: four hints, or the idea's source in the bibliography. */
const evidenceMin = 2;
/** A single use after this share of the paper is usually a baseline or an alternative, so nothing supports it. */
const lateShare = 0.55;
/** A paper is on a subject if this share of its sentences use that subject's words, and it uses this many of them. */
const subjectShareMin = 0.2;
const subjectWordsMin = 5;
/** An abstract also names ideas in passing, so one counts as a subject only if the paper returns to it this often. */
const subjectMentionsMin = 4;
/** The title is expected within this many lines and letters, and to take at most `titleLines`. */
const opening = { lines: 12, letters: 300, titleLines: 4 };

const finderOf = memoize(
  (ideas: readonly Idea[]): PhraseFinder =>
    new PhraseFinder(
      [
        ...ideas.flatMap(({ names, unless, hints }) => [
          names.flatMap((name) => [name.text, ...name.near]),
          unless,
          hints,
        ]),
        ...ideas.map(({ subject }) => subject),
      ].flat(),
    ),
);

/** The places in which a paper announces its subject. */
interface Prominence {
  /** Whether this is one of the papers that introduce or teach the idea. */
  readonly isSource: boolean;
  readonly isInTitle: boolean;
  readonly isInAbstract: boolean;
  readonly isInHeading: boolean;
}

interface Hit extends PhraseMatch {
  /** The index of the sentence. */
  readonly at: number;
}

interface WeighedMention extends IdeaMention {
  readonly weight: number;
  readonly isClaim: boolean;
  readonly isTested: boolean;
}

/** Returns the ideas that the paper is about or assumes, most important first. A name that it coins is omitted. */
export function findIdeas(paper: PaperText, ideas: readonly Idea[]): readonly FoundIdea[] {
  const sentences = readSentences(paper);
  const finder = finderOf(ideas);
  const hits = new Map<string, Hit[]>();
  sentences.forEach(({ text }, at) => {
    for (const match of finder.find(text)) addToGroup(hits, match.phrase, { ...match, at });
  });
  const sentencesWith = (phrases: readonly string[]): ReadonlySet<number> =>
    new Set(phrases.flatMap((phrase) => hits.get(phrase) ?? []).map(({ at }) => at));
  const subjects = new Map<string, boolean>();
  const isOnSubject = ({ subject }: Idea): boolean =>
    getOrInsert(subjects, subject.join(), () => {
      const isVaried = subject.filter((word) => hits.has(word)).length >= Math.min(subjectWordsMin, subject.length / 2);
      return subject.length === 0 || (isVaried && sentencesWith(subject).size >= subjectShareMin * sentences.length);
    });
  const title = openingOf(paper);
  const phrasesIn = (texts: readonly string[]): ReadonlySet<string> =>
    new Set(texts.flatMap((text) => longestOf(finder.find(text))).map(({ phrase }) => phrase));
  const inTitle = phrasesIn([titleOf(paper)]);
  const inAbstract = phrasesIn([firstLook(paper).abstract]);
  const inHeadings = phrasesIn(findSections(paper.lines).map((section) => section.title));
  const cited = bibliographyOf(paper);
  const last = sentences.at(-1);
  const pageCount = (last && paper.lines[readBody(paper).indexAt(last.paragraph, 0)]?.page) ?? 1;
  const found = ideas.filter(isOnSubject).flatMap((idea) => {
    const mentions = namingHits(idea, sentences, hits, sentencesWith).flatMap((hit) => weigh(paper, sentences, hit));
    const firstUse = mentions.find(({ isUse }) => isUse);
    if (!firstUse) return [];
    const sources = idea.papers.map(lettersAndDigits).filter(Boolean);
    const isSource = sources.some((source) => title.includes(source));
    // Authors who introduce a familiar name may mean something else by it.
    if (!isSource && mentions.some(({ isClaim }) => isClaim)) return [];
    const support = sources.some((source) => cited.includes(source)) ? 1 : hintWeight * sentencesWith(idea.hints).size;
    const isEarly = firstUse.line < lateShare * paper.lines.length;
    const evidence = sum(mentions.map(({ weight }) => weight)) + (isEarly ? Math.min(support, 1) : 0);
    if (evidence < evidenceMin) return [];
    const isNamedIn = (phrases: ReadonlySet<string>): boolean => idea.names.some(({ text }) => phrases.has(text));
    const prominence = {
      isSource,
      isInTitle: isNamedIn(inTitle),
      isInAbstract: isNamedIn(inAbstract) && mentions.length >= subjectMentionsMin,
      isInHeading: isNamedIn(inHeadings),
    };
    const isCentral = isSource || isReliedOn(mentions, pageCount, prominence);
    return [{ idea, mentions, firstUse, isCentral, score: scoreOf(idea, mentions, evidence) + bonusOf(prominence) }];
  });
  return found.toSorted((one, other) => other.score - one.score);
}

const openingOf = ({ lines }: PaperText): string =>
  lettersAndDigits(
    lines
      .slice(0, opening.lines)
      .map(({ text }) => text)
      .join(""),
  ).slice(0, opening.letters);

/** Omits a match that ends a longer one, as "serializability" ends "strict serializability". */
const longestOf = (matches: readonly PhraseMatch[]): readonly PhraseMatch[] =>
  matches.filter(({ start, end }) => !matches.some((other) => other.end === end && other.start < start));

/** Takes the largest of the opening lines for the title. */
function titleOf({ lines }: PaperText): string {
  const first = lines.slice(0, opening.lines);
  const height = Math.max(...first.map((line) => line.height));
  const largest = first.filter((line) => line.height > 0.95 * height);
  return largest.length > opening.titleLines ? "" : largest.map(({ text }) => text).join(" ");
}

const bibliographyOf = ({ lines }: PaperText): string =>
  findBibliographies(lines)
    .flatMap(({ entries }) => [...entries.values()].map(({ text }) => lettersAndDigits(text)))
    .join(" ");

/** Returns the first name in each sentence that uses the idea in its own sense. Of two, the longer one wins. */
function namingHits(
  idea: Idea,
  sentences: readonly Sentence[],
  hits: ReadonlyMap<string, readonly Hit[]>,
  sentencesWith: (phrases: readonly string[]) => ReadonlySet<number>,
): readonly Hit[] {
  const names = idea.names.filter(({ text }) => hits.has(text));
  const vetoed = sentencesWith(names.length > 0 ? idea.unless : []);
  return names
    .flatMap(({ text, matchesCase, near }) => {
      const context = sentencesWith(near);
      const spelling = withoutSeparators(text);
      return (hits.get(text) ?? []).filter(
        ({ at, start, end }) =>
          !vetoed.has(at) &&
          (near.length === 0 || context.has(at - 1) || context.has(at) || context.has(at + 1)) &&
          (!matchesCase ||
            withoutSeparators(sentences[at]?.text.slice(start, end) ?? "").replace(/s$/, "") ===
              spelling.replace(/s$/, "")),
      );
    })
    .toSorted((one, other) => one.at - other.at || one.start - other.start || other.end - one.end)
    .filter(({ at }, index, all) => all[index - 1]?.at !== at);
}

const withoutSeparators = (text: string): string => text.replaceAll(/[\s-]/g, "");

function weigh(paper: PaperText, sentences: readonly Sentence[], hit: Hit): readonly WeighedMention[] {
  const sentence = sentences[hit.at];
  if (!sentence || !isProse(sentence.text)) return [];
  const { text, paragraph, offset, zone } = sentence;
  const body = readBody(paper);
  const line = body.indexAt(paragraph, offset + hit.start);
  const page = paper.lines[line]?.page ?? 1;
  const isAside = isPassing(text, hit);
  return [
    {
      line,
      page,
      section: body.sectionAt(line),
      name: text.slice(hit.start, hit.end),
      sentence: text.replace(listMarker, ""),
      isUse: zone === "body" && !isAside,
      weight: zoneWeights[zone] * (isAside ? passingWeight : 1),
      isClaim: page <= 2 && isClaimed(text, hit),
      isTested: isUnderTest(text, hit),
    },
  ];
}

/** How many uses, and pages with a use, a central idea needs for each page of running text, and at most. */
const central = { uses: { share: 0.5, most: 7 }, pages: { share: 0.3, most: 4 } };
/** A central idea is first used within this share of the pages, or on the first two, unless it is used very often. */
const openingShare = 0.3;
/** A paper studies a system, rather than building on it, if the system is under test in this share of its mentions. */
const testedShare = 0.25;

function isReliedOn(mentions: readonly WeighedMention[], pageCount: number, prominence: Prominence): boolean {
  if (mentions.filter(({ isTested }) => isTested).length >= testedShare * mentions.length) return false;
  const uses = mentions.filter(({ weight }) => weight >= 1);
  if (prominence.isInTitle || (prominence.isInAbstract && uses.length >= subjectMentionsMin)) return true;
  if (prominence.isInHeading && uses.length >= central.uses.most) return true;
  const needed = ({ share, most }: typeof central.uses): number => Math.min(Math.ceil(share * pageCount), most);
  return (
    ((uses[0]?.page ?? Infinity) <= Math.max(2, openingShare * pageCount) || uses.length >= 2 * central.uses.most) &&
    uses.length >= needed(central.uses) &&
    new Set(uses.map(({ page }) => page)).size >= needed(central.pages) &&
    new Set(uses.map(({ section }) => section?.label)).size >= 2
  );
}

/** Each point is worth twice as many mentions, so a paper's subject ranks before its side issues. */
const bonusOf = ({ isSource, isInTitle, isInAbstract, isInHeading }: Prominence): number =>
  (isSource ? 5 : isInTitle ? 3 : 0) + (isInAbstract ? 1.5 : 0) + (isInHeading ? 1 : 0);

/** An idea matters more if the paper keeps returning to it, and if the opening pages already need it. */
function scoreOf({ isCommon }: Idea, mentions: readonly WeighedMention[], evidence: number): number {
  const pages = new Set(mentions.flatMap(({ weight, page }) => (weight >= 1 ? [page] : [])));
  const score = Math.log2(1 + evidence) + Math.log2(pages.size) + (pages.has(1) || pages.has(2) ? 1 : 0);
  return score * (isCommon ? commonWeight : 1);
}
