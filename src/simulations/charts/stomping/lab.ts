// Which of several concurrent writes is “stomped”, under the rule in “Anti-Entropy Bandits”, Lamport's footnote and
// other common rules.
import { blue, orange, rich, choiceOptions, cloudRegions, defineStudy, parseGuide } from "../chart-kit";
import { stompingCsvHeaders } from "../csv-headers";
import { conflictRules, replicaNumberings } from "./conflict";
import { writesPicture } from "./picture";
import { type Settings, shareKept, tallyOf } from "./tally";

/** The Gini coefficient: 0 if all values are equal, approaching 1 if one dominates. */
function gini(values: readonly number[]): number {
  const sum = values.reduce((total, value) => total + value, 0);
  const apart = values.reduce(
    (total, one) => total + values.reduce((part, other) => part + Math.abs(one - other), 0),
    0,
  );
  return apart / (2 * values.length * Math.max(1e-9, sum));
}

const regionOptions = cloudRegions.map(({ name }) => ({ value: name, title: name }));

export default defineStudy<Settings>({
  id: "stomping",
  featured: ["survivors", "inequality", "coin", "luck"],
  csvHeaders: stompingCsvHeaders,
  title: "Conflicting writes",
  session: "s5",
  paper: "Bengfort et al., “Anti-Entropy Bandits for Geo-Replicated Consistency”, ICDCS 2018",
  summary:
    "When replicas write the same key at once, one write “stomps” the rest. Which survives under the paper's rule, Lamport's and eight others?",
  simplifications: [
    "Each write is sent directly to all other regions and takes half of the measured round-trip time.",
    "No region writes again before all regions have received the writes.",
  ],
  parameters: {
    rule: {
      kind: "choice",
      title: "Conflict rule",
      help: "The rule by which all replicas pick the surviving write.",
      initial: "precedence",
      options: choiceOptions(conflictRules),
    },
    numbering: {
      kind: "choice",
      title: "Assignment of IDs",
      help: "Which regions get the higher IDs.",
      initial: "authors",
      options: choiceOptions(replicaNumberings),
    },
    writers: {
      kind: "integer",
      title: "Concurrent writers",
      help: "Number of randomly chosen regions that write the key.",
      min: 2,
      max: 15,
      initial: 2,
    },
    within: {
      kind: "integer",
      title: "Write window",
      unit: "ms",
      help: "All writes happen within this time. A later writer may already have seen an earlier write.",
      min: 0,
      max: 2000,
      initial: 50,
    },
    cheat: {
      kind: "switch",
      title: "One region cheats",
      help: "The cheating region saves twice, takes the highest ID and sets its clock ahead.",
      initial: false,
    },
    where: {
      kind: "choice",
      title: "Observed region",
      help: "The region whose wins are shown and which may cheat.",
      initial: "Mumbai",
      options: regionOptions,
    },
  },
  measures: {
    wins: {
      title: "Conflicts won by the region",
      unit: "%",
      of: (settings, _, seed) =>
        tallyOf(settings, seed).regions.map(shareKept)[cloudRegions.findIndex(({ name }) => name === settings.where)] ??
        0,
    },
    gini: {
      title: "Inequality of wins (Gini coefficient, 0 to 1)",
      unit: "",
      of: (settings, _, seed) => gini(tallyOf(settings, seed).regions.map(shareKept)),
    },
    tied: {
      title: "Conflicts decided by the tie-breaker",
      unit: "%",
      of: (settings, _, seed) => tallyOf(settings, seed).tied,
    },
    apart: {
      title: "Conflicts after which replicas disagree",
      unit: "%",
      of: (settings, _, seed) => tallyOf(settings, seed).apart,
    },
  },
  findings: {
    survivors: {
      title: "Whose write survives?",
      claim: "When two regions write at once, the higher ID wins. Mumbai has the lowest, so its writes get stomped.",
      picture: writesPicture,
      controls: ["numbering"],
      holds: (of) => of("wins") < 5 && of("wins", { where: "Oregon" }) > 90,
    },
    inequality: {
      title: "Fairness of ten rules",
      question: "Which tie-break is fairest?",
      claim:
        "Fixed IDs are the least fair tie-break, closely followed by a central server. With Lamport's " +
        "rotating order or a hash, all regions win about equally often.",
      over: { parameter: "rule", measure: "gini" },
      controls: [],
      headline: ({ value, print }) =>
        value({ rule: "precedence" }) > 2 * value({ rule: "hashed" }) &&
        rich`${orange("Fixed IDs", { x: "precedence" })} favour the same regions again and again, for an inequality of ${print({ rule: "precedence" })}. ${blue("A hash", { x: "hashed" })} brings it down to ${print({ rule: "hashed" })}.`,
      holds: (of) =>
        of("gini") > 0.25 && of("gini", { rule: "rotating" }) < 0.1 && of("gini", { rule: "hashed" }) < 0.1,
    },
    numbers: {
      title: "Effect of the IDs",
      question: "How much do the IDs decide?",
      claim:
        "With the authors' IDs, Mumbai never wins a tie. With the order reversed, it always does. With random IDs for each key, it wins half of them.",
      at: { within: 0, where: "Mumbai" },
      over: { parameter: "numbering", measure: "wins" },
      controls: ["where"],
      headline: ({ print, settings: { where } }) =>
        rich`${where} wins ${print({ numbering: "authors" })} of its conflicts with ${orange("the authors’ IDs", { x: "authors" })}, and ${print({ numbering: "reversed" })} if the IDs are ${blue("reversed", { x: "reversed" })}.`,
      holds: (of) =>
        of("wins") < 2 &&
        of("wins", { numbering: "reversed" }) > 98 &&
        Math.abs(of("wins", { numbering: "keys" }) - 50) < 8,
    },
    coin: {
      title: "A separate coin for each replica",
      question: "What if each replica flips its own coin?",
      claim:
        "If each replica flips its own coin, the chances are equal, but the replicas end up with different values.",
      at: { rule: "coin" },
      over: { parameter: "rule", measure: "apart", values: ["coin", "hashed", "precedence"] },
      controls: ["writers"],
      headline: ({ value, print }) =>
        value({ rule: "hashed" }) === 0 &&
        rich`If ${orange("each replica flips its own coin", { x: "coin" })}, the replicas disagree after ${print({ rule: "coin" })} of conflicts. With ${blue("a shared hash", { x: "hashed" })}, they never do.`,
      holds: (of) => of("apart") > 99 && of("apart", { rule: "hashed" }) === 0,
    },
    distance: {
      title: "The advantage of a central location",
      question: "Does a hash give every region the same chance?",
      claim:
        "A hash favours no region. Yet when all regions write within half a second, Virginia wins far more often than Sydney, because updates reach Sydney late.",
      at: { rule: "hashed", within: 500, writers: 15, where: "Virginia" },
      over: { parameter: "where", measure: "wins" },
      controls: [],
      headline: ({ value, print, settings: { rule } }) =>
        rule === "hashed" &&
        value({ where: "Virginia" }) > 1.4 * value({ where: "Sydney" }) &&
        rich`A hash favours no region, yet ${blue("Virginia", { x: "Virginia" })} wins ${print({ where: "Virginia" })} of conflicts and ${orange("Sydney", { x: "Sydney" })} only ${print({ where: "Sydney" })}, because updates reach Sydney late.`,
      holds: (of) => of("wins") > 1.6 * of("wins", { where: "Sydney" }),
    },
    luck: {
      title: "Cheating",
      question: "Can a region cheat to win conflicts?",
      claim:
        "With one extra line of code, a region wins nearly every conflict under any rule that relies on data from the writer.",
      at: { cheat: true, where: "Mumbai" },
      over: { parameter: "rule", measure: "wins" },
      controls: ["where"],
      headline: ({ value, print, settings: { cheat, where } }) =>
        cheat &&
        value({ rule: "first" }) < value({ rule: "hashed" }) &&
        rich`By cheating, ${where} wins ${print({ rule: "hashed" })} of its conflicts even under ${orange("a hash", { x: "hashed" })}. It cannot fake ${blue("arriving first", { x: "first" })}, and wins ${print({ rule: "first" })} under that rule.`,
      holds: (of) =>
        (["precedence", "hashed", "id", "busier", "clock", "value"] as const).every(
          (rule) => of("wins", { rule }) > 80,
        ) && of("wins", { rule: "hashed", cheat: false }) < 60,
    },
  },
  guide: parseGuide(`
# Which write survives?
When two regions write the same key concurrently, every replica must discard the same value. The paper's rule breaks
ties by replica ID, so [the same regions keep losing](survivors), and which ones depends on [how the IDs were
assigned](numbers). [Other rules are fairer](inequality).

A coin toss would be fair, but if [each replica tosses its own](coin), the replicas diverge.

# What no rule can fix
A region that hears about other writes sooner [wins more often](distance), and one that knows the rule [can game
it](luck).
`),
});
