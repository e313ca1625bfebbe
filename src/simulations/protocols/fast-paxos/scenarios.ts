// The Fast Paxos scenarios.
import { cue, type Moment, request, type Scenario, sends, type Step } from "../lab-kit";
import { learnedValue, votesInRound } from "./properties";
import { acceptors, coordinator, type FastPaxos } from "./state";

const learnedMoment: Moment<FastPaxos> = {
  title: "The value is known to be chosen",
  when: (step) => learnedValue(step) !== null,
};
const splitMoment: Moment<FastPaxos> = {
  title: "Votes are split",
  when: (step) => new Set(votesInRound(step, 1)).size > 1,
};
const collisionMoment: Moment<FastPaxos> = {
  title: "All have voted, and neither value has four votes",
  when: (step) => votesInRound(step, 1).length === 5,
};
const recoveryMoment: Moment<FastPaxos> = {
  title: "A voter votes in round 2",
  when: (step) => votesInRound(step, 2).length > 0,
};
const proposesIn = (step: Step<FastPaxos>, proposed: string): boolean =>
  step.sent.some(({ message }) => message.type === "Accept" && message.value === proposed);

/** Ann's proposal reaches three acceptors first, and Bob's the other two. */
const crossedProposals = [
  cue.request("Ann", { type: "propose" }),
  cue.request("Bob", { type: "propose" }),
  cue.deliver("Propose", "Ann", "A"),
  cue.deliver("Propose", "Bob", "D"),
  cue.deliver("Propose", "Ann", "B"),
  cue.deliver("Propose", "Bob", "E"),
  cue.deliver("Propose", "Ann", "C"),
];
const afterCollision = {
  script: crossedProposals,
  steps: 60,
  moments: { collision: splitMoment, short: collisionMoment, recovery: recoveryMoment, learned: learnedMoment },
  shows: (run) => learnedValue(run) !== null && new Set(votesInRound(run, 1)).size === 2,
} satisfies Partial<Scenario<FastPaxos>>;

