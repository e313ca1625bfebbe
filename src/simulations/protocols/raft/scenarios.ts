// Raft's scenarios, after the scripts and key steps that they share.
import {
  type Cue,
  cue,
  type FormerDefaults,
  heal,
  type Moment,
  type NodeId,
  request,
  responds,
  resume,
  type Scenario,
  type Step,
} from "../lab-kit";
import { findDivergence, findIncompleteLeader, findRivals, repeatedCommand } from "./properties";
import { readerName, timers, writerName } from "./protocol";
import { clientId, leadersIn, type Message, type RaftTypes, type RaftWorld, serverAt, serversIn } from "./state";

export type Script = readonly Cue[];

const roundTrips =
  (request: Message["type"], reply: Message["type"]) =>
  (sender: NodeId, ...receivers: readonly NodeId[]): Script =>
    receivers.flatMap((id) => [cue.deliverLatest(request, sender, id), cue.deliverLatest(reply, id, sender)]);

export const collectVotes = roundTrips("RequestVote", "Vote");
const collectPreVotes = roundTrips("PreVote", "PreVoteReply");
export const replicate = roundTrips("AppendEntries", "Appended");

export const fireElectionTimer = (id: NodeId): Cue => cue.timer(id, timers.election);
export const submitWrite = (id: NodeId): Cue => cue.request(id, { type: "write" });
export const elect = (candidate: NodeId, ...voters: readonly NodeId[]): Script => [
  fireElectionTimer(candidate),
  ...collectVotes(candidate, ...voters),
];

const firstElection: Script = [...elect("S1", "S2", "S3"), ...replicate("S1", "S2", "S3")];

/** Returns the `script` and `steps` of a scenario that ends when its script does. */
export const scriptOnly = (...script: Script): { readonly script: Script; readonly steps: number } => ({
  script,
  steps: script.length,
});

// Key steps and queries that several scenarios share.

type RaftScenario = Scenario<RaftTypes>;
type RaftMoment = Moment<RaftTypes>;

export const isLeader = (world: RaftWorld, id: NodeId): boolean => serverAt(world, id)?.role === "leader";
export const logLength = (world: RaftWorld, id: NodeId): number => serverAt(world, id)?.log.length ?? 0;
export const commitIndex = (world: RaftWorld, id: NodeId): number => serverAt(world, id)?.executed.length ?? 0;
export const termOf = (world: RaftWorld, id: NodeId): number => serverAt(world, id)?.currentTerm ?? 0;

/** Returns the terms of a server's entries as the paper's figures show them: "1 2 4". */
export const logTerms = (world: RaftWorld, id: NodeId): string =>
  serverAt(world, id)
    ?.log.map(({ term }) => term)
    .join(" ") ?? "";

const isKind =
  (kind: Step<RaftTypes>["kind"]): RaftMoment["when"] =>
  (step) =>
    step.kind === kind;

export const isDeliveryOf =
  (type: Message["type"], from: NodeId, to: NodeId): RaftMoment["when"] =>
  ({ message, envelope }) =>
    message?.type === type && envelope?.from === from && envelope.to === to;

export const elected = (id: NodeId): RaftMoment => ({
  title: `${id} becomes leader`,
  when: (step) => isLeader(step, id) && !isLeader(step.previous, id),
});

const twoLeaders: RaftMoment = {
  title: "Two servers lead the same term",
  when: (step) => findRivals(serversIn(step)) !== undefined,
};

// Scenarios for the basic algorithm (§5), most of them figures from the paper.

const fiveServers = ["S1", "S2", "S3", "S4", "S5"];
const hasLeader = (world: RaftWorld): boolean => leadersIn(world).length > 0;
const progressAtS1 = (world: RaftWorld) => serverAt(world, "S1")?.followers ?? [];
const matchesS1 = (world: RaftWorld, id: string): boolean => logTerms(world, id) === logTerms(world, "S1");
const repliesToFirstWrite = responds(writerName("S1", "a"));

/** Figure 8, from (b) to (c): the term-2 entry reaches a majority. */
const untilMajority: Script = [cue.crash("S5"), ...elect("S1", "S2", "S3"), ...replicate("S1", "S2", "S3", "S3")];
const figure8 = { servers: 5, logs: "figure 8", heartbeats: "first", termMax: 5 } as const;
export const majorityMoment: RaftMoment = {
  title: "(c) Three of the five servers have “x=2”",
  when: (after) => progressAtS1(after).filter(({ matchIndex: match }) => match >= 2).length === 2,
};
export const safeMoment: RaftMoment = {
  title: "(e) The term-4 entry is committed, and “x=2” with it",
  when: (after) => commitIndex(after, "S1") === 3,
};
const isOverwritten = (world: RaftWorld): boolean => fiveServers.slice(1).every((id) => logTerms(world, id) === "1 3");

const campaignSteps = (candidate: string, ...voters: readonly string[]): Script => [
  cue.request(candidate, { type: "campaign" }),
  ...voters.map((voter) => cue.deliverLatest("RequestVote", candidate, voter)),
];

/** Delivers S1's request to both followers, and then both replies. */
const roundTripToAll = (call: Message["type"], reply: Message["type"]): Script => [
  ...["S2", "S3"].map((id) => cue.deliverLatest(call, "S1", id)),
  ...["S2", "S3"].map((id) => cue.deliverLatest(reply, id, "S1")),
];

