// The FLP simulation: three processes run a safe protocol, and the user schedules messages to prevent a decision.
import { messagesSent, protocol, timeUntil } from "../lab-kit";
import { ending } from "./ending";
import { decisionsTable, presenter } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables, invariants } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { hasDecided, scenarios } from "./scenarios";
import { type FlpTypes, phaseIndex, processes, valueName } from "./state";

export default protocol<FlpTypes>({
  ...handlers,
  ...presenter,
  title: "FLP impossibility",
  session: "flp",
  paper:
    "Fischer, Lynch and Paterson, “Impossibility of Distributed Consensus with One Faulty Process”, Journal of the ACM, 1985",
  summary:
    "Three processes must agree on tea or coffee, and you run the network. As the adversary, you can keep them undecided for as long as you like.",
  simplifications: [
    "The theorem applies to every protocol. This simulation runs one: Ben-Or's, for three processes, with a fixed choice in place of the coin toss.",
    "Both rules come from Ben-Or's protocol. The paper requires only that decisions agree (§2).",
    "In play, you choose the next message for whichever process is furthest behind. Steps of different processes commute (Lemma 1), so either decision that is possible can be reached this way.",
    "A process broadcasts its decision, and the others adopt it.",
    "In the paper, crashes are permanent. A process that you restart counts as merely slow.",
  ],
  nodes: processes,
  settings: {
    start: {
      title: "Inputs",
      help: "The initial preferences of P1, P2 and P3.",
      initial: "011",
      options: Object.fromEntries(
        ["000", "001", "010", "011", "100", "101", "110", "111"].map((inputs) => [
          inputs,
          [...inputs].map((digit) => valueName(digit === "1" ? 1 : 0)).join(", "),
        ]),
      ),
    },
    assumptions: {
      title: "Assumptions",
      help: "What the processes can rely on.",
      initial: "paper",
      options: {
        paper: "Asynchronous and deterministic, as in the paper",
        coin: "Processes can toss a coin",
        timeouts: "Processes have timeouts",
        "no-crash": "Processes count on nobody crashing",
      },
    },
    rounds: { title: "Rounds", min: 1, max: 999, initial: 99, help: "The last round that a process may start." },
    shows: {
      title: "Picture",
      options: { rounds: "Rounds", futures: "Tree of futures" },
      initial: "rounds",
      cosmetic: true,
      applies: ({ assumptions: assumed }) => assumed === "paper",
    },
  },
  faults: { crashes: 1 },
  copies: "unlimited",
  smallest: { rounds: 1, crashes: 1 },
  bounds: ["rounds"],
  rules,
  historyVariables,
  assumptions,
  invariants,
  reachable: {
    decided: { title: "Every process decides", holds: (all) => all.every(hasDecided) },
    undecided: {
      title: "Every process has finished round 1, and none has decided",
      holds: (all) => all.every(({ round, decision }) => round > 1 && decision === null),
    },
  },
  eventually: {
    decided: {
      title: "Every live process decides",
      recurrence: "eventually always",
      holds: (all) => all.every(hasDecided),
    },
  },
  liveness: {
    settings: { rounds: 99, crashes: 0 },
    compared: ["round"],
    round: (message) => (message.type === "Decision" ? 0 : phaseIndex(message)),
  },
  measures: {
    decided: timeUntil("Time until every process has decided", ({ states }) => Object.values(states).every(hasDecided)),
    messages: messagesSent("Messages sent"),
  },
  exhibits: (run) => [decisionsTable(run)],
  picture,
  situation,
  ending,
  play,
  scenarios,
  featured: ["undecided", "by-chance", "one-vote", "coin"],
});
