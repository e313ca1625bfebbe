// The runs that Raft's guide tells. Each has the unlucky order of events that one of the rules is there to survive.
import { cue, type Moment, type NodeId, responds, type Scenario } from "../lab-kit";
import { findDivergence } from "./properties";
import { timers, writerName } from "./protocol";
import {
  collectVotes,
  commitIndex,
  elect,
  elected,
  fireElectionTimer,
  isDeliveryOf,
  isLeader,
  logLength,
  logTerms,
  majorityMoment,
  replicate,
  safeMoment,
  type Script,
  scriptOnly,
  submitWrite,
  termOf,
} from "./scenarios";
import { leadersIn, type Message, type RaftTypes, serverAt, serversIn } from "./state";

const settings = { servers: 3 };
/** With this seed, S1 draws the shortest election timeout. */
const seed = 9;

/** S1 and S2 both stand in term 1, and S1's request reaches S3 first. */
const closeRace: Script = [fireElectionTimer("S1"), fireElectionTimer("S2"), ...collectVotes("S1", "S3")];
const lateRequest = cue.deliver("RequestVote", "S2", "S3");
const firstTerm: Script = [...closeRace, lateRequest, ...replicate("S1", "S2", "S3")];
const isolateS1: Script = [cue.cutLink("S1", "S2"), cue.cutLink("S1", "S3")];
const isolationSummary = "S1 loses its links to both followers.";
const commitAtS2: Script = [...elect("S2", "S3"), submitWrite("S2"), ...replicate("S2", "S3")];

const deliverToAll = (type: Message["type"], from: NodeId, ...receivers: readonly NodeId[]): Script =>
  receivers.map((to) => cue.deliverLatest(type, from, to));

/** Delivers a leader's request to each follower, and only then their replies. */
const replicateToAll = (leader: NodeId, ...followers: readonly NodeId[]): Script => [
  ...deliverToAll("AppendEntries", leader, ...followers),
  ...followers.map((id) => cue.deliverLatest("Appended", id, leader)),
];

/** Figure 8 from empty logs, so that each entry has a client, up to (c). A cut link explains why S4 stays behind. */
const oldEntryOnMajority: Script = [
  ...elect("S2", "S1", "S3"),
  submitWrite("S2"),
  ...replicateToAll("S2", "S1", "S3", "S4", "S5"),
  cue.timer("S2", timers.heartbeat),
  ...replicateToAll("S2", "S1", "S3", "S4", "S5"),
  ...elect("S1", "S2", "S3"),
  ...replicateToAll("S1", "S2", "S3", "S4", "S5"),
  submitWrite("S1"),
  cue.deliverLatest("AppendEntries", "S1", "S2"),
  cue.crash("S1"),
  cue.restart("S1"),
  fireElectionTimer("S5"),
  ...deliverToAll("RequestVote", "S5", "S1", "S2"),
  ...collectVotes("S5", "S3", "S4"),
  submitWrite("S5"),
  cue.crash("S5"),
  cue.cutLink("S1", "S4"),
  ...elect("S1", "S2", "S3"),
  ...replicate("S1", "S2", "S3", "S3"),
];

/** S5 slept through term 4, whose votes are taken, so it has to stand twice. */
const rivalReturns: Script = [
  cue.crash("S1"),
  cue.restart("S5"),
  fireElectionTimer("S5"),
  ...deliverToAll("RequestVote", "S5", "S2", "S3"),
  fireElectionTimer("S5"),
];

const oldEntryMoments: Readonly<Record<string, Moment<RaftTypes>>> = {
  settled: { title: "Every follower has heard from S1", when: isDeliveryOf("Appended", "S5", "S1") },
  left: { title: "(b) S5 crashes with “x=3”", when: ({ down }) => down.includes("S5") },
  copied: { title: "S3 stores “x=2”", when: (after) => logTerms(after, "S3") === "1 2" },
  majority: majorityMoment,
};

const lateRequestMoment = { title: "S3 refuses to vote again", when: isDeliveryOf("RequestVote", "S2", "S3") };
const secondValueMoment = { title: "S2 commits “x=2”", when: responds(writerName("S2", "b")) };