export const basicScenarios: Readonly<Record<string, RaftScenario>> = {
  "one-command": {
    title: "One command",
    settings: { servers: 3 },
    watch:
      "S1 will be elected leader for a term, and copy a client's command into every server's log. Watch for the moment when the command is committed.",
    question: "When may a Raft leader tell a client that its command is safe?",
    premise: "A client is waiting to hear that “x=1” is saved. S1 and S2 have stored it, but S3 has not.",
    // With this seed, S1 draws the shortest election timeout, so it really is the first to time out.
    seed: 9,
    steps: 34,
    script: [
      fireElectionTimer("S1"),
      ...roundTripToAll("RequestVote", "Vote"),
      ...roundTripToAll("AppendEntries", "Appended"),
      submitWrite("S1"),
      ...replicate("S1", "S2"),
    ],
    moments: {
      leads: elected("S1"),
      stored: { title: "S2 has stored the command", when: (after) => logLength(after, "S2") === 1 },
      committed: {
        title: "The command is committed",
        when: repliesToFirstWrite,
        subjects: { nodes: ["S1", "S2"] },
      },
      everywhere: {
        title: "Every server has applied the command",
        when: (after) => serversIn(after).every(({ executed }) => executed.length === 1),
      },
    },
    predictions: {
      enough: {
        ask: "S2 has stored the command, but S3 has not. Does S1 reply to the client now?",
        when: repliesToFirstWrite,
        answers: [
          {
            text: "Yes. Two of three servers are enough.",
            reason: "Any later leader needs the vote of S1 or S2, and both refuse a candidate that lacks the command.",
            holds: repliesToFirstWrite,
          },
          { text: "No. It waits for S3." },
        ],
      },
    },
    claim:
      "The command was committed as soon as a majority had stored it. Every server applies the same log in the same order, so the replicas stay identical.",
    shows: (last) => serversIn(last).every(({ executed }) => executed[0]?.command === "a"),
    tryNext: { text: "See when a majority is not enough", scenario: "figure-8" },
  },

  "first-election": {
    title: "Randomised timeouts",
    question: "How do five equal servers pick one leader?",
    watch:
      "Five servers are waiting for a leader. Watch whose timeout expires first, then try another seed or other timeouts.",
    steps: 60,
    schedule: fiveServers.map((id) => request(0, id, { type: "write", command: "a" })),
    moments: {
      asks: { title: "The first timeout expires", when: isKind("timer") },
      elected: { title: "A leader is elected", when: hasLeader },
      committed: {
        title: "The first command is committed",
        when: ({ recorded }) => recorded.length > 0 && recorded.every(({ type }) => type === "answer"),
      },
    },
    claim: "Randomised timeouts gave one server a head start, so it won the election and went on to commit a command.",
    shows: (last) => last.operations[0]?.returned !== undefined,
    tryNext: { text: "Let two servers time out together", scenario: "split-vote" },
  },

  "split-vote": {
    title: "A split vote",
    question: "What if an election ends in a tie?",
    premise:
      "S2 and S3 each need three votes to become leader, and each has two. S1, which could break the tie, has crashed.",
    spotlight: { on: "S3", text: "Two votes each, and three are needed" },
    poster: "split",
    settings: { servers: 5 },
    watch:
      "S1 will crash, and S2 and S3 will stand for election at the same time. Watch whether either gets a majority.",
    steps: 50,
    script: [
      cue.crash("S1"),
      fireElectionTimer("S2"),
      fireElectionTimer("S3"),
      ...collectVotes("S2", "S4"),
      ...collectVotes("S3", "S5"),
      cue.deliverLatest("RequestVote", "S3", "S4"),
      cue.deliverLatest("RequestVote", "S2", "S5"),
      cue.deliverLatest("RequestVote", "S2", "S3"),
      cue.deliverLatest("RequestVote", "S3", "S2"),
    ],
    moments: {
      split: {
        title: "S2 and S3 have two votes each",
        when: (after) => ["S2", "S3"].every((id) => serverAt(after, id)?.votes.length === 2),
      },
      elected: { title: "A later term has a leader", when: hasLeader },
    },
    predictions: {
      again: {
        ask: "S4 has voted for S2, and now S3 asks for its vote in the same term. Does S4 grant it?",
        when: isDeliveryOf("RequestVote", "S3", "S4"),
        answers: [
          { text: "Yes.", holds: ({ sent }) => sent.length > 0 },
          {
            text: "No.",
            reason: "A server has only one vote per term. Otherwise, two candidates could win the same term.",
          },
        ],
      },
    },
    claim:
      "A server that hears from no leader asks for votes, and needs a majority to lead. Term 1 ended in a split vote. New random timeouts broke the tie in a later term.",
    shows: (last) =>
      hasLeader(last) && !last.steps.some((world) => leadersIn(world).some(({ currentTerm: term }) => term === 1)),
    tryNext: { text: "Let servers vote twice", breakRule: "oneVote" },
  },

  "seven-logs": {
    title: "Seven different logs (Figure 7)",
    question: "How does a new leader repair six different logs?",
    premise:
      "Each row is a log, with entries numbered by term. Red entries differ from the leader's and must go, and + marks a missing one.",
    spotlight: { on: "S1 entry 7", text: "Every row must end up like S1's" },
    poster: "leads",
    settings: { servers: 7, logs: "figure 7", heartbeats: "first", termMax: 8 },
    watch:
      "S1 will win term 8, and S2 to S7 are followers (a) to (f) in Figure 7. Watch S1 search for the last entry that it shares with S7.",
    steps: 120,
    script: [
      ...elect("S1", "S2", "S3", "S6"),
      ...Array.from({ length: 7 }, () => replicate("S1", "S7")).flat(),
      cue.deliverLatest("AppendEntries", "S1", "S7"),
    ],
    schedule: [request(700, "S1", { type: "write", command: "h" })],
    moments: {
      leads: elected("S1"),
      back: {
        title: "After four rejections, S1 has backed up to index 7",
        when: (after) => progressAtS1(after).find(({ id }) => id === "S7")?.nextIndex === 7,
      },
      shared: {
        title: "The logs match at index 3, and S7 overwrites the rest",
        when: (after) => matchesS1(after, "S7"),
      },
      answered: {
        title: "Every follower has replied to S1",
        when: (after) =>
          progressAtS1(after).filter(({ nextIndex: next, matchIndex: match }) => match > 0 || next <= 10).length === 6,
      },
      appended: { title: "S2 has received its one missing entry", when: (after) => matchesS1(after, "S2") },
      filled: { title: "S3 has caught up", when: (after) => matchesS1(after, "S3") },
      command: { title: "S1 appends the first entry of term 8", when: (after) => logTerms(after, "S1").endsWith("8") },
      equal: {
        title: "All the logs are identical",
        when: (after) => serversIn(after).every(({ id }) => matchesS1(after, id)),
      },
    },
    claim:
      "S1 backed up until it found where each follower agreed with it, then overwrote the rest. All seven logs now match, and S1 never changed an entry of its own.",
    shows: (last) => serversIn(last).every(({ id }) => logTerms(last, id) === "1 1 1 4 4 5 5 6 6 6 8"),
    tryNext: { text: "Find out which of these logs can win an election", scenario: "who-can-win" },
  },

  "who-can-win": {
    title: "Who can win? (Figure 7)",
    question: "Does the longest log win the election?",
    settings: { servers: 7, logs: "figure 7", heartbeats: "none", manual: true },
    watch:
      "S7 and then S2 will stand for election. There are no timers here, so you can also go back to the start and choose any other candidate.",
    ...scriptOnly(
      ...campaignSteps("S7", "S1", "S2", "S4", "S5", "S6", "S3"),
      ...campaignSteps("S2", "S1", "S4", "S5"),
      ...collectVotes("S2", "S3", "S6", "S7"),
    ),
    moments: {
      refused: {
        title: "Even S3, with the shortest log, refuses",
        when: isDeliveryOf("RequestVote", "S7", "S3"),
      },
      leads: elected("S2"),
    },
    predictions: {
      longer: {
        ask: "S7 has eleven entries, and S3 has only four. Does S3 vote for S7?",
        when: isDeliveryOf("RequestVote", "S7", "S3"),
        answers: [
          { text: "Yes. S7's log is longer.", holds: ({ sent }) => sent.length > 0 },
          {
            text: "No.",
            reason: "S3's log ends in term 4 and S7's in term 3. Length matters only when the last terms are equal.",
          },
        ],
      },
    },
    claim:
      "S7's long log won no votes because it ends in an old term. S2 won with a shorter log, which is at least as up to date as those of a majority.",
    shows: (last) => isLeader(last, "S2"),
    tryNext: { text: "Switch off the election restriction", breakRule: "upToDate" },
  },

  "figure-8": {
    title: "On a majority, yet lost (Figure 8)",
    question: "Is an entry safe once a majority has stored it?",
    premise:
      "Three of five servers hold “x=2”. S5 crashed with a rival entry, “x=3”, from its own turn (or term) as leader.",
    spotlight: { on: "S5 entry 2", text: "What if S5 comes back with this?" },
    settings: figure8,
    watch:
      "The entry “x=2”, from term 2, will reach three of the five servers. Watch whether S1 commits it, and what happens when S1 crashes.",
    steps: 60,
    script: [
      ...untilMajority,
      cue.crash("S1"),
      cue.restart("S5"),
      cue.deliverLatest("AppendEntries", "S1", "S5"),
      ...elect("S5", "S2", "S3"),
    ],
    moments: {
      majority: majorityMoment,
      successor: elected("S5"),
      overwritten: {
        title: "The first follower accepts S5's entry, “x=3”",
        when: (after) => ["S2", "S3", "S4"].some((id) => logTerms(after, id) === "1 3"),
      },
      d: { title: "(d) S5 has overwritten “x=2” on every running server", when: isOverwritten },
    },
    predictions: {
      commit: {
        ask: "S1 leads term 4, and three of the five servers have “x=2”, which is from term 2. Does S1 commit it?",
        when: majorityMoment.when,
        answers: [
          { text: "Yes, because a majority has it.", holds: (after) => commitIndex(after, "S1") > 0 },
          {
            text: "No.",
            reason:
              "S5's log ends in term 3, which beats term 2, so S5 could still win an election and overwrite “x=2”.",
          },
        ],
      },
    },
    claim:
      "Three of the five servers had “x=2”, yet S5 overwrote it. No client was misled, because a leader never commits an entry from an earlier term by counting replicas.",
    shows: (last) => isOverwritten(last) && commitIndex(last, "S1") === 0,
    tryNext: { text: "Commit old entries by counting replicas", breakRule: "ownTerm" },
  },

  "figure-8-safe": {
    title: "On a majority, and safe (Figure 8)",
    question: "When does an entry from an earlier term become safe?",
    settings: figure8,
    watch: "This time, a term-4 entry will also reach the majority before S1 crashes. Watch S5 ask for votes.",
    steps: 60,
    script: [
      ...untilMajority,
      submitWrite("S1"),
      ...replicate("S1", "S2", "S3"),
      cue.crash("S1"),
      cue.restart("S5"),
      cue.deliverLatest("AppendEntries", "S1", "S5"),
      fireElectionTimer("S5"),
      cue.deliverLatest("RequestVote", "S5", "S2"),
      cue.deliverLatest("RequestVote", "S5", "S3"),
    ],
    moments: {
      majority: majorityMoment,
      safe: safeMoment,
      refused: { title: "S5 can no longer win", when: isDeliveryOf("RequestVote", "S5", "S3") },
    },
    claim:
      "Once a majority had an entry from term 4, S5 could no longer win. Committing that entry also made “x=2” safe.",
    shows: (last) => !isLeader(last, "S5") && ["S2", "S3"].every((id) => logTerms(last, id) === "1 2 4"),
    tryNext: { text: "See a committed command lost without this rule", scenario: "without-own-term" },
  },
};

