// The Fast Paxos simulation: settings, properties and measures.
import { messageDelays, messagesSent, protocol, timeUntil } from "../lab-kit";
import { inspect, label, narration, status } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import {
  chosenValues,
  historyVariables,
  isCollision,
  laterVotesMatchChosen,
  learnedValue,
  unproposedValue,
  votesInRound,
} from "./properties";
import { handlers, quorumSize } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { acceptors, clients, coordinator, type FastPaxos, interchangeableAcceptors, renameAcceptors } from "./state";
import { describeConflictingLaterVote, describeTwoChosenValues, withEvidence } from "./violations";

export default protocol<FastPaxos>({
  ...handlers,
  title: "Fast Paxos",
  session: "s2",
  paper: "Lamport, “Fast Paxos”, Distributed Computing 19(2), 2006",
  summary:
    "Five voters settle on one value, and clients save time by asking them directly. Bypassing the leader saves one message delay, at the price of larger quorums and the risk of collisions.",
  simplifications: [
    "One value is chosen, not a sequence. Phase 1 of the first round is complete when the run begins.",
    "One node, Lead, coordinates all rounds and is the only learner. It is never replaced, so nothing is learnt while it is down.",
    "In uncoordinated recovery, every acceptor examines the votes of the same quorum: the first acceptors in alphabetical order.",
  ],
  nodes: {
    setting: "acceptors",
    title: "Voters",
    names: acceptors,
    min: 3,
    initial: 5,
    extra: ({ clients: count }) => [coordinator, ...clients.slice(0, count)],
  },
  settings: {
    first: {
      title: "First round",
      initial: "fast",
      help: "Clients send their values to the voters in a fast round, and to Lead in a classic round.",
      options: { fast: "Fast", classic: "Classic" },
    },
    recovery: {
      title: "Collision recovery",
      initial: "coordinated",
      help: "How the next round starts when the votes are split.",
      options: {
        coordinated: "Coordinated: Lead picks a value from the votes",
        uncoordinated: "Uncoordinated: each voter picks the value",
        restart: "A full new round, including phase 1",
      },
    },
    clients: { title: "Clients", help: "How many clients propose a value.", min: 1, max: clients.length, initial: 2 },
    roundMax: {
      title: "Highest round",
      help: "The highest round number that Lead may use.",
      min: 1,
      max: 999,
      initial: 6,
    },
    apart: {
      title: "Bob's delay",
      help: "How long Bob waits before he proposes his value.",
      min: 0,
      max: 200,
      initial: 0,
      unit: "ms",
    },
    spread: {
      title: "Spread of delays",
      help: "The difference between the slowest and the fastest message. The mean is always 35 ms.",
      min: 0,
      max: 70,
      initial: 50,
      unit: "ms",
    },
    retries: {
      title: "Clients retry",
      initial: true,
      help: "A client resends its value to Lead every 300 ms until Lead reports the outcome.",
    },
    announces: {
      title: "Lead announces the outcome",
      initial: true,
      help: "Lead tells the clients as soon as it knows which value is chosen.",
    },
    waits: {
      title: "Lead waits for a proposal",
      initial: false,
      help: "Lead's timeout starts when it first hears of a value, rather than when the run begins.",
    },
  },
  faults: { crashes: 1, drops: 2 },
  copies: "unlimited",
  latency: ({ settings: { spread } }) => [35 - spread / 2, 35 + spread / 2],
  smallest: { acceptors: 3, clients: 2, roundMax: 2, retries: false, announces: false },
  bounds: ["roundMax"],
  symmetric: interchangeableAcceptors,
  rename: { state: renameAcceptors },
  rules,
  historyVariables,
  assumptions: {},
  invariants: {
    agreement: {
      title: "Consistency: at most one value is chosen or reported to a client",
      holds: (states, config) => chosenValues(states, config).length <= 1,
      violated: withEvidence(describeTwoChosenValues),
    },
    validity: {
      title: "Nontriviality: only a proposed value is chosen",
      holds: (states, config) => unproposedValue(states, config) === undefined,
      violated: () => "A value was chosen that no client had proposed.",
    },
    stays: {
      title: "Once a round chooses a value, no higher round votes for another",
      holds: laterVotesMatchChosen,
      violated: withEvidence(describeConflictingLaterVote),
    },
  },
  reachable: {
    learned: {
      title: "A value is known to be chosen",
      holds: (states) => states.some((state) => state.role === "coordinator" && state.learned !== null),
    },
  },
  measures: {
    delays: messageDelays(
      "Message delays until the value is known to be chosen",
      (state) => state.role !== "coordinator" || state.learned !== null,
      {
        paper: {
          figure: "2 in a fast round, 3 in a classic round; 1, 2 or 4 more after a collision",
          source: "§2.4.2, §3.4.3",
          value: ({ settings }) => (settings.clients !== 1 ? undefined : settings.first === "fast" ? 2 : 3),
          differs: "Lost messages add delays that the paper does not count.",
        },
      },
    ),
    time: timeUntil("Time until the value is known to be chosen", (world) => learnedValue(world) !== null),
    collisions: {
      title: "Runs with a collision",
      unit: "%",
      yes: 100,
      track: (run) => {
        let isSplit: boolean | undefined;
        return (world) => {
          isSplit ??= isCollision(votesInRound(world, 1), run.nodes.length, quorumSize(1, run));
          return isSplit === undefined ? undefined : isSplit ? 100 : 0;
        };
      },
    },
    messages: messagesSent("Messages sent"),
  },
  legend: { colour: "value" },
  tints: ["α", "β"],
  status,
  inspect,
  label,
  narration,
  picture,
  play,
  featured: ["two-delays", "collision", "small-quorum"],
  situation,
  formerDefaults: [{ settings: { retries: false } }, { settings: { announces: false } }],
  scenarios,
});
