// Claims of Bender et al., each with its support and with later findings on both sides. The figures are published ones,
// or are computed from them. A number in square brackets is one of the paper's references.

export interface Bar {
  readonly label: string;
  readonly value: number;
  /** Marks the bar that the comparison is about. */
  readonly isKey?: true;
}

export interface BarGroup {
  readonly title: string;
  /** Follows each value. */
  readonly unit: string;
  /** The value of a bar of full length. */
  readonly max: number;
  readonly bars: readonly Bar[];
  /** The score that guessing achieves. */
  readonly chance?: number;
}

export type Support = { readonly title: string } & (
  | { readonly kind: "bars"; readonly groups: readonly BarGroup[] }
  | { readonly kind: "sign" }
  | { readonly kind: "gap"; readonly missing: string }
);

export interface LaterFinding {
  /** How it bears on the claim. */
  readonly bearing: "For" | "Against" | "Disputed" | "However";
  readonly text: string;
  readonly source: string;
}

export interface Case {
  readonly claim: string;
  readonly supports: readonly [Support] | readonly [Support, Support];
  /** Two cards. If there are two supports, each card concerns the one above it. */
  readonly since: readonly [readonly LaterFinding[], readonly LaterFinding[]];
  readonly conclusion: string;
}

/** Tonnes of CO₂. The first two are from §3, and the others from Patterson et al., 2021. */
export const tonnes = { personYear: 5, search: 284, searchRevised: 3.2, gpt3: 552 } as const;

const bytesPerWord = 6;
const wordsPerMinute = 250;
const minutesPerYear = 60 * 24 * 365.25;

export const yearsToRead = (gigabytes: number): number =>
  Math.round((gigabytes * 1e9) / bytesPerWord / wordsPerMinute / minutesPerYear);

const barsOf = (title: string, ...groups: readonly BarGroup[]): Support => ({ kind: "bars", title, groups });

const cueTest = (title: string, before: number, after: number, choices: number): BarGroup => ({
  title,
  unit: "%",
  max: 100,
  chance: 100 / choices,
  bars: [
    { label: "original test", value: before },
    { label: "no cues", value: after, isKey: true },
  ],
});