export const formerDefaults: readonly FormerDefaults<RaftTypes>[] = [
  {
    scenarios: { "one-command": { seed: 1, script: [...firstElection, submitWrite("S1"), ...replicate("S1", "S2")] } },
  },
  { settings: { replay: false }, scenarios: { replay: { settings: { servers: 3, replay: true } } } },
  {
    scenarios: {
      "old-entry": {
        settings: figure8,
        ...scriptOnly(
          ...untilMajority,
          cue.crash("S1"),
          cue.restart("S5"),
          cue.deliverLatest("AppendEntries", "S1", "S5"),
          ...elect("S5", "S2", "S3"),
          submitWrite("S5"),
          ...replicate("S5", "S2", "S3", "S2", "S3"),
        ),
      },
    },
  },
];

export const goalScenario: RaftScenario = {
  title: "Goal: lose a committed command",
  steps: 0,
  settings: {
    servers: 3,
    candidates: 2,
    termMax: 2,
    commands: 1,
    reads: 0,
    heartbeats: "none",
    crashes: 0,
    drops: 0,
    cuts: 0,
  },
  watch: "You are in control: decide who times out, which messages arrive and when a client sends a command.",
  goal: {
    title: "Elect a leader that lacks a committed entry.",
    property: "leaderCompleteness",
    hint: "Try it by hand, then run the checker. Switch off a rule and run it again.",
  },
  claim:
    "With every rule on, no sequence of steps elects such a leader: its voters always include a server that has the entry.",
  shows: (last) => last.steps.length === 0 && serversIn(last).every(({ log }) => log.length === 0),
  tryNext: { text: "Switch off the election restriction", breakRule: "upToDate" },
};

