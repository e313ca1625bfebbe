// Two languages share a model of limited capacity. The experiment is original; it illustrates Bender et al. (FAccT
// 2021), §2 and §3, on whom language models serve.
import { blue, choiceOptions, defineStudy, orange, parseGuide, rich, memoizeRecent } from "../chart-kit";
import { languagesCsvHeaders } from "../csv-headers";
import { LanguageModel, perplexity } from "../language-model/model";
import { bilingualVocabularySize, generatePages } from "../language-model/corpus";
import { heldOutTexts } from "../language-model/training";
import { NgramCounts } from "../language-model/ngram-counts";
import type { TextSource } from "../language-model/text-sources";

type Language = "english" | "german";
type Settings = Readonly<{ room: number; german: number; kept: "commonest" | "halves"; language: Language }>;

const ngramOrder = 4;
const corpusWords = 40_000;
const sources = { english: ["notices", "letters"], german: ["german"] } as const satisfies Readonly<
  Record<Language, readonly TextSource[]>
>;

/**
 * Counts a corpus with the given percentage of German, and lists each language's contexts in descending order of
 * frequency.
 */
const countCorpus = memoizeRecent((german: number) => {
  const counts = new NgramCounts(ngramOrder);
  const pages = {
    english: generatePages(sources.english, corpusWords * (1 - german / 100), 1),
    german: generatePages(sources.german, (corpusWords * german) / 100, 1),
  };
  for (const page of [...pages.english, ...pages.german]) counts.add(page);
  const reader = new LanguageModel(counts, bilingualVocabularySize, ngramOrder);
  const contexts = (language: Language): readonly number[] => {
    const found = new Set<number>();
    for (const page of pages[language]) {
      let context = reader.start;
      for (const word of page.subarray(1)) {
        context = reader.after(context, word);
        for (const sequence of context.slice(1)) found.add(sequence);
      }
    }
    return [...found].sort((one, other) => counts.count(other) - counts.count(one));
  };
  return { sequences: counts, contexts: { english: contexts("english"), german: contexts("german") } };
});

/** Builds a model that retains only `room` contexts and treats the rest as unseen. */
const modelOf = memoizeRecent((german: number, capacity: number, selection: Settings["kept"]) => {
  const { sequences, contexts } = countCorpus(german);
  const halves = [...contexts.english.slice(0, capacity / 2), ...contexts.german.slice(0, capacity / 2)];
  const all = [...contexts.english, ...contexts.german].sort(
    (one, other) => sequences.count(other) - sequences.count(one),
  );
  const retained = new Set(selection === "halves" ? halves : all.slice(0, capacity));
  return new LanguageModel(sequences, bilingualVocabularySize, ngramOrder, (sequence) => retained.has(sequence));
});

const testPerplexity = ({ german, room, kept, language }: Settings): number =>
  perplexity(modelOf(german, room, kept), heldOutTexts(sources[language]));
const unlimitedPerplexity = memoizeRecent((german: number, language: Language) =>
  perplexity(
    new LanguageModel(countCorpus(german).sequences, bilingualVocabularySize, ngramOrder),
    heldOutTexts(sources[language]),
  ),
);

const german = { language: "german" } as const;
const english = { language: "english" } as const;
const y = { title: "Surprise at new text, compared with an unlimited model" };

