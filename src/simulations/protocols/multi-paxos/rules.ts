// The rules that the user can switch off, and the changes that a reader might propose.
import { cue, type Rule } from "../lab-kit";
import type { Parliament, Proposals, Rules } from "./state";
import { causes } from "./violations";

/** A counterexample has to be read without the paper at hand. */
const plainNames = { names: "plain" } as const;

export const rules: Readonly<Record<Rules, Rule<Parliament>>> = {
  latestVote: {
    title: "Finish entries that may have passed",
    section: "§3.1",
    inPaper: { phrase: "will be determined by B3" },
    protects: "agree",
    statement: "For each number, a new leader proposes the entry of the latest reported vote.",
    withoutIt: "it proposes a no-op instead.",
    settings: plainNames,
    cause: causes.latestVote,
  },
  gaps: {
    title: "Fill the gaps",
    section: "§3.1",
    inPaper: {
      phrase: "would fill any gaps",
      after: "had already passed",
      before: "The consistency and progress",
    },
    inOtherPapers: {
      "Paxos Made Simple": {
        phrase: "fill the gap immediately",
        after: "have yet to be chosen",
        before: "Commands 1",
        vocabulary: "today",
      },
    },
    protects: "gaps",
    settings: { ...plainNames, writes: 2 },
    statement:
      "A new leader fills each unused number below the highest one with a no-op, the paper's olive-day decree.",
    cause: causes.gaps,
  },
  order: {
    title: "Execute entries in order",
    section: "§3.3.2",
    inPaper: { phrase: "before incorporating decree 1302", clause: "wait until", before: "incorporating" },
    inOtherPapers: { "Paxos Made Simple": { phrase: "which it also knows", vocabulary: "today" } },
    protects: "prefix",
    settings: { ...plainNames, writes: 2 },
    statement: "An entry is executed only after all lower-numbered entries.",
    withoutIt: "it is executed as soon as it has passed.",
    cause: causes.order,
  },
  lease: {
    title: "The leader's lease ends first",
    section: "adapted from “Paxos Made Live”, §5.2",
    applies: ({ reading }) => reading === "lease",
    protects: "alone",
    settings: { ...plainNames, reading: "lease" },
    statement: "The leader's lease runs from when it asked for votes, and each voter's from when it voted.",
    withoutIt: "the leader's runs from when the votes arrive.",
    cause: causes.lease,
  },
};

/** Each proposal is adopted by switching off the rule that it would replace. */
export const proposals: Readonly<Record<Proposals, Rule<Parliament>>> = {
  electedReads: {
    title: "Being leader is not enough for a read",
    statement: "A read takes its place in the log, or is covered by a lease.",
    section: "§3.3.4",
    protects: "linearizable",
    settings: { names: "plain", reads: 1 },
    proposal: {
      text: "A leader that has seen no higher ballot is still in charge. Why not let it answer reads from its own ledger?",
      instead: "A leader that has executed every inherited entry answers reads at once, with no lease and no messages.",
      verdict: "breaks",
      reason:
        "A majority can elect a new leader and pass a write without the old leader hearing of either. Its next read is stale, which is why a read needs a round of votes or a lease.",
      changes: "lease",
    },
  },
  valueToVoters: {
    title: "Voters are told the value",
    statement: "Success carries the entry itself, even to the servers that voted for it.",
    section: "§3.1",
    protects: "agree",
    settings: { names: "plain", riding: false },
    proposal: {
      text: "Could the leader tell its voters just the number that passed, even though they may have voted again since?",
      instead:
        "Servers whose votes passed an entry are sent only its number, and record their latest vote for it. The others get the entry.",
      verdict: "works",
      reason:
        "A voter's latest vote is either the one that passed the entry or one in a higher ballot. Once an entry has passed, every higher ballot for that number proposes the same entry (the lemma in §2.1), so either vote is right.",
      changes: "latestVote",
      unlike: ["valueToAll"],
    },
  },
  askAboutGaps: {
    title: "Ask about every gap",
    statement: "A new leader asks about all entries after the gap-free part of its own ledger.",
    section: "§3.1",
    protects: "agree",
    settings: { names: "plain", writes: 2, riding: false },
    proposal: {
      text: "Promises can get large. Could a new leader ask only about entries above the highest one that it knows has passed?",
      instead: "NextBallot asks only about the numbers above the highest entry in the candidate's ledger.",
      verdict: "breaks",
      reason:
        "Entries can pass out of order, so the leader may have a gap below that number. Having asked nobody about the gap, it fills it with a no-op, over an entry that has passed.",
      changes: "gaps",
      script: [
        cue.request("A", { type: "preside" }),
        cue.deliver("NextBallot", "A", "B"),
        cue.deliver("LastVotes", "B", "A"),
        cue.request("A", { type: "pass" }),
        cue.deliver("BeginBallot", "A", "C"),
        cue.deliver("Voted", "C", "A"),
        cue.request("A", { type: "pass" }),
        cue.deliverLatest("BeginBallot", "A", "B"),
        cue.deliver("Voted", "B", "A"),
        cue.deliverLatest("Success", "A", "B"),
        cue.request("B", { type: "preside" }),
        cue.deliver("NextBallot", "B", "C"),
        cue.deliver("LastVotes", "C", "B"),
        cue.deliver("BeginBallot", "B", "C"),
        cue.deliver("Voted", "C", "B"),
      ],
    },
  },
  valueToAll: {
    title: "Success carries the entry",
    statement: "The leader announces both the number that has passed and the entry itself.",
    section: "§3.1",
    protects: "agree",
    settings: { names: "plain", riding: false },
    proposal: {
      text: "Every server was already sent the entry for the vote. Why not announce just the number that has passed?",
      instead:
        "Every server is sent only the number of an entry that has passed, and records its latest vote for that number, if it has one.",
      verdict: "breaks",
      reason:
        "A server that missed this vote may still hold a different entry at that number, left by an earlier leader. It records that one, and the ledgers diverge. Announcing the ballot as well would expose the mismatch.",
      changes: "latestVote",
    },
  },
};
