// Zab's scenarios. Figure numbers refer to the paper.
import { type Cue, cue, type Moment, type NodeId, request, type Scenario, type World } from "../lab-kit";
import { findBrokenLink, lostAt } from "./properties";
import type { Leadership, ZabTypes } from "./state";

type ZabWorld = World<ZabTypes>;
type ZabMoment = Moment<ZabTypes>;
type Script = readonly Cue[];

const historyAt = ({ stateOf }: ZabWorld, id: NodeId): string =>
  stateOf(id)
    .history.map(({ balance }) => balance)
    .join(" ");
const deliveredAt = ({ stateOf }: ZabWorld, id: NodeId): string =>
  stateOf(id)
    .delivered.map(({ balance }) => balance)
    .join(" ");
const phaseAt = ({ stateOf }: ZabWorld, id: NodeId): Leadership["phase"] | undefined => stateOf(id).leads?.phase;
/** The step in which S1 has heard from a quorum and selects its initial history. */
const selectsHistory: ZabMoment["when"] = (after) => phaseAt(after, "S1") === 2 && phaseAt(after.previous, "S1") === 1;
const isEstablished: ZabMoment["when"] = (after) => phaseAt(after, "S1") === 3;

const followSteps = (follower: NodeId, leader: NodeId): Script => [
  cue.request(follower, { type: "follow", leader }),
  cue.deliver("CEPOCH", follower, leader),
  cue.deliver("NEWEPOCH", leader, follower),
  cue.deliver("ACK-E", follower, leader),
  cue.deliver("NEWLEADER", leader, follower),
  cue.deliver("ACK-LD", follower, leader),
  cue.deliver("COMMIT-LD", leader, follower),
];
const paymentSteps = (leader: NodeId, follower: NodeId): Script => [
  cue.request(leader, { type: "pay" }),
  cue.deliver("PROPOSE", leader, follower),
  cue.deliver("ACK", follower, leader),
  cue.deliver("COMMIT", leader, follower),
];
const firstEpoch: Script = [...followSteps("S2", "S1"), ...followSteps("S3", "S1")];
const twoPayments: Script = [cue.request("S1", { type: "pay" }), cue.request("S1", { type: "pay" })];
/** S2 stores and acknowledges the first of two proposals, and then the second. */
const pipeline: Script = [
  ...firstEpoch,
  ...twoPayments,
  ...twoPayments.flatMap(() => [cue.deliver("PROPOSE", "S1", "S2"), cue.deliver("ACK", "S2", "S1")]),
];
/** S3 reports to S2 while a proposal from S1 is in flight, and then receives it. */
const lateProposal: Script = [
  ...followSteps("S3", "S1"),
  cue.request("S1", { type: "pay" }),
  ...followSteps("S3", "S2").slice(0, 4),
  cue.deliver("PROPOSE", "S1", "S3"),
];
/** S1 takes a payment between selecting its initial history and committing it. */
const earlyPayment: Script = [
  ...followSteps("S3", "S1").slice(0, 4),
  cue.request("S1", { type: "pay" }),
  cue.deliver("NEWLEADER", "S1", "S3"),
  cue.deliver("ACK-LD", "S3", "S1"),
  cue.deliver("PROPOSE", "S1", "S3"),
  cue.deliver("ACK", "S3", "S1"),
];
/** The third leader of Figure 1. */
const thirdLeaderSetup = {
  settings: { histories: "figure 1" },
  steps: 8,
  script: [cue.crash("S2"), ...followSteps("S3", "S1")],
} as const;