export const scenarios: Readonly<Record<string, Scenario<FastPaxos>>> = {
  "two-delays": {
    title: "One client, two message delays",
    question: "Can servers agree in two hops instead of three?",
    premise:
      "Five servers must agree to save Ann's order of tea. She can send it through their leader, or straight to all five.",
    poster: "learned",
    settings: { clients: 1 },
    schedule: [request(0, "Ann", { type: "propose", value: "α" })],
    watch:
      "Five servers must vote to save Ann's order, which classically takes three hops: to a leader called Lead, on to the voters, and back to be counted. Watch Ann skip the first.",
    moments: {
      voted: {
        title: "The first vote is cast",
        subjects: { shapes: ["E"] },
        when: (step) => votesInRound(step, 1).length > 0,
      },
      learned: {
        ...learnedMoment,
        meanwhile: "The other voters vote too. Lead counts the votes as they arrive, and D's is the slowest.",
      },
      told: {
        title: "Ann hears the outcome",
        meanwhile: "Lead knows the outcome one hop sooner than in a classic round, and tells Ann.",
        when: ({ message }) => message?.type === "Chosen",
      },
    },
    claim:
      "Going straight to the voters saved a hop. But with no leader to pick one value first, rivals can split the vote, so it takes four votes instead of three.",
    tryNext: { text: "Compare a classic round", scenario: "three-delays" },
    shows: (run) => learnedValue(run) === "α",
  },
  "three-delays": {
    title: "A classic round: three message delays",
    question: "What does going through the leader cost?",
    settings: { clients: 1, first: "classic" },
    schedule: [request(0, "Ann", { type: "propose", value: "α" })],
    watch:
      "In a classic round, Ann sends her value to Lead, which forwards it to the voters. Three votes out of five are enough.",
    moments: { asked: { title: "Lead asks for votes", when: (step) => proposesIn(step, "α") }, learned: learnedMoment },
    claim: "Going through Lead costs a third hop, but a simple majority of votes is enough.",
    tryNext: { text: "Add a second client", scenario: "same-order" },
    shows: (run) => learnedValue(run) === "α",
  },
  "same-order": {
    title: "Two proposals at once, no collision",
    question: "Do two simultaneous proposals always collide?",
    steps: 60,
    watch:
      "Ann and Bob propose at the same time. Ann's value happens to reach every voter first, so the votes are not split.",
    script: [
      cue.request("Ann", { type: "propose" }),
      cue.request("Bob", { type: "propose" }),
      ...acceptors.slice(0, 5).flatMap((id) => [cue.deliver("Propose", "Ann", id), cue.deliver("Propose", "Bob", id)]),
    ],
    moments: {
      late: { title: "Bob's value comes second", when: ({ envelope }) => envelope?.from === "Bob" },
      learned: learnedMoment,
    },
    claim:
      "Tea was chosen in the fast round despite Bob's rival proposal. Concurrent proposals collide only if voters receive them in different orders.",
    tryNext: { text: "Let the proposals cross", scenario: "collision" },
    shows: (run) => learnedValue(run) === "α" && new Set(votesInRound(run, 1)).size === 1,
  },
  collision: {
    ...afterCollision,
    title: "A collision, resolved by the leader",
    question: "What happens when two proposals split the vote?",
    premise: "Ann and Bob propose at the same time. Tea gets three votes and coffee two, so the leader has to step in.",
    spotlight: { on: "vote 1 C", text: "Neither has the four votes needed" },
    poster: "short",
    watch:
      "Ann's value reaches three voters first, and Bob's reaches two. Neither can get the four votes it needs, so watch how Lead recovers.",
    predictions: {
      which: {
        ask: "Three voters voted for tea and two for coffee, but a value needs four votes. What does Lead propose in round 2?",
        when: (step) => step.node === coordinator && step.sent.some(({ message }) => message.type === "Accept"),
        answers: [
          {
            text: "Tea",
            reason:
              "Neither value can reach four votes, so neither can have been chosen. Any value is safe, and Lead picks tea.",
            holds: (step) => proposesIn(step, "α"),
          },
          { text: "Coffee", holds: (step) => proposesIn(step, "β") },
        ],
      },
    },
    claim:
      "The fast round ended in a collision, so Lead used its votes to start a classic round. Recovery cost two more hops.",
    tryNext: { text: "Recover without the leader", scenario: "by-themselves" },
  },
  "by-themselves": {
    ...afterCollision,
    title: "A collision, resolved without the leader",
    question: "Can the voters resolve a collision on their own?",
    settings: { recovery: "uncoordinated" },
    watch:
      "After the same collision, each voter sees the others' votes, applies the leader's rule itself and votes again.",
    claim:
      "The voters examined the same votes, so they all picked the same value in round 2. Uncoordinated recovery costs only one more hop.",
    tryNext: { text: "Recover with a full new round", scenario: "from-the-start" },
  },
  "from-the-start": {
    ...afterCollision,
    title: "A collision, resolved by a full new round",
    question: "What does a full new round cost after a collision?",
    settings: { recovery: "restart" },
    watch: "After the same collision, Lead runs phase 1 again before it proposes anything.",
    claim:
      "A full new round resolves the collision, but costs four more hops. Its first phase only repeats what the votes had already shown.",
    tryNext: { text: "Stagger the two proposals", scenario: "close-together" },
  },
  "close-together": {
    title: "Bob proposes a little later than Ann",
    question: "Is a 20 ms head start enough to avoid a collision?",
    settings: { apart: 20 },
    steps: 60,
    seed: 6,
    watch:
      "Bob proposes 20 ms after Ann. Messages take 10 to 60 ms, so Bob's value may still reach some voters first. Does that split the votes?",
    schedule: [request(0, "Ann", { type: "propose", value: "α" }), request(0, "Bob", { type: "propose", value: "β" })],
    moments: {
      late: { title: "Bob proposes", when: (step) => step.node === "Bob" && step.sent.length > 0 },
      collision: splitMoment,
      learned: learnedMoment,
    },
    claim:
      "A 20 ms head start did not stop Bob's value from overtaking Ann's on some links. Proposals can split the vote whenever they are closer together than the spread of delays.",
    tryNext: { text: "Shrink the fast quorum to a majority", scenario: "small-quorum" },
    shows: (run) => learnedValue(run) !== null && new Set(votesInRound(run, 1)).size === 2,
  },
  "small-quorum": {
    title: "Quorums that are too small: two values chosen",
    question: "Can a leader miss which value has won?",
    premise:
      "Suppose that a simple majority were enough. Coffee has won by two votes to one, but the leader hears only from A and C.",
    spotlight: { on: "heard C", text: "The leader sees a tie, and may pick tea" },
    poster: "asked",
    settings: { acceptors: 3, clients: 2 },
    without: ["fastQuorum"],
    steps: 20,
    watch:
      "Here two votes out of three are enough, and A and B choose coffee. Watch Lead hear from only one of them and propose tea.",
    script: [
      cue.request("Ann", { type: "propose" }),
      cue.request("Bob", { type: "propose" }),
      cue.deliver("Propose", "Bob", "A"),
      cue.deliver("Propose", "Bob", "B"),
      cue.deliver("Propose", "Ann", "C"),
      cue.timer(coordinator),
      cue.deliver("Prepare", coordinator, "C"),
      cue.deliver("Prepare", coordinator, "A"),
      cue.deliver("Promise", "C", coordinator),
      cue.deliver("Promise", "A", coordinator),
    ],
    moments: {
      first: {
        title: "Coffee is chosen, but nobody knows it yet",
        when: (step) => votesInRound(step, 1).filter((of) => of === "β").length === 2,
      },
      asked: { title: "Lead proposes again", when: sends("Accept") },
    },
    claim:
      "Coffee was chosen in round 1 and tea in round 2. With majority quorums, one vote for each value does not tell Lead which of them may have been chosen.",
    tryNext: { text: "Try the same with full-size quorums", scenario: "goal-two" },
    shows: (run) =>
      votesInRound(run, 1).filter((of) => of === "β").length === 2 &&
      votesInRound(run, 2).filter((of) => of === "α").length >= 2,
  },
  "goal-two": {
    title: "Goal: get two values chosen",
    settings: { acceptors: 3, clients: 2, roundMax: 2, retries: false, announces: false, crashes: 0, drops: 0 },
    steps: 0,
    watch: "Nothing happens by itself here. Let Ann and Bob propose, and choose which messages arrive.",
    goal: {
      title: "Get two values chosen.",
      property: "agreement",
      hint: "Try it by hand, then run the checker. Switch off a rule, and run it again.",
    },
    claim: "Nobody has voted yet. The next step is yours.",
    shows: (run) => run.steps.length === 0 && votesInRound(run, 1).length === 0,
  },
};
