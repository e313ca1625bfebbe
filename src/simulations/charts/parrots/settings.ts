// The n-gram model's settings.
import type { StudySpec } from "../chart-kit";

export type Settings = Readonly<{ order: number; words: number; temperature: number; joules: number }>;

export const orders = [1, 2, 3, 4, 5, 6, 7];
export const minWords = 1000;

export const parameters: StudySpec<Settings>["parameters"] = {
  order: {
    kind: "integer",
    title: "N-gram length n (words)",
    help: "The model counts sequences of up to this many words and predicts each word from the ones before it.",
    min: 1,
    max: 7,
    initial: 4,
  },
  words: {
    kind: "integer",
    title: "Training text",
    help: "How much text the model is trained on.",
    unit: "words",
    min: minWords,
    max: 100_000,
    initial: 16_000,
  },
  temperature: {
    kind: "number",
    title: "Temperature",
    help: "At 1, the model uses its probabilities unchanged. Near 0, it always picks the most likely word.",
    min: 0.1,
    max: 1.5,
    step: 0.1,
    initial: 1,
  },
  joules: {
    kind: "number",
    title: "Energy per million counts",
    help: "An assumption for you to set.",
    unit: "J",
    min: 0.1,
    max: 50,
    step: 0.1,
    initial: 1,
  },
};
