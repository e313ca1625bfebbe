// Finds the paper with a guide that a reading may be. Nothing follows from such a match until the user confirms it.
import { foldedWords } from "#base/text";
import { editDistance } from "../../closest-match";
import type { KnownPaper } from "./known-paper";
import { knownPapers } from "./known-papers";
import { namesWithoutAdvice } from "./reading-advice";
import { type Citation, resolvePaper } from "./resolve-paper";

/** A title that adds more words to a nickname, such as "Paxos Made Moderately Complex", is another paper's. */
const extraWordsMax = { linked: 1, unlinked: 2 };
const sharedWordsMin = 3;
const lettersPerTypo = 7;

const wordsOf = (text: string): readonly string[] =>
  foldedWords(text).filter((word) => !/^(?:an?|the|of|and|at|by|for|in|on|s|et|al|paper|\d+)$/.test(word));

const includesAll = (words: readonly string[], part: readonly string[]): boolean =>
  part.length > 0 && part.every((word) => words.includes(word));

function isMisspelling(words: readonly string[], name: readonly string[]): boolean {
  const typed = words.join("");
  const wanted = name.join("");
  const typosMax = Math.min(Math.floor(wanted.length / lettersPerTypo), 3);
  return Math.abs(typed.length - wanted.length) <= typosMax && editDistance(typed, wanted) <= typosMax;
}

function resembles(words: readonly string[], { title, names, authors }: KnownPaper, extraWords: number): boolean {
  const nicknames = names.map(wordsOf);
  const titleWords = wordsOf(title);
  const own = words.filter((word) => !wordsOf(authors.join(" ")).includes(word));
  return (
    nicknames.some((name) => includesAll(words, name) && own.length <= name.length + extraWords) ||
    (own.length >= sharedWordsMin && includesAll([...titleWords, ...nicknames.flat()], own)) ||
    [titleWords, ...nicknames].some((name) => isMisspelling(words, name))
  );
}

export function nearMatch(reading: Citation): KnownPaper | undefined {
  const { title, link = "", authors = [], kind, sameAs } = reading;
  if (sameAs !== undefined || kind === "lecture" || kind === "podcast") return undefined;
  const { known, closest } = resolvePaper(reading);
  const bare = title.replaceAll(/\([^()]*\)/g, " ");
  const words = wordsOf(namesWithoutAdvice(bare).at(-1) ?? bare);
  const guided = knownPapers.filter(({ hasGuide }) => hasGuide);
  // A name such as "CRDTs" may stand for a paper without a guide, and also be part of the name of one with a guide.
  if (known)
    return known.hasGuide || link !== ""
      ? undefined
      : guided.find(({ names }) => names.some((name) => includesAll(wordsOf(name), words)));
  const year = reading.year ?? Number(/\b(?:19|20)\d\d\b/.exec(title)?.[0]);
  // "Paxos (2001)" is not the paper that usually has this nickname.
  const ofYear = guided.find((paper) => paper.year === year && closest && includesAll(wordsOf(paper.title), words));
  if (ofYear ?? closest?.hasGuide) return ofYear ?? closest;
  const byline = wordsOf(authors.join(" "));
  const mayHaveWritten = (paper: KnownPaper): boolean =>
    byline.length === 0 || wordsOf(paper.authors.join(" ")).some((name) => byline.includes(name));
  return guided.find(
    (paper) => mayHaveWritten(paper) && resembles(words, paper, extraWordsMax[link === "" ? "unlinked" : "linked"]),
  );
}
