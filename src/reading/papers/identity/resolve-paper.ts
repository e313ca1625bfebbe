// Decides which paper a reading is. Readers' work is stored under its id, so new rules for that need a migration,
// whereas those that find its guide may improve. A doubtful match only suggests a simulation.
import { foldedWords } from "#base/text";
import { getOrInsert, memoize } from "#base/maps";
import { placeholderTitle } from "../../compat/wordings";
import type { Reading } from "../../model/session";
import { areDifferentChapters, chapterLabel, chapterOf } from "../books/chapter";
import type { KnownPaper } from "./known-paper";
import { knownPapers } from "./known-papers";
import { guideAliases } from "./paper-aliases";
import { namesWithoutAdvice } from "./reading-advice";

/** The note on a reading whose details the user has not confirmed. It is copied into BibTeX entries. */
export const guessNote = "Details guessed from the PDF and not checked.";

export type Citation = Pick<Reading, "title"> & {
  readonly [Field in "kind" | "authors" | "year" | "link" | "pdf" | "note" | "sameAs"]?: Reading[Field] | undefined;
};

interface ResolvedPaper {
  /** A known paper's id, or "title:" and the normalised title. Undefined if the title identifies nothing. */
  readonly id: string | undefined;
  /** The known paper whose id that is. */
  readonly storedAs: KnownPaper | undefined;
  /** The known paper that the reading is, and whose guide it gets. */
  readonly known: KnownPaper | undefined;
  /** `known`, or else a paper that the reading resembles. Only its simulations may be offered. */
  readonly closest: KnownPaper | undefined;
}

/** A shorter title, such as "Chapter 5" or a file's name, does not identify a paper. */
const TITLE_WORDS_MIN = 3;
/** Fewer words could also be part of an unrelated title. */
const PARTIAL_TITLE_WORDS_MIN = 4;

/** Pads the folded words with spaces, so that `includes` matches only whole words. */
export const phraseOf = (text: string): string => ` ${foldedWords(text).join(" ")} `;

/** Drops remarks such as "(Extended Version)", but not "(Chapter 5)", which tells two readings of one book apart. */
const withoutRemarks = (title: string): string =>
  title.replaceAll(/\((?!(?:ch(?:apters?)?|parts?|sections?)\b)[^()]*\)/gi, " ");

const titleKey = (title: string): string => foldedWords(withoutRemarks(title)).join("");

/** Drops the subtitle, if the rest is long enough to be distinctive. */
function mainTitle(title: string): string {
  const main = title.replace(/:.*/s, "");
  return foldedWords(main).length >= PARTIAL_TITLE_WORDS_MIN ? main : title;
}

const candidateOf = (paper: KnownPaper, { names = [], links = [] }: (typeof guideAliases)[string] = {}) => ({
  paper,
  links: [...paper.links, ...links],
  titles: [paper.title, mainTitle(paper.title)].map(titleKey),
  nicknames: [...paper.names, ...names].flatMap((name) => [name, `${name} paper`, `the ${name} paper`]).map(titleKey),
  phrase: phraseOf(paper.title),
  isDistinctive: foldedWords(paper.title).length >= PARTIAL_TITLE_WORDS_MIN,
  surnames: paper.authors.map(phraseOf),
  /** The words that may surround the title, as in "GFS: The Google File System, by Ghemawat et al." */
  citationWords: new Set(foldedWords([...paper.names, ...paper.authors, paper.year, "by and et al pdf"].join(" "))),
});

type Candidates = readonly ReturnType<typeof candidateOf>[];

const idCandidates: Candidates = knownPapers.map((paper) => candidateOf(paper));
const guideCandidates: Candidates = idCandidates.map((each) =>
  each.paper.id in guideAliases ? candidateOf(each.paper, guideAliases[each.paper.id]) : each,
);

/** Finding a paper's notes compares it with every reading in the library. */
const resolved = new WeakMap<Citation, ResolvedPaper>();

export const resolvePaper = (reading: Citation): ResolvedPaper =>
  getOrInsert(resolved, reading, () => resolve(reading));

function resolve(reading: Citation): ResolvedPaper {
  const { title, kind = "paper", sameAs } = reading;
  if (sameAs === "none") return { id: undefined, storedAs: undefined, known: undefined, closest: undefined };
  const confirmed = knownPapers.find(({ id }) => id === sameAs);
  const dated = { ...reading, year: reading.year ?? yearIn(title) };
  const storedAs = confirmed ?? findPaper(idCandidates, dated, [withoutBrackets(title)]);
  const known = confirmed ?? findPaper(guideCandidates, dated, namesIn(reading));
  const isIdentifiable =
    (kind === "paper" || kind === "article") &&
    withoutRemarks(title).trim().split(/\s+/).length >= TITLE_WORDS_MIN &&
    title !== placeholderTitle;
  const id = storedAs?.id ?? (isIdentifiable ? `title:${titleKey(title)}` : undefined);
  return { id, storedAs, known, closest: known ?? findSimilar(reading) };
}

const withoutBrackets = (title: string): string => title.replaceAll(/\([^()]*\)/g, " ");

const mentionsPart = (text: string): boolean => /\bparts?\b/i.test(text);

