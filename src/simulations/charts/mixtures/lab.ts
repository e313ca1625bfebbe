// Combines two small language models by interpolation or routing, and compares them with one model trained on
// everything. The experiment is original.
import { blue, choiceOptions, defineStudy, orange, parseGuide, rich, memoizeRecent } from "../chart-kit";
import { mixturesCsvHeaders } from "../csv-headers";
import { type LanguageModel, totalSurprisal, wordProbabilities } from "../language-model/model";
import { cachedModel, heldOutTexts } from "../language-model/training";
import type { TextSource } from "../language-model/text-sources";

type Settings = Readonly<{ weight: number; way: "mixed" | "sent" | "one"; raised: "apart" | "alike"; recipes: number }>;

const ngramOrder = 4;
const wordsPerSource = 16_000;
const trainedOn = (...sources: readonly TextSource[]): LanguageModel =>
  cachedModel({ sources, words: wordsPerSource * sources.length }, ngramOrder);

/** Scores held-out pages of each kind with the two models and with the model trained on both sources. */
const scoredPages = memoizeRecent((secondTraining: Settings["raised"]) => {
  const first = trainedOn("letters");
  const second = trainedOn(secondTraining === "apart" ? "recipes" : "letters");
  const both = trainedOn("letters", "recipes");
  return (["letters", "recipes"] as const).map((source) =>
    heldOutTexts([source]).map((page) => ({
      first: wordProbabilities(first, page),
      second: wordProbabilities(second, page),
      both: wordProbabilities(both, page),
    })),
  );
});

/** The number of words that both models score before a page is routed to the one with the lower surprisal. */
const routingPrefixLength = 5;

function combinedPerplexity({ weight, way, raised, recipes }: Settings): number {
  const share = weight / 100;
  const losses = scoredPages(raised).map((pages) => {
    const sums = pages.map(({ first, second, both }) => {
      switch (way) {
        case "mixed":
          return totalSurprisal(first.map((probability, at) => (1 - share) * probability + share * (second[at] ?? 0)));
        case "sent":
          return totalSurprisal(
            totalSurprisal(first.slice(0, routingPrefixLength)) <= totalSurprisal(second.slice(0, routingPrefixLength))
              ? first
              : second,
          );
        case "one":
          return totalSurprisal(both);
      }
    });
    return sums.reduce((all, sum) => all + sum, 0) / pages.reduce((all, { first }) => all + first.length, 0);
  });
  return Math.exp((1 - recipes / 100) * (losses[0] ?? 0) + (recipes / 100) * (losses[1] ?? 0));
}

const weights = [0, 1, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 100];
const y = { title: "Surprise at new text (perplexity; lower is better)" };

export default defineStudy<Settings>({
  id: "mixtures",
  partOf: "parrots",
  csvHeaders: mixturesCsvHeaders,
  title: "Combining models",
  session: "s1",
  paper: "Bender et al., “On the Dangers of Stochastic Parrots: Can Language Models Be Too Big?”, FAccT 2021",
  summary: "One model is trained on letters, another on recipes. How should they be combined to predict a mix of both?",
  simplifications: ["Both are n-gram models, trained on generated text. The paper has no such experiment."],
  parameters: {
    weight: {
      kind: "integer",
      title: "Weight of the second model",
      help: "The first model gets the rest.",
      unit: "%",
      min: 0,
      max: 100,
      initial: 50,
    },
    way: {
      kind: "choice",
      title: "Combination",
      help: "How the two models produce one prediction.",
      initial: "mixed",
      options: choiceOptions({
        mixed: "Average of both, word by word",
        sent: "Routing: one model per page",
        one: "One model trained on everything",
      }),
    },
    raised: {
      kind: "choice",
      title: "Second model's training text",
      help: "The first model is trained on letters.",
      initial: "apart",
      options: choiceOptions({ apart: "Recipes", alike: "Letters" }),
    },
    recipes: {
      kind: "integer",
      title: "Recipes in the test text",
      help: "The rest are letters.",
      unit: "%",
      min: 0,
      max: 100,
      initial: 50,
    },
  },
  measures: {
    together: { title: "Perplexity on new text", unit: "", scale: "log", exact: true, of: combinedPerplexity },
  },
  findings: {
    weights: {
      title: "Two models are better than one",
      question: "Are two models better than one?",
      claim:
        "Averaging the two models predicts both letters and recipes well, whereas each model alone fails on half the test text.",
      over: { parameter: "weight", measure: "together", values: weights },
      chart: {
        y,
        x: { title: "Weight of the recipe model", ticks: { 0: "letters only", 50: "half each", 100: "recipes only" } },
      },
      controls: ["recipes"],
      headline: ({ value, print, settings }) => {
        const better = { weight: value({ weight: 0 }) < value({ weight: 100 }) ? 0 : 100 };
        return (
          settings.raised === "apart" &&
          value(better) > 1.2 * value() &&
          rich`Two specialist models beat either one alone: blending them cuts the surprise at new text from ${print(better)} to ${print()}.`
        );
      },
      holds: (of) => [0, 100].every((weight) => of("together", { weight }) > 5 * of("together")),
    },
    sent: {
      title: "Routing pages to one model",
      claim:
        "The first five words of a page reveal which model fits it better. Routing on that basis beats averaging at " +
        "half the cost, and even beats one model trained on everything.",
      over: { parameter: "way", measure: "together" },
      chart: { y },
      controls: ["recipes"],
      headline: ({ value }) =>
        value({ way: "sent" }) < value({ way: "mixed" }) &&
        rich`${orange("Sending each page to the model that fits it", { x: "sent" })} predicts it better than ${blue("averaging both", { x: "mixed" })}, at half the cost.`,
      holds: (of) =>
        of("together", { way: "sent" }) < of("together", { way: "one" }) &&
        of("together", { way: "one" }) < of("together"),
    },
    alike: {
      title: "Models trained on the same text",
      claim: "If both models are trained on letters, both fail on recipes, whatever their weights.",
      at: { raised: "alike" },
      over: { parameter: "weight", measure: "together", values: weights },
      chart: { y },
      controls: ["raised"],
      headline: ({ value, print }) =>
        Math.abs(value({ weight: 0 }) / value() - 1) < 0.01 &&
        rich`Two models trained on the same text are no better than one: blending them leaves the surprise at ${print()}.`,
      holds: (of) =>
        [0, 25, 75, 100].every((weight) => Math.abs(of("together", { weight }) / of("together") - 1) < 0.01) &&
        of("together") > 5 * of("together", { raised: "apart" }),
    },
  },
  guide: parseGuide(`
# Complementary models
One model is trained on letters and the other on recipes. On a test set that contains both, [averaging their
predictions](weights) is far better than using either alone.

Averaging runs both models for every word. [Routing each page to one model](sent) is cheaper and more accurate, provided
that the router picks the right one.

# Identical models
Two models trained on the same text [fail in the same way](alike), like two disks from the same batch.
`),
});
