// The Multi-Paxos scenarios.
import { cue, cutLink, type Moment, receives, request, responds, type Scenario } from "../lab-kit";
import { currentLaw, lawOf, noOp, type Parliament, type Request } from "./state";

// The saving of Multi-Paxos with three priests, in words that need no introduction.

const voters = ["B", "C"];
const roundTrip = (question: "NextBallot" | "BeginBallot", answer: "LastVotes" | "Voted") => [
  ...voters.map((id) => cue.deliver(question, "A", id)),
  ...voters.map((id) => cue.deliver(answer, id, "A")),
];
const addEntry = [
  cue.request("A", { type: "pass" }),
  ...roundTrip("BeginBallot", "Voted"),
  ...voters.map((id) => cue.deliver("Success", "A", id)),
];
const script = [
  cue.request("A", { type: "preside" }),
  ...roundTrip("NextBallot", "LastVotes"),
  ...addEntry,
  ...addEntry,
  ...addEntry,
];

const openingScenario: Scenario<Parliament> = {
  title: "A shopping list: one election, three entries",
  question: "Does every entry in a list need a new election?",
  premise: "Three servers keep one shopping list. Electing a leader costs a round trip, and so does adding an entry.",
  opens: true,
  poster: "third",
  settings: { names: "plain", priests: 3 },
  steps: script.length,
  watch:
    "Three servers keep the same shopping list, and plain Paxos would spend two round trips on each entry: one to elect a leader, and one to vote. Watch A get by with a single election.",
  script,
  moments: {
    elected: {
      title: "A is elected",
      meanwhile: "A asks once, for every entry to come, and B and C promise to refuse earlier leaders.",
      when: ({ stateOf }) => stateOf("A").reign?.answered === null,
    },
    first: {
      title: "One more round trip adds the first entry",
      meanwhile: "The client asks for milk. A sends it to B and C, and their votes come back.",
      when: responds("A.1"),
    },
    second: {
      title: "So does the second",
      meanwhile: "The promises still hold, so for eggs A goes straight to the vote.",
      when: responds("A.2"),
    },
    third: {
      title: "All three servers have the same list",
      meanwhile: "Nobody refuses, so A is still the leader, and bread takes one round trip too.",
      when: ({ states }) => Object.values(states).every(({ done }) => done.length === 3),
    },
  },
  claim:
    "Three entries took four round trips instead of six. One election lasts until a new leader wins a majority, which then refuses the old one.",
  tryNext: { text: "Replace the leader", scenario: "gap" },
  shows: ({ states }) => Object.values(states).every(({ done, ledger }) => done.length === 3 && ledger.nextBal === 1),
};

/** The shopping list again, but C is cut off from the leader before the third entry. */
const withoutC = [
  ...script.slice(0, -addEntry.length),
  cue.cutLink("A", "C"),
  cue.request("A", { type: "pass" }),
  cue.deliver("BeginBallot", "A", "B"),
  cue.deliver("Voted", "B", "A"),
  cue.deliver("Success", "A", "B"),
];
const missedEntry = [...withoutC, cue.request("C", { type: "read" })];
const loggedRead = [
  ...withoutC,
  cue.request("C", { type: "preside" }),
  cue.deliver("NextBallot", "C", "B"),
  cue.deliver("LastVotes", "B", "C"),
  cue.request("C", { type: "read" }),
  cue.deliver("BeginBallot", "C", "B"),
  cue.deliver("Voted", "B", "C"),
];

/** The script of "logged-read" in runs that were saved when the read went to the leader. */
export const readAtLeader = [
  ...withoutC,
  cue.request("A", { type: "read" }),
  cue.deliver("BeginBallot", "A", "B"),
  cue.deliver("Voted", "B", "A"),
];

/** A crashes with two entries open, of which only the later one has reached B. */
const unfinishedEntries = [
  ...script.slice(0, -2 * addEntry.length),
  cue.request("A", { type: "pass" }),
  ...voters.map((id) => cue.drop("BeginBallot", "A", id)),
  cue.request("A", { type: "pass" }),
  cue.deliver("BeginBallot", "A", "B"),
  cue.crash("A"),
  cue.request("C", { type: "preside" }),
  cue.deliver("NextBallot", "C", "B"),
  cue.deliver("LastVotes", "B", "C"),
  ...[2, 3].flatMap(() => [cue.deliver("BeginBallot", "C", "B"), cue.deliver("Voted", "B", "C")]),
  ...[2, 3].map(() => cue.deliver("Success", "C", "B")),
];