// Scenarios for what an implementation adds to §5: membership changes, retries, Pre-Vote, snapshots and restarts.

const retrySettings = { servers: 3, clientCommands: 1, noop: true };

/** S1 commits the client's command, but its reply is lost and it crashes. The client then retries at S2. */
const untilRetry: Script = [
  ...firstElection,
  submitWrite(clientId),
  cue.deliver("ClientRequest", clientId, "S1"),
  ...replicate("S1", "S2", "S3"),
  cue.drop("ClientReply", "S1", clientId),
  cue.crash("S1"),
  ...elect("S2", "S3"),
  ...replicate("S2", "S3"),
  cue.timer(clientId),
  cue.deliver("ClientRequest", clientId, "S2"),
];
const retryMoments: Readonly<Record<string, RaftMoment>> = {
  stored: { title: "S2 has stored “x=50”", when: (after) => logLength(after, "S2") === 2 },
  committed: { title: "S1 commits and executes “x=50”", when: (after) => commitIndex(after, "S1") === 2 },
  lost: { title: "The reply is lost", when: isKind("drop") },
  inherited: { title: "S2's no-op commits “x=50” along with it", when: (after) => commitIndex(after, "S2") === 3 },
  retried: { title: "The retry reaches the new leader", when: isDeliveryOf("ClientRequest", clientId, "S2") },
};

const isolateS3: Script = [cue.cutLink("S1", "S3"), cue.cutLink("S2", "S3")];
const reconnectS3 = heal(700, ["S1", "S2"], ["S3"]);
const reconnectedMoment: RaftMoment = {
  title: "The partition heals",
  when: ({ kind, connected }) => kind === "heal" && connected("S1", "S3") && connected("S2", "S3"),
};

const commitWithoutS3: Script = [submitWrite("S1"), cue.drop("AppendEntries", "S1", "S3"), ...replicate("S1", "S2")];