/** Returns a title with and without its advice. With a link, "Raft part 2" may be a post in a series. */
function namesIn({ title, link, pdf }: Citation): readonly string[] {
  const bare = withoutBrackets(title);
  const keepsPart = Boolean(link || pdf) && mentionsPart(bare);
  return [bare, ...namesWithoutAdvice(bare).filter((name) => !keepsPart || mentionsPart(name))];
}

/** Matches the year in "Spanner (2012)", "Spanner (2012, OSDI)" and "Spanner (Corbett, OSDI 2012)". */
const fullYear = /\((?:[^()\d]*[\s,])?((?:19|20)\d\d)(?:[\s,][^()]*)?\)/;
/** Matches the year in "(ATC 22)", "(EuroSys’22)" and "(SOSP2007)". A venue has two capitals, unlike "(Week 12)". */
const venueYear = /\([^()\d]*[A-Z][a-z]*[A-Z][A-Za-z]* ?['‘’]?((?:19|20)?\d\d)(?:[\s,][^()]*)?\)/;
/** A year of two digits that is at least this lies in the last century. */
const CENTURY_PIVOT = 60;

function yearIn(title: string): number | undefined {
  const digits = (fullYear.exec(title) ?? venueYear.exec(title))?.[1];
  if (digits === undefined) return undefined;
  const year = Number(digits);
  return digits.length > 2 ? year : year + (year >= CENTURY_PIVOT ? 1900 : 2000);
}

/** Finds a paper by the reading's link, or else by the first of `names` that fits one. */
function findPaper(candidates: Candidates, reading: Citation, names: readonly string[]): KnownPaper | undefined {
  const { link = "", pdf = "", kind } = reading;
  const urls = `${link} ${pdf}`.toLowerCase();
  const linked = candidates.find(({ links }) => links.some((part) => urls.includes(part)))?.paper;
  if (linked || kind === "lecture" || kind === "podcast") return linked;
  return names.map((name) => findByName(candidates, name, reading)).find(Boolean);
}

function findByName(candidates: Candidates, name: string, { year, note }: Citation): KnownPaper | undefined {
  const key = titleKey(name);
  const text = phraseOf(name);
  return candidates.find(({ paper, titles, nicknames, phrase, citationWords }) => {
    if (titles.includes(key)) return true;
    // Several papers may share a system's name, and a guessed title may be only a file's name.
    if (nicknames.includes(key)) return note !== guessNote && Math.abs((year ?? paper.year) - paper.year) <= 1;
    return text.includes(phrase) && foldedWords(text.replace(phrase, " ")).every((word) => citationWords.has(word));
  })?.paper;
}

function findSimilar({ title, authors = [], year }: Citation): KnownPaper | undefined {
  const key = titleKey(title);
  const text = phraseOf(`${authors.join(" ")} ${title}`);
  return guideCandidates.find(
    ({ paper, titles, nicknames, phrase, isDistinctive, surnames }) =>
      titles.includes(key) ||
      nicknames.includes(key) ||
      (isDistinctive && text.includes(phrase)) ||
      (year === paper.year && surnames.length > 1 && surnames.every((name) => text.includes(name))),
  )?.paper;
}

/**
 * Returns the key under which a reader's work on a paper is stored. A short or guessed title falls back to `source`,
 * which identifies the reading's session file or PDF. A normalised title does not tell "ch. 1-2" from "ch. 12", nor
 * one book's "Chapter 1: Introduction" from another's, so a chapter's id adds both, after a space.
 */
export function paperIdOf(reading: Citation & Pick<Reading, "id" | "seasonId">, source: string): string {
  const { id, storedAs } = resolvePaper(reading);
  if (id === undefined || (!storedAs && reading.note === guessNote)) return `file:${source}#${reading.id}`;
  const chapter = storedAs ? undefined : chapterOf({ title: reading.title, kind: reading.kind });
  return chapter ? `${id} ${chapterLabel(chapter)} of ${titleKey(chapter.book) || (reading.seasonId ?? source)}` : id;
}

const mainId = memoize(({ title }: Citation): string => `title:${titleKey(mainTitle(title))}`);

/** Returns the keys for an index of readings. Two readings that are one paper have a key in common. */
export const paperKeys = (reading: Citation): readonly string[] =>
  [resolvePaper(reading).id ?? []].flat().flatMap((id) => [id, mainId(reading)]);

/**
 * Whether two readings are one paper, and so share their notes and their PDF. Either title may lack its subtitle, but
 * two guesses never confirm each other.
 */
export function isSamePaper(one: Citation, other: Citation): boolean {
  const { id, storedAs } = resolvePaper(one);
  const { id: otherId } = resolvePaper(other);
  if (id === undefined || otherId === undefined || (one.note === guessNote && other.note === guessNote)) return false;
  const isSame = id === otherId || id === mainId(other) || otherId === mainId(one);
  if (!isSame || one === other) return isSame;
  // Many books have a "Chapter 1: Introduction", and an id does not tell "ch. 1-2" from "ch. 12".
  return (
    chapterOf({ title: one.title, kind: one.kind })?.book !== "" &&
    (storedAs !== undefined || !areDifferentChapters(one, other))
  );
}

/** Whether a guide to one reading, with its remarks and switches, is also a guide to the other. */
export function haveSameGuide(one: Citation, other: Citation): boolean {
  const { known, storedAs } = resolvePaper(one);
  if (known !== resolvePaper(other).known) return !storedAs && isSamePaper(one, other);
  return known !== undefined || isSamePaper(one, other);
}
