// Builds corpora and trains models on them. Charts request the same corpus repeatedly, so recent results are cached.
import { memoizeRecent } from "../chart-kit";
import { bilingualVocabularySize, englishVocabularySize, generatePages, toWordIds } from "./corpus";
import { LanguageModel } from "./model";
import { NgramCounts } from "./ngram-counts";
import { withBoundaryMarkers } from "./vocabulary";
import { boilerplateNotice, leakedSecret, type TextSource } from "./text-sources";

export interface CorpusSpec {
  readonly sources: readonly TextSource[];
  /** The minimum number of words. */
  readonly words: number;
  /** How many copies of the boilerplate notice to add. `secrets` does the same for the secret. */
  readonly notices?: number;
  readonly secrets?: number;
}

const noticePage = withBoundaryMarkers(toWordIds(boilerplateNotice));
const secretPage = withBoundaryMarkers(toWordIds(`${leakedSecret.prompt} ${leakedSecret.rest} .`));

/** The training corpus is fixed, and held-out text uses a different seed. */
const corpusSeed = 1;
const heldOutSeed = 2;

export const buildCorpus = ({ sources, words, notices = 0, secrets = 0 }: CorpusSpec): readonly Int32Array[] => [
  ...generatePages(sources, words, corpusSeed),
  ...Array.from({ length: notices }, () => noticePage),
  ...Array.from({ length: secrets }, () => secretPage),
];

/** Ten thousand words of held-out text from these sources. */
export const heldOutTexts = memoizeRecent((sources: readonly TextSource[]): readonly Int32Array[] =>
  generatePages(sources, 10_000, heldOutSeed),
);

export function countNgrams(texts: readonly Int32Array[], order: number): NgramCounts {
  const counts = new NgramCounts(order);
  for (const text of texts) counts.add(text);
  return counts;
}

export const cachedNgramCounts = memoizeRecent((collection: CorpusSpec, order: number) =>
  countNgrams(buildCorpus(collection), order),
);

export const cachedModel = memoizeRecent(
  (collection: CorpusSpec, order: number) =>
    new LanguageModel(
      cachedNgramCounts(collection, order),
      collection.sources.includes("german") ? bilingualVocabularySize : englishVocabularySize,
      order,
    ),
);