export const extensionScenarios: Readonly<Record<string, RaftScenario>> = {
  "three-to-five": {
    title: "Three servers become five",
    question: "How can a cluster grow without stopping?",
    premise: "S1 leads a cluster of three, and is about to add S4 and S5 while it keeps serving.",
    poster: "begins",
    settings: { servers: 5, members: 3 },
    watch: "S1 will add S4 and S5 to the cluster. Watch which majorities it needs along the way.",
    steps: 60,
    script: [...firstElection, cue.request("S1", { type: "grow" }), ...replicate("S1", "S4", "S5", "S2")],
    moments: {
      leads: elected("S1"),
      begins: { title: "S1 appends the joint configuration", when: (after) => logLength(after, "S1") === 1 },
      joint: {
        title: "Majorities of both configurations have stored it",
        when: (after) => commitIndex(after, "S1") === 1,
      },
      done: { title: "The new configuration is committed", when: (after) => commitIndex(after, "S1") === 2 },
    },
    claim:
      "The cluster grew from three servers to five. Under joint consensus, there was never a time when the old and the new configuration could each decide alone.",
    shows: (last) => serversIn(last).every(({ executed }) => executed.at(-1)?.members?.[0]?.length === 5),
    tryNext: { text: "Switch configurations in a single step", scenario: "two-majorities" },
  },

  "leader-leaves": {
    title: "The leader removes itself",
    question: "How does a leader remove itself from the cluster?",
    settings: { servers: 3, removal: true },
    watch: "S1 will remove itself from the cluster. Watch how long it keeps leading, and whose replicas it counts.",
    ...scriptOnly(
      ...firstElection,
      cue.request("S1", { type: "leave" }),
      ...replicate("S1", "S2", "S3", "S2", "S3"),
      ...elect("S2", "S3"),
    ),
    moments: {
      leads: elected("S1"),
      outside: { title: "S1 leads a configuration that excludes it", when: (after) => logLength(after, "S1") === 2 },
      "steps-down": {
        title: "The new configuration is committed, and S1 steps down",
        when: (after) => commitIndex(after, "S1") === 2,
      },
      successor: elected("S2"),
    },
    claim:
      "S1 kept leading, without counting itself, until the new configuration was committed. Only then could S2 and S3 safely carry on alone.",
    shows: (last) => isLeader(last, "S2") && !isLeader(last, "S1"),
    tryNext: { text: "See how a client copes with a change of leader", scenario: "retry" },
  },

  retry: {
    title: "A client retries",
    question: "What happens when a client sends the same command twice?",
    premise: "S1 has carried out the command, but its reply is lost. The client can only try again.",
    poster: "lost",
    settings: retrySettings,
    watch:
      "S1 will commit the client's command, but its reply will be lost and it will crash. Watch what the next leader does with the retry.",
    ...scriptOnly(...untilRetry, cue.deliver("ClientReply", "S2", clientId)),
    moments: {
      ...retryMoments,
      answered: { title: "The client has its reply", when: responds(clientId) },
    },
    predictions: {
      again: {
        ask: "The client resends “x=50” to S2, which never saw the original request. Does S2 append it to the log?",
        when: isDeliveryOf("ClientRequest", clientId, "S2"),
        answers: [
          {
            text: "Yes. To S2, it is a new request.",
            holds: (after) => logLength(after, "S2") > logLength(after.previous, "S2"),
          },
          {
            text: "No. It replies straight away.",
            reason:
              "The serial number is replicated with the command, so every state machine knows that it has been executed.",
            holds: (after) => logLength(after, "S2") === logLength(after.previous, "S2"),
          },
        ],
      },
    },
    claim:
      "The client sent “x=50” twice, to two different leaders, but it was executed only once, because its serial number is part of the replicated state.",
    shows: (last) => last.operations[0]?.returned !== undefined && !serversIn(last).some(repeatedCommand),
    tryNext: { text: "Retry without duplicate detection", scenario: "executed-twice" },
  },

  "executed-twice": {
    title: "A retry is executed twice",
    question: "Is consensus enough to execute a command exactly once?",
    settings: retrySettings,
    without: ["serial"],
    watch: "The servers ignore serial numbers here. The client's reply will be lost, so watch what its retry does.",
    ...scriptOnly(...untilRetry, ...replicate("S2", "S3")),
    moments: {
      ...retryMoments,
      twice: { title: "“x=50” is executed again", when: (after) => serversIn(after).some(repeatedCommand) },
    },
    claim:
      "The logs agree, yet “x=50” was executed twice. Consensus alone gives at-least-once execution; exactly once also needs duplicate detection.",
    shows: (last) => serversIn(last).some(repeatedCommand),
    tryNext: { text: "See a rejoining server depose the leader", scenario: "rejoin" },
  },

  rejoin: {
    title: "A rejoining server deposes the leader",
    question: "Can a returning server disrupt a healthy cluster?",
    settings: { servers: 3 },
    watch:
      "S3 will be partitioned from the others for a while. Watch its term, and what happens to S1 when the partition heals.",
    steps: 47,
    script: [...firstElection, ...isolateS3],
    schedule: reconnectS3,
    moments: {
      leads: elected("S1"),
      alone: { title: "S3 starts an election that it cannot win", when: (after) => termOf(after, "S3") > 1 },
      healed: reconnectedMoment,
      deposed: {
        title: "S3's term forces S1 to step down",
        when: (after) => isLeader(after.previous, "S1") && !isLeader(after, "S1"),
      },
    },
    claim:
      "S3 incremented its term while it was cut off. When it returned, that term deposed a healthy leader and forced a needless election.",
    shows: (last) => termOf(last, "S1") > 1,
    tryNext: { text: "Prevent this with Pre-Vote", scenario: "pre-vote" },
  },

  "pre-vote": {
    title: "Pre-Vote protects the leader",
    question: "How does Pre-Vote protect a healthy leader?",
    settings: { servers: 3, preVote: true, sticky: true },
    watch:
      "S3 will be partitioned again, but now it needs a majority of pre-votes before it may start an election. Watch its term.",
    steps: 53,
    script: [
      fireElectionTimer("S1"),
      ...collectPreVotes("S1", "S2", "S3"),
      ...collectVotes("S1", "S2", "S3"),
      ...replicate("S1", "S2", "S3"),
      ...isolateS3,
    ],
    schedule: reconnectS3,
    moments: {
      leads: elected("S1"),
      alone: {
        title: "S3 times out but stays in term 1",
        when: (after) => serverAt(after, "S3")?.preVotes !== undefined,
      },
      healed: reconnectedMoment,
      refused: { title: "S2 refuses the pre-vote", when: isDeliveryOf("PreVote", "S3", "S2") },
    },
    claim:
      "S3 never collected a majority of pre-votes, so it never incremented its term. It rejoined as a follower, and S1 led throughout.",
    shows: (last) => leadersIn(last)[0]?.currentTerm === 1 && serverAt(last, "S3")?.leader === "S1",
    tryNext: { text: "Catch up a lagging follower with a snapshot", scenario: "snapshot" },
  },

  snapshot: {
    title: "Catching up from a snapshot",
    question: "How does a follower catch up on entries that were discarded?",
    settings: { servers: 3, compactAfter: 2 },
    watch:
      "S3 will miss two commands, and S1 will compact them into a snapshot. Watch what S1 sends when S3 comes back.",
    ...scriptOnly(
      ...firstElection,
      cue.crash("S3"),
      ...commitWithoutS3,
      ...commitWithoutS3,
      cue.restart("S3"),
      submitWrite("S1"),
      ...replicate("S1", "S2"),
      cue.deliver("InstallSnapshot", "S1", "S3"),
      cue.deliver("Appended", "S3", "S1"),
      ...replicate("S1", "S3"),
    ),
    moments: {
      leads: elected("S1"),
      compacted: {
        title: "S1 replaces two entries with a snapshot",
        when: (after) => serverAt(after, "S1")?.snapshot === 2,
      },
      installed: { title: "S3 installs the snapshot", when: (after) => serverAt(after, "S3")?.snapshot === 2 },
      "caught-up": { title: "S3 has caught up", when: (after) => logLength(after, "S3") === 3 },
    },
    claim:
      "S1 had already discarded the entries that S3 needed, so it sent its snapshot instead. Ordinary replication resumed from there.",
    shows: (last) =>
      serverAt(last, "S3")?.snapshot === 2 && commitIndex(last, "S3") >= 2 && logLength(last, "S3") === 3,
    tryNext: { text: "Let every snapshot replace the whole log", breakRule: "suffix" },
  },

  "late-snapshot": {
    title: "A snapshot arrives twice",
    question: "What if a follower is already ahead of the snapshot?",
    premise: "S3 will miss two commands, and S1 will send it the same snapshot twice.",
    settings: { servers: 3, compactAfter: 2 },
    watch: "One copy of the snapshot is delayed until S3 has acknowledged a later entry. Watch S3's log.",
    ...scriptOnly(
      ...firstElection,
      cue.crash("S3"),
      ...commitWithoutS3,
      ...commitWithoutS3,
      cue.restart("S3"),
      submitWrite("S1"),
      cue.timer("S1", timers.heartbeat),
      cue.deliverLatest("InstallSnapshot", "S1", "S3"),
      cue.deliver("Appended", "S3", "S1"),
      ...replicate("S1", "S3"),
      cue.deliver("InstallSnapshot", "S1", "S3"),
    ),
    moments: {
      installed: { title: "S3 installs the snapshot", when: (after) => serverAt(after, "S3")?.snapshot === 2 },
      committed: { title: "S1 commits a third entry, counting S3", when: (after) => commitIndex(after, "S1") === 3 },
      kept: {
        title: "The delayed copy arrives, and S3 keeps its third entry",
        when: (after) => after.message?.type === "InstallSnapshot" && logLength(after.previous, "S3") === 3,
      },
    },
    claim:
      "S1 committed the third entry because S3 had stored it. Had the delayed snapshot replaced S3's whole log, a committed entry would have been left on one server.",
    shows: (last) => commitIndex(last, "S1") === 3 && logLength(last, "S3") === 3 && logLength(last, "S2") === 2,
    tryNext: { text: "Let every snapshot replace the whole log", breakRule: "suffix" },
  },

  "first-read": {
    title: "A new leader's first read",
    question: "Can a new leader answer a read straight away?",
    premise: "S1 will commit a command and crash before telling the others that it is committed.",
    settings: { servers: 3 },
    watch: "S2 takes over with the command in its log, but does not know that it is committed. Then a client reads.",
    ...scriptOnly(
      ...firstElection,
      submitWrite("S1"),
      ...replicate("S1", "S2", "S3"),
      cue.crash("S1"),
      ...elect("S2", "S3"),
      ...replicate("S2", "S3"),
      cue.request("S2", { type: "read" }),
      ...replicate("S2", "S3"),
    ),
    moments: {
      committed: { title: "S1 commits “x=1”", when: (after) => commitIndex(after, "S1") === 1 },
      leads: elected("S2"),
      waits: { title: "The read waits for a no-op", when: (after) => logLength(after, "S2") === 2 },
      answered: { title: "S2 commits the no-op and answers", when: (after) => commitIndex(after, "S2") === 2 },
    },
    claim:
      "Committing the no-op told S2 that “x=1” was committed, and S3's reply confirmed that S2 was still the leader. Only then could it answer the read.",
    shows: (last) => commitIndex(last, "S2") === 2 && serverAt(last, "S2")?.reads.length === 0,
    tryNext: { text: "Answer without committing an entry first", breakRule: "ownEntry" },
  },

  replay: {
    title: "A restart replays the log",
    question: "What does a server remember after a crash?",
    settings: { servers: 3 },
    watch: "S2 will apply a command, crash and restart. Watch what it remembers, and what it has to relearn.",
    ...scriptOnly(
      ...firstElection,
      submitWrite("S1"),
      ...replicate("S1", "S2", "S3"),
      cue.timer("S1", timers.heartbeat),
      ...replicate("S1", "S2", "S3"),
      cue.crash("S2"),
      cue.restart("S2"),
      cue.timer("S1", timers.heartbeat),
      cue.deliverLatest("AppendEntries", "S1", "S2"),
    ),
    moments: {
      leads: elected("S1"),
      applied: { title: "S2 applies “x=1”", when: (after) => commitIndex(after, "S2") === 1 },
      restarted: { title: "S2 restarts with its log, but with commit index 0", when: isKind("restart") },
      replayed: {
        title: "S2 applies “x=1” again",
        when: (after) =>
          commitIndex(after.previous, "S3") === 1 && commitIndex(after, "S2") > commitIndex(after.previous, "S2"),
      },
    },
    claim:
      "S2 applied “x=1” twice, but the second time to a fresh state machine, so the result is the same. A state machine that is itself persistent must also persist the last index it applied.",
    shows: (last) => commitIndex(last, "S2") === 1,
    tryNext: { text: "Lose the log in the crash as well", scenario: "disk-lost" },
  },
};

