// The rules that can be switched off, each with a small configuration in which a property then fails.
import { cue, type Rule } from "../lab-kit";
import { openBallot } from "./scripts";
import type { Proposals, Rules, Synod } from "./state";
import { causes } from "./violations";

/** A counterexample that does not start from a run has to be read without the paper at hand. */
const plainNames = { names: "plain" } as const;

export const rules: Readonly<Record<Rules, Rule<Synod>>> = {
  B1: {
    title: "Ballot numbers are unique",
    section: "§2.1",
    inPaper: { phrase: "has a unique ballot number" },
    inOtherPapers: {
      "Paxos Made Simple": {
        phrase: "different proposals have different numbers",
        title: "Proposal numbers are unique",
        vocabulary: "today",
      },
    },
    protects: "agreement",
    statement: "Each server draws from its own set of ballot numbers, so no two ballots share one.",
    withoutIt: "all servers count 1, 2, 3, …",
    settings: plainNames,
    cause: causes.B1,
  },
  B2: {
    title: "Quorums overlap",
    section: "§2.1",
    inPaper: { phrase: "quorums of any two ballots" },
    inOtherPapers: {
      "Paxos Made Simple": {
        phrase: "large enough set consist of any",
        clause: "any majority",
        title: "Majorities overlap",
        vocabulary: "today",
      },
    },
    protects: "agreement",
    statement: "Any two quorums have at least one server in common, as any two majorities do.",
    withoutIt: "quorums are one server too small.",
    settings: plainNames,
    cause: causes.B2,
  },
  B3: {
    title: "Adopt the latest earlier vote",
    section: "§2.1",
    inPaper: { phrase: "latest of those earlier ballots" },
    inOtherPapers: {
      "Paxos Made Simple": {
        phrase: "sends an accept request to each",
        clause: "where v is",
        title: "Adopt the highest-numbered proposal",
        vocabulary: "today",
      },
    },
    protects: "agreement",
    settings: { ...plainNames, ballotMax: 3 },
    statement:
      "If a server in the quorum has voted before, the leader has to propose the value of the latest such vote.",
    cause: causes.B3,
  },
  promise: {
    title: "Keep your promise",
    section: "§2.2",
    inPaper: { phrase: "must cast no new votes", before: "(To keep this promise" },
    inOtherPapers: {
      "Paxos Made Simple": {
        phrase: "it accepts the proposal unless it",
        clause: "unless it has",
        title: "Acceptors keep promises",
        vocabulary: "today",
      },
    },
    protects: "agreement",
    statement: "A server that joins a ballot promises not to vote in any lower one.",
    settings: plainNames,
    cause: causes.promise,
  },
  ledger: {
    title: "Remember votes after a crash",
    section: "§1.3",
    inPaper: { phrase: "carried their ledgers at all times" },
    protects: "agreement",
    settings: { ...plainNames, crashes: 1 },
    statement: "A server that restarts still knows its promise and its last vote.",
    cause: causes.ledger,
  },
  quorumVoted: {
    title: "A value needs the votes of a whole quorum",
    section: "§2.3",
    inOtherPapers: {
      "Paxos Made Simple": { phrase: "a learner must find out that", clause: "by a majority", vocabulary: "today" },
    },
    protects: "written",
    statement: "A leader records a value only after every server in the ballot's quorum has voted for it.",
    withoutIt: "one vote from another server is enough.",
    settings: plainNames,
    cause: causes.quorumVoted,
  },
};

// Changes that a reader might propose. Each is adopted by switching off the rule that it would replace.

