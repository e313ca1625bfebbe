// Generates prompts of examples, and answers them by copying or by guessing.
import { seededRandom } from "../language-model/corpus";

export type Settings = Readonly<{ examples: number; looks: "counts" | "prompt"; window: number; asked: "any" | "new" }>;

/**
 * Pairs of similar things. Within a prompt, both things of a pair are at the same place, which is the rule to be
 * inferred.
 */
const things = ["apple", "pear", "hammer", "saw", "fiddle", "drum", "hen", "goose"] as const;
const places = ["pier", "mill", "school", "market", "church", "beach", "station", "garden"] as const;

interface Prompt {
  readonly words: readonly string[];
  readonly answer: string;
}

const takeOne = <T>(from: T[], random: () => number): T => from.splice(Math.floor(random() * from.length), 1)[0] as T;
const sentence = (thing: string, place: string): readonly string[] => ["the", thing, "is", "at", "the", place, "."];

/**
 * Builds a prompt of examples and a question, about either any thing or an unmentioned one whose partner is mentioned.
 */
export function promptOf({ examples, asked }: Settings, random: () => number): Prompt {
  const free: string[] = [...places];
  const kinds = Array.from({ length: things.length / 2 }, () => takeOne(free, random));
  const placeOf = (thing: number): string => kinds[Math.floor(thing / 2)] ?? "";
  const left = things.map((_, thing) => thing);
  const question = asked === "new" ? takeOne(left, random) : Math.floor(random() * things.length);
  const partner = question % 2 === 0 ? question + 1 : question - 1;
  const exampleThings = Array.from({ length: Math.min(examples, left.length) }, () => takeOne(left, random));
  if (asked === "new" && exampleThings.length > 0 && !exampleThings.includes(partner))
    exampleThings[Math.floor(random() * exampleThings.length)] = partner;
  const exampleSentences = exampleThings.flatMap((thing) => sentence(things[thing] ?? "", placeOf(thing)));
  return {
    words: [...exampleSentences, ...sentence(things[question] ?? "", "").slice(0, -2)],
    answer: placeOf(question),
  };
}

/** The shortest match worth copying from, in words. */
const minMatchLength = 2;

/** Finds the longest earlier occurrence of the prompt's suffix within the window, preferring the most recent. */
export function longestMatch(
  words: readonly string[],
  window: number,
): { readonly end: number; readonly length: number } | undefined {
  const first = Math.max(0, words.length - window);
  let best: { readonly end: number; readonly length: number } | undefined;
  for (let end = words.length - 1; end > first; end--) {
    let length = 0;
    while (end - length > first && words[end - 1 - length] === words[words.length - 1 - length]) length++;
    if (length > (best?.length ?? 0)) best = { end, length };
  }
  return best && best.length >= minMatchLength ? best : undefined;
}

/** Without a match the model guesses, because its training data has every thing at every place equally often. */
export function answer({ looks, window }: Settings, { words }: Prompt, random: () => number): string {
  const found = looks === "prompt" ? longestMatch(words, window) : undefined;
  return found ? (words[found.end] ?? "") : (places[Math.floor(random() * places.length)] ?? "");
}

export const questionCount = 40;

export function accuracy(settings: Settings, seed: number): number {
  const random = seededRandom(seed);
  const answers = Array.from({ length: questionCount }, () => {
    const prompt = promptOf(settings, random);
    return answer(settings, prompt, random) === prompt.answer;
  });
  return (100 * answers.filter(Boolean).length) / questionCount;
}