const presidencyMoment = (who: string): Moment<Parliament> => ({
  title: `${who} is leader`,
  when: ({ stateOf }) => stateOf(who).reign?.answered === null,
});

const presideAt = (at: number, who: string) => request<Request>(at, who, { type: "preside" });
const passAt = (at: number, who: string, law: string) => request<Request>(at, who, { type: "pass", law });
const readAt = (at: number, who: string) => request<Request>(at, who, { type: "read" });

/** Elects `who` with the promises of `others`. */
const electionSteps = (who: string, ...others: readonly string[]) => [
  cue.request(who, { type: "preside" }),
  ...others.flatMap((other) => [cue.deliver("NextBallot", who, other), cue.deliver("LastVotes", other, who)]),
];

/** A is cut off from C, which takes over with B's promise. A then proposes its second entry. */
const deposed = [
  ...script.slice(0, -2 * addEntry.length),
  cue.cutLink("A", "C"),
  ...electionSteps("C", "B"),
  cue.request("A", { type: "pass" }),
  cue.deliver("BeginBallot", "A", "B"),
  cue.deliver("HigherBallot", "B", "A"),
];

/**
 * The story of §3.1. Only A and E vote on entry 1. Entry 2 passes, and is written in their two ledgers. Both then
 * leave, and B takes over. Its own entry 2 passes before its no-op.
 */
const weekend = [
  ...electionSteps("A", "Γ", "E"),
  cue.request("A", { type: "pass" }),
  cue.deliver("BeginBallot", "A", "E"),
  cue.request("A", { type: "pass" }),
  ...["Γ", "E"].flatMap((id) => [cue.deliverLatest("BeginBallot", "A", id), cue.deliverLatest("Voted", id, "A")]),
  cue.deliver("Success", "A", "E"),
  cue.crash("A"),
  cue.crash("E"),
  ...electionSteps("B", "Γ", "Δ"),
  ...["Γ", "Δ", "Γ", "Δ"].flatMap((id) => [cue.deliver("BeginBallot", "B", id), cue.deliver("Voted", id, "B")]),
  cue.deliverLatest("Success", "B", "Γ"),
  cue.deliver("Success", "B", "Γ"),
  cue.deliver("Success", "B", "Δ"),
  cue.deliver("Success", "B", "Δ"),
];

/** The configuration that is searched exhaustively. */
export const smallest = {
  priests: 3,
  presidents: 2,
  ballotMax: 2,
  writes: 1,
  reads: 0,
  riding: true,
  takeover: false,
  detection: false,
} as const;

