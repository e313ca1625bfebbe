// The rules that can be switched off, each with a small configuration in which a property then fails.
import { cue, type Rule } from "../lab-kit";
import { elect, replicate, submitWrite } from "./scenarios";
import type { Proposals, RaftTypes, Rules } from "./state";
import { causes } from "./violations";

/** The number of servers is declared with the nodes, but is passed with the other settings. */
type SettingsWithCount = RaftTypes["settings"] & { readonly servers: number };

export const rules: Readonly<Record<Rules, Rule<RaftTypes>>> = {
  oneVote: {
    title: "One vote per term",
    section: "§5.2",
    inPaper: {
      phrase: "vote for at most one candidate",
      clause: "for at most one",
      before: "(note",
      restated: "votedFor is null or candidateId, and",
    },
    protects: "electionSafety",
    settings: { termMax: 1, commands: 0 },
    statement: "A server votes for at most one candidate in each term.",
    withoutIt: "it votes for every eligible candidate that asks.",
    cause: causes.oneVote,
  },
  upToDate: {
    title: "Vote only for an up-to-date log",
    section: "§5.4.1",
    inPaper: {
      phrase: "the voter denies its vote",
      clause: "and the voter denies",
      restated: "and candidate’s log is at least as up-to-date as receiver’s log",
    },
    protects: "leaderCompleteness",
    statement:
      "A server votes only for a candidate whose log is at least as up to date as its own: the later last term wins, and length breaks a tie.",
    withoutIt: "it ignores the candidate's log.",
    cause: causes.upToDate,
  },
  match: {
    title: "Consistency check",
    section: "§5.3",
    inPaper: {
      phrase: "then it refuses the new entries",
      clause: "and term",
      restated: "whose term matches prevLogTerm",
    },
    protects: "logMatching",
    settings: { logs: "figure 8", candidates: 3, termMax: 4 },
    statement: "A follower appends new entries only if the preceding entry has the same term as in the leader's log.",
    withoutIt: "it checks only that a preceding entry exists.",
    cause: causes.match,
  },
  ownTerm: {
    title: "Commit only entries from the current term",
    section: "§5.4.2",
    inPaper: {
      phrase: "never commits log entries from previous",
      before: "once an entry",
      restated: "and log[N].term == currentTerm",
    },
    protects: "leaderCompleteness",
    settings: { logs: "figure 8", heartbeats: "first", candidates: 3, termMax: 5, commands: 0 },
    statement:
      "A leader counts replicas only for entries from its own term, and earlier entries are committed along with them.",
    withoutIt: "it commits any entry that a majority has stored.",
    cause: causes.ownTerm,
  },
  disk: {
    title: "Keep the log and vote on disk",
    section: "§5, Figure 2",
    inPaper: { phrase: "Persistent state on all servers", before: "currentTerm" },
    protects: "electionSafety",
    settings: { crashes: 1, termMax: 1, commands: 0 },
    statement: "A server writes its term, vote and log to stable storage before replying.",
    withoutIt: "a crash erases them.",
    cause: causes.disk,
  },
  stillLeads: {
    title: "Confirm leadership before a read",
    section: "§8",
    inPaper: { phrase: "whether it has been deposed", before: "Alternatively" },
    protects: "linearizable",
    settings: { reads: 1 },
    statement: "A leader exchanges heartbeats with a majority before it serves a read.",
    withoutIt: "it replies without checking whether it has been deposed.",
    cause: causes.stillLeads,
  },
  ownEntry: {
    title: "Commit a no-op before the first read",
    section: "§8",
    inPaper: { phrase: "must have the latest information", before: "Second, a leader" },
    protects: "linearizable",
    settings: { reads: 1 },
    statement: "A new leader serves reads only after committing an entry from its own term.",
    withoutIt: "it serves them before it knows which entries are committed.",
    cause: causes.ownEntry,
  },
  joint: {
    title: "Joint consensus",
    section: "§6",
    inPaper: { phrase: "must use a two-phase approach" },
    protects: "electionSafety",
    settings: { servers: 5, members: 3, candidates: 3, termMax: 2, commands: 0, logs: "figure 10" },
    applies: ({ servers, members, removal }: SettingsWithCount) => members < servers || removal,
    statement: "During a membership change, every decision needs a majority of both the old and the new configuration.",
    withoutIt: "each server switches directly to the new one.",
    cause: causes.joint,
  },
  conflict: {
    title: "Truncate only on conflict",
    section: "§5.3, Figure 2",
    protects: "leaderCompleteness",
    settings: { heartbeats: "first" },
    statement: "A follower deletes entries only if they conflict with the leader's.",
    withoutIt: "it deletes everything after the entries in each AppendEntries, even a delayed one.",
    cause: causes.conflict,
  },
  lastNew: {
    title: "Commit only up to the last new entry",
    section: "§5.3, Figure 2",
    protects: "stateMachineSafety",
    settings: { partial: true, logs: "figure 8", heartbeats: "first", candidates: 1, termMax: 4 },
    applies: ({ partial }) => partial,
    statement: "A follower commits only entries that an AppendEntries has shown to match the leader's.",
    withoutIt: "it applies the leader's commit index to its whole log.",
    cause: causes.lastNew,
  },
  serial: {
    title: "Detect duplicate commands",
    section: "§8",
    inPaper: { phrase: "without re-executing the request" },
    protects: "atMostOnce",
    settings: { clientCommands: 1, retries: 1, commands: 0, candidates: 1, termMax: 1 },
    applies: ({ clientCommands }) => clientCommands > 0,
    statement: "The state machine remembers the client's latest serial number and does not execute a retry again.",
    withoutIt: "every copy of a command is executed.",
    cause: causes.serial,
  },
  suffix: {
    title: "Keep the entries after a snapshot",
    section: "§7, Figure 13",
    protects: "leaderCompleteness",
    settings: { compactAfter: 1, commands: 2 },
    applies: ({ compactAfter }) => compactAfter > 0,
    statement: "A follower whose log contains a snapshot's last entry keeps the entries after it.",
    withoutIt: "every InstallSnapshot replaces the whole log and the state machine.",
    cause: causes.suffix,
  },
};