export const proposals: Readonly<Record<Proposals, Rule<Synod>>> = {
  preempt: {
    title: "A higher ballot pre-empts a promise",
    statement: "A server answers any higher ballot, even if it has not yet voted in the one that it promised.",
    section: "§2.3",
    protects: "recorded",
    settings: { names: "plain", presidents: 1, ballotMax: 60 },
    proposal: {
      text: "Leaders keep interrupting each other. Why not let each server finish one ballot before it listens to the next?",
      instead: "A server that has promised a ballot ignores higher ones until it has voted in it.",
      verdict: "stuck",
      reason:
        "The promise has become a lock that only its ballot can release. If the leader abandons that ballot, even just to retry, no later one can collect a quorum.",
      changes: "promise",
    },
  },
  latestVote: {
    title: "The latest vote binds",
    statement: "A leader adopts the latest reported vote, however many earlier ones disagree.",
    section: "§2.1",
    protects: "agreement",
    settings: { names: "plain", priests: 5, presidents: 3, ballotMax: 3 },
    proposal: {
      text: "When the promises report different votes, why not adopt the most popular value?",
      instead: "The leader adopts the value with the most reported votes, and uses ballot numbers only to break a tie.",
      verdict: "breaks",
      reason:
        "A chosen value may appear only once in the next quorum, outnumbered by leftovers from a failed ballot. That takes five servers: with three, any disagreement is a tie.",
      changes: "B3",
      play: { priests: 5 },
      script: [
        ...openBallot("Oslo", "tea", "Riga", "Doha"),
        cue.deliver("BeginBallot", "Oslo", "Riga"),
        ...openBallot("Rome", "coffee", "Lima", "Doha"),
        cue.deliver("BeginBallot", "Rome", "Lima"),
        cue.deliver("BeginBallot", "Rome", "Doha"),
        ...openBallot("Lima", "coffee", "Oslo", "Riga"),
        cue.deliver("BeginBallot", "Lima", "Oslo"),
        cue.deliver("BeginBallot", "Lima", "Riga"),
      ],
    },
  },
  prepareFirst: {
    title: "Ballot 1 needs phase 1",
    statement: "A leader collects promises even before the lowest ballot.",
    section: "§2.3",
    protects: "agreement",
    settings: { names: "plain" },
    proposal: {
      text: "Could the owner of ballot 1 go straight to the vote, even if others are already running higher ballots?",
      instead:
        "Ballot 1, which is still used only once, skips phase 1. Servers vote in it unless they have promised a higher one.",
      verdict: "works",
      reason:
        "Phase 1 only uncovers and shuts out lower ballots, and ballot 1 has none, so B3 (§2.1) allows it any value. Voters that have promised a higher ballot still refuse it. Paxos Commit, a protocol for transactions, relies on this.",
      changes: "promise",
      unlike: ["promise", "preempt"],
    },
  },
  prepareAlways: {
    title: "A first attempt needs phase 1",
    statement: "A leader collects promises before every ballot, including its own first.",
    section: "§2.3",
    protects: "agreement",
    settings: { names: "plain", ballotMax: 4 },
    proposal: {
      text: "Conflicts are rare, so be optimistic. Why not go straight to the vote, and collect promises only on a retry?",
      instead:
        "Each leader skips phase 1 in its own first ballot. Servers vote unless they have promised a higher one.",
      verdict: "breaks",
      reason:
        "Without phase 1, the higher of two first ballots neither learns what the lower one has chosen nor stops it from choosing. Each can then collect a majority for its own value.",
      changes: "B3",
    },
  },
  majorityVotes: {
    title: "A value needs a majority",
    statement: "A value is chosen only when more than half of the servers have voted for it.",
    section: "§2.2",
    protects: "agreement",
    settings: { names: "plain", priests: 4 },
    proposal: {
      text: "With four servers, waiting for three votes is slow. Would two do, if the leader still collects three promises?",
      instead: "A value is chosen once half of all servers have voted for it. Phase 1 still needs a majority.",
      verdict: "works",
      reason:
        "Two sets of voters need not overlap. It is enough that every set of promises overlaps every set of voters, and three plus two exceeds four. Howard, Malkhi and Spiegelman prove this in “Flexible Paxos” (2016).",
      changes: "B2",
      play: { priests: 4 },
      unlike: ["B2"],
    },
  },
  durablePromise: {
    title: "Persist promises",
    statement: "A server writes each promise in its ledger before replying.",
    section: "§2.3",
    protects: "agreement",
    settings: { names: "plain", crashes: 1, duplicates: 1 },
    proposal: {
      text: "Only votes decide anything. Could a server save a disk write by keeping its promises in memory?",
      instead: "A server persists only its last vote. After a restart, it treats that ballot as its last promise.",
      verdict: "breaks",
      reason:
        "A leader has already relied on the forgotten promise. The restarted server helps a lower ballot to pass one value, while the higher ballot, which was told of no vote, passes another.",
      changes: "ledger",
      script: [
        cue.request("Oslo", { decree: "tea" }),
        cue.request("Rome", { decree: "coffee" }),
        cue.duplicate("NextBallot", "Rome", "Lima"),
        cue.deliver("NextBallot", "Rome", "Lima"),
        cue.deliver("LastVote", "Lima", "Rome"),
        cue.crash("Lima"),
        cue.restart("Lima"),
        cue.deliver("NextBallot", "Oslo", "Lima"),
        cue.deliver("LastVote", "Lima", "Oslo"),
        cue.deliver("BeginBallot", "Oslo", "Lima"),
        cue.deliver("NextBallot", "Rome", "Lima"),
        cue.deliver("BeginBallot", "Rome", "Lima"),
      ],
    },
  },
  notEarliest: {
    title: "A later vote overrides an earlier one",
    statement: "Of the reported votes, a leader adopts the one with the highest ballot number.",
    section: "§2.1",
    protects: "agreement",
    settings: { names: "plain", ballotMax: 4 },
    proposal: {
      text: "Whichever value came first has had the longest to be chosen. Why not adopt the earliest reported vote?",
      instead: "The leader adopts the reported vote with the lowest ballot number.",
      verdict: "breaks",
      reason:
        "The earliest vote may be left over from a ballot that failed, while a later ballot has chosen another value or is about to. Only the latest vote is sure to agree with whatever an earlier ballot can choose.",
      changes: "B3",
    },
  },
  growingQuorum: {
    title: "Quorums grow with the cluster",
    statement: "A quorum is more than half of the servers, however many there are.",
    section: "§2.2",
    protects: "agreement",
    settings: { names: "plain", priests: 4 },
    proposal: {
      text: "A value on two servers survives a crash. Could two be a quorum, however large the cluster is?",
      instead: "Any two servers are a quorum, in both phases.",
      verdict: "breaks",
      reason:
        "Two servers are a majority only of three. Among four, two pairs can work side by side without ever hearing of each other, and each chooses its own value.",
      changes: "B2",
      play: { priests: 4 },
    },
  },
  promiseOnReply: {
    title: "The reply is the promise",
    statement: "A server shuts out lower ballots as soon as it answers a higher one, before it votes in it.",
    section: "§2.3",
    protects: "agreement",
    settings: { names: "plain" },
    proposal: {
      text: "Only votes decide anything. Is it enough for a server never to vote below a ballot that it has already voted in?",
      instead: "Answering a ballot promises nothing. A server refuses only the ballots below its last vote.",
      verdict: "breaks",
      reason:
        "A server reports that it has not voted, and then votes in a lower ballot. The higher ballot relies on that stale report, so it proposes another value, and the server votes for that too.",
      changes: "promise",
    },
  },
  promiseToAll: {
    title: "A promise covers every lower ballot",
    statement: "A promise also shuts out the lower ballots that the server has already answered.",
    section: "§2.3",
    protects: "agreement",
    settings: { names: "plain" },
    proposal: {
      text: "Is it fair to drop a ballot halfway through? Why not turn away only the lower ballots that have yet to ask?",
      instead: "A server stops answering lower ballots, but still votes in one whose leader it has already answered.",
      verdict: "breaks",
      reason:
        "The ballots that are halfway through are the dangerous ones. One of them collects its votes after the higher ballot has been told that there are none, and both choose a value.",
      changes: "promise",
    },
  },
  durableVote: {
    title: "Persist votes",
    statement: "A server writes each vote in its ledger before replying.",
    section: "§2.3",
    protects: "agreement",
    settings: { names: "plain", crashes: 1 },
    proposal: {
      text: "A vote is stored by a whole quorum, and one crash cannot erase it everywhere. Could servers persist just their promises?",
      instead: "A server persists only its promise. After a restart, it reports that it has never voted.",
      verdict: "breaks",
      reason:
        "Two quorums may have just one server in common. If that server forgets its vote, the next leader hears nothing of the chosen value, and proposes its own.",
      changes: "ledger",
    },
  },
};
