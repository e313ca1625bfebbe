// Compares a model that can copy from its prompt with one that cannot. This is an analogy for attention: Olsson et al.,
// “In-context Learning and Induction Heads” (2022), describe heads that find an earlier occurrence and copy what
// followed it.
import { choiceOptions, defineStudy, parseGuide } from "../chart-kit";
import { inContextCsvHeaders } from "../csv-headers";
import { promptPicture } from "./picture";
import { accuracy, type Settings } from "./prompts";

export default defineStudy<Settings>({
  id: "in-context",
  csvHeaders: inContextCsvHeaders,
  title: "In-context learning",
  session: "s1",
  paper: "After Olsson et al., “In-context Learning and Induction Heads”, 2022",
  summary:
    "Examples in the prompt help a model without any further training, if the model can look back at the prompt.",
  simplifications: [
    "This is an analogy for attention, not attention itself. The model finds the longest earlier match of the last words and copies the word that followed.",
    "The baseline model has seen every thing in every place equally often, so it guesses correctly one time in eight.",
  ],
  parameters: {
    examples: {
      kind: "integer",
      title: "Examples in the prompt",
      help: "The number of things whose location the prompt gives.",
      min: 0,
      max: 8,
      initial: 8,
    },
    looks: {
      kind: "choice",
      title: "Model",
      help: "Whether the model can look back at the prompt.",
      initial: "prompt",
      options: choiceOptions({ prompt: "Looks back at the prompt", counts: "Uses training counts only" }),
    },
    window: {
      kind: "integer",
      title: "Context window",
      help: "How far the model can look back. An example has seven words.",
      unit: "words",
      min: 0,
      max: 64,
      initial: 64,
    },
    asked: {
      kind: "choice",
      title: "Question",
      initial: "any",
      help:
        "Similar things, such as the apple and the pear, are always in the same place. A model that infers this rule " +
        "can locate a thing that the prompt never mentions.",
      options: choiceOptions({ any: "Any of the eight things", new: "A new thing similar to a mentioned one" }),
    },
  },
  measures: { right: { title: "Correct answers", unit: "%", of: (settings, _, seed) => accuracy(settings, seed) } },
  findings: {
    examples: {
      title: "Zero-shot to eight-shot",
      question: "Can a model learn from its prompt alone?",
      claim:
        "With eight examples, the model that looks back at the prompt makes no mistakes, while the baseline still " +
        "guesses correctly only one time in eight.",
      over: { parameter: "examples", measure: "right", by: "looks" },
      picture: promptPicture,
      controls: ["examples"],
      holds: (of) =>
        of("right") === 100 &&
        of("right", { examples: 4 }) > of("right", { examples: 1 }) + 20 &&
        Math.abs(of("right", { looks: "counts" }) - 12.5) < 3,
    },
    window: {
      title: "A short context window",
      claim: "If the model sees only the last 10 words, eight examples help no more than one.",
      at: { window: 10 },
      over: { parameter: "window", measure: "right", by: "looks" },
      picture: promptPicture,
      controls: ["window"],
      holds: (of) =>
        Math.abs(of("right") - of("right", { examples: 1, window: 64 })) < 10 &&
        of("right", { window: 32 }) < 80 &&
        of("right", { window: 64 }) > of("right") + 30,
    },
    "looking-up": {
      title: "Learning or copying?",
      claim:
        "The model fails when asked about a thing that the prompt never mentions. It was copying its answers, not inferring the rule.",
      at: { asked: "new", examples: 7 },
      over: { parameter: "asked", measure: "right", by: "looks" },
      picture: promptPicture,
      controls: ["asked"],
      holds: (of) => of("right") < 30 && of("right", { asked: "any" }) > 80,
    },
  },
  guide: parseGuide(`
# Learning without training
The prompt says where some things are and then asks about one of them. [Each example helps](examples) a model that finds
the same words earlier in the prompt and copies what followed. A model that relies only on its training counts gains
nothing, and examples outside the [context window](window) are equally useless.

# Learning or copying?
The apple and the pear are always in the same place. Mention the apple and [ask about the pear](looking-up): a model
that had inferred the rule would know the answer.
`),
});
