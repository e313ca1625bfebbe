// The simulation of Zab, ZooKeeper's atomic broadcast protocol: its settings.
import { messagesSent, protocol } from "../lab-kit";
import { ending } from "./ending";
import { presenter } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { historyVariables, isDeliveredByQuorum } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import type { ZabTypes } from "./state";
import { invariants } from "./violations";

export default protocol<ZabTypes>({
  ...handlers,
  title: "Zab",
  session: "zab",
  paper: "Junqueira, Reed and Serafini, “Zab: High-performance broadcast for primary-backup systems”, DSN 2011",
  summary:
    "ZooKeeper's servers apply the same updates in the same order, even when their leader changes. Here they keep an account balance, and each new leader must decide which history to adopt.",
  simplifications: [
    "The paper leaves leader election to an oracle (§V). Here, a server that hears no heartbeats asks who is alive, and follows the current leader or else the lowest-numbered server. ZooKeeper elects the one with the latest history.",
    "A leader counts itself as a follower without exchanging messages, and proceeds as soon as a quorum has replied. In the paper, it waits for every follower that it has asked (step ℓ.1.2).",
    "A server that chooses a new leader keeps listening to the old one until it promises to follow the new epoch. In the paper, it abandons the old leader first (§V).",
    "Servers send whole histories, whereas an implementation sends only the missing transactions (§IV).",
    "COMMIT-LD specifies how much of the history is committed, because a latecomer also receives uncommitted proposals.",
    "A server remembers which transactions it has delivered, even after a crash.",
  ],
  nodes: { setting: "servers", title: "Servers", names: ["S1", "S2", "S3", "S4", "S5"], min: 3, initial: 3 },
  settings: {
    histories: {
      title: "Initial histories",
      help: "Start from the conflicting histories that two leaders leave behind in Figure 1.",
      initial: "empty",
      options: { empty: "Empty", "figure 1": "As in Figure 1" },
    },
    leaders: {
      title: "Possible leaders",
      min: 1,
      max: 5,
      initial: 5,
      help: "Only this many servers, counting from S1, can lead.",
      most: ({ servers }) => Number(servers),
    },
    choices: {
      title: "Leader choices per server",
      min: 1,
      max: 9,
      initial: 9,
      help: "The number of times that each server can choose a leader.",
    },
    payments: {
      title: "Payments per epoch",
      min: 0,
      max: 9,
      initial: 9,
      help: "The number of payments that each leader accepts.",
    },
    elections: {
      title: "Automatic elections",
      initial: true,
      help: "Leaders send heartbeats, and a server that hears none for about a second starts an election.",
    },
  },
  faults: { crashes: 2, drops: 2 },
  channels: "fifo",
  copies: "resend",
  smallest: { servers: 3, histories: "empty", leaders: 2, choices: 1, payments: 1, elections: false },
  rules,
  historyVariables,
  assumptions: {},
  invariants,
  reachable: {
    executed: {
      title: "A quorum has delivered a payment",
      holds: isDeliveredByQuorum,
    },
  },
  measures: { messages: messagesSent("Messages sent") },
  picture,
  ...presenter,
  situation,
  formerDefaults: [{ settings: { elections: false } }],
  ending,
  play,
  scenarios,
  featured: ["two-histories", "latecomer", "figure-1"],
});
