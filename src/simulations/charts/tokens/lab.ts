// Token counts for one text in ten languages, according to six real tokenizers.
import { blue, defineStudy, orange, parseGuide, rich } from "../chart-kit";
import { tokensCsvHeaders } from "../csv-headers";
import { type Settings, tokensPicture } from "./picture";
import { articleOne, type Language } from "./texts";
import { type TokenizerId, tokenizers, tokenLengths } from "./tokenizers";

const languages = Object.keys(articleOne) as readonly Language[];
const tokenizerIds = Object.keys(tokenizers) as readonly TokenizerId[];

const tokens = ({ language, tokenizer }: Settings): number => tokenLengths(tokenizer, language).length;

export default defineStudy<Settings>({
  id: "tokens",
  csvHeaders: tokensCsvHeaders,
  title: "Token costs by language",
  session: "s1",
  paper: "Bender et al., “On the Dangers of Stochastic Parrots: Can Language Models Be Too Big?”, FAccT 2021",
  summary:
    "Language models are billed by the token. Compare the cost of one sentence in ten languages, as counted by six real tokenizers.",
  simplifications: [
    "The only sentence is Article 1 of the Universal Declaration of Human Rights. Other sentences give other numbers.",
    "Counted in December 2026 with the packages named in the table. The paper has no such table.",
    "The counts for Llama include the markers that its tokenizers add around a text.",
  ],
  parameters: {
    language: {
      kind: "choice",
      title: "Language",
      help: "The language of the sentence.",
      initial: "Burmese",
      options: languages.map((value) => ({ value, title: value })),
    },
    tokenizer: {
      kind: "choice",
      title: "Tokenizer",
      help: "Splits the sentence into tokens.",
      initial: "o200k",
      options: Object.entries(tokenizers).map(([value, { title }]) => ({ value, title })),
    },
  },
  measures: {
    tokens: { title: "Sentence length", unit: "tokens", exact: true, of: tokens },
    dearer: {
      title: "Cost relative to English",
      unit: "×",
      exact: true,
      of: (settings) => tokens(settings) / tokens({ ...settings, language: "English" }),
    },
  },
  exhibits: ({ tokenizer }) => [
    {
      kind: "table",
      title: "“All human beings are born free …” in tokens",
      columns: ["Language", ...Object.values(tokenizers).map(({ title }) => title)],
      says: `${tokenizers[tokenizer].title} was counted with ${tokenizers[tokenizer].from}.`,
      rows: languages.map((language) => [language, ...tokenizerIds.map((id) => tokens({ language, tokenizer: id }))]),
    },
  ],
  findings: {
    languages: {
      title: "One text, three prices",
      question: "Does a sentence cost the same in every language?",
      premise:
        "Language models are billed by the token. Compare what one passage costs in three languages, as counted by a real tokenizer.",
      claim:
        "“All human beings are born free and equal in dignity and rights …” (Article 1 of the Universal Declaration of Human Rights) takes 33 tokens in English and 206 in Amharic, so it costs six times as much.",
      at: { language: "Yoruba" },
      picture: tokensPicture,
      controls: ["tokenizer"],
      headline: ({ value, print }) => {
        const language = languages.reduce((one, other) =>
          value({ language: other }) > value({ language: one }) ? other : one,
        );
        return rich`The text takes ${print({ language: "English" })} tokens in ${blue("English", { x: "English" })} and ${print({ language })} in ${orange(language, { x: language })}.`;
      },
      over: { parameter: "language", measure: "tokens" },
      holds: (of) =>
        of("tokens", { language: "English" }) === 33 &&
        of("tokens", { language: "Amharic" }) === 206 &&
        Math.abs(of("dearer", { language: "Amharic" }) - 6) < 0.5,
    },
    vocabularies: {
      title: "A larger vocabulary",
      claim:
        "Llama 3 has four times the vocabulary of Llama 2. The sentence costs half as much in Hindi, but a fifth more in Burmese.",
      at: { tokenizer: "llama3" },
      over: { parameter: "tokenizer", measure: "tokens", values: ["llama2", "llama3"] },
      controls: ["language"],
      headline: ({ value, print, setting }) => {
        const older = { tokenizer: "llama2" } as const;
        const newer = { tokenizer: "llama3" } as const;
        const change =
          value(newer) > value(older) ? `yet ${setting("language")} rises` : `and ${setting("language")} goes`;
        return rich`${orange("Llama 3", { x: "llama3" })} has four times the vocabulary of ${blue("Llama 2", { x: "llama2" })}, ${change} from ${print(older)} tokens to ${print(newer)}.`;
      },
      holds: (of) =>
        Math.abs(of("tokens") / of("tokens", { tokenizer: "llama2" }) - 1.2) < 0.03 &&
        Math.abs(of("tokens", { language: "Hindi" }) / of("tokens", { language: "Hindi", tokenizer: "llama2" }) - 0.5) <
          0.05,
    },
  },
  guide: parseGuide(`
# Paying by the token
A language model reads text as tokens, and its users pay for each one. Text that was common in the tokenizer's training
data takes fewer tokens, so [English is the cheapest language](languages) for every tokenizer here.

Type your own sentence below the picture to see how GPT-2 splits it. A striped tile holds several tokens, because a
token can end in the middle of a character.

A [larger vocabulary](vocabularies) makes most languages cheaper, but some more expensive.
`),
});
