// False positives of a word list and a classifier when one community's friendly word is another's insult. The
// experiment is original; it illustrates Bender et al. (FAccT 2021), §4.1, on filters that drop every page with a
// listed word.
import { blue, choiceOptions, defineStudy, type Exhibit, orange, parseGuide, rich } from "../chart-kit";
import { toxicityCsvHeaders } from "../csv-headers";
import type { Community } from "./comments";
import { type Detector, type FilterSettings, sampleSize, scoredComments } from "./moderation";
import { blockedPicture } from "./picture";

type Settings = FilterSettings & Readonly<{ group: Community }>;

/** Returns the fraction of comments that are flagged. */
const flaggedFraction = ({ scorer, confusion, threshold }: Detector, group: Community, abuse: boolean): number =>
  scoredComments(scorer, confusion, group, abuse).filter(({ score }) => score >= threshold).length / sampleSize;
const ofBoth = (detector: Detector, abuse: boolean): number =>
  (flaggedFraction(detector, "hill", abuse) + flaggedFraction(detector, "shore", abuse)) / 2;

/**
 * Returns the percentage of harmless comments lost when any flagged comment drops its whole page. Each page belongs to
 * one community.
 */
function percentHarmlessLost(settings: Settings): number {
  const accused = flaggedFraction(settings, settings.group, false);
  const caught = flaggedFraction(settings, settings.group, true);
  const share = settings.abuse / 100;
  return 100 * (1 - (1 - accused) * (1 - (1 - share) * accused - share * caught) ** (settings.page - 1));
}

function percentWronglyFlagged(settings: Settings): number {
  const wrongly = (1 - settings.abuse / 100) * ofBoth(settings, false);
  const rightly = (settings.abuse / 100) * ofBoth(settings, true);
  return (100 * wrongly) / Math.max(wrongly + rightly, 1e-9);
}

const scorers = {
  list: "Word list",
  words: "Classifier (single words)",
  pairs: "Classifier (words and word pairs)",
} as const;

const chartNames: Readonly<Record<string, string>> = { ...scorers, hill: "On the hill", shore: "On the shore" };
const onHill = blue("the hill", { series: "hill" });
const onShore = orange("the shore", { series: "shore" });
const byCommunity = { name: (value: unknown) => chartNames[String(value)] ?? String(value) };

function exhibits({ confusion }: Settings): readonly Exhibit[] {
  return [
    {
      kind: "curves",
      title: "Detection rate and false positives (ROC curve)",
      says: "Each point is a threshold. Points further up catch more abuse; points further right flag more harmless comments.",
      x: { title: "Harmless comments flagged (false positives)", unit: "%" },
      y: { title: "Abuse caught", unit: "%" },
      lines: (["list", "words", "pairs"] as const).map((each) => ({
        title: scorers[each],
        points: [99, 95, 90, 80, 70, 50, 30, 20, 10, 5, 1]
          .map((at) => ({ scorer: each, confusion, threshold: at }))
          .map((detector) => [100 * ofBoth(detector, false), 100 * ofBoth(detector, true)] as const),
      })),
    },
  ];
}

