// Turns the reader's moves into a sentence that is written word by word. They may choose a word, leave the rest to the
// parrot, begin again, and take pages out of the training text, in any order.
import { getOrInsert, keyedRandom, memoizeRecent, randomPurpose, uniformIndex } from "../chart-kit";
import { toWordIds } from "../language-model/corpus";
import { englishSources } from "../language-model/text-sources";
import { builtInCorpus } from "./corpora";
import type { Shelf } from "./filtered-picture";
import { Concordance } from "./scraps";
import { endsSentence, maxWords, spellWords, type TracedScrap, traceScraps } from "./stitching";

/** The parrot of the guide. */
const parrot = { words: 16_000, order: 3 };
export const blockedWord = "love";
export const starts = ["nobody may", "put the cake", "the nurse said", "the tortoise is well and"] as const;

/** With this seed, the lesson writes the sentence that opens the guide. */
export const storySeed = 30;

/** The reader chooses among this many of the commonest words. */
export const CHOICES_MAX = 18;

export const wordMove = (index: number): string => String.fromCodePoint(97 + index);
/** Clears the sentence back to a start, for the reader to go on. */
export const startMove = (index: number): string => String(index);
export const shelfMove = (index: number): string => String(starts.length + index);
/** Lets the parrot finish the sentence, or write another ending for a finished one. */
export const finishMove = "z";
/** Lets the parrot finish the last of `starts`. */
export const tortoiseMove = "y";
export const filterMove = "x";
export const isMove = (move: string): boolean => /[a-rx-z0-7]/.test(move);

export interface Choice {
  readonly word: string;
  /** How often it follows the context on each shelf. */
  readonly counts: readonly number[];
  readonly count: number;
}

type Latest =
  | { readonly kind: "start" | "filter" }
  | { readonly kind: "finish"; readonly from: number }
  | { readonly kind: "shelf"; readonly shelf: number }
  | { readonly kind: "word" };

interface Draft {
  readonly start: number;
  readonly words: readonly string[];
  readonly isFiltered: boolean;
  /** The shelves that have been taken away, as a bit mask. */
  readonly removed: number;
  /** The number of sentences that the parrot has finished. */
  readonly finished: number;
  readonly latest?: Latest;
}

export interface Writing extends Draft {
  readonly isComplete: boolean;
  /** The last words, as far as the pages continue them. */
  readonly context: readonly string[];
  /** Every word that follows the context, the commonest first. */
  readonly choices: readonly Choice[];
  readonly scraps: readonly TracedScrap[];
  readonly shelves: readonly Shelf[];
}

/** Indexes the pages that are left. A dropped page is emptied, so that the others keep their numbers. */
const libraryOf = memoizeRecent((isFiltered: boolean, removed: number) => {
  const [blocked = -1] = toWordIds(blockedWord);
  const shelfOf = (page: number): number =>
    englishSources.findIndex((source) => source === builtInCorpus.sourceOf(parrot.words, page));
  const pages = builtInCorpus.texts(parrot.words).map((page, at) => {
    const isKept = shelfOf(at) >= 0 && (removed & (1 << shelfOf(at))) === 0 && !(isFiltered && page.includes(blocked));
    return isKept ? page : new Int32Array();
  });
  const shelves = englishSources.map((_, shelf) => new Concordance(pages.filter((__, at) => shelfOf(at) === shelf)));
  return { all: new Concordance(pages), shelves };
}, 4);

const idsOf = (words: readonly string[]): readonly number[] =>
  words.map((word) => builtInCorpus.vocabulary.words.indexOf(word));

function choicesAfter(context: readonly string[], shelves: readonly Concordance[]): readonly Choice[] {
  const tally = new Map<string, number[]>();
  for (const [shelf, pages] of shelves.entries())
    for (const word of spellWords(builtInCorpus, pages.followers(idsOf(context))))
      getOrInsert(tally, word, () => []).push(shelf);
  return [...tally]
    .map(([word, found]) => ({
      word,
      count: found.length,
      counts: shelves.map((_, shelf) => found.filter((one) => one === shelf).length),
    }))
    .toSorted((a, b) => b.count - a.count);
}

const isComplete = ({ words }: Draft): boolean => endsSentence(words.at(-1)) || words.length >= maxWords;

/** Backs off to a shorter context if no page continues the longer one. */
function continuations(draft: Draft, length = parrot.order - 1): Pick<Writing, "context" | "choices"> {
  if (length === 0 || isComplete(draft)) return { context: [], choices: [] };
  const context = draft.words.slice(-length);
  const choices = choicesAfter(context, libraryOf(draft.isFiltered, draft.removed).shelves);
  return choices.length > 0 ? { context, choices } : continuations(draft, length - 1);
}

const restart = (draft: Draft, start = draft.start): Draft => ({
  ...draft,
  start,
  words: starts[start]?.split(" ") ?? [],
});

function finish(draft: Draft, seed: number): Draft {
  const words = [...draft.words];
  for (;;) {
    const tickets = continuations({ ...draft, words }).choices.flatMap(({ word, count }) =>
      Array<string>(count).fill(word),
    );
    const word =
      tickets[uniformIndex(keyedRandom(seed, randomPurpose.pick, draft.finished, words.length), tickets.length)];
    if (word === undefined) break;
    words.push(word);
  }
  return { ...draft, words, finished: draft.finished + 1, latest: { kind: "finish", from: draft.words.length } };
}

/** Ignores a move that is not on offer, which a link may contain. */
function apply(draft: Draft, move: string, seed: number): Draft {
  if (move === finishMove) return finish(isComplete(draft) ? restart(draft) : draft, seed);
  if (move === tortoiseMove) return finish(restart(draft, starts.length - 1), seed);
  if (move === filterMove) return { ...restart(draft), isFiltered: !draft.isFiltered, latest: { kind: "filter" } };
  const start = starts.findIndex((_, index) => startMove(index) === move);
  if (start >= 0) return { ...restart(draft, start), latest: { kind: "start" } };
  const shelf = englishSources.findIndex((_, index) => shelfMove(index) === move);
  if (shelf >= 0) return { ...restart(draft), removed: draft.removed ^ (1 << shelf), latest: { kind: "shelf", shelf } };
  const choice = continuations(draft)
    .choices.slice(0, CHOICES_MAX)
    .find((_, index) => wordMove(index) === move);
  return choice ? { ...draft, words: [...draft.words, choice.word], latest: { kind: "word" } } : draft;
}

export const isRemoved = ({ removed }: Writing, shelf: number): boolean => (removed & (1 << shelf)) !== 0;

export function writeSentence(moves: string, seed: number): Writing {
  const blank = restart({ start: 0, words: [], isFiltered: false, removed: 0, finished: 0 });
  const draft = moves.split("").reduce((now, move) => apply(now, move, seed), blank);
  const { all, shelves } = libraryOf(draft.isFiltered, draft.removed);
  return {
    ...draft,
    ...continuations(draft),
    isComplete: isComplete(draft),
    scraps: traceScraps(builtInCorpus, all, parrot, idsOf(draft.words)),
    shelves: englishSources.map((source, at) => ({
      source,
      dropped: shelves[at]?.pages.map(({ length }) => length === 0) ?? [],
    })),
  };
}

/** Returns `moves`, followed by those that choose these words. */
export const wordMoves = (moves: string, words: string): string =>
  words
    .split(" ")
    .reduce(
      (made, word) => made + wordMove(writeSentence(made, storySeed).choices.findIndex((one) => one.word === word)),
      moves,
    );
