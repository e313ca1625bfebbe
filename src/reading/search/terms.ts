// Turns text and queries into search terms: lower-case stems without accents or stop words.
import { getOrInsert } from "#base/maps";
import { ellipsise } from "#base/text";
import { stemmer } from "stemmer";

/** Words that make a sentence a question, or that say nothing about its subject. */
const stopWords: ReadonlySet<string> = new Set(
  `a about actually also am an and any anyone are aren as at be because been being between but by can cannot could d
  did didn difference differences different do does doesn doing don even ever exactly explain for from get gets getting
  got had happen happened happens has have he her his how i if im in instead into is isn it its just know ll m make
  makes me mean means much my need needs not of on or our paper papers please re really s she should so some someone
  something still such t tell than that the their them then there these they thing things this those to understand us use used
  uses using ve versus vs want was way we were what whats when where whether which while who why will with won work works
  would you your`.split(/\s+/),
);

/** Scripts that are written without spaces between words. */
const unspacedScripts =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}\p{Script=Khmer}\p{Script=Lao}\p{Script=Myanmar}ー]+/gu;
const wordPattern = /[\p{L}\p{N}\p{M}]+(?:-[\p{L}\p{N}\p{M}]+)*/gu;

/** A word of a text, with the terms under which it is found. */
interface Word {
  /** In lower case, but otherwise as written. */
  readonly written: string;
  /** One term for each part of a hyphenated word, except stop words. */
  readonly parts: readonly string[];
  /** For a hyphenated word, the term of the whole, so that "prevote" finds "pre-vote". */
  readonly compound?: string;
}

function stem(word: string): string {
  const plain = word.normalize("NFKD").replaceAll(/[\u0300-\u036f]/g, "");
  // The stemmer knows only American spelling.
  return stemmer(plain.replace(/(?<=...)is(?=e[ds]?$|ing$|ab(?:le|ility)$|ations?$)/, "iz"));
}

function parseWord(written: string): Word {
  const pieces = written.split("-");
  const parts = pieces.filter((piece) => !stopWords.has(piece)).map(stem);
  return pieces.length > 1 ? { written, parts, compound: stem(pieces.join("")) } : { written, parts };
}

/** Cached because stemming dominates the indexing time, and words repeat. */
const parsedWords = new Map<string, Word>();

/** Splits text into words. Unspaced scripts yield bigrams plus the final character, so "算法" finds "共识算法". */
export function wordsOf(text: string): readonly Word[] {
  const bigrams: Word[] = [];
  const spaced = text.toLowerCase().replace(unspacedScripts, (run) => {
    const characters = [...run];
    for (const [at, character] of characters.entries()) {
      const written = character + (characters[at + 1] ?? "");
      bigrams.push({ written, parts: [written] });
    }
    return " ";
  });
  const words = (spaced.match(wordPattern) ?? []).map((written) =>
    getOrInsert(parsedWords, written, () => parseWord(written)),
  );
  return [...words, ...bigrams];
}

const termsOfWord = ({ parts, compound }: Word): readonly string[] =>
  compound === undefined ? parts : [compound, ...parts];

export function termsOf(text: string): string[] {
  // This runs for every word of the library, and `flatMap` takes several times as long.
  const terms: string[] = [];
  for (const word of wordsOf(text)) for (const term of termsOfWord(word)) terms.push(term);
  return terms;
}

/** Returns the words of `text` that have one of the terms, as written. */
export const matchingWords = (text: string, terms: ReadonlySet<string>): readonly string[] => [
  ...new Set(
    wordsOf(text)
      .filter((word) => termsOfWord(word).some((term) => terms.has(term)))
      .map(({ written }) => written),
  ),
];

/** Returns at most `length` characters around the sentence that is quoted, or else has the most of the terms. */
export function excerpt(
  text: string,
  terms: ReadonlySet<string>,
  length: number,
  isQuoted: (sentence: string) => boolean,
): string {
  if (text.length <= length) return text;
  const sentences = text.split(/(?<=[.?!]) /).map((sentence) => ({ sentence, words: matchingWords(sentence, terms) }));
  // A chart's labels may have the terms too, but they are mostly numbers.
  const score = ({ sentence, words }: (typeof sentences)[number]): number =>
    /(?:\b\d[\d.]* ){4}/.test(sentence) ? Math.min(words.length, 0.5) : words.length;
  const best =
    sentences.find(({ sentence }) => isQuoted(sentence)) ??
    sentences.reduce((one, other) => (score(other) > score(one) ? other : one));
  const start = text.indexOf(best.sentence);
  const first = start + Math.max(best.sentence.toLowerCase().indexOf(best.words[0] ?? ""), 0);
  const from = first - start + 30 < length ? start : Math.max(text.indexOf(" ", first - 40) + 1, start);
  const rest = text.slice(from);
  return (from === start ? "" : "…") + ellipsise(rest, length);
}
