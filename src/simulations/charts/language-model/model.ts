// An n-gram language model with Witten–Bell smoothing (1991): each context's counts are interpolated with those of
// shorter contexts, more heavily the more distinct words followed it. The probabilities sum to 1 after any context.
import { emptyNgram, type NgramCounts } from "./ngram-counts";
import { endMarker, startMarker } from "./vocabulary";

/** The ids of the n-grams formed by the last 0, 1, 2… words, as far as they occur in the corpus. */
type NgramContext = readonly number[];

export class LanguageModel {
  /** The unigram distribution, computed on first use. */
  #unigrams: Float64Array | undefined;

  /**
   * `words` is the vocabulary size, and `order` the longest n-gram, including the predicted word. `knows` selects the
   * contexts that a size-limited model retains.
   */
  constructor(
    readonly sequences: NgramCounts,
    readonly words: number,
    readonly order: number,
    readonly knows?: (sequence: number) => boolean,
  ) {}

  /** The context at the start of a text. */
  get start(): NgramContext {
    return this.after([emptyNgram], startMarker);
  }

  /** Returns the context after one more word. The end marker resets it to the start. */
  after(context: NgramContext, word: number): NgramContext {
    if (word === endMarker) return this.start;
    const later = [emptyNgram];
    for (let length = 0; length < context.length && length < this.order - 1; length++) {
      const longer = this.sequences.extend(context[length] as number, word);
      // A sequence that occurs only at the end of a text predicts nothing.
      if (longer === undefined || this.sequences.followerCount(longer) === 0) break;
      later.push(longer);
    }
    return later;
  }

  probability(context: NgramContext, word: number): number {
    let probability = 1 / this.words;
    for (const sequence of context) {
      if (sequence !== emptyNgram && this.knows?.(sequence) === false) continue;
      const longer = this.sequences.extend(sequence, word);
      const count = this.sequences.count(sequence);
      const followers = this.sequences.followerCount(sequence);
      probability =
        ((longer === undefined ? 0 : this.sequences.count(longer)) + followers * probability) / (count + followers);
    }
    return probability;
  }

  /** Returns `probability` for every word at once. */
  distribution(context: NgramContext): Float64Array {
    const longer = new Float64Array(this.words);
    let weight = 1;
    for (let at = context.length - 1; at > 0; at--) {
      const sequence = context[at] as number;
      if (this.knows?.(sequence) !== false) weight *= this.#add(longer, sequence, weight);
    }
    this.#unigrams ??= this.#computeUnigrams();
    for (let word = 0; word < this.words; word++)
      longer[word] = (longer[word] as number) + weight * (this.#unigrams[word] as number);
    return longer;
  }

  /**
   * Adds a context's weighted counts to the distribution, and returns the back-off weight left for shorter contexts.
   */
  #add(probabilities: Float64Array, sequence: number, weight: number): number {
    const followers = this.sequences.followerCount(sequence);
    const all = this.sequences.count(sequence) + followers;
    this.sequences.forEachFollower(sequence, (word, count) => {
      probabilities[word] = (probabilities[word] as number) + (weight * count) / all;
    });
    return followers / all;
  }

  #computeUnigrams(): Float64Array {
    const probabilities = new Float64Array(this.words);
    const left = this.#add(probabilities, emptyNgram, 1) / this.words;
    return probabilities.map((probability) => probability + left);
  }
}

/** Returns the probability of each word after the start marker. */
export function wordProbabilities(model: LanguageModel, text: Int32Array): Float64Array {
  let context = model.start;
  return Float64Array.from(text.subarray(1), (word) => {
    const probability = model.probability(context, word);
    context = model.after(context, word);
    return probability;
  });
}

/** Returns the total surprisal (negative log-likelihood), in nats. */
export const totalSurprisal = (probabilities: Float64Array): number =>
  probabilities.reduce((sum, probability) => sum - Math.log(probability), 0);

/** Returns the cross-entropy, in nats per word. */
export function crossEntropy(model: LanguageModel, texts: readonly Int32Array[]): number {
  const wordCount = texts.reduce((sum, text) => sum + text.length - 1, 0);
  return texts.reduce((sum, text) => sum + totalSurprisal(wordProbabilities(model, text)), 0) / wordCount;
}

export const perplexity = (model: LanguageModel, texts: readonly Int32Array[]): number =>
  Math.exp(crossEntropy(model, texts));