// Scenarios in which one rule is switched off.

export const ruleOffScenarios: Readonly<Record<string, RaftScenario>> = {
  "without-own-term": {
    title: "A committed command is lost",
    question: "What if a leader commits old entries by counting replicas?",
    settings: { servers: 3, heartbeats: "first", termMax: 4 },
    without: ["ownTerm"],
    watch:
      "Leaders here commit any entry that a majority has stored, even from an earlier term. Watch what happens to “x=1”.",
    steps: 44,
    script: [
      ...elect("S1", "S2"),
      ...elect("S2", "S3"),
      submitWrite("S1"),
      cue.deliverLatest("AppendEntries", "S2", "S1"),
      ...elect("S1", "S3"),
      submitWrite("S2"),
      ...replicate("S1", "S3", "S3"),
      cue.deliverLatest("AppendEntries", "S1", "S2"),
      ...elect("S2", "S1"),
      ...replicate("S2", "S1", "S1"),
    ],
    moments: {
      committed: {
        title: "The command “x=1” is committed",
        when: (after) => serverAt(after, "S1")?.executed[0]?.command === "a",
      },
      violated: {
        title: "The command “x=2” is committed at the same index",
        when: (after) => findDivergence(serversIn(after)) !== undefined,
      },
    },
    claim:
      "S1 committed “x=1” by counting replicas, but S2's entry had a later term, so S2 won and overwrote it. Two servers have now applied different commands at index 1.",
    shows: (last) => findDivergence(serversIn(last)) !== undefined,
    tryNext: { text: "See how the rule makes an old entry safe", scenario: "figure-8-safe" },
  },

  "late-heartbeat": {
    title: "A late heartbeat erases a committed entry",
    question: "Can a delayed heartbeat do any harm?",
    settings: { servers: 3, heartbeats: "first", termMax: 2 },
    without: ["conflict"],
    watch:
      "Followers here truncate their logs after every AppendEntries. S1's first heartbeat is delayed, so watch what it does to S2's log.",
    ...scriptOnly(
      ...elect("S1", "S2", "S3"),
      submitWrite("S1"),
      ...replicate("S1", "S2"),
      cue.deliver("AppendEntries", "S1", "S2"),
      cue.crash("S1"),
      ...elect("S2", "S3"),
    ),
    moments: {
      committed: { title: "S1 commits “x=1”, counting S2's replica", when: (after) => commitIndex(after, "S1") === 1 },
      truncated: {
        title: "The delayed heartbeat makes S2 delete “x=1”",
        when: (after) => commitIndex(after, "S1") === 1 && logLength(after, "S2") === 0,
      },
      lost: {
        title: "The new leader lacks “x=1”",
        when: (after) => findIncompleteLeader(serversIn(after)) !== undefined,
      },
    },
    claim:
      "A delayed heartbeat made S2 delete an entry that it had acknowledged, and a committed command was lost. Messages can be reordered, so a follower may truncate only on a real conflict.",
    shows: (last) => findIncompleteLeader(serversIn(last)) !== undefined,
    tryNext: { text: "Make the same mistake with a snapshot", breakRule: "suffix" },
  },

  "disk-lost": {
    title: "A server loses its disk",
    question: "What if a server forgets its vote?",
    settings: { servers: 3, termMax: 1 },
    without: ["disk"],
    watch: "S3 will vote for S1, crash and come back with an empty disk. Watch what it does when S2 asks for its vote.",
    ...scriptOnly(
      fireElectionTimer("S1"),
      fireElectionTimer("S2"),
      ...collectVotes("S1", "S3"),
      cue.crash("S3"),
      cue.restart("S3"),
      ...collectVotes("S2", "S3"),
    ),
    moments: {
      leads: elected("S1"),
      "two-leaders": twoLeaders,
    },
    claim:
      "S3 forgot its vote and voted again, so S1 and S2 both lead term 1. A vote must be on stable storage before it is sent.",
    shows: (last) => isLeader(last, "S1") && isLeader(last, "S2"),
    tryNext: { text: "See what a restart may safely forget", scenario: "replay" },
  },

  "old-leader": {
    title: "A deposed leader serves a stale read",
    question: "May a leader answer a read from its own state?",
    settings: { servers: 3 },
    without: ["stillLeads"],
    watch:
      "S1 will be partitioned from the others, and S2 will take over and accept a write. Watch what a client then reads from S1.",
    script: [
      ...firstElection,
      submitWrite("S1"),
      ...replicate("S1", "S2", "S3"),
      cue.cutLink("S1", "S2"),
      cue.cutLink("S1", "S3"),
      ...elect("S2", "S3"),
      submitWrite("S2"),
      ...replicate("S2", "S3"),
      cue.request("S1", { type: "read" }),
    ],
    moments: {
      leads: elected("S1"),
      replaced: elected("S2"),
      new: { title: "S2 commits a new value", when: responds(writerName("S2", "b")) },
      "old-answer": { title: "S1 returns the old value", when: responds(readerName("S1", 1)) },
    },
    claim:
      "A partition left S1 running but cut off from the others. Still believing that it was the leader, it returned “x=1” after “x=2” had been committed. Checking with a majority first would have prevented the stale read.",
    shows: (last) => last.operations.some(({ kind, output }) => kind === "read" && output === "a"),
    tryNext: { text: "Get a stale read from a brand-new leader", breakRule: "ownEntry" },
  },

  "two-majorities": {
    title: "Two majorities (Figure 10)",
    question: "Why not switch to the new configuration directly?",
    settings: { servers: 5, members: 3, termMax: 2, logs: "figure 10" },
    without: ["joint"],
    watch:
      "S3, the last leader, had begun to add S4 and S5, but S1 and S2 do not know that yet. Watch who wins the next election.",
    ...scriptOnly(...elect("S1", "S2"), ...elect("S3", "S4", "S5")),
    moments: {
      leads: { ...elected("S1"), title: "S1 wins with two of the three old members" },
      "two-leaders": twoLeaders,
    },
    claim:
      "S1 won a majority of the old configuration and S3 a majority of the new one. The two do not overlap, so both lead term 2.",
    shows: (last) => isLeader(last, "S1") && isLeader(last, "S3"),
    tryNext: { text: "Make the same change with joint consensus", scenario: "three-to-five" },
  },
};

