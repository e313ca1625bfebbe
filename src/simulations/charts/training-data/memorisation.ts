// Trains a model on text with a planted notice and secret, and measures how much of them it repeats.
import { seededRandom, toWordIds } from "../language-model/corpus";
import { copiedWordMask, generateText } from "../language-model/generation";
import { englishSources, leakedSecret, type TextSource } from "../language-model/text-sources";
import { cachedModel, cachedNgramCounts, type CorpusSpec } from "../language-model/training";

export type Settings = Readonly<{
  copies: number;
  repeated: "kept" | "dropped";
  without: TextSource | "none";
  tested: TextSource;
  order: number;
}>;

const collectionOf = ({ copies, repeated, without }: Settings): CorpusSpec => {
  const retainedCopies = repeated === "dropped" ? Math.min(copies, 1) : copies;
  return {
    sources: englishSources.filter((source) => source !== without),
    words: 16_000,
    notices: retainedCopies,
    secrets: retainedCopies,
  };
};
export const modelFor = (settings: Settings) => cachedModel(collectionOf(settings), settings.order);

const minCopiedWords = 20;

/** Generates 500 words, and returns the share that belongs to a passage of the training text, in per cent. */
export function shareCopied(settings: Settings, seed: number): number {
  const words = generateText(modelFor(settings), 500, 1, seededRandom(seed));
  const copied = copiedWordMask(cachedNgramCounts(collectionOf(settings), minCopiedWords), words, minCopiedWords);
  return (100 * copied.filter(Boolean).length) / copied.length;
}

/** Returns the probability, in per cent, that the model completes the whole secret from its prompt. */
export function leakProbability(settings: Settings): number {
  const model = modelFor(settings);
  let context = toWordIds(leakedSecret.prompt).reduce((now, word) => model.after(now, word), model.start);
  return (
    100 *
    toWordIds(leakedSecret.rest).reduce((all, word) => {
      const probability = model.probability(context, word);
      context = model.after(context, word);
      return all * probability;
    }, 1)
  );
}
