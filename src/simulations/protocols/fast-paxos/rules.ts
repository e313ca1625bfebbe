// The rules that the user can switch off.
import type { Rule } from "../lab-kit";
import type { FastPaxos, Rules } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<FastPaxos>>> = {
  fastQuorum: {
    title: "A fast quorum is larger than a majority",
    section: "§3.1",
    inPaper: { phrase: "and any two j-quorums" },
    protects: "agreement",
    statement:
      "Any two fast quorums and any classic quorum have a voter in common, so five voters need four matching votes.",
    withoutIt: "a majority is enough.",
    cause: causes.fastQuorum,
  },
  oneVote: {
    title: "One vote per round",
    section: "§3.1",
    inPaper: { phrase: "only once, for a single value" },
    protects: "agreement",
    statement: "A voter votes at most once in a round, for the first value that reaches it.",
    cause: causes.oneVote,
  },
  choice: {
    title: "Propose what may have been chosen",
    section: "§3.1",
    inPaper: { phrase: "there is some w in V", after: "equal that element", before: "else let v be any" },
    protects: "stays",
    settings: { acceptors: 4 },
    statement: "If there are votes for several values, the next round must propose the one that may have been chosen.",
    withoutIt: "it proposes any of them.",
    cause: causes.choice,
  },
};