// Changes that a reader might propose. Each is adopted by switching off the rule that it would replace.

export const proposals: Readonly<Record<Proposals, Rule<RaftTypes>>> = {
  termFirst: {
    title: "Compare last terms before lengths",
    statement: "A voter compares the last terms of the two logs, and their lengths only in a tie.",
    section: "§5.4.1",
    protects: "leaderCompleteness",
    settings: { termMax: 3, commands: 2 },
    proposal: {
      text: "Comparing terms is fiddly. Why not just vote for whoever has the longer log?",
      instead: "A server votes for a candidate whose log is at least as long as its own, whatever the terms.",
      verdict: "breaks",
      reason:
        "A deposed leader can hold entries that nobody else accepted. Its log is then long enough to win an election, yet lacks what a later leader committed.",
      changes: "upToDate",
      script: [
        ...elect("S1", "S3"),
        submitWrite("S1"),
        submitWrite("S1"),
        cue.deliver("RequestVote", "S1", "S2"),
        ...elect("S2", "S3"),
        submitWrite("S2"),
        ...replicate("S2", "S3"),
        cue.deliver("RequestVote", "S2", "S1"),
        ...elect("S1", "S3"),
      ],
    },
  },
  keepCandidacy: {
    title: "A candidate keeps its own vote",
    statement: "A candidate has voted for itself, so it refuses every rival in the same term.",
    section: "§5.2",
    protects: "electionSafety",
    proposal: {
      text: "Split votes waste a whole term. Could a candidate withdraw and vote again, for a rival in the same term?",
      instead:
        "A candidate steps down and votes for a lower-numbered rival in its term, if the rival's log is at least as up to date as its own.",
      verdict: "works",
      reason:
        "Only the candidate itself ever counts its first vote, and after withdrawing it cannot win that term. Each server therefore still contributes to at most one winning majority, which is all that the argument in §5.2 needs.",
      changes: "oneVote",
      unlike: ["oneVote", "upToDate", "freshTerm"],
    },
  },
  freshTerm: {
    title: "Retry in a new term",
    statement: "A candidate whose election times out starts another, in the next term.",
    section: "§5.2",
    protects: "leader",
    settings: { crashes: 1, commands: 0, termMax: 99, noop: true },
    proposal: {
      text: "Failed elections only inflate the term. Why not let a candidate stay in its term and keep waiting?",
      instead: "A candidate stays in its term until it wins, or hears of a leader or a later term.",
      verdict: "stuck",
      reason:
        "Only a new term releases the votes. Once every running server has voted for itself, nobody can reach a majority and nobody will start the next term.",
      changes: "oneVote",
    },
  },
  keepVote: {
    title: "Keep the vote for the whole term",
    statement: "A server clears its vote only when it moves to a later term.",
    section: "§5.2, Figure 2",
    protects: "electionSafety",
    settings: { termMax: 1, commands: 0, heartbeats: "first" },
    proposal: {
      text: "Once a follower hears from the leader, the election is over. Can it clear its vote then?",
      instead: "A server also clears its vote whenever it accepts a message from the current leader.",
      verdict: "breaks",
      reason:
        "A rival's request for the same term may still be in flight. The follower grants it, and its two votes elect two leaders in one term.",
      changes: "oneVote",
    },
  },
  ownTermAlways: {
    title: "Never count replicas of an old entry",
    statement: "A leader does not commit an entry from an earlier term by counting replicas, however many there are.",
    section: "§5.4.2",
    protects: "leaderCompleteness",
    proposal: {
      text: "Must a new leader really wait for an entry of its own? What if every single server already has the old one?",
      instead: "A leader also commits an entry from an earlier term once every server has acknowledged it.",
      verdict: "works",
      reason:
        "Only a leader that lacks the entry could overwrite it, and no such server is left to elect. §5.4.2 mentions this case, and leaves it out for simplicity.",
      changes: "ownTerm",
      unlike: ["ownTerm"],
    },
  },
  durableVote: {
    title: "Persist the vote",
    statement: "A server writes its vote to stable storage before replying.",
    section: "§5, Figure 2",
    protects: "electionSafety",
    settings: { crashes: 1, termMax: 1, commands: 0 },
    proposal: {
      text: "An election is over long before a server can reboot. Why write the vote to disk?",
      instead: "A server persists its term and its log, and keeps its vote in memory.",
      verdict: "breaks",
      reason:
        "Nothing bounds the delay of a request. A server that restarts in the same term, even the winner, can vote again for a rival, so two candidates reach a majority.",
      changes: "disk",
    },
  },
  scanPast: {
    title: "Look past the old entries",
    statement:
      "A leader commits the highest entry of its own term that a majority has stored, and everything before it.",
    section: "§5.4.2, Figure 2",
    protects: "commit",
    settings: { crashes: 1, commands: 0, termMax: 99, noop: true },
    proposal: {
      text: "Entries have to commit in order. Why not walk up from the commit index, and stop at the first one that fails the test?",
      instead:
        "A leader advances its commit index one entry at a time, and stops at any entry that a majority has not stored or that is from an earlier term.",
      verdict: "stuck",
      reason:
        "An entry from an earlier term is committed only by way of a later one. The walk stops in front of it, so it never reaches the leader's own entries, and nothing commits again.",
      changes: "ownTerm",
    },
  },
  lengthToo: {
    title: "Length breaks a tie",
    statement: "If two logs end in the same term, the longer one is more up to date.",
    section: "§5.4.1",
    protects: "leaderCompleteness",
    settings: { commands: 2 },
    proposal: {
      text: "Logs that end in the same term came from the same leader. Could a voter compare the last terms, and ignore the lengths?",
      instead: "A server votes for a candidate whose last entry has at least the term of its own.",
      verdict: "breaks",
      reason:
        "A follower may hold only the first of its leader's entries. Its log ends in the right term, so it can win the next election without the later entries, although they are committed.",
      changes: "upToDate",
      script: [
        ...elect("S1", "S2"),
        submitWrite("S1"),
        ...replicate("S1", "S2"),
        submitWrite("S1"),
        cue.deliverLatest("AppendEntries", "S1", "S3"),
        cue.deliver("Appended", "S3", "S1"),
        ...elect("S2", "S3"),
      ],
    },
  },
  durableLog: {
    title: "Persist the log",
    statement: "A server writes each entry to stable storage before acknowledging it.",
    section: "§5, Figure 2",
    protects: "leaderCompleteness",
    settings: { crashes: 1 },
    proposal: {
      text: "A leader refills any log that is behind. Could servers skip the disk for entries, and persist only their term and vote?",
      instead: "A server persists its term and its vote, and restarts with an empty log.",
      verdict: "breaks",
      reason:
        "A restarted server votes before it has been refilled. With an empty log it finds every candidate up to date, so it helps to elect one that lacks a committed entry.",
      changes: "disk",
      script: [
        ...elect("S1", "S2"),
        submitWrite("S1"),
        ...replicate("S1", "S3"),
        cue.crash("S3"),
        cue.restart("S3"),
        ...elect("S2", "S3"),
      ],
    },
  },
  ownEntryStored: {
    title: "A majority must store the leader's own entry",
    statement: "Earlier entries are committed only once an entry from the leader's term has reached a majority.",
    section: "§5.4.2",
    protects: "leaderCompleteness",
    settings: { logs: "figure 8", heartbeats: "first", candidates: 3, termMax: 5 },
    proposal: {
      text: "Once a new leader has appended an entry of its own, its log is the newest. Can it count replicas of old entries then?",
      instead:
        "A leader commits any entry that a majority has stored, provided that its own log ends in the current term.",
      verdict: "breaks",
      reason:
        "The new entry protects only the servers that hold it. The others still end in an old term, so they can elect a rival that overwrites the committed entry.",
      changes: "ownTerm",
    },
  },
};
