// The settings of the paper's worked examples. Each picture reads only its own.
import type { StudySpec } from "../chart-kit";
import { priests, quorumCode, type Supposition, suppositions } from "./ballots";

export type Settings = {
  readonly ballot: number;
  /** "printed", or the code of the last ballot's quorum. */
  readonly quorum: string;
  readonly suppose: Supposition;
  readonly show: "parts" | "quorum" | "votes" | "search" | "promises" | "lemma";
  readonly hops: number;
  readonly early: number;
  readonly late: number;
  readonly inquiry: "plain" | "decree" | "number" | "unnumbered";
  readonly through: number;
  readonly decree: number;
  readonly act: "passed" | "banquet" | "returned" | "again";
  readonly group: number;
  readonly ledger: "kept" | "lost";
  readonly taxes: "gap" | "filled" | "jumped" | "waiting" | "ordered" | "unordered";
};

const quorums = Array.from({ length: 2 ** priests.length - 1 }, (_, nth) =>
  priests.filter((_priest, bit) => ((nth + 1) >> bit) % 2 === 1),
);

const choices = (titles: Readonly<Record<string, string>>) =>
  ({ kind: "choice", options: Object.entries(titles).map(([value, title]) => ({ value, title })) }) as const;

const safetyMargin = (title: string) =>
  ({
    kind: "integer",
    title,
    help: "Measured by his own reading of the sky.",
    unit: "min",
    min: 0,
    max: 20,
    initial: 15,
  }) as const;

export const parameters: StudySpec<Settings>["parameters"] = {
  ballot: { kind: "integer", title: "Ballot", help: "The ballot in the frame.", min: 2, max: 30, initial: 27 },
  quorum: {
    ...choices({
      printed: "As printed",
      ...Object.fromEntries(quorums.map((quorum) => [quorumCode(quorum), quorum.join(", ")])),
    }),
    title: "The last ballot's quorum",
    help: "The priests whose earlier votes bind the last ballot.",
    initial: "printed",
  },
  suppose: {
    ...choices(suppositions),
    title: "Change to Figure 1",
    help: "A supposition that the argument tries out.",
    initial: "nothing",
  },
  show: {
    ...choices({
      parts: "The parts of a ballot",
      quorum: "The size of a quorum",
      votes: "The quorum's latest earlier votes",
      search: "The search for MaxVote",
      promises: "The quorum's promises",
      lemma: "The lemma's B and C",
    }),
    title: "Marks on Figure 1",
    help: "What is drawn over the ballots.",
    initial: "search",
  },
  hops: {
    kind: "integer",
    title: "Hops",
    help: "How many hops of the worst case are over.",
    min: 1,
    max: 9,
    initial: 9,
  },
  early: safetyMargin("The old inspector stops early by"),
  late: safetyMargin("The new inspector starts late by"),
  inquiry: {
    ...choices({
      plain: "Ask any legislator",
      decree: "Pass a decree first",
      number: "Quote a decree number",
      unnumbered: "Leave out the decree number",
    }),
    title: "Inquiry",
    help: "How the merchant learns the law.",
    initial: "plain",
  },
  through: {
    kind: "integer",
    title: "Ledger complete through",
    help: "The last decree that the merchant's legislator knows.",
    min: 75,
    max: 298,
    initial: 76,
  },
  decree: {
    kind: "integer",
    title: "Decree being passed",
    help: "Its voters are named by the law as of three decrees earlier.",
    min: 3253,
    max: 3256,
    initial: 3255,
  },
  act: {
    ...choices({
      passed: "The first group passes decree 37",
      banquet: "It leaves for a banquet",
      returned: "A second group enters",
      again: "It passes decree 37 too",
    }),
    title: "Story of decree 37",
    help: "How far the story has got.",
    initial: "again",
  },
  group: {
    kind: "integer",
    title: "Legislators in each group",
    help: "Three of the five are a majority.",
    min: 2,
    max: 3,
    initial: 3,
  },
  ledger: {
    ...choices({ kept: "Kept", lost: "Lost" }),
    title: "A returning legislator's ledger",
    help: "Whether he still has it after the banquet.",
    initial: "kept",
  },
  taxes: {
    ...choices({
      gap: "Decree 125 is still free",
      filled: "The olive-day decree takes 125",
      jumped: "A new tax takes 125",
      waiting: "Decree 1302 arrives early",
      ordered: "It waits for 1300 and 1301",
      unordered: "It is applied at once",
    }),
    title: "Two olive taxes",
    help: "What decides the order of two decrees that set the same tax.",
    initial: "filled",
  },
};
