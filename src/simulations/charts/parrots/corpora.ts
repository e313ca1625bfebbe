// The training corpora: the built-in one, or a text that the user supplies.
import { memoizeRecent } from "../chart-kit";
import { englishVocabularySize, vocabulary } from "../language-model/corpus";
import { buildCorpus, heldOutTexts } from "../language-model/training";
import { Vocabulary, withBoundaryMarkers } from "../language-model/vocabulary";
import { englishSources } from "../language-model/text-sources";

export type PageSource = (typeof englishSources)[number] | "welcome" | "own";

export interface Corpus {
  readonly vocabulary: Vocabulary;
  /** The number of vocabulary words that belong to this corpus. */
  readonly vocabularySize: number;
  /** Returns at least this many words of training text, or all there is. */
  texts(words: number): readonly Int32Array[];
  /** Returns the origin of a page in `texts(words)`. */
  sourceOf(words: number, page: number): PageSource;
  /** Returns the held-out text. */
  unseen(): readonly Int32Array[];
}

const builtInPages = memoizeRecent((words: number) => ({
  generated: buildCorpus({ sources: englishSources, words }).length,
  all: buildCorpus({ sources: englishSources, words, notices: Math.ceil(words / 1000) }),
}));

export const builtInCorpus: Corpus = {
  vocabulary,
  vocabularySize: englishVocabularySize,
  texts: (words) => builtInPages(words).all,
  // Pages rotate through the sources, followed by the copies of the welcome notice.
  sourceOf: (words, page) =>
    (page < builtInPages(words).generated ? englishSources[page % englishSources.length] : undefined) ?? "welcome",
  unseen: () => heldOutTexts(englishSources),
};

const wordsPerPage = 500;
/** The minimum length of a user's text, in words. */
const minCorpusWords = 2000;

/** Caps the test set, to keep evaluation fast. */
const testPages = 40;

/**
 * Splits a user's text into pages and holds out every tenth, or fewer in a long text. Throws a user-facing error if the
 * text is too short.
 */
export function corpusFromText(text: string): Corpus & { readonly size: number } {
  const corpusVocabulary = new Vocabulary();
  const words = corpusVocabulary.read(text);
  if (words.length < minCorpusWords) {
    throw new Error(
      `This text has ${words.length.toLocaleString("en")} words, but the model needs at least ${minCorpusWords.toLocaleString("en")}.`,
    );
  }
  const pages = Array.from({ length: Math.ceil(words.length / wordsPerPage) }, (_, nth) =>
    withBoundaryMarkers(words.subarray(nth * wordsPerPage, (nth + 1) * wordsPerPage)),
  );
  const testStride = Math.max(10, Math.ceil(pages.length / testPages));
  const isTest = (nth: number): boolean => nth % testStride === 3;
  const training = pages.filter((_, nth) => !isTest(nth));
  const tests = pages.filter((_, nth) => isTest(nth));
  return {
    vocabulary: corpusVocabulary,
    vocabularySize: corpusVocabulary.words.length,
    size: training.reduce((sum, page) => sum + page.length - 2, 0),
    texts: (minWords) => training.slice(0, Math.ceil(minWords / wordsPerPage)),
    sourceOf: () => "own",
    unseen: () => tests,
  };
}
