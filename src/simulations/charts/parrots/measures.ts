// Trains n-gram models and measures them.
import { type Exhibit, type StudyMeasure, memoizeRecent } from "../chart-kit";
import { seededRandom } from "../language-model/corpus";
import { crossEntropy, LanguageModel, perplexity } from "../language-model/model";
import { countNgrams } from "../language-model/training";
import { generateText, copiedWordMask } from "../language-model/generation";
import { builtInCorpus, type Corpus } from "./corpora";
import type { Settings } from "./settings";
import { Concordance } from "./scraps";
import { endMarker, isPunctuation } from "../language-model/vocabulary";

/** A match of this many words counts as copying, because two generated pages hardly ever share so many by chance. */
const minCopiedWords = 20;

const corpusSizes = [1000, 2000, 4000, 8000, 16_000, 32_000, 64_000] as const;

/** Gives a word a number other than its id, by reversing the vocabulary. The page markers keep theirs. */
export const renumber = (id: number, { vocabularySize }: Corpus): number =>
  id <= endMarker ? id : vocabularySize + endMarker - id;

/** A corpus and the models trained on it. Large texts take a lot of memory, so only recent ones are cached. */
export class TrainedModels {
  readonly sequences = memoizeRecent(
    (words: number, order: number) => countNgrams(this.corpus.texts(words), order),
    10,
  );

  readonly #models = memoizeRecent(
    (words: number, order: number) =>
      new LanguageModel(this.sequences(words, order), this.corpus.vocabularySize, order),
    10,
  );

  readonly concordance = memoizeRecent((words: number) => new Concordance(this.corpus.texts(words)), 2);

  /**
   * Returns the mean number of words per scrap (a passage found on one training page) in one generated text.
   * Punctuation does not count.
   */
  readonly scrapLength = memoizeRecent((words: number, order: number, temperature: number, seed: number) => {
    const text = this.continue({ words, order, temperature }, seed, 200, []);
    const wordCount = text.filter((id) => !isPunctuation(this.corpus.vocabulary.words[id] ?? "")).length;
    return wordCount / Math.max(this.concordance(words).scraps(text).length, 1);
  }, 200);

  /** Returns the perplexity on unseen text of a model that is trained and tested with every word renumbered. */
  readonly renumberedPerplexity = memoizeRecent((words: number, order: number) => {
    const renumbered = (pages: readonly Int32Array[]) =>
      pages.map((page) => page.map((id) => renumber(id, this.corpus)));
    const counts = countNgrams(renumbered(this.corpus.texts(words)), order);
    return perplexity(new LanguageModel(counts, this.corpus.vocabularySize, order), renumbered(this.corpus.unseen()));
  }, 2);

  constructor(readonly corpus: Corpus) {}

  model({ words, order }: Pick<Settings, "words" | "order">): LanguageModel {
    return this.#models(words, order);
  }

  /** Returns the number of n-grams counted, in millions. */
  counts({ words, order }: Pick<Settings, "words" | "order">): number {
    return this.sequences(words, order).counted / 1e6;
  }

  loss(settings: Pick<Settings, "words" | "order">): number {
    return crossEntropy(this.model(settings), this.corpus.unseen());
  }

  /** Generates at most `length` words that follow `prompt`, and omits the markers between pages. */
  continue(settings: Omit<Settings, "joules">, seed: number, length: number, prompt: readonly number[]): number[] {
    const text = generateText(this.model(settings), length, settings.temperature, seededRandom(seed), prompt);
    return [...text].filter((id) => id > endMarker);
  }

  /** Returns the percentage of a generated text that is copied from the training text. */
  percentCopied(settings: Settings, seed: number): number {
    const text = generateText(this.model(settings), 500, settings.temperature, seededRandom(seed));
    const marks = copiedWordMask(this.sequences(settings.words, minCopiedWords), text, minCopiedWords);
    return (100 * marks.filter(Boolean).length) / marks.length;
  }

  /** `maxWords` is the size of the whole training text, in words. */
  exhibits(settings: Settings, maxWords: number): readonly Exhibit[] {
    return [
      {
        kind: "curves",
        title: "Loss and training energy",
        says: "Each doubling of the energy lowers the loss by less than the one before.",
        x: { title: "Training energy", unit: "J", scale: "log" },
        y: { title: "Loss on new text", unit: "nats per word" },
        lines: [2, 3, 4, 5].map((order) => ({
          title: `n = ${order}`,
          points: corpusSizes
            .filter((words) => words <= maxWords)
            .map((words) => [this.counts({ words, order }) * settings.joules, this.loss({ words, order })] as const),
        })),
      },
    ];
  }
}

export const builtInModels = new TrainedModels(builtInCorpus);

export const createMeasures = (trained: TrainedModels) =>
  ({
    heldOut: {
      title: "Perplexity on new text",
      unit: "",
      scale: "log",
      exact: true,
      of: (settings) => Math.exp(trained.loss(settings)),
    },
    training: {
      title: "Perplexity on the training text",
      unit: "",
      scale: "log",
      exact: true,
      of: (settings) => perplexity(trained.model(settings), trained.corpus.texts(settings.words)),
    },
    table: {
      title: "Model size",
      unit: "n-grams",
      scale: "log",
      exact: true,
      of: ({ words, order }) => trained.sequences(words, order).distinct,
    },
    copied: {
      title: "Text copied word for word, on average",
      unit: "%",
      of: (settings, _, seed) => trained.percentCopied(settings, seed),
    },
    scrap: {
      title: "Length of a scrap, on average",
      unit: "words",
      of: ({ words, order, temperature }, _, seed) => trained.scrapLength(words, order, temperature, seed),
    },
    loss: { title: "Loss on new text", unit: "nats per word", exact: true, of: (settings) => trained.loss(settings) },
    energy: {
      title: "Training energy",
      unit: "J",
      scale: "log",
      exact: true,
      of: (settings) => trained.counts(settings) * settings.joules,
    },
  }) as const satisfies Readonly<Record<string, StudyMeasure<Settings>>>;
