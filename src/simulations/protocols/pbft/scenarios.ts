// Scenarios for PBFT.
import { crash, cue, type Moment, type NodeId, receives, request, type Scenario, sends, type World } from "../lab-kit";
import { honestReplicas, type Operation, type PbftTypes, type Replica } from "./state";
import { replicasThatExecuted } from "./violations";

type PbftScenario = Scenario<PbftTypes>;
type PbftMoment = Moment<PbftTypes>;
type PbftWorld = World<PbftTypes>;

const replica = ({ states }: PbftWorld, id: NodeId): Replica | undefined => {
  const state = states[id];
  return state?.role === "replica" ? state : undefined;
};
const resultIn = ({ states }: PbftWorld): string | null => {
  const state = states["C"];
  return state?.role === "client" ? state.result : null;
};
const haveExecuted = (world: PbftWorld, operation: Operation, ...ids: readonly NodeId[]): boolean =>
  ids.every((id) => replica(world, id)?.executed === operation);
const violationMoment: PbftMoment = {
  title: "Two honest replicas have executed different requests",
  when: (after) => replicasThatExecuted(after, "x").length > 0 && replicasThatExecuted(after, "y").length > 0,
};
const requestProposal = (to: NodeId, operation: Operation) => cue.request("R0", { type: "tell", to, operation });
const equivocation = [
  requestProposal("R1", "x"),
  requestProposal("R2", "y"),
  cue.deliver("PrePrepare", "R0", "R1"),
  cue.deliver("PrePrepare", "R0", "R2"),
];
const proposalMissesR1 = [
  cue.request("R0", { type: "ask" }),
  cue.drop("PrePrepare", "R0", "R1"),
  cue.deliver("PrePrepare", "R0", "R2"),
];

const lyingPrimary = { liar: "R0", clients: "two" } as const;
const oneWinner = [
  requestProposal("R1", "x"),
  requestProposal("R3", "y"),
  cue.deliver("PrePrepare", "R0", "R1"),
  cue.deliver("PrePrepare", "R0", "R3"),
  cue.deliver("Prepare", "R1", "R3"),
  cue.deliver("Prepare", "R3", "R1"),
  requestProposal("R2", "x"),
  cue.deliver("PrePrepare", "R0", "R2"),
  cue.deliver("Prepare", "R2", "R1"),
  cue.deliver("Prepare", "R1", "R2"),
  cue.deliver("Prepare", "R3", "R2"),
  cue.deliver("Prepare", "R2", "R3"),
  cue.deliver("Commit", "R2", "R1"),
  cue.deliver("Commit", "R1", "R2"),
];
const hiddenQuorum = [
  cue.request("R0", { type: "ask" }),
  cue.timer("R1"),
  cue.deliver("PrePrepare", "R0", "R1"),
  cue.deliver("PrePrepare", "R0", "R2"),
  cue.timer("R0"),
  cue.deliver("ViewChange", "R0", "R1"),
  cue.request("R3", { type: "report", operation: null }),
  cue.deliver("ViewChange", "R3", "R1"),
  cue.deliver("ViewChange", "R1", "R0"),
  cue.deliver("NewView", "R1", "R0"),
];
const backups = ["R1", "R2", "R3"];
const forgery = [
  cue.request("C", { type: "ask" }),
  cue.deliver("Request", "C", "R0"),
  ...backups.map((id) => requestProposal(id, "y")),
];
const isPreparedAt = (world: PbftWorld, ...ids: readonly NodeId[]): boolean =>
  ids.every((id) => replica(world, id)?.prepared?.operation === "x");

const falseWitness: PbftScenario = {
  title: "A false report after a payment",
  question: "Can a liar overturn a request that has been executed?",
  settings: { liar: "R3", clients: "two" },
  watch: "R0 will pay Ann, and R3 will then report that “pay Bob” was prepared. Watch what R1 makes of that.",
  steps: 60,
  moments: {
    paid: { title: "R0 pays Ann", when: (after) => haveExecuted(after, "x", "R0") },
    rejected: {
      title: "R1 rejects R3's unproven claim",
      when: (step) => receives("ViewChange", "R1")(step) && step.envelope?.from === "R3",
    },
  },
  claim: "R3 had no signed votes to show, so R1 waited for honest reports and proposed “pay Ann” again.",
  tryNext: { text: "Accept claims without proof", breakRule: "proof" },
  shows: (run) => haveExecuted(run, "x", "R0", "R1", "R2"),
};