export const guideScenarios: Readonly<Record<string, Scenario<RaftTypes>>> = {
  "same-order": {
    title: "Three commands, in the same order everywhere",
    question: "Who decides which command comes next?",
    settings,
    seed,
    watch: "S1 will be elected, and clients will send it three commands. Watch their order in every log.",
    ...scriptOnly(
      ...elect("S1", "S2", "S3"),
      ...replicateToAll("S1", "S2", "S3"),
      ...[submitWrite("S1"), submitWrite("S1"), submitWrite("S1"), cue.timer("S1", timers.heartbeat)].flatMap(
        (step) => [step, ...replicateToAll("S1", "S2", "S3")],
      ),
    ),
    moments: {
      ready: { title: "Both followers have heard from S1", when: isDeliveryOf("Appended", "S3", "S1") },

      everywhere: {
        title: "Every server has applied all three",
        when: (after) => after.inFlight.length === 0 && serversIn(after).every(({ executed }) => executed.length === 3),
      },
    },
    claim: "The leader chose the order, and every server applied the commands in it.",
    shows: (last) =>
      serversIn(last).every(({ executed }) => executed.map(({ command }) => command).join() === "a,a2,a3"),
    tryNext: { text: "See how a leader is chosen", scenario: "close-race" },
  },

  "close-race": {
    title: "Two candidates need the same vote",
    question: "Can two candidates both win?",
    settings,
    seed,
    watch: "S1 and S2 will both stand in term 1. Watch what S3 does with their requests.",
    ...scriptOnly(...closeRace, lateRequest),
    moments: { leads: elected("S1"), taken: lateRequestMoment },
    claim: "S3 had only one vote to give, so only one candidate could reach a majority.",
    shows: (last) => isLeader(last, "S1") && !isLeader(last, "S2"),
    tryNext: { text: "Let servers vote twice", breakRule: "oneVote" },
  },

  succession: {
    title: "A command outlives its leader",
    question: "Can a server that missed a command become leader?",
    settings,
    seed,
    watch: "S1 will win a close election, commit a command without S3, and crash. Watch who succeeds it.",
    ...scriptOnly(
      ...firstTerm,
      cue.cutLink("S1", "S3"),
      submitWrite("S1"),
      ...replicate("S1", "S2"),
      cue.timer("S1", timers.heartbeat),
      ...replicate("S1", "S2"),
      cue.crash("S1"),
      fireElectionTimer("S3"),
      cue.deliverLatest("RequestVote", "S3", "S2"),
      ...elect("S2", "S3"),
    ),
    moments: {
      leads: elected("S1"),
      stored: { title: "S2 has stored “x=1”", when: (after) => logLength(after, "S2") === 1 },
      committed: { title: "S1 commits “x=1”", when: responds(writerName("S1", "a")) },
      told: { title: "S2 learns of the commit", when: (after) => commitIndex(after, "S2") === 1 },
      stands: { title: "S3 stands with an empty log", when: (after) => termOf(after, "S3") === 2 },
      behind: { title: "S2 refuses to vote for S3", when: isDeliveryOf("RequestVote", "S3", "S2") },
      successor: elected("S2"),
    },
    claim: "S3 stood first, but it lacked “x=1” and S2 refused it. S2 won the next term, so the command survived.",
    shows: (last) => isLeader(last, "S2") && logTerms(last, "S2") === "1",
    tryNext: { text: "Switch off the election restriction", breakRule: "upToDate" },
  },

  unacknowledged: {
    title: "The leader crashes before hearing back",
    question: "Can an entry be lost if its leader never learned that it was stored?",
    settings,
    seed,
    watch: "S1 will copy a command to S2, and crash before S2's acknowledgement arrives. Watch who succeeds it.",
    ...scriptOnly(
      ...firstTerm,
      cue.cutLink("S1", "S3"),
      submitWrite("S1"),
      cue.deliverLatest("AppendEntries", "S1", "S2"),
      cue.crash("S1"),
      fireElectionTimer("S3"),
      cue.deliverLatest("RequestVote", "S3", "S2"),
      ...elect("S2", "S3"),
    ),
    moments: {
      stored: { title: "S2 has stored “x=1”", when: (after) => logLength(after, "S2") === 1 },
      crashed: { title: "S1 crashes", when: ({ kind }) => kind === "crash" },
      behind: { title: "S2 refuses to vote for S3", when: isDeliveryOf("RequestVote", "S3", "S2") },
      successor: elected("S2"),
    },
    claim: "Nobody had been told, but “x=1” was on a majority, so only a server that had it could win.",
    shows: (last) => isLeader(last, "S2") && logTerms(last, "S2") === "1" && commitIndex(last, "S1") === 0,
    tryNext: { text: "Switch off the election restriction", breakRule: "upToDate" },
  },

  "voter-restarts": {
    title: "A voter crashes and restarts",
    question: "Does a vote survive a crash?",
    settings,
    seed,
    watch: "S3 will vote for S1, crash and restart. Watch what it does when S2's request arrives.",
    ...scriptOnly(...closeRace, cue.crash("S3"), cue.restart("S3"), lateRequest),
    moments: {
      leads: elected("S1"),
      crashed: { title: "S3 crashes after voting", when: ({ kind }) => kind === "crash" },
      restarted: { title: "S3 restarts", when: ({ kind }) => kind === "restart" },
      taken: lateRequestMoment,
    },
    claim: "S3 found its vote on its disk and refused S2, so term 1 has only one leader.",
    shows: (last) => leadersIn(last).length === 1 && serverAt(last, "S3")?.votedFor === "S1",
    tryNext: { text: "Lose the disk in the crash", scenario: "disk-lost" },
  },

  stranded: {
    title: "A stranded entry is overwritten",
    question: "What becomes of an entry that only a deposed leader has?",
    settings,
    seed,
    watch: "S1 will accept a command while it is cut off, and the others will move on. Watch S1's log when it returns.",
    ...scriptOnly(
      ...firstTerm,
      ...isolateS1,
      submitWrite("S1"),
      ...commitAtS2,
      cue.crash("S2"),
      cue.healLink("S1", "S3"),
      ...elect("S3", "S1"),
      submitWrite("S3"),
      ...replicate("S3", "S1", "S1"),
      cue.timer("S3", timers.heartbeat),
      cue.deliverLatest("AppendEntries", "S3", "S1"),
    ),
    moments: {
      leads: elected("S1"),
      settled: { title: "Both followers have heard from S1", when: isDeliveryOf("Appended", "S3", "S1") },
      stranded: {
        title: "Only S1 has “x=1”",
        meanwhile: isolationSummary,
        when: (after) => logLength(after, "S1") === 1,
      },
      replaced: secondValueMoment,
      offered: { title: "S3 sends “x=3” for index 2", when: (after) => logLength(after, "S3") === 2 },
      repaired: { title: "S1 overwrites “x=1”", when: (after) => logTerms(after, "S1") === "2 3" },
      applied: { title: "S1 applies the leader's entries", when: (after) => commitIndex(after, "S1") === 2 },
    },
    claim:
      "The consistency check exposed S1's stranded entry, and the leader overwrote it. It was never committed, so no client was misled.",
    shows: (last) =>
      logTerms(last, "S1") === "2 3" && commitIndex(last, "S1") === 2 && !findDivergence(serversIn(last)),
    tryNext: { text: "Skip the consistency check", breakRule: "match" },
  },

  "old-entry": {
    title: "A rival commits over an old entry",
    question: "What takes the place of an entry that a majority had?",
    settings: { servers: 5 },
    watch: "As in Figure 8, “x=2” will reach three of the five servers. Watch what S5 commits at the same index.",
    ...scriptOnly(
      ...oldEntryOnMajority,
      ...rivalReturns,
      ...collectVotes("S5", "S2", "S3"),
      submitWrite("S5"),
      ...replicateToAll("S5", "S2", "S3", "S4"),
      ...replicateToAll("S5", "S4", "S2", "S3"),
    ),
    moments: {
      ...oldEntryMoments,
      successor: { title: "S5 wins term 5", when: (after) => isLeader(after, "S5") && termOf(after, "S5") === 5 },
      erased: { title: "S2 and S3 overwrite “x=2”", when: (after) => logTerms(after, "S3") === "1 3 5" },
      overwritten: { title: "S5 commits “x=3” in place of “x=2”", when: (after) => commitIndex(after, "S5") === 3 },
    },
    claim: "S5 committed “x=3” where a majority had stored “x=2”. That is safe only because S1 never committed “x=2”.",
    shows: (last) =>
      logTerms(last, "S2") === "1 3 5" && commitIndex(last, "S5") === 3 && !findDivergence(serversIn(last)),
    tryNext: { text: "Commit old entries by counting replicas", breakRule: "ownTerm" },
  },

  "new-entry": {
    title: "A new entry protects an old one",
    question: "How does an entry from an earlier term ever commit?",
    settings: { servers: 5 },
    watch: "As in Figure 8 (e), a term-4 entry will follow “x=2” onto a majority. Watch S5 ask for votes.",
    ...scriptOnly(
      ...oldEntryOnMajority,
      submitWrite("S1"),
      ...replicateToAll("S1", "S2", "S3"),
      ...rivalReturns,
      ...collectVotes("S5", "S4"),
      ...deliverToAll("RequestVote", "S5", "S2", "S3"),
    ),
    moments: {
      ...oldEntryMoments,
      safe: safeMoment,
      refused: { title: "S5 can no longer win", when: (after) => termOf(after, "S3") === 5 },
    },
    claim: "S2 and S3 held an entry from term 4, so they refused S5, whose log ends in term 3.",
    shows: (last) => !isLeader(last, "S5") && ["S2", "S3"].every((id) => logTerms(last, id) === "1 2 4"),
    tryNext: { text: "Let S1 crash before its new entry spreads", scenario: "old-entry" },
  },

  "checked-read": {
    title: "A deposed leader holds back a read",
    question: "How does a leader know that its value is still the latest?",
    settings,
    seed,
    watch: "S1 will be cut off, and S2 will commit a new value. Watch what S1 does when a client reads from it.",
    ...scriptOnly(
      ...firstTerm,
      submitWrite("S1"),
      ...replicate("S1", "S2", "S3"),
      ...isolateS1,
      ...commitAtS2,
      cue.request("S1", { type: "read" }),
    ),
    moments: {
      written: {
        title: "S1 knows that every server has “x=1”",
        when: (after) => serverAt(after, "S1")?.followers.filter(({ matchIndex: match }) => match === 1).length === 2,
      },
      stands: {
        title: "S2 stands for election",
        meanwhile: isolationSummary,
        when: (after) => termOf(after, "S2") === 2,
      },
      replaced: secondValueMoment,
      asked: { title: "A client reads from S1", when: (after) => serverAt(after, "S1")?.asked === 1 },
    },
    claim: "S1 could not confirm that it still led, so it did not return its stale value.",
    shows: (last) =>
      isLeader(last, "S1") && last.operations.some(({ kind, returned }) => kind === "read" && returned === undefined),
    tryNext: { text: "Answer without checking", scenario: "old-leader" },
  },

  "joint-election": {
    title: "An election during a membership change",
    question: "Can the old and the new members each elect a leader?",
    settings: { servers: 5, members: 3, termMax: 2, logs: "figure 10" },
    watch:
      "S3, the last leader, had begun to add S4 and S5, but S1 and S2 do not know that yet. Watch whose votes it needs.",
    ...scriptOnly(...elect("S1", "S2"), ...elect("S3", "S4", "S5")),
    moments: {
      leads: elected("S1"),
      short: { title: "S3 has three votes of five, yet does not lead", when: isDeliveryOf("Vote", "S5", "S3") },
    },
    claim: "S3 had a majority of the new configuration but not of the old one, so only S1 leads term 2.",
    shows: (last) => leadersIn(last).length === 1 && serverAt(last, "S3")?.votes.length === 3,
    tryNext: { text: "Switch configurations in a single step", scenario: "two-majorities" },
  },
};
