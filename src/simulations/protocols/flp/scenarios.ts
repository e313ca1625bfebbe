// The FLP scenarios. P1's input is tea, and P2 and P3 both start with coffee.
import { crash, cue, type Moment, type NodeId, type Scenario } from "../lab-kit";
import { type FlpTypes, type FlpWorld, hasVoted, type Process, type Value, valueName } from "./state";

type FlpMoment = Moment<FlpTypes>;

const preferences = (world: FlpWorld): string =>
  Object.values(world.states)
    .map(({ preference }) => preference)
    .join();
const areIn = (world: FlpWorld, round: number): boolean =>
  Object.values(world.states).every((process) => process.round === round && process.decision === null);
const haveDecided = (world: FlpWorld, value: Value, ...ids: readonly NodeId[]): boolean =>
  ids.every((id) => world.states[id]?.decision === value);

export const hasDecided = ({ decision }: Process): boolean => decision !== null;
const votesAreHeard = ({ states }: FlpWorld, ...ids: readonly NodeId[]): boolean =>
  ids.every((id) => states[id]?.heard.some(({ type }) => type === "Vote"));

const deliverPreference = (from: NodeId, to: NodeId) => cue.deliver("Preference", from, to);
const deliverVote = (from: NodeId, to: NodeId) => cue.deliver("Vote", from, to);

/** Schedules `rounds` rounds in which two processes hear only each other. */
const isolatedRounds = (a: NodeId, b: NodeId, rounds: number) =>
  Array.from({ length: rounds }, () => [
    deliverPreference(a, b),
    deliverPreference(b, a),
    deliverVote(a, b),
    deliverVote(b, a),
  ]).flat();

/** P3 casts the only vote for coffee, while P1 and P2 hear only each other. */
const loneVote = [
  deliverPreference("P2", "P3"),
  ...isolatedRounds("P1", "P2", 1),
  deliverVote("P1", "P3"),
  ...isolatedRounds("P1", "P2", 1),
];

const decisionMoment = (value: Value, ...ids: readonly NodeId[]): FlpMoment => ({
  title: `${ids.join(" and ")} have decided on ${valueName(value)}`,
  when: (after) => haveDecided(after, value, ...ids),
});

const allDecided: FlpMoment = {
  title: "Every process has decided",
  when: (after) => Object.values(after.states).every(hasDecided),
};

