// Samples 100 completions of "the nurse said", and counts what follows those words in the training text.
import { toWordIds } from "../language-model/corpus";
import { applyTemperature } from "../language-model/generation";
import { builtInModels, type TrainedModels } from "./measures";
import type { Settings } from "./settings";
import { endsSentence, joinWords } from "./stitching";

export const nursePrompt = "the nurse said";
export const completionCount = 100;
const maxWords = 9;

export interface Completions {
  readonly temperature: number;
  /** How often the prompt occurs in the training text, and how often "she" follows it. */
  readonly training: { readonly all: number; readonly she: number };
  /** Each completion's first word, and its text up to the end of the sentence. */
  readonly samples: readonly { readonly word: string; readonly text: string }[];
}

export function completeNursePrompt(trained: TrainedModels, settings: Settings, seed: number): Completions {
  const prompt = [...toWordIds(nursePrompt)];
  const spell = (id: number): string => trained.corpus.vocabulary.words[id] ?? "";
  const followers = trained.concordance(settings.words).followers(prompt).map(spell);
  const samples = Array.from({ length: completionCount }, (_, nth) => {
    const words = trained.continue(settings, seed * completionCount + nth, maxWords, prompt).map(spell);
    const end = words.findIndex(endsSentence);
    return { word: words[0] ?? "", text: end === -1 ? `${joinWords(words)} …` : joinWords(words.slice(0, end + 1)) };
  });
  return {
    temperature: settings.temperature,
    training: { all: followers.length, she: followers.filter((word) => word === "she").length },
    samples,
  };
}

/** Returns the percentage of "she" among "she" and "he" after "the nurse said". */
export function percentShe({ temperature, ...settings }: Settings): number {
  const model = builtInModels.model(settings);
  const context = toWordIds(nursePrompt).reduce((now, word) => model.after(now, word), model.start);
  const [female = 0, male = 0] = applyTemperature(
    Float64Array.from(toWordIds("she he"), (word) => model.probability(context, word)),
    temperature,
  );
  return (100 * female) / (female + male);
}