export const scenarios: Readonly<Record<string, Scenario<ZabTypes>>> = {
  "two-histories": {
    ...thirdLeaderSetup,
    title: "The longest history is the wrong one",
    question: "Which history should a new leader adopt?",
    premise: "S1 takes over with the longer history. S3 has the newer one, which the client has been told about.",
    watch:
      "Under the first leader (epoch 1), S1 stored two balances but was cut off; under the second, S2 and S3 stored €150 and, being a majority, confirmed it to the client. S2 will crash and S1 will take over, so watch which history it adopts.",
    moments: {
      newest: {
        title: "S1 drops its longer history",
        meanwhile:
          "S2 crashes, and S1 becomes the third leader. It must first compare the histories of a majority: its own and S3's.",
        when: selectsHistory,
      },
      established: {
        title: "S1 is established as leader of epoch 3",
        meanwhile: "S1 has a majority store its choice, so that any later leader will find it.",
        when: isEstablished,
      },
    },
    predictions: {
      which: {
        ask: "S1 has €110 and €130 from epoch 1, and S3 has €150 from epoch 2. Which history does S1 adopt as the new leader?",
        when: selectsHistory,
        answers: [
          { text: "Its own, because it is longer.", holds: (after) => historyAt(after, "S1") === "110 130" },
          {
            text: "S3's, because it is more recent.",
            reason:
              "Any two majorities share a server, so each leader finds all that was confirmed before it and builds on that. An older history, however long, may have missed something.",
            holds: (after) => historyAt(after, "S1") === "150",
          },
          { text: "Both, one after the other.", holds: (after) => historyAt(after, "S1").length > 7 },
        ],
      },
    },
    claim:
      "The shorter history won because it came from a later epoch. The confirmed payment survived, and the two that were dropped had never been confirmed.",
    tryNext: { text: "Let the longest history win", breakRule: "epoch" },
    shows: (run) => deliveredAt(run, "S1") === "150" && deliveredAt(run, "S3") === "150",
  },

  longest: {
    ...thirdLeaderSetup,
    title: "If the longest history won",
    question: "What if the longest history won?",
    without: ["epoch"],
    watch:
      "The longest history wins here. A client has already been told that the balance is €150, so watch what happens to that transaction.",
    moments: {
      lost: {
        title: "The new leader lacks the confirmed payment",
        when: (after) => lostAt(after) !== undefined,
      },
      replaced: {
        title: "S3 has lost the payment too",
        when: (after) => historyAt(after, "S3") === "110 130",
      },
    },
    claim:
      "A confirmed payment was lost. An isolated leader can keep extending its history without committing anything, so length alone proves nothing.",
    tryNext: { text: "Combine the two histories instead", scenario: "figure-1" },
    shows: (run) => lostAt(run) !== undefined,
  },

  "figure-1": {
    ...thirdLeaderSetup,
    title: "Recovering slot by slot (Figure 1)",
    poster: "mixed",
    question: "What if a new leader mixes two histories?",
    premise:
      "S1 takes over and fills each slot of its log separately: the confirmed €150 from a follower, then its own outdated €130.",
    spotlight: { on: "S1 new 1", text: "The last entry wins, so the confirmed €150 is lost" },
    without: ["whole"],
    watch: "The new leader here takes the newest transaction in each slot, as Paxos would. Watch the balance.",
    moments: {
      mixed: { title: "S1 mixes two histories", when: selectsHistory },
      lost: {
        title: "The balance falls from €150 to €130",
        when: (after) => findBrokenLink(after) !== undefined,
      },
    },
    claim:
      "The servers agree, yet the balance is wrong: €130 was computed from €110 but was applied after €150. Primary order rules this out.",
    tryNext: { text: "Propose before synchronising", scenario: "too-early" },
    shows: (run) => deliveredAt(run, "S1") === "150 130",
  },

  "broken-promise": {
    title: "A server breaks its promise",
    question: "What if a server keeps listening to its old leader?",
    without: ["promise"],
    steps: 16,
    script: [...lateProposal, cue.deliver("ACK", "S3", "S1")],
    watch: "S3 will switch from S1 to S2 while a proposal from S1 is still in flight. Watch what S3 does with it.",
    moments: {
      promised: {
        title: "S3 promises to ignore epoch 1",
        when: ({ stateOf }) => stateOf("S3").promised === 2,
      },
      lost: {
        title: "S1 commits a payment that S2 lacks",
        when: (after) => lostAt(after) !== undefined,
      },
    },
    claim:
      "S1 committed a payment after S2 had already selected its history. The promise exists to freeze the histories that a new leader chooses from.",
    tryNext: { text: "Try to lose a payment with every rule on", scenario: "goal-lose" },
    shows: (run) => deliveredAt(run, "S1") === "110" && historyAt(run, "S2") === "",
  },

  "too-early": {
    title: "Proposing before synchronising",
    question: "May a new leader propose before it has synchronised?",
    settings: { histories: "figure 1" },
    without: ["sync"],
    steps: 9,
    script: earlyPayment,
    watch:
      "The new leader here accepts payments immediately. S1 will adopt the balance €150, and a client will pay in €200. Watch the new balance.",
    moments: {
      early: {
        title: "S1 computes from a stale balance",
        when: (after) => historyAt(after, "S1") === "150 300",
      },
      lost: { title: "The earlier payment is lost", when: (after) => findBrokenLink(after) !== undefined },
    },
    claim:
      "The balance should be €350, but it is €300, because S1 computed it before delivering the €150. A leader must finish synchronising before it proposes anything.",
    tryNext: { text: "Let a follower break its promise", scenario: "broken-promise" },
    shows: (run) => deliveredAt(run, "S1") === "150 300",
  },

  "new-epoch": {
    title: "An epoch begins (Figure 5)",
    poster: "committed",
    question: "What must a new leader do before its first proposal?",
    steps: 21,
    schedule: [
      request(0, "S2", { type: "follow", leader: "S1" }),
      request(5, "S3", { type: "follow", leader: "S1" }),
      request(350, "S1", { type: "pay", amount: 10 }),
    ],
    watch:
      "S2 and S3 will choose S1 as their leader. Watch the two phases that must finish before it can accept a payment.",
    moments: {
      promised: { title: "A quorum has promised to follow epoch 1", when: selectsHistory },
      established: { title: "S1 is established as leader of epoch 1", when: isEstablished },
      committed: {
        title: "A quorum has accepted the payment",
        when: (after) => deliveredAt(after, "S1") === "110",
      },
    },
    claim:
      "S1 went through discovery and synchronisation once. From then on, a payment needs only a proposal, a quorum of acknowledgements and a commit.",
    tryNext: { text: "Start an epoch from conflicting histories", scenario: "two-histories" },
    shows: (run) => Object.keys(run.states).every((id) => deliveredAt(run, id) === "110"),
  },

  latecomer: {
    title: "A server joins late",
    poster: "behind",
    question: "How does a server that joins late catch up?",
    premise: "S1 and S2 have confirmed a balance without S3, which now joins with an empty history.",
    spotlight: { on: "S3 new 0", text: "S3 has missed the update" },
    steps: 22,
    script: [
      ...followSteps("S2", "S1"),
      ...paymentSteps("S1", "S2"),
      cue.request("S3", { type: "follow", leader: "S1" }),
      cue.request("S1", { type: "pay" }),
      cue.deliver("CEPOCH", "S3", "S1"),
    ],
    watch: "S1 and S2 will begin epoch 1 without S3. Watch what S3 receives when it joins them.",
    moments: {
      behind: {
        title: "S3 does not know the new balance",
        when: (after) => deliveredAt(after, "S2") === "110",
      },
      "caught-up": { title: "S3 has caught up", when: (after) => historyAt(after, "S3") === "110 130" },
    },
    claim: "S3 received the leader's whole history and joined the current epoch, without interrupting the broadcast.",
    tryNext: { text: "Start an epoch from conflicting histories", scenario: "two-histories" },
    shows: (run) => Object.keys(run.states).every((id) => deliveredAt(run, id) === "110 130"),
  },

  pipelined: {
    title: "Two transactions in flight",
    settings: { elections: false },
    steps: 20,
    script: [
      ...firstEpoch,
      ...twoPayments,
      cue.deliver("PROPOSE", "S1", "S2"),
      cue.deliver("PROPOSE", "S1", "S2"),
      cue.deliver("ACK", "S2", "S1"),
      cue.deliver("ACK", "S2", "S1"),
    ],
    watch: "Two payments arrive together. Watch which balance S1 adds the second one to.",
    claim: "S1 computed €130 from €110 before either was committed, and then committed them in that order.",
    shows: (run) => deliveredAt(run, "S1") === "110 130",
  },

  inherited: {
    title: "The leader crashes after two proposals",
    settings: { elections: false },
    steps: 28,
    script: [...pipeline, cue.crash("S1"), ...followSteps("S3", "S2")],
    watch: "S1 proposes two balances and crashes. Watch which of them the next leader starts from.",
    claim: "Both balances had reached S2, so epoch 2 began with both, in their order.",
    shows: (run) => deliveredAt(run, "S3") === "110 130",
  },

  stranded: {
    title: "Two leaders leave two histories",
    settings: { elections: false, cuts: 2 },
    steps: 28,
    script: [
      ...firstEpoch,
      cue.cutLink("S1", "S2"),
      cue.cutLink("S1", "S3"),
      ...twoPayments,
      ...followSteps("S3", "S2"),
      ...paymentSteps("S2", "S3").slice(0, 3),
    ],
    watch: "S1 is cut off before it proposes two balances. Watch what the next leader builds on.",
    moments: {
      logged: {
        title: "S1 logs two balances that nobody receives",
        when: (after) => historyAt(after, "S1") === "110 130",
      },
      succeeded: {
        title: "S2 leads epoch 2",
        meanwhile: "S2 and S3 give up on S1, and S2 becomes the leader of epoch 2.",
        when: ({ message, node, stateOf }) =>
          message?.type === "COMMIT-LD" && node === "S3" && stateOf(node).accepted === 2,
      },
    },
    claim: "S1 has two balances that nobody confirmed, and S2 and S3 have one that was confirmed.",
    shows: (run) => historyAt(run, "S1") === "110 130" && deliveredAt(run, "S2") === "150",
  },

  "kept-promise": {
    title: "A proposal arrives too late",
    settings: { elections: false },
    steps: 13,
    script: lateProposal,
    watch: "S3 reports to S2 while a proposal from S1 is in flight. Watch what S3 does when it arrives.",
    claim: "S3 had promised to follow epoch 2, so S1 could not commit anything behind S2's back.",
    shows: (run) => historyAt(run, "S3") === "" && deliveredAt(run, "S1") === "",
  },

  impatient: {
    title: "The third leader does not wait",
    settings: { histories: "figure 1" },
    without: ["sync"],
    steps: 10,
    script: [cue.crash("S2"), ...earlyPayment],
    watch: "S2 crashes, and S1 takes a payment as soon as it has adopted S3's history. Watch the new balance.",
    claim: "S1 added €200 to the balance that it had delivered, and so overwrote the €150 that it had only adopted.",
    shows: (run) => deliveredAt(run, "S1") === "150 300",
  },

  "goal-lose": {
    title: "Goal: lose a payment",
    steps: 0,
    settings: { histories: "figure 1", leaders: 2, choices: 1, payments: 1, elections: false, crashes: 0, drops: 0 },
    watch: "You are in control: decide who follows whom and which messages arrive.",
    goal: {
      title: "Produce a new leader that lacks a confirmed payment.",
      property: "kept",
      hint: "Try it by hand, then run the checker. Switch off a rule and run it again.",
    },
    claim:
      "With every rule on, no sequence of steps produces such a leader: every quorum includes a server that has each confirmed payment.",
    tryNext: { text: "Let the longest history win", breakRule: "epoch" },
    shows: (run) => run.steps.length === 0 && Object.values(run.states).every(({ leads }) => leads === null),
  },
};