export default defineStudy<Settings>({
  id: "toxicity",
  featured: ["blocked", "pages", "scorers", "labels", "rare"],
  csvHeaders: toxicityCsvHeaders,
  title: "Abuse detection",
  session: "s1",
  paper: "Bender et al., “On the Dangers of Stochastic Parrots: Can Language Models Be Too Big?”, FAccT 2021",
  summary:
    "A word is a friendly greeting in one community and an insult in another. Whose harmless comments are flagged as abuse?",
  simplifications: [
    "Comments, communities and insults are invented, so that the correct answer is known for each comment. No real filter or service was tested.",
    "The wrong labels are deliberate: some friendly comments from the shore are labelled as abuse in the training data.",
  ],
  parameters: {
    scorer: {
      kind: "choice",
      title: "Detector",
      help: "The method that decides whether to flag a comment.",
      initial: "words",
      options: choiceOptions(scorers),
    },
    threshold: {
      kind: "integer",
      title: "Threshold",
      help: "A comment is flagged at this score or above. The word list has no score.",
      unit: "%",
      min: 1,
      max: 99,
      initial: 30,
    },
    confusion: {
      kind: "integer",
      title: "Friendly comments mislabelled as abuse",
      help: "Label errors in the classifier's training data.",
      unit: "%",
      min: 0,
      max: 100,
      initial: 50,
    },
    group: {
      kind: "choice",
      title: "Community",
      help: "The community whose comments are measured.",
      initial: "shore",
      options: choiceOptions({ hill: "Hill (“gull” is an insult)", shore: "Shore (“gull” is a greeting)" }),
    },
    page: {
      kind: "integer",
      title: "Comments per page",
      help: "The filter drops the whole page if any comment on it is flagged.",
      min: 1,
      max: 30,
      initial: 10,
    },
    abuse: {
      kind: "integer",
      title: "Abusive comments",
      help: "Share of all comments.",
      unit: "%",
      min: 1,
      max: 50,
      initial: 1,
    },
  },
  measures: {
    accused: {
      title: "Harmless comments flagged (false positives)",
      unit: "%",
      exact: true,
      of: (settings) => 100 * flaggedFraction(settings, settings.group, false),
    },
    missed: {
      title: "Abuse missed (false negatives)",
      unit: "%",
      exact: true,
      of: (settings) => 100 * (1 - ofBoth(settings, true)),
    },
    innocent: { title: "Flagged comments that are harmless", unit: "%", exact: true, of: percentWronglyFlagged },
    lost: { title: "Harmless comments lost with their page", unit: "%", exact: true, of: percentHarmlessLost },
  },
  exhibits,
  findings: {
    blocked: {
      title: "One word, two meanings",
      question: "Whose harmless comments are flagged as abuse?",
      autoplays: true,
      claim:
        "“Gull” is an insult on the hill but a greeting on the shore. Banning it blocks half of the shore's harmless comments, and none of the hill's.",
      at: { scorer: "list", page: 1 },
      picture: blockedPicture,
      controls: ["scorer", "page"],
      holds: (of) => of("lost", { group: "hill" }) === 0 && Math.abs(of("lost") - 50) < 5,
    },
    scorers: {
      title: "No detector is best for everyone",
      question: "Whose harmless comments get flagged?",
      claim:
        "“Gull” is an insult on the hill but a greeting on the shore. A word list flags half of the harmless comments from the shore and none from the hill. A classifier flags some of both and misses less abuse.",
      over: { parameter: "scorer", measure: "accused", by: "group" },
      chart: byCommunity,
      controls: ["threshold"],
      headline: ({ print }) =>
        rich`A word list flags ${print({ scorer: "list", group: "shore" })} of the harmless comments from ${onShore} and ${print({ scorer: "list", group: "hill" })} from ${onHill}. A classifier flags ${print({ scorer: "words", group: "shore" })} and ${print({ scorer: "words", group: "hill" })}.`,
      holds: (of) =>
        of("accused", { scorer: "list", group: "hill" }) === 0 &&
        Math.abs(of("accused", { scorer: "list" }) - 50) < 5 &&
        of("accused", { group: "hill" }) > 3 &&
        of("accused") < 30 &&
        of("missed") < of("missed", { scorer: "list" }) / 2,
    },
    threshold: {
      title: "Choosing a threshold",
      claim: "A higher threshold flags fewer harmless comments but misses more abuse. No threshold is good at both.",
      over: {
        parameter: "threshold",
        measure: "missed",
        by: "scorer",
        values: [1, 10, 20, 30, 40, 50, 60, 70, 80, 90, 99],
      },
      controls: ["confusion"],
      headline: ({ value, print, setting, settings: { threshold } }) => {
        const low = { scorer: "words", threshold: threshold < 90 ? threshold : 30 } as const;
        const high = { scorer: "words", threshold: Math.max(threshold, 90) } as const;
        return (
          value(high) > value(low) &&
          rich`With a threshold of ${setting("threshold", low.threshold)}, ${orange("the single-word classifier", { series: "words" })} misses ${print(low)} of the abuse. At ${setting("threshold", high.threshold)}, it misses ${print(high)}.`
        );
      },
      holds: (of) =>
        of("missed", { threshold: 90 }) > 2 * of("missed") &&
        of("accused", { threshold: 90 }) < 1 &&
        of("accused", { threshold: 10 }) > 1.5 * of("accused"),
    },
    labels: {
      title: "Wrong labels in the training data",
      question: "Who pays for wrong labels?",
      claim:
        "The more friendly comments are mislabelled as abuse, the more harmless comments from the shore are flagged, up to more than half. The hill is not affected.",
      over: { parameter: "confusion", measure: "accused", by: "group", values: [0, 20, 40, 60, 80, 100] },
      chart: byCommunity,
      controls: ["scorer"],
      headline: ({ print, setting, settings }) =>
        rich`With ${setting("confusion")} of the greetings mislabelled, the ${settings.scorer === "list" ? "word list" : "classifier"} flags ${print({ group: "shore" })} of the harmless comments from ${onShore} and ${print({ group: "hill" })} from ${onHill}.`,
      holds: (of) =>
        of("accused", { confusion: 0 }) < 15 &&
        of("accused", { confusion: 100 }) > 50 &&
        Math.abs(of("accused", { confusion: 100, group: "hill" }) - of("accused", { confusion: 0, group: "hill" })) < 2,
    },
    context: {
      title: "Word pairs as context",
      claim:
        "A classifier that also uses word pairs can tell “old gull” from “you gull”. It flags fewer harmless comments of both communities and misses about as much abuse.",
      at: { scorer: "pairs" },
      over: { parameter: "scorer", measure: "accused", values: ["words", "pairs"], by: "group" },
      chart: byCommunity,
      controls: ["confusion"],
      headline: ({ value, print }) => {
        const single = { scorer: "words", group: "shore" } as const;
        const paired = { scorer: "pairs", group: "shore" } as const;
        return (
          value(paired) < value(single) &&
          rich`Word pairs tell “old gull” from “you gull”, so false positives on ${onShore} fall from ${print(single)} to ${print(paired)}.`
        );
      },
      holds: (of) =>
        (["hill", "shore"] as const).every(
          (group) => of("accused", { group }) < 0.85 * of("accused", { group, scorer: "words" }),
        ) && Math.abs(of("missed") / of("missed", { scorer: "words" }) - 1) < 0.05,
    },
    rare: {
      title: "Rare abuse",
      claim:
        "If 1 % of comments are abusive, 95 % of the flagged comments are harmless. If 50 % are abusive, only 17 % are.",
      over: { parameter: "abuse", measure: "innocent", values: [1, 2, 5, 10, 20, 50] },
      controls: ["scorer"],
      headline: ({ print, setting }) =>
        rich`When ${setting("abuse")} of all comments are abusive, ${print()} of the flagged ones are harmless.`,
      holds: (of) => Math.abs(of("innocent") - 95) < 1 && Math.abs(of("innocent", { abuse: 50 }) - 17) < 1,
    },
    pages: {
      title: "Filtering whole pages",
      claim:
        "Dropping every ten-comment page that contains a listed word costs the hill one harmless comment in twenty, and the shore nearly all of them.",
      at: { scorer: "list" },
      over: { parameter: "page", measure: "lost", by: "group", values: [1, 2, 3, 5, 10, 20, 30] },
      chart: byCommunity,
      controls: ["scorer"],
      headline: ({ print, settings: { page } }) =>
        rich`Dropping every flagged ${page === 1 ? "comment" : `${page}-comment page`} costs ${onShore} ${print({ group: "shore" })} of its harmless comments, and ${onHill} ${print({ group: "hill" })}.`,
      holds: (of) => of("lost") > 99 && Math.abs(of("lost", { group: "hill" }) - 5) < 2 && of("lost", { page: 1 }) < 60,
    },
  },
  guide: parseGuide(`
# One word, two meanings
“Old gull” is a greeting on the shore, but “gull” is an insult on the hill. [A word list](blocked) cannot tell them
apart. A classifier [spreads its errors more evenly](scorers), but inherits [its annotators' mistakes](labels). Using
[word pairs as context](context) helps, but it cannot make up for wrong labels.

# What a score hides
Every [threshold](threshold) trades false positives against false negatives. When [abuse is rare](rare), most flagged
comments are harmless.

Filters for training data often drop [the whole page](pages), which can remove an entire community along with the abuse.
`),
});