export const scenarios: Readonly<Record<string, Scenario<FlpTypes>>> = {
  undecided: {
    title: "A round that decides nothing",
    question: "Can slow messages prevent a decision for ever?",
    premise:
      "Three processes need two votes to choose a drink. P2 would vote for coffee with P3, but hears “tea” first and abstains.",
    spotlight: { on: "P2 stage 2", text: "One vote is too few, and this can happen every round" },
    watch:
      "Three processes must agree on tea or coffee, which takes two votes, and each votes only if the first peer that it hears prefers the same. The strip at the bottom shows which decisions remain possible. Watch round 2 begin exactly like round 1.",
    steps: 12,
    repeatsFrom: 0,
    script: [
      deliverPreference("P2", "P1"),
      deliverPreference("P3", "P1"),
      deliverPreference("P1", "P2"),
      deliverPreference("P2", "P3"),
      deliverPreference("P3", "P2"),
      deliverPreference("P1", "P3"),
      deliverVote("P2", "P1"),
      deliverVote("P3", "P1"),
      deliverVote("P3", "P2"),
      deliverVote("P1", "P2"),
      deliverVote("P1", "P3"),
      deliverVote("P2", "P3"),
    ],
    moments: {
      abstains: {
        title: "P1 acts on the first message",
        subjects: { shapes: ["P1 stage 1"] },
        when: ({ node }) => node === "P1",
      },
      "only-safe": {
        title: "P2 misses its match, which is delayed",
        subjects: { shapes: ["P2 stage 1"] },
        when: (after) => Object.values(after.states).filter(({ phase }) => phase === "Vote").length === 2,
      },
      "falls-back": {
        title: "P1 has seen no vote, so it starts again",
        meanwhile:
          "P3 hears a match and votes for coffee. They then exchange votes, and anyone who counts fewer than two starts a new round.",
        subjects: { shapes: ["P1 stage 2"] },
        when: ({ stateOf }) => stateOf("P1").round === 2,
      },
      again: {
        title: "Round 2 begins with the same preferences",
        when: (after) => areIn(after, 2) && preferences(after) === "0,1,1",
      },
    },
    predictions: {
      "next-round": {
        ask: "P3 has voted for coffee. Now it learns that P1 abstains. What does P3 do?",
        when: (after) => after.node === "P3" && areIn(after, 2),
        answers: [
          { text: "It decides on coffee.", holds: (after) => haveDecided(after, 1, "P3") },
          {
            text: "It starts round 2 preferring coffee.",
            reason:
              "One vote is enough to adopt a value, but a decision needs two, so the processes are back where they started.",
            holds: (after) => after.stateOf("P3").preference === 1 && !haveDecided(after, 1, "P3"),
          },
          { text: "It starts round 2 preferring tea.", holds: (after) => after.stateOf("P3").preference === 0 },
        ],
      },
    },
    claim:
      "No message was lost and nobody crashed, yet round 2 begins exactly like round 1. This can repeat for ever. Better rules cannot help: Fischer, Lynch and Paterson proved that unless it uses clocks or chance, any protocol that tolerates a crash has such a run.",
    tryNext: { text: "Play the adversary yourself", scenario: "by-hand" },
    shows: (last) => areIn(last, 2) && preferences(last) === "0,1,1" && last.inFlight.length === 6,
  },

  "by-hand": {
    title: "Goal: keep them undecided",
    watch: "You are the adversary: choose which message arrives next.",
    steps: 0,
    goal: {
      title: "Get all processes through round 1 without a decision.",
      property: "undecided",
      hint: "Pick deliveries that leave both decisions possible; there is always one. You can keep going for as many rounds as you like.",
    },
    claim: "The initial configuration is bivalent, and your schedule determines what happens next.",
    tryNext: { text: "Watch a random schedule", scenario: "by-chance" },
    shows: (last) => last.steps.length === 0 && preferences(last) === "0,1,1",
  },

  "by-chance": {
    title: "A random schedule",
    poster: "first",
    question: "Do random delays prevent a decision for long?",
    premise:
      "Three processes need two votes for tea or for coffee. A delayed message spoils round 1, but the bad luck does not repeat.",
    spotlight: { on: "P3 stage 4", text: "Two votes: decided at the second attempt" },
    watch: "With no adversary, messages arrive in random order. Watch how quickly the processes decide.",
    moments: {
      first: { title: "The first process decides", when: (after) => Object.values(after.states).some(hasDecided) },
      decided: allDecided,
    },
    claim:
      "Under a random schedule, the processes soon decide. FLP says that an endless run exists, not that it is likely.",
    tryNext: { text: "See how a slow process sways the decision", scenario: "slow-p2" },
    shows: (last) => Object.values(last.states).every(hasDecided),
  },

  "slow-p2": {
    title: "P2 is slow (Lemma 2)",
    question: "What do the processes decide if P2 is slow?",
    watch: "Every message to or from P2 is delayed. Watch P1 and P3 decide without it.",
    steps: 8,
    script: isolatedRounds("P1", "P3", 2),
    moments: {
      same: decisionMoment(0, "P1", "P3"),
    },
    claim: "P1 and P3 cannot tell whether P2 is slow or dead, so they decide without it, on tea.",
    tryNext: { text: "Slow down P1 instead", scenario: "slow-p1" },
    shows: (last) => haveDecided(last, 0, "P1", "P3"),
  },

  "slow-p1": {
    title: "P1 is slow (Lemma 2)",
    question: "Can the same inputs lead to a different decision?",
    watch: "The inputs are the same, but now P1 is slow. Watch P2 and P3 decide without it.",
    steps: 4,
    script: isolatedRounds("P2", "P3", 1),
    moments: {
      same: decisionMoment(1, "P2", "P3"),
    },
    claim:
      "With P1 slow, the decision is coffee. With P2 slow, the same inputs lead to tea. The initial configuration is therefore bivalent.",
    tryNext: { text: "Make every process wait for both others", scenario: "no-crash" },
    shows: (last) => haveDecided(last, 1, "P2", "P3"),
  },

  "no-crash": {
    title: "Every process waits for all the others",
    question: "Why not simply wait for everyone?",
    settings: { assumptions: "no-crash", crashes: 1 },
    watch:
      "Each process waits for both peers, as if crashes were impossible, but P2 crashes after sending its preference. Watch the others wait for its vote.",
    steps: 7,
    script: [
      cue.crash("P2"),
      deliverPreference("P2", "P1"),
      deliverPreference("P3", "P1"),
      deliverPreference("P2", "P3"),
      deliverPreference("P1", "P3"),
      deliverVote("P3", "P1"),
      deliverVote("P1", "P3"),
    ],
    moments: {
      blocked: {
        title: "P1 and P3 wait for ever for P2's vote",
        when: (after) => votesAreHeard(after, "P1", "P3"),
      },
    },
    claim:
      "P1 and P3 will wait for ever for P2's vote. Waiting for everyone defeats the adversary, but cannot tolerate a single crash.",
    tryNext: { text: "Add timeouts", scenario: "timeouts" },
    shows: (last) => !Object.values(last.states).some(hasDecided) && last.inFlight.every(({ to }) => to === "P2"),
  },

  "early-decision": {
    title: "One process decides before the others",
    question: "If one process decides early, can the others end up elsewhere?",
    watch: "P2 will decide in round 1, and its announcement will be delayed. Watch what P1 and P3 prefer in round 2.",
    steps: 11,
    script: [
      deliverPreference("P3", "P2"),
      deliverPreference("P2", "P3"),
      deliverPreference("P1", "P3"),
      deliverPreference("P3", "P1"),
      deliverVote("P3", "P2"),
      deliverVote("P1", "P3"),
      deliverVote("P3", "P1"),
      ...isolatedRounds("P1", "P3", 1),
    ],
    moments: {
      first: { title: "P2 decides on coffee", when: (after) => haveDecided(after, 1, "P2") },
      decided: allDecided,
    },
    claim: "P2 counted two votes, so each of the others saw at least one, and adopted coffee.",
    tryNext: { text: "Let a process vote without a match", breakRule: "equal" },
    shows: (last) => haveDecided(last, 1, "P1", "P2", "P3"),
  },

  "lone-vote": {
    title: "A vote that nobody else sees",
    question: "Why does a decision take two votes?",
    watch: "P3 will cast the only vote for coffee. Watch what the others decide without it.",
    steps: 11,
    script: [...loneVote, cue.deliver("Decision", "P1", "P3")],
    moments: { decided: allDecided },
    claim: "P3 did not act on its single vote, so it was free to adopt the others' decision.",
    tryNext: { text: "Decide on a single vote", scenario: "one-vote" },
    shows: (last) => haveDecided(last, 0, "P1", "P2", "P3"),
  },

  sealed: {
    title: "The outcome is fixed before anyone decides",
    question: "Can the result be certain while every process is undecided?",
    watch: "All three processes will abstain. Watch which decisions remain possible.",
    settings: { shows: "futures" },
    steps: 3,
    script: [deliverPreference("P2", "P1"), deliverPreference("P1", "P2"), deliverPreference("P1", "P3")],
    moments: { fixed: { title: "Only tea is still possible", when: ({ node }) => node === "P3" } },
    claim:
      "With no vote cast, all three will fall back on tea. The configuration is univalent, although nobody has decided.",
    tryNext: { text: "Keep the outcome open", scenario: "undecided" },
    shows: (last) => Object.values(last.states).every(({ phase, vote }) => phase === "Vote" && vote === null),
  },

  defused: {
    title: "A dangerous message arrives harmlessly (Lemma 3)",
    question: "Can the adversary deliver a decisive message without losing?",
    watch: "P1's preference would make P3 abstain, and tea certain. Watch what the adversary delivers ahead of it.",
    settings: { shows: "futures" },
    steps: 4,
    script: [
      deliverPreference("P2", "P1"),
      deliverPreference("P1", "P2"),
      deliverPreference("P2", "P3"),
      deliverPreference("P1", "P3"),
    ],
    moments: {
      voted: { title: "P3 hears P2 first, and votes", when: ({ node }) => node === "P3" },
      harmless: {
        title: "P1's preference arrives too late to matter",
        when: ({ states, inFlight }) =>
          Object.values(states).every(hasVoted) &&
          !inFlight.some(({ from, to, message }) => from === "P1" && to === "P3" && message.type === "Preference"),
      },
    },
    claim: "The message was delivered, as it must be, but at a moment that left both decisions possible.",
    tryNext: { text: "Deliver it first instead", scenario: "sealed" },
    shows: (last) => last.stateOf("P3").vote === 1 && last.stateOf("P3").heard.length === 0,
  },

  "one-vote": {
    title: "Deciding on a single vote",
    question: "What if one vote were enough to decide?",
    premise:
      "Three processes must choose the same drink. P3 decides on its own vote for coffee. The others never see that vote, and choose tea.",
    poster: "same",
    without: ["two"],
    watch: "One vote is now enough for a decision. P3 hears from P2, while P1 and P2 hear only each other.",
    steps: 10,
    script: loneVote,
    moments: {
      early: { title: "P3 decides on its own vote", when: (after) => haveDecided(after, 1, "P3") },
      same: decisionMoment(0, "P1", "P2"),
    },
    claim:
      "P3 decided on coffee, and the others on tea. Deciding sooner has sacrificed agreement, although nobody crashed.",
    tryNext: { text: "Give the processes timeouts instead", scenario: "timeouts" },
    shows: (last) => haveDecided(last, 1, "P3") && haveDecided(last, 0, "P1", "P2"),
  },

  timeouts: {
    title: "Processes have timeouts",
    question: "Do timeouts get around the impossibility?",
    settings: { assumptions: "timeouts", crashes: 1 },
    watch: "P2 crashes again, but now the others have timeouts. Watch them expire.",
    steps: 12,
    schedule: [crash(0, "P2")],
    moments: {
      same: decisionMoment(1, "P1", "P3"),
    },
    claim:
      "P1 and P3 time out and decide without P2. A timeout reveals a crash only if delays are bounded, which is exactly what FLP's model rules out.",
    tryNext: { text: "Toss a coin instead", scenario: "coin" },
    shows: (last) => haveDecided(last, 1, "P1", "P3"),
  },

  coin: {
    title: "Processes toss a coin (§5)",
    poster: "tossed",
    question: "Can a coin toss break the deadlock?",
    premise:
      "Three processes must choose tea or coffee. Delayed messages left round 1 without a vote, so each tosses a coin.",
    spotlight: { on: "P2 stage 2", text: "By luck, all three now want tea" },
    settings: { assumptions: "coin" },
    watch: "Every process abstains in round 1, so each tosses a coin. Watch how soon their preferences line up.",
    script: [
      deliverPreference("P2", "P1"),
      deliverPreference("P1", "P2"),
      deliverPreference("P1", "P3"),
      deliverVote("P2", "P1"),
      deliverVote("P1", "P2"),
      deliverVote("P1", "P3"),
    ],
    moments: {
      tossed: {
        title: "Every process has tossed its coin",
        meanwhile: "All three abstain, so each tosses a coin. By luck, every coin says tea.",
        when: (after) => areIn(after, 2),
      },
      decided: allDecided,
    },
    claim:
      "The coins break the tie, and every process decides. An endless run is still possible, but its probability is zero.",
    tryNext: { text: "Decide on a single vote", breakRule: "two" },
    shows: (last) => Object.values(last.states).every(hasDecided),
  },
};
