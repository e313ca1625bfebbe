// Simulates an author's edits by moving, rewording, deleting and inserting sentences. Each character records its
// original offset, so a test knows where a passage ended up.
import type { TextSpan } from "#reading/anchors/searchable-text";
import { dice } from "#test/simulator/histories/generate-history";

interface Letters {
  readonly text: string;
  /** The original offset of each character, or -1 if it was inserted. */
  readonly from: readonly number[];
}

export interface Edited extends Letters {
  /** The passage's span in the original text. */
  readonly passage: TextSpan;
  /** The number of the passage's characters that survive. */
  readonly left: number;
}

const words = [
  "however",
  "in practice",
  "the replicas",
  "quietly",
  "once more",
  "at most",
  "a slower node",
  "therefore",
  "without a lock",
  "nearly",
];
const added = [
  "A reader pointed out that this needs a longer look. ",
  "None of this was obvious at the time. ",
  "We come back to it below. ",
  "The same holds when a message is lost twice. ",
  "Whoever has run such a system will nod here. ",
];

/** What happens to the passage itself, on top of the random edits around it. */
export type Aim = "stays" | "moved" | "edited" | "goes";

/** Caches sentence splits, because thousands of cases edit the same dozen texts. */
const split = new Map<string, readonly Letters[]>();

function sentencesOf(text: string): readonly Letters[] {
  const sentences =
    split.get(text) ??
    [...text.matchAll(/[\s\S]+?(?:[.!?:]["”)]*\s+|\n|$)/g)].map(({ 0: sentence, index }) => ({
      text: sentence,
      from: Array.from(sentence, (_, at) => index + at),
    }));
  split.set(text, sentences);
  return sentences;
}

export function edit(text: string, seed: number, aim: Aim): Edited {
  const random = dice(seed);
  const below = (size: number): number => Math.floor(random() * size);
  const sentences = sentencesOf(text);
  const whole = sentences
    .map((sentence, at) => ({ sentence, at }))
    .filter(({ sentence }) => sentence.text.trim().length > 24);
  const { sentence: home } = whole[below(whole.length)] ?? { sentence: sentences[0] as Letters };
  const passage = passageIn(text, home, below);
  let now: Letters[] = [...sentences];
  const inPassage = ({ from }: Letters): boolean => from.some((at) => at >= passage.start && at < passage.end);
  for (let left = 2 + below(10); left > 0; left--) {
    const changed = change(now, below(now.length), below);
    // Only `aim` may delete the passage, so discard any random edit that does.
    if (changed.filter(inPassage).length >= now.filter(inPassage).length) now = changed;
  }
  if (aim === "edited") now = now.map((each) => (inPassage(each) ? reworded(each, below) : each));
  if (aim === "moved") {
    const rest = now.filter((each) => !inPassage(each));
    const to = below(rest.length);
    now = [...rest.slice(0, to), ...now.filter(inPassage), ...rest.slice(to)];
  }
  if (aim === "goes") now = now.filter((each) => !inPassage(each));
  const result = {
    text: now.map((each) => each.text).join(""),
    from: Array<number>().concat(...now.map(({ from }) => from)),
  };
  return { ...result, passage, left: result.from.filter((at) => at >= passage.start && at < passage.end).length };
}

/** Picks a random passage, from one word to a few sentences long. */
function passageIn(text: string, { text: sentence, from }: Letters, below: (size: number) => number): TextSpan {
  const begin = from[0] ?? 0;
  const starts = [...sentence.matchAll(/\S{4,}/g)].map(({ 0: word, index }) => ({
    start: begin + index,
    end: begin + index + word.length,
  }));
  const length = [1 + below(2), 3 + below(6), starts.length, starts.length][below(4)] ?? 1;
  const first = below(Math.max(1, starts.length - length));
  const start = starts[first]?.start ?? begin;
  const end = starts[Math.min(starts.length, first + length) - 1]?.end ?? begin + 1;
  return below(8) === 0 ? { start, end: Math.min(text.trimEnd().length, end + 60 + below(200)) } : { start, end };
}

function change(all: readonly Letters[], at: number, below: (size: number) => number): Letters[] {
  const before = all.slice(0, at);
  const one = all[at] as Letters;
  const after = all.slice(at + 1);
  switch (below(5)) {
    case 0: {
      const rest = [...before, ...after];
      const to = below(rest.length);
      return [...rest.slice(0, to), one, ...rest.slice(to)];
    }
    case 1:
      return [...before, reworded(one, below), ...after];
    case 2:
      return [...before, fresh(added[below(added.length)] as string), one, ...after];
    case 3:
      return [...before, wrapped(one), ...after];
    default:
      return [...before, ...after];
  }
}

/** Replaces, deletes or inserts one or two words. */
function reworded(one: Letters, below: (size: number) => number): Letters {
  const found = [...one.text.matchAll(/[\p{L}\d’'-]+/gu)];
  if (found.length < 4) return one;
  let letters: Letters = one;
  for (const { 0: word, index } of [found[below(found.length)], ...(below(2) === 0 ? [found[below(found.length)]] : [])]
    .filter((each) => each !== undefined)
    .toSorted((a, b) => b.index - a.index)) {
    const put = words[below(words.length)] as string;
    const [from, to] = [
      [index, index + word.length],
      [index, index],
      [index, index + word.length],
    ][below(3)] as [number, number];
    const text = from === to ? `${put} ` : below(2) === 0 ? put : "";
    letters = {
      text: letters.text.slice(0, from) + text + letters.text.slice(to),
      from: [...letters.from.slice(0, from), ...fresh(text).from, ...letters.from.slice(to)],
    };
  }
  return letters;
}

function wrapped({ text, from }: Letters): Letters {
  return { text: text.replaceAll(" ", "\n"), from };
}

function fresh(text: string): Letters {
  return { text, from: Array.from({ length: text.length }, () => -1) };
}

/** Classifies a span of the edited text: most of the surviving passage, only part of it, or mostly other text. */
export function placeOf({ from, passage, left }: Edited, { start, end }: TextSpan): "right" | "part" | "wrong" {
  const old = from.slice(start, end).filter((at) => at >= 0);
  const mine = old.filter((at) => at >= passage.start && at < passage.end).length;
  // All that is left of the passage, with new letters but none from elsewhere, is the passage as it was rewritten.
  if (mine > 0 && mine === left && mine === old.length) return "right";
  // An edit that pulls a passage's lines apart looks like a folded part between them, which a match may span.
  if (mine === passage.end - passage.start && from[start] === passage.start && from[end - 1] === passage.end - 1)
    return mine * 3 < end - start ? "part" : "right";
  return mine * 3 < end - start ? "wrong" : mine * 2 < left ? "part" : "right";
}
