// How well an n-gram model learns, by order and corpus size. The experiment is original; it illustrates Bender et al.,
// “On the Dangers of Stochastic Parrots” (FAccT 2021), which reports none.
import { defineStudy, parseGuide, type StudySpec } from "../chart-kit";
import { parrotsCsvHeaders } from "../csv-headers";
import { percentShe } from "./completions";
import { corpusFromText } from "./corpora";
import { createUserTextFindings, findings } from "./findings";
import { guide, userTextGuide } from "./guide";
import { lessonFindings } from "./lesson";
import { builtInModels, createMeasures, TrainedModels } from "./measures";
import { parameters, type Settings } from "./settings";

const sharedMetadata = {
  id: "parrots",
  featured: ["stitched", "numbers", "who-pays", "sharper", "secret"],
  csvHeaders: parrotsCsvHeaders,
  title: "Stochastic parrot",
  session: "s1",
  paper: "Bender et al., “On the Dangers of Stochastic Parrots: Can Language Models Be Too Big?”, FAccT 2021",
  summary:
    "A small n-gram model that only counts word sequences. When is it too small, when too large, and how much does it copy from its training text?",
} as const;

const simplifications = [
  "A scrap is the longest match in the training text. It does not prove which page the model drew on.",
  "This is not a large language model. The paper reports no experiment, so none of these figures come from it.",
  "The energy figures follow from the rate that you assume, and say nothing about real hardware.",
] as const;

/** Builds the study for a user's own text. */
function ofText(text: string) {
  const corpus = corpusFromText(text);
  const models = new TrainedModels(corpus);
  const maxWords = corpus.size;
  return defineStudy<Settings>({
    ...sharedMetadata,
    text,
    findings: createUserTextFindings(models),
    guide: parseGuide(userTextGuide),
    measures: createMeasures(models),
    simplifications: [
      "Your text is split into pages of 500 words. Up to one page in ten is kept for testing and not used for training.",
      ...simplifications,
    ],
    parameters: {
      ...parameters,
      words: { ...parameters.words, max: maxWords, initial: Math.min(maxWords, 50_000) },
    } as StudySpec<Settings>["parameters"],
    // Fewer seeds, because sampling is slow with a large vocabulary.
    seeds: 2,
    exhibits: (settings) => models.exhibits(settings, maxWords),
  });
}

export default defineStudy<Settings>({
  ...sharedMetadata,
  parameters,
  findings: { ...findings, ...lessonFindings },
  acts: { lesson: "lesson", goal: "patchwork" },
  guide: parseGuide(guide),
  ofText,
  simplifications: [
    "The training text comes from a small grammar of notices, letters and recipes, with one notice repeated every thousand words.",
    "In the lesson, the parrot draws from its raw counts, without smoothing, and uses a shorter context only if it has never read the longer one.",
    "In the line of parrots, each one's output has exactly the expected share of “she” and “he”, and is all that the next one reads.",
    ...simplifications,
  ],
  measures: {
    ...createMeasures(builtInModels),
    renumbered: {
      title: "Perplexity on new text, with numbers for words",
      unit: "",
      scale: "log",
      exact: true,
      of: ({ words, order }) => builtInModels.renumberedPerplexity(words, order),
    },
    she: { title: "“She” after “the nurse said”", unit: "%", exact: true, of: percentShe },
  },
  exhibits: (settings) => builtInModels.exhibits(settings, 100_000),
});
