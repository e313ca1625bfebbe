// Generates text from a model, and detects verbatim copying from the corpus.
import type { LanguageModel } from "./model";
import { emptyNgram, type NgramCounts } from "./ngram-counts";

/**
 * Applies a temperature: raises the probabilities to the power 1/temperature and renormalises. Near 0, the likeliest
 * word dominates.
 */
export function applyTemperature(probabilities: Float64Array, temperature: number): Float64Array {
  if (temperature === 1) return probabilities;
  const maxProbability = probabilities.reduce((one, other) => Math.max(one, other));
  const weights = probabilities.map((probability) => (probability / maxProbability) ** (1 / temperature));
  const sum = weights.reduce((all, one) => all + one, 0);
  return weights.map((one) => one / sum);
}

/** Samples the given number of words that follow `prompt`. `random` returns numbers in [0, 1). */
export function generateText(
  model: LanguageModel,
  wordCount: number,
  temperature: number,
  random: () => number,
  prompt: readonly number[] = [],
): Int32Array {
  let context = prompt.reduce((before, word) => model.after(before, word), model.start);
  return Int32Array.from({ length: wordCount }, () => {
    const probabilities = applyTemperature(model.distribution(context), temperature);
    let word = 0;
    let rest = random() - (probabilities[0] as number);
    while (rest >= 0 && word < probabilities.length - 1) rest -= probabilities[++word] as number;
    context = model.after(context, word);
    return word;
  });
}

/**
 * Marks each word that is part of a run of at least `minLength` words that occurs in the corpus. The corpus must have
 * been counted to that order.
 */
export function copiedWordMask(corpus: NgramCounts, text: ArrayLike<number>, minLength: number): readonly boolean[] {
  const marks = Array.from(text, () => false);
  // `ends[k]` is the sequence of the last k words, as far as they occur in the corpus.
  let ends: readonly number[] = [emptyNgram];
  for (let at = 0; at < text.length; at++) {
    const longer = ends.slice(0, minLength).map((sequence) => corpus.extend(sequence, text[at] as number));
    const matchedLength = longer.findIndex((sequence) => sequence === undefined);
    ends = [emptyNgram, ...((matchedLength === -1 ? longer : longer.slice(0, matchedLength)) as readonly number[])];
    if (ends.length > minLength) marks.fill(true, at - minLength + 1, at + 1);
  }
  return marks;
}