export const scenarios: Readonly<Record<string, Scenario<Parliament>>> = {
  "standing-president": {
    title: "Entry after entry",
    question: "Must every entry go through both phases of Paxos?",
    poster: "second",
    steps: 80,
    watch:
      "Five voters keep one list of entries, and each would take two round trips: one to elect a leader and one to vote. Watch A collect promises only once.",
    schedule: [presideAt(0, "A"), passAt(30, "A", "A1"), passAt(60, "A", "A2"), readAt(90, "A")],
    moments: {
      presides: {
        ...presidencyMoment("A"),
        meanwhile:
          "A asks to become leader. The others promise to refuse any earlier leader, so that no rival can fill the same entries.",
      },
      first: {
        title: "The first entry is passed",
        meanwhile: "The client asks for milk, and the voters vote on it as entry 1.",
        when: responds("A.1"),
      },
      second: {
        title: "The second entry is passed without a new ballot",
        meanwhile: "Next come eggs. The promises still hold, so A goes straight to the vote.",
        when: responds("A.2"),
      },
      read: {
        title: "The client reads the latest entry",
        meanwhile: "A might have been replaced without knowing it, so it puts even a read to the vote, as entry 3.",
        when: responds("A.3"),
      },
    },
    claim:
      "One election served for all three entries. That is safe because a rival needs a majority too, whose members would then refuse A.",
    tryNext: { text: "Replace the leader", scenario: "gap" },
    shows: ({ operations, steps }) =>
      operations[2]?.kind === "read" &&
      lawOf(operations[2]) === "A2" &&
      new Set(
        steps.flatMap(({ sent }) =>
          sent.flatMap(({ message }) => (message.type === "NextBallot" ? [message.ballot] : [])),
        ),
      ).size === 1,
  },

  "shopping-list": openingScenario,

  deposed: {
    title: "A leader is replaced without knowing it",
    question: "What stops an old leader that skips the election?",
    settings: { names: "plain", priests: 3 },
    script: deposed,
    steps: deposed.length,
    watch: "A loses touch with C, which takes over. A still believes that it leads, and goes straight to the vote.",
    moments: {
      successor: {
        ...presidencyMoment("C"),
        meanwhile: "A adds the first entry, and then loses touch with C, which asks to lead.",
      },
      proposed: {
        title: "A proposes a second entry",
        when: (step) => step.node === "A" && step.kind === "request" && step.stateOf("A").done.length === 1,
      },
      refused: { title: "A learns that it has been replaced", when: receives("HigherBallot") },
    },
    claim: "C's majority included B, so A could not find a majority that would still vote in its old ballot.",
    shows: ({ stateOf }) => stateOf("A").reign === null && stateOf("A").done.length === 1,
  },

  "unfinished-entries": {
    title: "A new leader inherits a gap",
    question: "What becomes of the entries that a crashed leader left open?",
    settings: { names: "plain", priests: 3, crashes: 1, drops: 2 },
    script: unfinishedEntries,
    steps: unfinishedEntries.length,
    watch: "A's requests for entry 2 are lost, B votes on entry 3, and A crashes. Then C takes over.",
    moments: {
      first: { title: "The first entry is in every list", when: ({ stateOf }) => stateOf("C").done.length === 1 },
      voted: {
        title: "B votes on entry 3",
        meanwhile: "A proposes eggs as entry 2, but both requests are lost. Then it proposes bread.",
        when: ({ message }) => message?.type === "BeginBallot" && message.number === 3,
      },
      leaves: { title: "A crashes", when: ({ kind }) => kind === "crash" },
      successor: presidencyMoment("C"),
      done: {
        title: "B and C have all three entries",
        meanwhile: "B votes on both entries, and C announces the results.",
        when: ({ stateOf }) => voters.every((id) => stateOf(id).done.length === 3),
      },
    },
    claim: "C kept entry 3, which might have passed, and filled entry 2 with a no-op.",
    shows: ({ stateOf }) => stateOf("C").done[1]?.for === null && currentLaw(stateOf("C").done) === "A3",
  },

  "missed-entry": {
    title: "Asking a server that has missed an entry",
    question: "Is it safe to read from any server?",
    settings: { names: "plain", priests: 3, reading: "any", cuts: 1 },
    script: missedEntry,
    steps: missedEntry.length,
    watch: "C is cut off from the leader, and misses the third entry. Then the client asks C for the latest one.",
    moments: {
      passed: { title: "The third entry passes without C", when: ({ stateOf }) => stateOf("B").done.length === 3 },
      old: { title: "C answers with an old entry", when: responds("C.1") },
    },
    claim: "C answered from its own ledger, which was one entry short.",
    shows: ({ operations }) => lawOf(operations.at(-1)) === "A2",
  },

  "logged-read": {
    title: "A read takes its place in the log",
    question: "How can a reader be sure of the latest entry?",
    settings: { names: "plain", priests: 3, cuts: 1 },
    script: loggedRead,
    steps: loggedRead.length,
    watch: "C has missed the third entry. To put the client's question to the vote, it must first take the lead.",
    moments: { read: { title: "The client is told the latest entry", when: responds("C.1") } },
    claim: "C learnt of entry 3 from B. The read became entry 4, so it came after every entry that had passed.",
    shows: ({ operations }) => lawOf(operations.at(-1)) === "A3",
  },

  "far-apart": {
    title: "Where should the leader be?",
    question: "How long does it take five cities to agree?",
    premise:
      "To add “milk” to a shared list, the leader in Tokyo needs votes from two other cities. California and Oregon are nearest.",
    spotlight: { on: "E decree 1", text: "The deciding vote takes 102 ms" },
    poster: "passed",
    steps: 80,
    settings: { site: "Tokyo" },
    watch: "The voters are in five cities, and the leader, A, is in Tokyo. Watch how long it takes to pass an entry.",
    schedule: [presideAt(0, "A"), passAt(400, "A", "A1"), passAt(800, "A", "A2")],
    moments: { presides: presidencyMoment("A"), passed: { title: "The first entry is passed", when: responds("A.1") } },
    claim:
      "Each entry takes about 100 ms, the round trip to the second-nearest city. The leader's latency depends on its nearest majority.",
    tryNext: { text: "Avoid the round trip for reads", scenario: "lease" },
    shows: ({ steps }) => Math.abs((steps.find(responds("A.1"))?.at ?? 0) - 500) < 10,
  },

  gap: {
    title: "What the next leader finds",
    question: "What does a new leader do about a gap in the list?",
    premise:
      "Five servers keep one shopping list. Their leader, A, has crashed, and B is taking over. Entry 2 survives at C.",
    spotlight: { on: "E decree 1", text: "No live server has entry 1" },
    steps: 60,
    settings: { crashes: 1 },
    watch:
      "A proposes two entries and crashes. Only the second one has reached anybody. Watch what B does about entry 1.",
    script: [
      ...electionSteps("A", "B", "Γ"),
      cue.request("A", { type: "pass" }),
      cue.request("A", { type: "pass" }),
      cue.drop("BeginBallot", "A", "B"),
      cue.drop("BeginBallot", "A", "Γ"),
      cue.deliver("BeginBallot", "A", "Γ"),
      cue.crash("A"),
      ...electionSteps("B", "Γ", "Δ"),
    ],
    moments: {
      leaves: { title: "A crashes with two entries unfinished", when: ({ kind }) => kind === "crash" },
      successor: {
        title: "B finishes what A began",
        when: ({ stateOf }) => stateOf("B").reign?.answered === null,
      },
      passed: { title: "Both entries have passed", when: ({ stateOf }) => stateOf("B").done.length === 2 },
      done: {
        title: "Every voter present has both entries",
        when: ({ stateOf }) => ["B", "Γ", "Δ", "E"].every((id) => stateOf(id).done.length === 2),
      },
    },
    predictions: {
      what: {
        ask: "The replies to B report a vote on entry 2, but none on entry 1. What does it propose as entry 1?",
        when: ({ stateOf }) => stateOf("B").reign?.answered === null,
        answers: [
          {
            text: "Nothing. It continues with entry 3.",
            holds: ({ sent }) => !sent.some(({ message }) => message.type === "BeginBallot" && message.number === 1),
          },
          {
            text: "A blank, or no-op.",
            reason: "Entries are executed in numerical order, so a gap at number 1 would block all later ones.",
            holds: ({ sent }) =>
              sent.some(({ message }) => message.type === "BeginBallot" && message.decree.for === null),
          },
        ],
      },
    },
    claim:
      "B preserved A's second entry, which might have passed, and filled the gap before it with a no-op. A's first entry, which reached nobody in B's quorum, is lost.",
    tryNext: { text: "Leave the gap unfilled", breakRule: "gaps" },
    shows: ({ stateOf }) => {
      const done = stateOf("B").done;
      return done.length === 2 && done[0]?.set === noOp.set && done[0].for === null && done[1]?.set === "A2";
    },
  },

  weekend: {
    title: "Friday's entries, finished on Monday",
    question: "What if a later entry passes and an earlier one is lost?",
    settings: { crashes: 2 },
    script: weekend,
    steps: weekend.length,
    watch: "Entry 2 passes, but entry 1 does not. A and E leave, and B takes over without them.",
    moments: {
      friday: { title: "Entry 2 is in two ledgers", when: receives("Success", "E") },
      home: { title: "A and E have left", when: ({ node, kind }) => node === "E" && kind === "crash" },
      monday: { title: "B asks to lead", when: ({ node, kind }) => node === "B" && kind === "request" },
      promised: { title: "A majority has promised", when: ({ stateOf }) => stateOf("Δ").ledger.nextBal === 2 },
      successor: presidencyMoment("B"),
      waits: { title: "Entry 2 waits for entry 1", when: ({ stateOf }) => stateOf("B").ledger.passed.length === 1 },
      filled: { title: "The no-op fills the gap", when: ({ stateOf }) => stateOf("B").done.length === 2 },
    },
    claim: "B heard of one vote on entry 2, so it passed the same entry again. It filled entry 1 with a no-op.",
    shows: ({ stateOf }) => stateOf("B").done[0]?.for === null && currentLaw(stateOf("B").done) === "A2",
  },

  "lost-news": {
    title: "A server asks for an entry it missed",
    question: "How does a voter catch up on an entry it missed?",
    settings: { priests: 3, drops: 1 },
    watch: "A's entry is passed, but C never hears of it. Watch what C tells B, the next leader.",
    script: [
      ...electionSteps("A", "B"),
      cue.request("A", { type: "pass" }),
      cue.deliver("BeginBallot", "A", "B"),
      cue.deliver("BeginBallot", "A", "Γ"),
      cue.deliver("Voted", "B", "A"),
      cue.drop("Success", "A", "Γ"),
      cue.deliver("Success", "A", "B"),
      cue.request("B", { type: "preside" }),
    ],
    moments: {
      lost: { title: "The message to C is lost", when: ({ kind }) => kind === "drop" },
      asks: {
        title: "C asks B for entry 1",
        when: ({ sent }) => sent.some(({ message }) => message.type === "LastVotes" && message.lacks.length > 0),
      },
      has: { title: "C has the entry", when: ({ stateOf }) => stateOf("Γ").done.length === 1 },
    },
    claim:
      "C missed the announcement but caught up when B became leader. An entry that has passed needs no second vote.",
    tryNext: { text: "Let a timeout select the next leader", scenario: "takeover" },
    shows: ({ stateOf }) => ["A", "B", "Γ"].every((id) => currentLaw(stateOf(id).done) === "A1"),
  },

  takeover: {
    title: "A timeout selects the next leader",
    question: "Who finishes an entry when its leader has crashed?",
    settings: { priests: 3, takeover: true },
    watch: "A proposes an entry and crashes for good. Watch those who voted for it finish the job.",
    script: [...electionSteps("A", "B", "Γ"), cue.request("A", { type: "pass" }), cue.crash("A")],
    moments: {
      leaves: { title: "A crashes before the votes arrive", when: ({ kind }) => kind === "crash" },
      stands: { title: "One voter times out and asks to lead", when: ({ kind }) => kind === "timer" },
      done: {
        title: "B and C have the entry",
        when: ({ stateOf }) => ["B", "Γ"].every((id) => stateOf(id).done.length === 1),
      },
    },
    claim:
      "The new leader found the votes for A's entry and passed it again. Such a handover, also called a view change, costs time but loses no committed entry.",
    tryNext: { text: "Let the successor ignore those votes", breakRule: "latestVote" },
    shows: ({ stateOf }) => ["B", "Γ"].every((id) => currentLaw(stateOf(id).done) === "A1"),
  },

  lease: {
    title: "Reading with a lease",
    question: "Can a leader answer a read without asking anyone?",
    poster: "read",
    settings: { reading: "lease" },
    steps: 60,
    watch:
      "Each entry that A passes gives it a 100 ms lease. Watch A serve a read without sending a message, because nobody else can become leader in that time.",
    schedule: [presideAt(0, "A"), passAt(30, "A", "A1"), readAt(80, "A"), presideAt(90, "B")],
    moments: {
      presides: presidencyMoment("A"),
      read: {
        title: "A reads without asking anybody",
        when: ({ recorded, sent }) => recorded.length === 2 && sent.length === 0,
      },
      bound: {
        title: "B cannot become leader yet",
        when: ({ node, kind, stateOf }) => kind === "request" && node === "B" && stateOf("B").reign === null,
      },
    },
    claim:
      "A served the latest entry without sending a message. This is safe because its lease kept B from becoming leader.",
    tryNext: { text: "Read from any ledger instead", scenario: "old-law" },
    shows: ({ operations }) => operations[1]?.kind === "read" && lawOf(operations[1]) === "A1",
  },

  "old-law": {
    title: "Reading from any ledger",
    question: "Is it safe to read from any server?",
    premise:
      "Five servers keep one shopping list, but E is cut off. The client asks E for the latest entry, and gets “milk”.",
    spotlight: { on: "E decree 2", text: "E has missed “eggs”" },
    poster: "old",
    settings: { reading: "any", cuts: 1 },
    steps: 60,
    watch: "E is cut off from A, and A passes a second entry. Then a client asks E for the latest entry.",
    schedule: [
      presideAt(0, "A"),
      passAt(30, "A", "A1"),
      cutLink(60, "A", "E"),
      passAt(70, "A", "A2"),
      readAt(110, "E"),
    ],
    moments: {
      first: { title: "The first entry is passed", when: responds("A.1") },
      passed: { title: "The second entry is passed", when: responds("A.2") },
      old: { title: "E answers with an old entry", when: responds("E.1") },
    },
    claim:
      "E answered from its own ledger and missed the latest entry. Consensus on writes does not prevent stale reads.",
    tryNext: { text: "See what a partitioned voter does next", scenario: "comes-back" },
    shows: ({ operations, stateOf }) =>
      operations.some((one) => one.kind === "read" && lawOf(one) === "A1") && currentLaw(stateOf("A").done) === "A2",
  },

  "comes-back": {
    title: "A server rejoins and deposes the leader",
    question: "Can a returning voter depose a healthy leader?",
    settings: { priests: 3, cuts: 2 },
    watch:
      "C is cut off and tries to become leader, but nobody hears it. Watch what its message does once the links are restored.",
    script: [
      ...electionSteps("A", "B"),
      cue.cutLink("A", "Γ"),
      cue.cutLink("B", "Γ"),
      cue.request("Γ", { type: "preside" }),
      cue.request("A", { type: "pass" }),
      cue.deliver("BeginBallot", "A", "B"),
      cue.deliver("Voted", "B", "A"),
      cue.healLink("A", "Γ"),
      cue.deliver("NextBallot", "Γ", "A"),
    ],
    moments: {
      asks: {
        title: "C asks to lead while partitioned",
        when: ({ node, kind }) => node === "Γ" && kind === "request",
      },
      passed: { title: "An entry is passed without C", when: responds("A.1") },
      ends: {
        title: "A loses office",
        when: ({ stateOf, previous }) => stateOf("A").reign === null && previous.stateOf("A").reign !== null,
      },
    },
    claim: "A was passing entries without trouble, yet C's higher ballot deposed it as soon as the link was restored.",
    tryNext: { text: "Add Pre-Vote", scenario: "asks-first" },
    shows: ({ stateOf }) => stateOf("A").reign === null && currentLaw(stateOf("A").done) === "A1",
  },

  "asks-first": {
    title: "Pre-Vote keeps the leader in office",
    question: "How does Pre-Vote protect a healthy leader?",
    settings: { priests: 3, cuts: 2, preVote: true },
    watch: "C is cut off again. This time it asks for pre-votes before it opens a higher ballot. Watch A stay leader.",
    script: [
      cue.request("A", { type: "preside" }),
      cue.deliver("PreVote", "A", "B"),
      cue.deliver("PreVoteOK", "B", "A"),
      cue.deliver("NextBallot", "A", "B"),
      cue.deliver("LastVotes", "B", "A"),
      cue.cutLink("A", "Γ"),
      cue.cutLink("B", "Γ"),
      cue.request("A", { type: "pass" }),
      cue.deliver("BeginBallot", "A", "B"),
      cue.deliver("Voted", "B", "A"),
      cue.request("Γ", { type: "preside" }),
      cue.healLink("A", "Γ"),
      cue.healLink("B", "Γ"),
      cue.deliver("PreVote", "Γ", "A"),
      cue.deliver("PreVote", "Γ", "B"),
      cue.request("A", { type: "pass" }),
    ],
    moments: {
      asks: {
        title: "C asks for pre-votes",
        when: ({ node, kind }) => node === "Γ" && kind === "request",
      },
      refused: {
        title: "A is leader and does not answer",
        when: receives("PreVote", "A"),
      },
      "goes-on": { title: "A passes another entry", when: responds("A.2") },
    },
    claim: "C won no pre-votes, so it never opened a ballot. A stayed in office, and C caught up on both entries.",
    tryNext: { text: "Try to pass two entries with the same number", scenario: "goal-two" },
    shows: ({ stateOf }) =>
      stateOf("A").reign?.ballot === 1 && stateOf("Γ").reign === null && currentLaw(stateOf("Γ").done) === "A2",
  },

  "goal-two": {
    title: "Goal: two entries with the same number",
    steps: 0,
    settings: { ...smallest, crashes: 0, drops: 0, cuts: 0 },
    watch:
      "Nothing happens by itself here. Make A and then B leader, let each propose an entry, and choose which messages arrive.",
    goal: {
      title: "Get two ledgers to record different entries with the same number.",
      property: "agree",
      hint: "Try it by hand, then run the checker. Switch off a rule, and run it again.",
    },
    claim: "Every ledger is still blank. The next step is yours.",
    shows: ({ steps, states }) => steps.length === 0 && Object.values(states).every(({ done }) => done.length === 0),
  },
};