export default defineStudy<Settings>({
  id: "languages",
  partOf: "tokens",
  csvHeaders: languagesCsvHeaders,
  title: "Low-resource languages",
  session: "s1",
  paper: "Bender et al., “On the Dangers of Stochastic Parrots: Can Language Models Be Too Big?”, FAccT 2021",
  summary:
    "A small model is trained on English and a little German. Which language suffers when the model is too small for both?",
  simplifications: [
    "The training text is synthetic: 40,000 words of notices and letters from a port, in English and German.",
    "A large model does not keep or drop contexts, but languages share its parameters in a similar way.",
  ],
  parameters: {
    room: {
      kind: "integer",
      title: "Model size",
      help: "How many contexts the model keeps.",
      unit: "contexts",
      min: 50,
      max: 20_000,
      initial: 1000,
    },
    german: {
      kind: "integer",
      title: "German in the training text",
      help: "The rest is English.",
      unit: "%",
      min: 1,
      max: 50,
      initial: 10,
    },
    kept: {
      kind: "choice",
      title: "Contexts to keep",
      help: "Decides which contexts the model keeps when it cannot hold them all.",
      initial: "commonest",
      options: choiceOptions({ commonest: "Most frequent contexts", halves: "Half for each language" }),
    },
    language: {
      kind: "choice",
      title: "Test language",
      help: "The language of the test text.",
      initial: "german",
      options: choiceOptions({ english: "English", german: "German" }),
    },
  },
  measures: {
    price: {
      title: "Perplexity relative to an unlimited model",
      unit: "×",
      scale: "log",
      exact: true,
      of: (settings) => testPerplexity(settings) / unlimitedPerplexity(settings.german, settings.language),
    },
    perplexity: { title: "Perplexity on new text", unit: "", scale: "log", exact: true, of: testPerplexity },
  },
  findings: {
    room: {
      title: "The smaller language suffers first",
      question: "Which language suffers when a model is too small?",
      claim:
        "When the model is too small, perplexity rises by a quarter on English but sixfold on German, which makes up a tenth of the training text.",
      over: { parameter: "room", measure: "price", by: "language" },
      chart: { y },
      controls: ["german"],
      headline: ({ value, print, setting }) =>
        value(german) > 1.1 * value(english) &&
        rich`In a model that is too small, ${orange("German", { series: "german" })} (${setting("german")} of the training text) gets ${print(german)} harder to predict, and ${blue("English", { series: "english" })} only ${print(english)}.`,
      holds: (of) => Math.abs(of("price") - 6) < 0.5 && Math.abs(of("price", { language: "english" }) - 1.25) < 0.05,
    },
    halves: {
      title: "Equal capacity for both languages",
      claim:
        "Giving each language half the capacity cuts the rise in German perplexity from sixfold to 1.4-fold. The " +
        "rise for English grows only from 1.3-fold to 1.6-fold.",
      over: { parameter: "kept", measure: "price", by: "language" },
      chart: { y },
      controls: ["room", "german"],
      headline: ({ value, print }) =>
        value({ ...german, kept: "halves" }) < 0.9 * value({ ...german, kept: "commonest" }) &&
        rich`Reserving half the model for ${orange("German", { series: "german" })} cuts its penalty from ${print({ ...german, kept: "commonest" })} to ${print({ ...german, kept: "halves" })}, and leaves ${blue("English", { series: "english" })} at ${print({ ...english, kept: "halves" })}.`,
      holds: (of) =>
        Math.abs(of("price", { kept: "halves" }) - 1.4) < 0.05 &&
        Math.abs(of("price", { kept: "halves", language: "english" }) - 1.6) < 0.1,
    },
    share: {
      title: "More German in the training text",
      claim:
        "With 1 % German in the training text, the model can hardly predict German. With 50 %, it predicts both languages equally well.",
      at: { german: 1 },
      over: {
        parameter: "german",
        measure: "perplexity",
        by: "language",
        values: [1, 2, 3, 5, 7, 10, 15, 20, 30, 40, 50],
      },
      chart: { y: { title: "Surprise at new text (perplexity; lower is better)" } },
      controls: ["room"],
      headline: ({ value, times, setting }) =>
        value(german) > 1.2 * value(english) &&
        rich`With ${setting("german")} German in its training text, the model finds ${orange("German", { series: "german" })} ${times(german, english)} as surprising as ${blue("English", { series: "english" })}.`,
      holds: (of) =>
        of("perplexity", { german: 1 }) > 1000 &&
        of("perplexity", { german: 1 }) > 100 * of("perplexity", { german: 50 }) &&
        Math.abs(of("perplexity", { german: 50 }) / of("perplexity", { german: 50, language: "english" }) - 1) < 0.2,
    },
  },
  guide: parseGuide(`
# Limited capacity
Keeping the most frequent contexts looks like a neutral rule, yet [the smaller language suffers first and most](room),
because few of its contexts are frequent.

[Splitting the capacity equally](halves) costs English a little and restores most of the quality in German. Both rules
are design decisions.

# Limited data
No allocation helps a language with [hardly any training text](share). Tokenizers add a further penalty, which the chart
“Token costs by language” measures.
`),
});
