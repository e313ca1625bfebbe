// The settings of the worked figures. Each picture reads only its own.
import { choiceOptions, type StudySpec } from "../chart-kit";
import { type Figure7Id, figure7Names } from "./figure-7";

export type Settings = {
  readonly next: number;
  readonly sent: number;
  readonly minimum: boolean;
  readonly show: "commit" | "indexes" | "induction";
  readonly candidate: Figure7Id;
  readonly copies: number;
  readonly stage: "a" | "b" | "c" | "d" | "e";
  readonly ending: "unknown" | "earlier" | "shorter" | "longer" | "later";
  readonly moment: number;
  readonly guarantee: "election" | "append" | "matching" | "completeness" | "safety";
  readonly timeouts: "equal" | "random";
  readonly match: boolean;
  readonly upToDate: boolean;
  readonly ownTerm: boolean;
  readonly joint: boolean;
};

const choices = (titles: Readonly<Record<string, string>>) =>
  ({ kind: "choice", options: choiceOptions(titles) }) as const;

/** One of the simulation's rules, under the same id. */
const rule = (title: string, help: string) => ({ kind: "switch", title, help, initial: true }) as const;

export const parameters: StudySpec<Settings>["parameters"] = {
  next: {
    kind: "integer",
    title: "nextIndex",
    help: "The leader's guess at the next entry that follower (e) needs.",
    min: 6,
    max: 11,
    initial: 6,
  },
  sent: {
    kind: "integer",
    title: "Entries in the message",
    help: "With none, the AppendEntries is a heartbeat.",
    min: 0,
    max: 4,
    initial: 0,
  },
  minimum: {
    kind: "switch",
    title: "Take the minimum",
    help: "Whether a follower commits only up to the last new entry.",
    initial: true,
  },
  show: {
    ...choices({ commit: "The commit index", indexes: "The leader's attempts", induction: "The earlier checks" }),
    title: "Below the logs",
    help: "What is drawn under the AppendEntries.",
    initial: "commit",
  },
  candidate: {
    ...choices(figure7Names),
    title: "Candidate",
    help: "The server in Figure 7 that stands for term 8.",
    initial: "S1",
  },
  copies: {
    kind: "integer",
    title: "Copies of the new entry",
    help: "How many servers have the first entry of term 8, counting the leader.",
    min: 1,
    max: 4,
    initial: 1,
  },
  stage: {
    ...choices({ a: "(a)", b: "(b)", c: "(c)", d: "(d)", e: "(e)" }),
    title: "Stage of Figure 8",
    help: "Stages (d) and (e) are alternative sequels to (c).",
    initial: "c",
  },
  ending: {
    ...choices({
      unknown: "Not yet known",
      earlier: "In an earlier term",
      shorter: "In the same term, but sooner",
      longer: "In the same term, and no sooner",
      later: "In a later term",
    }),
    title: "How S5's log ends",
    help: "Compared with the voter's log.",
    initial: "later",
  },
  moment: {
    kind: "integer",
    title: "Moment of the change",
    help: "The joint configuration spreads (1) and commits (2), and then the new one does (3 and 4).",
    min: 1,
    max: 4,
    initial: 1,
  },
  guarantee: {
    ...choices({
      election: "Election Safety",
      append: "Leader Append-Only",
      matching: "Log Matching",
      completeness: "Leader Completeness",
      safety: "State Machine Safety",
    }),
    title: "Guarantee",
    help: "The property of Figure 3 to emphasise.",
    initial: "safety",
  },
  timeouts: {
    ...choices({ equal: "Equal", random: "Random" }),
    title: "Election timeouts",
    help: "Whether the five servers wait equally long.",
    initial: "random",
  },
  match: rule("Check the preceding term", "When off, a follower checks only that the preceding entry exists."),
  upToDate: rule("Vote only for an up-to-date log", "When off, a voter ignores the candidate's log."),
  ownTerm: rule("Count only the current term", "When off, a leader commits any entry that a majority has stored."),
  joint: rule("Joint consensus", "When off, each server switches directly to the new configuration."),
};
