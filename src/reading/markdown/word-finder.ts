// Finds the terms of a glossary in a text.
import { allMatches, upperFirst } from "#base/text";

export interface TermMatch {
  readonly start: number;
  readonly end: number;
  readonly word: string;
}

/** Returns a matcher for whole terms, including capitalised and plural forms. The longest match wins. */
export function wordFinder(words: readonly string[]): (text: string) => readonly TermMatch[] {
  const wordByCapitalised = new Map(words.map((word) => [upperFirst(word), word]));
  for (const word of words) wordByCapitalised.set(word, word);
  const alternatives = [...wordByCapitalised.keys()]
    .toSorted((a, b) => b.length - a.length)
    .map((word) => word.replaceAll(/[\\^$.*+?()[\]{}|/]/g, "\\$&"))
    .join("|");
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}])(${alternatives})(?:e?s)?(?![\\p{L}\\p{N}])`, "gu");
  return (text) =>
    allMatches(text, pattern).map(({ 0: found, 1: word = "", index }) => ({
      start: index,
      end: index + found.length,
      word: wordByCapitalised.get(word) ?? word,
    }));
}
