// Generates the corpus as word ids. One vocabulary covers every source, so that perplexities are comparable.
import { getOrInsert, keyedRandom, randomPurpose } from "../chart-kit";
import { expandRule, terminalWords } from "./grammar";
import { Vocabulary, withBoundaryMarkers } from "./vocabulary";
import { boilerplateNotice, englishSources, leakedSecret, type TextSource, textSources } from "./text-sources";

export const vocabulary = new Vocabulary();
vocabulary.read(`${boilerplateNotice} ${leakedSecret.prompt} ${leakedSecret.rest}`);
for (const textSource of englishSources) vocabulary.read(terminalWords(textSources[textSource].grammar));
/** The size of the English vocabulary. */
export const englishVocabularySize = vocabulary.words.length;
vocabulary.read(terminalWords(textSources.german.grammar));
/** The size of the English and German vocabularies together. */
export const bilingualVocabularySize = vocabulary.words.length;

/** Returns a seeded generator of numbers in [0, 1). */
export function seededRandom(seed: number): () => number {
  let drawCount = 0;
  return () => keyedRandom(seed, randomPurpose.pick, drawCount++);
}

/** Converts text to word ids. Throws if a word is not in the corpus's vocabulary. */
export function toWordIds(text: string): Int32Array {
  const numbers = vocabulary.read(text);
  const unknown = numbers.find((number) => number >= bilingualVocabularySize);
  if (unknown !== undefined) throw new Error(`No voice says “${vocabulary.words[unknown] ?? ""}”.`);
  return numbers;
}

const sentencesPerPage = 10;
const pageCache = new Map<string, Int32Array[]>();

/** Returns the nth page of a source for a seed, as word ids between the start and end markers. */
function pageOf(source: TextSource, seed: number, nth: number): Int32Array {
  const key = `${source} ${seed}`;
  const pages = getOrInsert(pageCache, key, () => []);
  while (pages.length <= nth) {
    const random = seededRandom(
      keyedRandom(seed, randomPurpose.pick, pages.length, textSources[source].title.length) * 2 ** 32,
    );
    const text = Array.from({ length: sentencesPerPage }, () =>
      expandRule(textSources[source].grammar, "sentence", random),
    ).join(" ");
    pages.push(withBoundaryMarkers(toWordIds(text)));
  }
  return pages[nth] as Int32Array;
}

/** Generates pages from the sources in rotation until there are enough words. A larger corpus extends a smaller one. */
export function generatePages(by: readonly TextSource[], wordCount: number, seed: number): readonly Int32Array[] {
  const pages: Int32Array[] = [];
  for (let nth = 0, sum = 0; sum < wordCount; nth++) {
    const page = pageOf(by[nth % by.length] as TextSource, seed, Math.floor(nth / by.length));
    pages.push(page);
    sum += page.length;
  }
  return pages;
}