export const cases = {
  understanding: {
    claim: "models pass the tests without understanding",
    supports: [
      barsOf(
        "Evidence: the scores fall",
        cueTest("Completing an argument [93]", 77, 53, 2),
        cueTest("Judging an inference [21]", 92, 62, 3),
      ),
      { kind: "sign", title: "Principle: text is only form" },
    ],
    since: [
      [
        {
          bearing: "Against",
          text: "GPT-4 got 87.5% on WinoGrande, a test filtered for cues.",
          source: "OpenAI, 2023",
        },
        {
          bearing: "For",
          text: "One irrelevant clause cut maths scores by up to 65%.",
          source: "Mirzadeh et al., 2024",
        },
      ],
      [
        {
          bearing: "Disputed",
          text: "A model fed only Othello moves represents the board.",
          source: "Li et al., 2023",
        },
        { bearing: "Disputed", text: "Meaning may lie in how concepts relate.", source: "Piantadosi and Hill, 2022" },
      ],
    ],
    conclusion: "The first argument can be tested. The second turns on a definition.",
  },
  shrinking: {
    claim: "smaller models still need vast data",
    supports: [
      barsOf(
        "Evidence: Table 1",
        {
          title: "Parameters, in millions",
          unit: "",
          max: 340,
          bars: [
            { label: "BERT, large version", value: 340 },
            { label: "DistilBERT", value: 66, isKey: true },
          ],
        },
        {
          title: "Training text",
          unit: " GB",
          max: 16,
          bars: [
            { label: "BERT", value: 16 },
            { label: "DistilBERT", value: 16, isKey: true },
          ],
        },
      ),
    ],
    since: [
      [
        {
          bearing: "For",
          text: "Chinchilla beat a model four times its size by reading four times the text.",
          source: "Hoffmann et al., 2022",
        },
      ],
      [
        {
          bearing: "However",
          text: "Tuned on human feedback, a model a hundredth of GPT-3’s size was preferred to it.",
          source: "Ouyang et al., 2022",
        },
      ],
    ],
    conclusion: "Shrinking a model does not shrink its training text.",
  },
  carbon: {
    claim: "building large models emits much CO₂",
    supports: [
      barsOf(
        "Evidence: estimates, in tonnes",
        {
          title: "Cited in the paper",
          unit: " t",
          max: tonnes.gpt3,
          bars: [
            { label: "one person for a year", value: tonnes.personYear },
            { label: "an architecture search [129]", value: tonnes.search, isKey: true },
          ],
        },
        {
          title: "Published later",
          unit: " t",
          max: tonnes.gpt3,
          bars: [
            { label: "the same search, recalculated", value: tonnes.searchRevised, isKey: true },
            { label: "training GPT-3 once", value: tonnes.gpt3 },
          ],
        },
      ),
    ],
    since: [
      [
        {
          bearing: "Against",
          text: "The search tried its designs on a small task, in an efficient datacentre.",
          source: "Patterson et al., 2021",
        },
      ],
      [
        {
          bearing: "For",
          text: "One training run of GPT-3 emitted nearly twice the disputed figure.",
          source: "Patterson et al., 2021",
        },
      ],
    ],
    conclusion: "The famous figure was far too high, but a later model exceeded it.",
  },
  inference: {
    claim: "using a model may cost more than training it",
    supports: [
      barsOf("Evidence: none cited, but measured since", {
        title: "Google’s energy for all machine learning, 2019–21 (Patterson et al., 2022)",
        unit: "%",
        max: 100,
        bars: [
          { label: "training", value: 40 },
          { label: "inference", value: 60, isKey: true },
        ],
      }),
    ],
    since: [
      [
        {
          bearing: "For",
          text: "Datacentres’ electricity use, 1.5% of the world’s in 2024, may double by 2030, largely for AI.",
          source: "IEA, 2025",
        },
      ],
      [
        {
          bearing: "However",
          text: "The choice of model, chip and site can cut emissions a hundredfold or more.",
          source: "Patterson et al., 2021",
        },
      ],
    ],
    conclusion: "Training is paid for once, and inference with every request.",
  },
  voices: {
    claim: "web text overrepresents dominant views",
    supports: [
      barsOf(
        "Evidence: who writes",
        {
          title: "Reddit’s US users, 2016",
          unit: "%",
          max: 100,
          bars: [
            { label: "men", value: 67, isKey: true },
            { label: "aged 18 to 29", value: 64, isKey: true },
          ],
        },
        {
          title: "Wikipedia’s editors [9]",
          unit: "%",
          max: 100,
          bars: [{ label: "women, at most", value: 15, isKey: true }],
        },
      ),
      {
        kind: "gap",
        title: "Inferred: what they say",
        missing: "The paper cites no count of the text’s views against the population’s.",
      },
    ],
    since: [
      [
        {
          bearing: "For",
          text: "A copy of GPT-3’s filter favoured school newspapers from richer, urban areas.",
          source: "Gururangan et al., 2022",
        },
      ],
      [
        {
          bearing: "However",
          text: "Models reflect over-65s’ opinions poorly, but some tuned ones lean left.",
          source: "Santurkar et al., 2023",
        },
      ],
    ],
    conclusion: "The surveys count writers. What they write is a further step.",
  },
  documentation: {
    claim: "these datasets are too large to document",
    supports: [
      barsOf("Scale: our arithmetic, from Table 1", {
        title: `Time to read, day and night, at ${wordsPerMinute} words a minute and ${bytesPerWord} bytes a word`,
        unit: " years",
        max: yearsToRead(745),
        bars: [
          { label: "BERT’s 16 GB", value: yearsToRead(16) },
          { label: "GPT-3’s 570 GB", value: yearsToRead(570) },
          { label: "Switch-C’s 745 GB", value: yearsToRead(745), isKey: true },
        ],
      }),
    ],
    since: [
      [
        {
          bearing: "Against",
          text: "Switch-C’s text was partly documented afterwards, by automated analysis.",
          source: "Dodge et al., 2021",
        },
      ],
      [
        {
          bearing: "However",
          text: "GPT-4’s report withholds how its dataset was built, and even the model’s size.",
          source: "OpenAI, 2023",
        },
      ],
    ],
    conclusion: "Nobody can read the text, so it can only be sampled or searched.",
  },
  mimicry: {
    claim: "people take a model’s words for a person’s",
    supports: [
      barsOf("Evidence: measured since", {
        title: "Picked as the human, against a real one (Jones and Bergen, 2025)",
        unit: "%",
        max: 100,
        chance: 50,
        bars: [
          { label: "GPT-4.5, given a persona", value: 73, isKey: true },
          { label: "Llama 3.1, given a persona", value: 56, isKey: true },
          { label: "GPT-4o, without one", value: 21 },
        ],
      }),
    ],
    since: [
      [
        {
          bearing: "For",
          text: "Judges who knew that one of the two was a machine still chose wrongly.",
          source: "Jones and Bergen, 2025",
        },
      ],
      [
        {
          bearing: "However",
          text: "The chats lasted five minutes, and tested deception rather than harm.",
          source: "Jones and Bergen, 2025",
        },
      ],
    ],
    conclusion: "Convincing mimicry has arrived. How much harm it does is a separate question.",
  },
} as const satisfies Readonly<Record<string, Case>>;
