// Finishes a sentence, and splits it into "scraps": passages that each occur on one page of the training text.
import { endMarker, isPunctuation } from "../language-model/vocabulary";
import type { Corpus, PageSource } from "./corpora";
import type { TrainedModels } from "./measures";
import type { Concordance } from "./scraps";
import type { Settings } from "./settings";

export interface TracedScrap {
  readonly words: readonly string[];
  /** Missing for a word that occurs on no page. */
  readonly page?: {
    /** Counted from 1 among the pages of its source. */
    readonly number: number;
    readonly source: PageSource;
    /** The rest of the scrap's sentence on that page. */
    readonly before: readonly string[];
    readonly after: readonly string[];
  };
  /** How many words at the end of the previous scrap also precede this one on its page, up to the model's memory. */
  readonly overlap: number;
  /** Set if the sentence was cut off after this scrap. */
  readonly isCut?: boolean;
}

/** A sentence is cut off at `maxWords`, and a page is quoted for `contextWords` on either side of a scrap. */
export const maxWords = 18;
const contextWords = 8;

export const endsSentence = (word: string | undefined): boolean => word !== undefined && ".?!".includes(word);

export const joinWords = (words: readonly string[]): string =>
  words.map((word, at) => (at === 0 || isPunctuation(word) ? word : ` ${word}`)).join("");

/** Ends a sentence that was cut short with an ellipsis. */
export const withEllipsis = (scraps: readonly TracedScrap[]): readonly TracedScrap[] =>
  scraps.map((scrap) => (scrap.isCut ? { ...scrap, words: [...scrap.words, "…"] } : scrap));

export const sentenceOf = (scraps: readonly TracedScrap[]): string =>
  joinWords(withEllipsis(scraps).flatMap(({ words }) => words));

const firstSentence = (words: readonly string[]): readonly string[] =>
  words.slice(0, words.findIndex(endsSentence) + 1 || words.length);

export const spellWords = ({ vocabulary }: Corpus, ids: Iterable<number>): readonly string[] =>
  [...ids].filter((id) => id > endMarker).map((id) => vocabulary.words[id] ?? "");

export function stitch(
  trained: TrainedModels,
  settings: Settings,
  seed: number,
  start: readonly string[],
): readonly TracedScrap[] {
  const { corpus } = trained;
  const prompt = start.map((word) => corpus.vocabulary.words.indexOf(word));
  const whole = [...prompt, ...trained.continue(settings, seed, maxWords, prompt)].slice(0, maxWords);
  const text = whole.slice(0, firstSentence(spellWords(corpus, whole)).length);
  return traceScraps(corpus, trained.concordance(settings.words), settings, text);
}

export function traceScraps(
  corpus: Corpus,
  concordance: Concordance,
  settings: Pick<Settings, "words" | "order">,
  text: readonly number[],
): readonly TracedScrap[] {
  const spell = (ids: Iterable<number>): readonly string[] => spellWords(corpus, ids);
  return concordance.scraps(text).map(({ start: from, length, match }, at, all): TracedScrap => {
    const words = spell(text.slice(from, from + length));
    const isCut = at === all.length - 1 && !endsSentence(words.at(-1));
    if (!match) return { words, overlap: 0, isCut };
    const { page, offset, overlap } = match;
    const quote = (begin: number, end: number): readonly string[] =>
      spell(concordance.pages[page]?.subarray(Math.max(begin, 0), end) ?? []);
    const source = corpus.sourceOf(settings.words, page);
    const sources = Array.from({ length: page + 1 }, (_, earlier) => corpus.sourceOf(settings.words, earlier));
    const before = quote(offset - contextWords, offset);
    return {
      words,
      isCut,
      page: {
        number: sources.filter((other) => other === source).length,
        source,
        before: before.slice(before.findLastIndex(endsSentence) + 1),
        after: firstSentence(quote(offset, offset + length + contextWords)).slice(length),
      },
      overlap: Math.min(overlap, all[at - 1]?.length ?? 0, settings.order - 1),
    };
  });
}

/** Returns the index of the scrap after the clearest seam: one with shared words, between different sources. */
export function clearestSeam(scraps: readonly TracedScrap[]): number {
  const scores = scraps.map(({ words, page, overlap }, at) => {
    const previous = scraps[at - 1];
    if (!previous?.page || !page || words.every(isPunctuation)) return -1;
    return (overlap > 0 ? 2 : 0) + (previous.page.source === page.source ? 0 : 1);
  });
  return scores.indexOf(Math.max(...scores));
}
