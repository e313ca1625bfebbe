// Checks the n-gram counts against a naive implementation, and the invariants of the language model built on them.
import { describe, expect, it } from "vitest";
import {
  seededRandom,
  toWordIds,
  englishVocabularySize,
  generatePages,
} from "#simulations/charts/language-model/corpus";
import { LanguageModel, perplexity } from "#simulations/charts/language-model/model";
import { emptyNgram, NgramCounts } from "#simulations/charts/language-model/ngram-counts";
import { Vocabulary } from "#simulations/charts/language-model/vocabulary";
import { englishSources } from "#simulations/charts/language-model/text-sources";
import { copiedWordMask, applyTemperature, generateText } from "#simulations/charts/language-model/generation";

/**
 * Generates texts over a tiny vocabulary, so that n-grams repeat and overlap. Each text ends with a word that is used
 * only as a terminator.
 */
function texts(seed: number, vocabulary: number): readonly (readonly number[])[] {
  const chance = seededRandom(seed);
  return Array.from({ length: 4 }, () => [
    ...Array.from({ length: Math.floor(chance() * 60) }, () => Math.floor(chance() * vocabulary)),
    vocabulary,
  ]);
}

function plainCounts(all: readonly (readonly number[])[], order: number): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const text of all)
    for (const end of text.keys())
      for (let length = 1; length <= Math.min(order, end + 1); length++) {
        const key = text.slice(end + 1 - length, end + 1).join(" ");
        counts.set(key, (counts.get(key) ?? 0) + 1);
      }
  return counts;
}

const trainedOn = (all: readonly ArrayLike<number>[], order: number): NgramCounts => {
  const sequences = new NgramCounts(order);
  for (const text of all) sequences.add(text);
  return sequences;
};
const find = (sequences: NgramCounts, words: readonly number[]): number | undefined =>
  words.reduce<number | undefined>(
    (now, word) => (now === undefined ? undefined : sequences.extend(now, word)),
    emptyNgram,
  );

describe("NgramCounts", () => {
  it("matches a naive string map for random texts and orders", () => {
    for (let seed = 1; seed <= 200; seed++) {
      const order = 1 + (seed % 7);
      const vocabulary = 1 + (seed % 5);
      const all = texts(seed, vocabulary);
      const sequences = trainedOn(all, order);
      const counts = plainCounts(all, order);
      expect(sequences.distinct, `seed ${seed}`).toBe(counts.size);
      for (const [key, count] of counts) {
        const words = key.split(" ").map(Number);
        const found = find(sequences, words);
        expect(found === undefined ? 0 : sequences.count(found), `seed ${seed}: ${key}`).toBe(count);
        const followers = [...counts.keys()].filter(
          (other) => other.startsWith(`${key} `) && other.split(" ").length === words.length + 1,
        ).length;
        if (words.length < order)
          expect(sequences.followerCount(found ?? emptyNgram), `seed ${seed}: after ${key}`).toBe(followers);
      }
      expect(find(sequences, [vocabulary, 0]), "nothing reaches from one text into the next").toBeUndefined();
    }
  });
});

describe("Vocabulary", () => {
  it("tokenises Unicode words and punctuation, and stores each word once", () => {
    const vocabulary = new Vocabulary();
    const read = (text: string): readonly string[] =>
      Array.from(vocabulary.read(text), (number) => vocabulary.words[number] ?? "");
    expect(read("The nurse’s “day”, wasn't it?")).toEqual(["the", "nurse’s", "day", ",", "wasn't", "it", "?"]);
    expect(read("Größe – Молоко!")).toEqual(["größe", "молоко", "!"]);
    expect(read("")).toEqual([]);
    const many = Array.from({ length: 5000 }, (_, at) => `word${at}`);
    expect(read([...many, ...many].join(" "))).toEqual([...many, ...many]);
    expect(new Set(vocabulary.words).size).toBe(vocabulary.words.length);
  });
});

describe("LanguageModel", () => {
  const corpus = generatePages(englishSources, 5000, 1);
  const fresh = generatePages(englishSources, 3000, 2);
  const models = [1, 2, 3, 4, 5, 6, 7].map(
    (order) => new LanguageModel(trainedOn(corpus, order), englishVocabularySize, order),
  );

  it("gives a distribution that sums to 1 and matches `probability` in every context", () => {
    for (const model of models) {
      let context = model.start;
      for (const word of fresh[0]?.subarray(1) ?? []) {
        const all = model.distribution(context);
        expect(all.reduce((sum, one) => sum + one, 0)).toBeCloseTo(1, 9);
        expect(all[word]).toBeCloseTo(model.probability(context, word), 12);
        context = model.after(context, word);
      }
    }
  });

  it("has lower perplexity on its training text than on new text", () => {
    for (const model of models.slice(1)) expect(perplexity(model, corpus)).toBeLessThan(perplexity(model, fresh));
  });

  it("picks the likeliest word at a temperature near 0, and leaves the distribution unchanged at 1", () => {
    const probabilities = Float64Array.of(0.2, 0.5, 0.3);
    expect(applyTemperature(probabilities, 0.01)[1]).toBeCloseTo(1, 9);
    expect([...applyTemperature(probabilities, 1)]).toEqual([0.2, 0.5, 0.3]);
    // The example of session 1: 0.7 and 0.3 at temperature 0.5.
    expect(applyTemperature(Float64Array.of(0.7, 0.3), 0.5)[0]).toBeCloseTo(0.84, 2);
  });

  it("generates the same text for the same seed", () => {
    const model = models[3] as LanguageModel;
    expect(generateText(model, 50, 1, seededRandom(3))).toEqual(generateText(model, 50, 1, seededRandom(3)));
    expect(generateText(model, 50, 1, seededRandom(3))).not.toEqual(generateText(model, 50, 1, seededRandom(4)));
  });

  it("marks exactly the words that were copied from the training text", () => {
    const page = [...(corpus[2] ?? [])];
    const text = [...toWordIds("the parrot is quiet and"), ...page.slice(10, 30), ...toWordIds("snow snow snow")];
    const marks = copiedWordMask(trainedOn(corpus, 20), text, 20);
    expect(marks.flatMap((marked, at) => (marked ? [at] : []))).toEqual(Array.from({ length: 20 }, (_, at) => at + 5));
    expect(copiedWordMask(trainedOn(corpus, 20), text.toSpliced(10, 1), 20)).not.toContain(true);
  });
});