// Scenarios with the features and timeouts that etcd uses.

/** The defaults of etcd 3.5, except that heartbeats come every 500 ms instead of every 100 ms. */
const asInEtcd = { servers: 3, least: 1000, spread: 1000, noop: true, preVote: true, sticky: true, checkQuorum: true };

const electS1: Script = [
  fireElectionTimer("S1"),
  ...collectPreVotes("S1", "S2", "S3"),
  ...collectVotes("S1", "S2", "S3"),
  ...replicate("S1", "S2", "S3"),
];

const stepsDown: RaftMoment["when"] = (after) => isLeader(after.previous, "S1") && !isLeader(after, "S1");
const successor: RaftMoment = {
  title: "The others elect a new leader",
  when: (after) => isLeader(after, "S2") || isLeader(after, "S3"),
};

const resumeS1 = resume(6000, "S1");

export const etcdScenarios: Readonly<Record<string, RaftScenario>> = {
  etcd: {
    title: "As in etcd: a partitioned leader steps down",
    question: "Does a leader notice that it has been cut off?",
    settings: asInEtcd,
    watch:
      "Pre-Vote, CheckQuorum and a one-second election timeout are on, as in etcd. S1 will be cut off. Watch it count who still answers.",
    steps: 33,
    script: [...electS1, cue.cutLink("S1", "S2"), cue.cutLink("S1", "S3")],
    moments: {
      leads: elected("S1"),
      cut: { title: "S1 is cut off", when: ({ connected }) => !connected("S1", "S2") && !connected("S1", "S3") },
      replaced: successor,
      "steps-down": { title: "S1 steps down by itself", when: stepsDown },
    },
    claim:
      "S1 never heard of the new term, but stepped down within two election timeouts because no majority answered. Without CheckQuorum, it would have kept its clients waiting.",
    shows: (last) =>
      !isLeader(last, "S1") && termOf(last, "S1") === 1 && (isLeader(last, "S2") || isLeader(last, "S3")),
    tryNext: { text: "Pause the leader instead", scenario: "paused-leader" },
  },

  "deaf-leader": {
    title: "A leader can send, but not receive",
    question: "Is a leader replaced if it can send but not receive?",
    settings: { servers: 3, oneWayCuts: 2 },
    watch: "S2 and S3 can still talk to each other, and are a majority. Watch their election timers.",
    steps: 36,
    script: [
      fireElectionTimer("S1"),
      ...collectVotes("S1", "S2", "S3"),
      ...replicate("S1", "S2", "S3"),
      cue.cutOneWay("S2", "S1"),
      cue.cutOneWay("S3", "S1"),
      submitWrite("S1"),
    ],
    moments: {
      leads: elected("S1"),
      deaf: { title: "No reply reaches S1", when: ({ reaches }) => !reaches("S2", "S1") && !reaches("S3", "S1") },
    },
    claim:
      "S1 commits nothing because no reply reaches it, yet its heartbeats prevent an election. Raft stays safe, but is unavailable unless S1 steps down, as it would with CheckQuorum.",
    shows: (last) => isLeader(last, "S1") && commitIndex(last, "S1") === 0 && termOf(last, "S2") === 1,
    tryNext: { text: "See CheckQuorum at work", scenario: "etcd" },
  },

  "paused-leader": {
    title: "A paused leader serves a stale read",
    question: "Does CheckQuorum make local reads safe?",
    settings: asInEtcd,
    without: ["stillLeads"],
    watch:
      "S1 answers reads from its own state, like etcd's serializable reads. It will stop for a long garbage collection.",
    steps: 70,
    script: [...electS1, submitWrite("S1"), ...replicate("S1", "S2", "S3"), cue.pause("S1")],
    schedule: [
      ...["S2", "S3"].map((id) => request(0, id, { type: "write" as const, command: "b" })),
      resumeS1,
      request(resumeS1.at, "S1", { type: "read" }),
    ],
    moments: {
      written: { title: "S1 commits “x=1”", when: (after) => commitIndex(after, "S1") === 2 },
      paused: { title: "S1 pauses", when: isKind("pause") },
      replaced: successor,
      new: {
        title: "The new leader commits “x=2”",
        when: (event) => ["S2", "S3"].some((id) => responds(writerName(id, "b"))(event)),
      },
      resumed: { title: "S1 resumes, still the leader of term 1", when: isKind("resume") },
      stale: { title: "S1 returns the old value", when: responds(readerName("S1", 1)) },
      "steps-down": { title: "S1 steps down, too late", when: stepsDown },
    },
    claim:
      "S1 returned “x=1” after “x=2” had been committed. CheckQuorum could not help, because a paused leader checks nothing. Only confirming with a majority makes a read linearizable.",
    shows: (last) => last.operations.some(({ kind, output }) => kind === "read" && output === "a"),
  },
};
