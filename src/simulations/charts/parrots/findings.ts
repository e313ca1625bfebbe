// The chart's findings. A test checks each claim against the numbers.
import type { Finding } from "../chart-kit";
import { argumentPicture } from "./argument-picture";
import { completionsPicture } from "./completions-picture";
import { embeddings, embeddingsPicture, nearestWords } from "./embeddings-picture";
import { emissionsPicture, personYears } from "./emissions-picture";
import { blocklistPicture, droppedCount, filteredPicture, filterPages } from "./filtered-picture";
import { generations, generationsPicture } from "./generations-picture";
import { growthPicture, models, timesBert } from "./growth-picture";
import { bestLength, copying, diminishingReturns, modelSize, moreText, overfitting } from "./headlines";
import { builtInModels, type TrainedModels } from "./measures";
import { numbersPicture } from "./numbers-picture";
import { sizesPicture } from "./sizes-picture";
import { builtInStarts, startsIn, stitchedPicture } from "./stitched-picture";
import type { Settings } from "./settings";

type Findings = Readonly<Record<string, Finding<Settings>>>;

const sourcesHitBy = (word: string): readonly string[] =>
  filterPages({ order: 3, words: 16_000 }, word).shelves.flatMap((shelf) =>
    droppedCount(shelf) > 0 ? shelf.source : [],
  );