export const scenarios: Readonly<Record<string, PbftScenario>> = {
  "silent-replica": {
    title: "The normal case, with one crash (Figure 1)",
    question: "How do four replicas agree when one is silent?",
    premise: "R3 has crashed. A payment needs three votes, so it now depends on every other replica.",
    poster: 5,
    watch:
      "R3 will crash, and the client will send a request to R0, the primary. Watch how many votes R2 needs in each phase.",
    steps: 60,
    schedule: [crash(0, "R3"), request(5, "C", { type: "ask" })],
    moments: {
      prepared: {
        title: "The request is prepared at R2",
        when: (after) => replica(after, "R2")?.prepared !== null,
      },
      "third-commit": {
        title: "R2 has three commits and executes the request",
        when: (after) => haveExecuted(after, "x", "R2"),
      },
      result: { title: "The client has two matching replies", when: (after) => resultIn(after) === "x" },
    },
    predictions: {
      now: {
        ask: "R2 is about to have matching votes for “pay Ann” from R0, R1 and itself, so the request is prepared. Does R2 execute it straight away?",
        when: (after) => replica(after, "R2")?.prepared !== null && replica(after.previous, "R2")?.prepared === null,
        answers: [
          { text: "Yes.", holds: (after) => haveExecuted(after, "x", "R2") },
          {
            text: "No.",
            reason:
              "R2 may be the only replica at which it is prepared. If the view changed now, another request could take its sequence number.",
          },
        ],
      },
    },
    claim:
      "The client has its result although R3 never replied, because three of the four replicas form a quorum in each phase.",
    tryNext: { text: "Skip the commit phase", scenario: "without-commit" },
    shows: (run) => haveExecuted(run, "x", "R0", "R1", "R2") && resultIn(run) === "x",
  },

  "every-message": {
    title: "Every message of one request",
    question: "How many messages does one request take?",
    settings: { shows: "messages" },
    watch: "All four replicas are working. Watch the two rounds of voting.",
    steps: 60,
    schedule: [request(0, "C", { type: "ask" })],
    moments: {
      voted: {
        title: "Every replica has voted",
        when: (after) => honestReplicas(after).every(({ accepted }) => accepted !== null),
      },
    },
    claim: "One request took 29 messages, most of them in the two rounds of voting.",
    tryNext: { text: "Crash one replica", scenario: "silent-replica" },
    shows: (run) => resultIn(run) === "x" && run.steps.flatMap(({ sent }) => sent).length === 29,
  },

  "one-winner": {
    title: "Only one story can win",
    poster: "split",
    question: "Can a lying leader make honest replicas disagree?",
    premise: "The leader tells R1 to pay Ann, and R3 to pay Bob. A replica acts only once it has three votes.",
    opens: true,
    settings: lyingPrimary,
    watch:
      "Four replicas must agree on which payment comes next, and act only with a quorum of 3 votes, but their leader, the primary R0, is a liar. Watch whether it can get some to pay Ann and others to pay Bob.",
    steps: 14,
    script: oneWinner,
    moments: {
      split: {
        title: "Each payment has 2 votes, and needs 3",
        meanwhile:
          "R0 proposes “pay Ann” to R1 but “pay Bob” to R3. Each votes for what it was told, and the liar votes for both.",
        when: ({ message, node }) => message?.type === "Prepare" && node === "R1",
      },
      third: {
        title: "“Pay Ann” gets the third vote",
        meanwhile: "Only R2 is left, and an honest replica votes just once. R0 proposes “pay Ann” to it.",
        when: (after) => replica(after, "R1")?.prepared !== null,
      },
      paid: {
        title: "R1 and R2 pay Ann, and nobody pays Bob",
        meanwhile:
          "Before paying, they wait for 3 replicas to confirm having seen 3 votes. A later primary must consult 3 of the 4, so it cannot miss the result.",
        when: (after) => haveExecuted(after, "x", "R1", "R2"),
      },
    },
    claim:
      "The liar left R3 behind, but could not make it pay Bob. Any two groups of 3 share an honest replica, which votes only once, so two payments can never both get 3 votes.",
    tryNext: { text: "Let neither story win", scenario: "two-stories" },
    shows: (run) => haveExecuted(run, "x", "R1", "R2") && replica(run, "R3")?.executed === null,
  },

  "second-story": {
    title: "A backup votes twice",
    question: "What if a backup accepts a second proposal?",
    settings: { ...lyingPrimary, insists: true },
    without: ["once"],
    watch: "After Ann has been paid, R0 will offer R2 “pay Bob” as well. Watch R3's votes.",
    steps: 19,
    script: [
      ...oneWinner,
      requestProposal("R2", "y"),
      cue.deliver("PrePrepare", "R0", "R2"),
      ...["Commit", "Prepare", "Commit"].map((type) => cue.deliver(type, "R2", "R3")),
    ],
    moments: {
      split: { title: "Each payment has 2 votes", when: receives("Prepare", "R1") },
      paid: { title: "R1 and R2 pay Ann", when: (after) => haveExecuted(after, "x", "R1", "R2") },
      violated: violationMoment,
    },
    claim:
      "R2 voted for both payments, so each had a quorum. Overlapping quorums help only if honest replicas vote once.",
    tryNext: { text: "Let each backup vote only once", scenario: "one-winner" },
    shows: (run) => haveExecuted(run, "x", "R1") && haveExecuted(run, "y", "R3"),
  },

  "two-stories": {
    title: "The primary tells two stories",
    question: "What if a lying leader splits the vote?",
    premise: "The leader, R0, tells R1 to pay Ann, tells R2 to pay Bob, and tells R3 nothing.",
    spotlight: { on: "R2 request", text: "Stuck: neither payment has three votes" },
    poster: "stuck",
    settings: lyingPrimary,
    watch:
      "A request needs votes from 3 of the 4 replicas, and their leader, the primary R0, lies: it tells R1 that Ann's payment is next, but R2 that Bob's is. Watch whether either request gathers a quorum.",
    steps: 60,
    script: equivocation,
    moments: {
      lie: { title: "R0 has told two stories", when: ({ request }) => request?.type === "tell" && request.to === "R2" },
      stuck: {
        title: "Each request has 2 votes, not 3",
        meanwhile:
          "R1 and R2 each vote for what they were told, and the liar backs both. Such a vote is called a prepare.",
        when: ({ kind, inFlight, message }) =>
          kind === "deliver" && message?.type === "Prepare" && inFlight.length === 0,
      },
      timer: {
        title: "Nothing is decided, and a backup times out",
        when: ({ kind }) => kind === "timer",
      },
      "new-view": {
        title: "R1 takes over as primary",
        meanwhile: "R1 and R2 time out too. The replicas take turns as primary, and each turn is a view. R1 is next.",
        when: sends("NewView"),
      },
      executed: {
        meanwhile:
          "This time all vote for the same request. Each then confirms that it saw 3 votes, in a commit, so that no later primary can miss the result.",
        title: "With the liar replaced, all honest replicas execute the same request",
        when: (after) => haveExecuted(after, "y", "R1", "R2", "R3"),
      },
    },
    claim:
      "Neither story could get 3 votes, so the backups replaced the liar and all paid Bob. Either payment could have gone first. What matters is that no two honest replicas disagreed.",
    tryNext: { text: "Make two votes enough", scenario: "small-quorum" },
    shows: (run) => haveExecuted(run, "y", "R1", "R2", "R3"),
  },

  "wrong-result": {
    title: "A wrong result",
    poster: "wrong",
    question: "How does a client know which reply to trust?",
    settings: { liar: "R3" },
    watch:
      "R3 is Byzantine, and its made-up reply will reach the client first. Watch when the client accepts a result.",
    steps: 60,
    script: [cue.request("C", { type: "ask" }), cue.request("R3", { type: "reply" }), cue.deliver("Reply", "R3", "C")],
    moments: {
      wrong: {
        title: "A wrong result reaches the client",
        when: ({ node, envelope }) => node === "C" && envelope?.from === "R3",
      },
      result: { title: "Two replies match", when: (after) => resultIn(after) === "x" },
    },
    claim:
      "The client accepted the correct result. One faulty replica can reply first, but it cannot supply two matching replies.",
    tryNext: { text: "Let the client trust the first reply", breakRule: "replies" },
    shows: (run) => resultIn(run) === "x",
  },

  "new-primary": {
    title: "A view change preserves a prepared request",
    question: "Does a prepared request survive a change of primary?",
    premise: "R0 will crash after two backups have prepared a request. Its successor has never seen that request.",
    settings: { clients: "two" },
    watch:
      "R0 will crash once “pay Ann” is prepared at R2 and R3. R1 never sees the pre-prepare and would rather propose “pay Bob”. Watch what it proposes.",
    steps: 60,
    script: [
      ...proposalMissesR1,
      cue.deliver("PrePrepare", "R0", "R3"),
      cue.deliver("Prepare", "R2", "R3"),
      cue.deliver("Prepare", "R3", "R2"),
      cue.crash("R0"),
      cue.timer("R2"),
      cue.timer("R3"),
    ],
    moments: {
      prepared: {
        title: "The request is prepared at R2 and R3",
        when: (after) => isPreparedAt(after, "R2", "R3"),
      },
      "same-request": { title: "R1 must re-propose “pay Ann”", when: sends("NewView") },
      executed: {
        title: "R1, R2 and R3 execute “pay Ann”",
        when: (after) => haveExecuted(after, "x", "R1", "R2", "R3"),
      },
    },
    claim:
      "R1 learnt from the view-change messages that “pay Ann” was prepared, and re-proposed it. A request that may have been executed keeps its sequence number across views.",
    tryNext: { text: "Let the new primary choose freely", breakRule: "carry" },
    shows: (run) => haveExecuted(run, "x", "R1", "R2", "R3"),
  },

  inherited: {
    title: "The primary executes a request and crashes",
    question: "How does a new primary learn what the old one executed?",
    settings: { clients: "two" },
    watch: "R0 will pay Ann and crash, and R1 will not have seen the proposal. Watch what R1 proposes.",
    steps: 60,
    script: [
      cue.request("R0", { type: "ask" }),
      cue.drop("PrePrepare", "R0", "R1"),
      ...["R2", "R3"].map((id) => cue.deliver("PrePrepare", "R0", id)),
      cue.deliver("Prepare", "R2", "R3"),
      cue.deliver("Prepare", "R3", "R2"),
      ...["Prepare", "Commit"].flatMap((type) => ["R2", "R3"].map((id) => cue.deliver(type, id, "R0"))),
      cue.crash("R0"),
      cue.timer("R2"),
      cue.timer("R3"),
    ],
    moments: {
      prepared: { title: "The request is prepared at R2 and R3", when: (after) => isPreparedAt(after, "R2", "R3") },
      gone: { title: "R0 has paid Ann, and crashes", when: ({ kind }) => kind === "crash" },
      "same-request": {
        title: "R1 must re-propose “pay Ann”",
        meanwhile: "The backups time out. R2 and R3 report to R1 that they have prepared “pay Ann”.",
        when: sends("NewView"),
      },
    },
    claim:
      "R0 could execute the request only once a quorum had prepared it, so the reports to R1 were bound to mention it.",
    tryNext: { text: "Let the new primary choose freely", breakRule: "carry" },
    shows: (run) => haveExecuted(run, "x", "R0", "R1", "R2", "R3"),
  },

  "false-witness": {
    ...falseWitness,
    script: [
      ...proposalMissesR1,
      ...["Prepare", "Commit"].map((type) => cue.deliver(type, "R2", "R0")),
      cue.timer("R2"),
      cue.request("R3", { type: "report", operation: "y" }),
      cue.deliver("ViewChange", "R3", "R1"),
    ],
  },

  "deciding-report": {
    ...falseWitness,
    title: "A false report that would complete the quorum",
    script: [
      ...proposalMissesR1,
      ...["R1", "R0"].flatMap((to) => ["Prepare", "Commit"].map((type) => cue.deliver(type, "R2", to))),
      cue.timer("R1"),
      cue.timer("R2"),
      // R3's report arrives second, so that believing it would start the new view in the same step.
      cue.deliver("ViewChange", "R2", "R1"),
      cue.request("R3", { type: "report", operation: "y" }),
      cue.deliver("ViewChange", "R3", "R1"),
    ],
  },

  "false-report": {
    title: "A false report",
    question: "Can a replica lie about what was prepared?",
    settings: { liar: "R3", clients: "two" },
    watch:
      "The view will change after “pay Ann” is prepared, but R3 will claim that “pay Bob” was prepared instead. Watch which claim R1 believes.",
    steps: 60,
    script: [
      cue.request("R0", { type: "ask" }),
      cue.deliver("PrePrepare", "R0", "R2"),
      cue.timer("R2"),
      cue.request("R3", { type: "report", operation: "y" }),
      cue.deliver("ViewChange", "R3", "R1"),
      cue.timer("R0"),
    ],
    moments: {
      rejected: {
        title: "R1 rejects R3's unproven claim",
        when: ({ node, envelope }) => node === "R1" && envelope?.from === "R3",
      },
      "true-report": {
        title: "R1 re-proposes “pay Ann”",
        when: ({ sent }) => sent.some(({ message }) => message.type === "NewView" && message.operation === "x"),
      },
    },
    claim:
      "R3 could not back its claim with signed prepares, so R1 ignored it and every honest replica executed “pay Ann”.",
    tryNext: { text: "Accept claims without proof", breakRule: "proof" },
    shows: (run) => haveExecuted(run, "x", "R0", "R1", "R2"),
  },

  "small-quorum": {
    title: "A quorum that is too small",
    question: "Why are two votes out of four not enough?",
    settings: lyingPrimary,
    without: ["quorum"],
    watch: "R0 is Byzantine, and each phase needs only two votes. Watch what R1 and R2 execute.",
    steps: 4,
    script: equivocation,
    moments: { violated: violationMoment },
    claim:
      "R1 executed “pay Ann” while R2 executed “pay Bob”. Two quorums of two can overlap in just the faulty replica, which votes for both requests.",
    tryNext: { text: "See why three replicas are not enough", scenario: "three-replicas" },
    shows: (run) => haveExecuted(run, "x", "R1") && haveExecuted(run, "y", "R2"),
  },

  "three-replicas": {
    title: "Three replicas are not enough",
    poster: "violated",
    question: "Can three replicas tolerate one liar?",
    premise: "With three replicas, two votes must be enough. The liar votes both ways, so R1 pays Ann and R2 pays Bob.",
    settings: { ...lyingPrimary, replicas: 3 },
    watch:
      "One of three replicas may never reply, so each phase can wait for only two votes. R0 is Byzantine. Watch what R1 and R2 execute.",
    steps: 4,
    script: equivocation,
    moments: { violated: violationMoment },
    claim:
      "R1 and R2 executed different requests, although each followed every rule. Neither could wait for the other, which might have crashed, so tolerating one Byzantine fault takes four replicas.",
    shows: (run) => haveExecuted(run, "x", "R1") && haveExecuted(run, "y", "R2"),
    tryNext: { text: "Try the same lie on four replicas", scenario: "two-stories" },
  },

  "forged-request": {
    title: "The primary forges a request",
    question: "Can a faulty primary invent a request?",
    settings: { liar: "R0" },
    watch:
      "The client will ask for “pay Ann”, but the Byzantine primary, R0, will propose “pay Bob” to every backup. Watch which request is executed.",
    steps: 80,
    script: forgery,
    moments: {
      rejected: { title: "A backup rejects the forgery", when: receives("PrePrepare") },
      "new-view": { title: "R1 takes over and proposes “pay Ann”", when: sends("NewView") },
      result: { title: "The client has its result", when: (after) => resultIn(after) === "x" },
    },
    claim:
      "The backups rejected “pay Bob” because no client had signed it. When the client retransmitted “pay Ann” to all of them, they replaced the primary and executed it.",
    shows: (run) => resultIn(run) === "x" && replicasThatExecuted(run, "y").length === 0,
    tryNext: { text: "Skip the signature check", breakRule: "signature" },
  },

  theft: {
    title: "Every backup rejects a forgery",
    question: "Can a faulty primary win by telling everyone the same lie?",
    settings: { liar: "R0" },
    watch: "R0 will propose a payment that the client never asked for. Watch whether any backup votes for it.",
    steps: 8,
    script: [...forgery, ...backups.map((id) => cue.deliver("PrePrepare", "R0", id))],
    moments: { rejected: { title: "All three backups have rejected the forgery", when: receives("PrePrepare", "R3") } },
    claim: "No backup voted for “pay Bob”, because no client had signed it.",
    tryNext: { text: "See the backups replace the primary", scenario: "forged-request" },
    shows: (run) => backups.every((id) => replica(run, id)?.accepted === null),
  },

  "lone-quorum": {
    title: "A view change loses a prepared request",
    question: "Is a prepared request certain to be executed?",
    settings: { liar: "R3", clients: "two" },
    watch: "Only R2 will see three votes for “pay Ann” before the view changes. Watch what R1 proposes.",
    steps: 60,
    script: hiddenQuorum,
    moments: {
      prepared: { title: "The request is prepared at R2 alone", when: (after) => isPreparedAt(after, "R2") },
      free: { title: "R1 sees no prepared request and proposes “pay Bob”", when: sends("NewView") },
    },
    claim: "The view change lost “pay Ann”, but R2 was still waiting for commits, so every honest replica paid Bob.",
    tryNext: { text: "Skip the commit phase", scenario: "without-commit" },
    shows: (run) => haveExecuted(run, "y", "R0", "R1", "R2"),
  },

  "without-commit": {
    title: "Without the commit phase",
    question: "Why does PBFT need a commit phase?",
    settings: { liar: "R3", clients: "two" },
    without: ["commit"],
    watch: "R2 will execute “pay Ann” as soon as it is prepared locally. Watch what the next primary proposes.",
    steps: 10,
    script: hiddenQuorum,
    moments: {
      early: { title: "R2 executes “pay Ann”", when: (after) => haveExecuted(after, "x", "R2") },
      free: { title: "R1 sees no prepared request and proposes “pay Bob”", when: sends("NewView") },
      violated: violationMoment,
    },
    claim:
      "R2 executed “pay Ann”, but the view change lost it and R0 executed “pay Bob”. The commit phase ensures that every later view learns of a request before any replica executes it.",
    tryNext: { text: "Watch a view change preserve a request", scenario: "new-primary" },
    shows: (run) => haveExecuted(run, "x", "R2") && haveExecuted(run, "y", "R0"),
  },

  "goal-disagree": {
    title: "Goal: make two replicas disagree",
    steps: 0,
    settings: { ...lyingPrimary, views: 0, crashes: 0, drops: 0 },
    watch: "You control the Byzantine primary, R0. Choose what it proposes to whom, and which messages arrive.",
    goal: {
      title: "Make two honest replicas execute different requests.",
      property: "agreement",
      hint: "Try it by hand, then run the checker. Then switch off a rule and try again.",
    },
    claim: "No replica has executed a request yet.",
    tryNext: { text: "Make two votes enough", breakRule: "quorum" },
    shows: (run) => run.steps.length === 0 && haveExecuted(run, "x") && replicasThatExecuted(run, "x").length === 0,
  },
};
