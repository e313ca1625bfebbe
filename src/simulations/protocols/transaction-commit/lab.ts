// Two-phase commit and Paxos Commit in one simulation, with the votes either on one server or replicated.
import { messagesSent, protocol, timeUntil } from "../lab-kit";
import { ending } from "./ending";
import { invention } from "./invention";
import { presenter } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { historyVariables } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { scenarios } from "./scenarios";
import { type CommitTypes, type Server, usesPaxos } from "./state";
import { invariants } from "./violations";

const isIn =
  (...states: readonly Server["participant"][]) =>
  ({ participant }: Server): boolean =>
    states.includes(participant);

export default protocol<CommitTypes>({
  ...handlers,
  title: "Two-phase commit",
  session: "two-phase-commit",
  paper: "Gray and Lamport, “Consensus on Transaction Commit”, ACM TODS 31(1), 2006",
  summary:
    "Servers that share a transaction must either all commit it or all abort it. Two-phase commit blocks if its coordinator crashes, and Paxos Commit survives the same crash.",
  simplifications: [
    "There is one transaction. Every server is a participant, and A is also the coordinator. The customers who queue at a lock are drawn, but not simulated.",
    "A participant that aborts says so immediately, which spares the others a timeout. One that has not yet prepared aborts only when you tell it to.",
    "A participant's state always survives a crash, so the forced write before it votes (§3.1) cannot be switched off.",
    "In two-phase commit, a coordinator that has not decided aborts when it times out, restarts or is asked for the outcome. A prepared participant asks only the coordinator for the outcome, never its peers.",
    "In Paxos Commit, the servers double as acceptors, and any prepared participant that times out takes over as leader. Faster Paxos Commit (§4.3) is not simulated.",
  ],
  nodes: { setting: "servers", title: "Servers", names: ["A", "B", "C", "D", "E"], min: 3, initial: 3 },
  settings: {
    protocol: {
      title: "Protocol",
      help: "Two-phase commit collects the votes at the coordinator. Paxos Commit replicates them across acceptors.",
      initial: "two-phase",
      options: { "two-phase": "Two-phase commit", paxos: "Paxos Commit" },
    },
    faults: {
      title: "Crashes tolerated (F)",
      min: 0,
      max: 2,
      initial: 1,
      help: "Paxos Commit needs 2F + 1 acceptors to tolerate F crashes. Two-phase commit ignores this setting.",
      most: ({ servers }) => Math.floor((Number(servers) - 1) / 2),
    },
    ballotMax: {
      title: "Highest ballot",
      min: 0,
      max: 99,
      initial: 9,
      help: "In Paxos Commit, leaders stop taking over at this ballot.",
    },
    perSender: {
      title: "Count each sender once",
      initial: true,
      help: "Off only in runs that were saved when a duplicated report counted twice.",
      retired: true,
    },
  },
  latency: [5, 15],
  faults: { crashes: 2, drops: 2, cuts: 2 },
  copies: "resend",
  smallest: { servers: 3, crashes: 1 },
  bounds: ["ballotMax"],
  rules: { ...rules, ...proposals },
  historyVariables,
  assumptions: {},
  invariants,
  reachable: {
    committed: { title: "Every server commits", holds: (all) => all.every(isIn("committed")) },
    aborted: { title: "Every server aborts", holds: (all) => all.every(isIn("aborted")) },
  },
  eventually: {
    decided: {
      title: "Every server that is up commits or aborts",
      recurrence: "eventually always",
      holds: (up) => up.every(isIn("committed", "aborted")),
    },
  },
  liveness: { settings: { crashes: 1, ballotMax: 99 }, compared: ["ballot", "promised"] },
  measures: {
    decided: timeUntil("Time until all servers know the decision", ({ states }) =>
      Object.values(states).every(isIn("committed", "aborted")),
    ),
    messages: messagesSent("Messages sent", {
      paper: {
        figure: "3N − 3 in two-phase commit, N(F + 3) − 3 in Paxos Commit, with N servers tolerating F crashes",
        source: "§5, Figure 4",
        value: (run) => run.nodes.length * (usesPaxos(run) ? run.settings.faults + 3 : 3) - 3,
        differs: "The formulas apply only to a transaction that commits without any fault.",
      },
    }),
  },
  picture,
  ...presenter,
  situation,
  ending,
  play,
  invention,
  scenarios,
  formerDefaults: [{ settings: { perSender: false } }],
  featured: ["lost-decision", "normal", "coordinator-gone", "paxos-commit"],
});