export const findings: Findings = {
  stitched: {
    title: "Stitched text",
    question: "Where do a language model’s sentences come from?",
    claim:
      "The model stitches together scraps of its training text, whether or not the result makes sense. A longer memory copies longer scraps.",
    at: { order: 3 },
    picture: stitchedPicture(builtInModels, builtInStarts),
    controls: ["order"],
    holds: (of) => [2, 3, 4, 5, 6, 7].every((order) => of("scrap", { order }) > of("scrap", { order: order - 1 })),
  },
  numbers: {
    title: "Numbers for words",
    question: "Does the parrot need to know what words mean?",
    premise: "The parrot's score is its perplexity, for which lower is better. Does it depend on what the words mean?",
    claim: "Replacing every word with its own number leaves the model's score unchanged.",
    at: { order: 3 },
    picture: numbersPicture,
    controls: [],
    holds: (of) => Math.abs(of("renumbered") - of("heldOut")) < 1e-9,
  },
  embeddings: {
    title: "Words as rows of numbers",
    claim: "Counting each word's neighbours is enough to pair “monday” with “friday”, and “butter” with “flour”.",
    picture: embeddingsPicture,
    holds: () => nearestWords(embeddings()).join() === "friday,monday,flour,butter,surgeon,nurse",
  },
  filtered: {
    title: "Filtering the training text",
    question: "What does a blocklist remove?",
    premise: "A blocklist drops every page that contains one of its words, whatever the page is about.",
    claim: "Dropping every page that contains “love” removes most of the letters home, and nothing else.",
    at: { order: 3, words: 16_000 },
    picture: filteredPicture,
    holds: () =>
      filterPages({ order: 3, words: 16_000 }, "love").shelves.every((shelf) =>
        shelf.source === "letters" ? droppedCount(shelf) > shelf.dropped.length / 2 : droppedCount(shelf) === 0,
      ),
  },
  blocklist: {
    title: "Your own blocklist",
    question: "Whom does a blocked word silence?",
    claim: "A word that one group needs silences that group: blocking “pills” drops pages only from the clinic.",
    at: { order: 3, words: 16_000 },
    picture: blocklistPicture,
    holds: () => sourcesHitBy("pills").join() === "clinic",
  },
  growth: {
    title: "Two years of growth, to scale",
    question: "How fast did the models grow?",
    premise: "Each parrot is a model from the paper's Table 1, and its area shows how many parameters it has.",
    claim: "In the paper's Table 1, Switch-C has about 4,600 times as many parameters as BERT.",
    picture: growthPicture,
    holds: () => timesBert(models[3]) === 4600,
  },
  argument: {
    title: "The paper's four claims",
    claim: "The paper makes four separate claims: about cost, missing voices, form without meaning, and fluency.",
    at: { order: 3, words: 16_000 },
    picture: argumentPicture,
    holds: () => sourcesHitBy("love").join() === "letters",
  },
  "who-pays": {
    title: "Who pays for a large model?",
    premise: "Training a model takes energy. Those who bear the cost need not be those who benefit.",
    claim: "By a published estimate, training GPT-3 emitted as much CO₂ as 110 people do in a year.",
    picture: emissionsPicture,
    holds: () => personYears === 110,
  },
  size: {
    title: "The best n-gram length",
    question: "How far back should a parrot look?",
    claim:
      "The model predicts new text best (lowest perplexity) with sequences of four words, n = 4. Shorter ones carry too little context, and longer ones are too rare.",
    over: { parameter: "order", measure: "heldOut" },
    controls: ["words"],
    headline: bestLength,
    holds: (of) => [1, 2, 3, 5, 6, 7].every((order) => of("heldOut", { order }) > of("heldOut")),
  },
  "too-small": {
    title: "Four sizes of parrot",
    claim: "Runs of four words predict new text better than single words, pairs or runs of seven.",
    picture: sizesPicture,
    controls: ["words"],
    holds: (of) => [1, 2, 7].every((order) => of("heldOut", { order }) > of("heldOut", { order: 4 })),
  },
  "by-heart": {
    title: "Overfitting",
    claim: "Longer n-grams always predict the training text better, but beyond a point they predict new text worse.",
    over: { parameter: "order", measure: "training" },
    controls: ["words"],
    headline: overfitting,
    holds: (of) =>
      [2, 3, 4, 5, 6, 7].every((order) => of("training", { order }) < of("training", { order: order - 1 })) &&
      of("heldOut", { order: 7 }) > of("heldOut"),
  },
  copying: {
    title: "Copying from the training text",
    claim: "With n = 7, the model copies a quarter of its output word for word. With n = 2, it copies almost nothing.",
    at: { order: 7 },
    over: { parameter: "order", measure: "copied" },
    controls: ["temperature"],
    headline: copying,
    holds: (of) => of("copied", { order: 2 }) < 1 && Math.abs(of("copied") - 25) < 5,
  },
  "more-text": {
    title: "More text allows longer n-grams",
    claim: "With 1,000 words of training text, n = 3 is better than n = 4. With 100,000 words, n = 4 is better.",
    at: { order: 3 },
    over: { parameter: "words", measure: "heldOut" },
    controls: ["order"],
    headline: moreText,
    holds: (of) =>
      of("heldOut", { words: 1000 }) < of("heldOut", { words: 1000, order: 4 }) &&
      of("heldOut", { words: 100_000 }) > of("heldOut", { words: 100_000, order: 4 }),
  },
  table: {
    title: "Model size",
    claim:
      "When the training text grows from 32,000 to 64,000 words, the model grows by a third. With n = 7, it grows by more than half.",
    over: { parameter: "words", measure: "table" },
    controls: ["order"],
    headline: modelSize,
    holds: (of) =>
      Math.abs(of("table", { words: 64_000 }) / of("table", { words: 32_000 }) - 4 / 3) < 0.05 &&
      of("table", { order: 7, words: 64_000 }) > 1.5 * of("table", { order: 7, words: 32_000 }),
  },
  sharper: {
    title: "Low temperature amplifies bias",
    question: "What does temperature do to a bias?",
    claim:
      "In the training text, “she” follows “the nurse said” two times out of three. The model reproduces that rate " +
      "at temperature 1, but raises it to nine in ten at 0.3.",
    at: { temperature: 0.3 },
    picture: completionsPicture(builtInModels),
    controls: ["temperature"],
    over: { parameter: "temperature", measure: "she" },
    holds: (of) => Math.abs(of("she", { temperature: 1 }) - 68) < 4 && Math.abs(of("she") - 90) < 4,
  },
  generations: {
    title: "Parrots that read parrots",
    question: "What if each parrot reads the last one?",
    claim:
      "If each model is trained on the last one's output at temperature 0.7, five generations leave about one male nurse in 100.",
    at: { temperature: 0.7 },
    picture: generationsPicture,
    controls: ["temperature"],
    holds: () =>
      Math.round(generations({ order: 4, words: 16_000, temperature: 0.7, joules: 1 }).men.at(-1) ?? 0) === 1,
  },
  work: {
    title: "Diminishing returns",
    claim:
      "Doubling the training text from 1,000 words lowers the loss by 0.6. Doubling it from 32,000 lowers it by " +
      "only 0.1, for thirty times the energy.",
    at: { words: 64_000 },
    over: { parameter: "words", measure: "loss", values: [1000, 2000, 4000, 8000, 16_000, 32_000, 64_000] },
    controls: [],
    headline: diminishingReturns,
    holds: (of) =>
      Math.abs(of("loss", { words: 1000 }) - of("loss", { words: 2000 }) - 0.6) < 0.05 &&
      Math.abs(of("loss", { words: 32_000 }) - of("loss", { words: 64_000 }) - 0.1) < 0.05 &&
      Math.abs(of("energy", { words: 64_000 }) / of("energy", { words: 2000 }) - 30) < 5,
  },
};

/** Findings for a user's own text, whose numbers are not known in advance. */
export const createUserTextFindings = (trained: TrainedModels): Findings => ({
  stitched: {
    title: "Your text: stitched together",
    claim: "The model stitches together scraps of your text, whether or not the result makes sense.",
    picture: stitchedPicture(trained, startsIn(trained)),
    controls: ["order"],
    holds: () => true,
  },
  size: {
    title: "Your text: the best n-gram length",
    claim: "The lowest point of the curve is the best n-gram length for your text.",
    over: { parameter: "order", measure: "heldOut" },
    controls: ["words"],
    headline: bestLength,
    holds: () => true,
  },
  copying: {
    title: "Your text: copying",
    claim: "The chart shows how much of the output is copied from your text in runs of 20 or more words.",
    over: { parameter: "order", measure: "copied" },
    controls: ["temperature"],
    headline: copying,
    holds: () => true,
  },
  "more-text": {
    title: "Your text: more training text",
    claim: "The more of your text the model is trained on, the better it predicts the rest.",
    over: { parameter: "words", measure: "heldOut" },
    controls: ["order"],
    headline: moreText,
    holds: () => true,
  },
});
