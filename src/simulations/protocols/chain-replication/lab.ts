// The chain replication simulation: a chain of servers, and a master that repairs it after a crash.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { invention } from "./invention";
import { presenter } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { type ChainTypes, master, serverNames } from "./state";
import { invariants } from "./violations";

export default protocol<ChainTypes>({
  ...handlers,
  title: "Chain replication",
  session: "chain-replication",
  paper: "van Renesse and Schneider, “Chain Replication for Supporting High Throughput and Availability”, OSDI 2004",
  summary:
    "A chain of servers stores every update, so that it survives crashes and no read is stale. Updates flow from the head to the tail, which serves every query, and a master repairs the chain.",
  simplifications: [
    "A single chain stores a single object, and each update appends its sequence number to that object. The updates are named after the stages of an order: “buy tea”, “paid” and so on.",
    "As in the paper, the links between servers are reliable and FIFO (§3).",
    "The master detects every crash. The paper assumes that the master never fails; here it can, and the chain then goes unrepaired until it restarts.",
    "A restarted server rejoins at the tail when you tell it to. It receives the whole history in one message, and no server answers queries until that arrives. In the paper, the old tail keeps serving during the transfer (§3.1).",
    "A server forwards its pending updates in one batch, and acknowledgements are cumulative.",
    "A server ignores updates from a server that is no longer its predecessor.",
    "Clients reach servers instantly and know the head and the tail, but may still query a wrongly removed tail. In the paper, the master tells them (§3.1).",
    "Timings differ from §5.1, so the paper's latency and throughput cannot be reproduced here.",
    "Clients do not retry automatically (§2), so some get no reply after the head or the tail crashes.",
  ],
  nodes: {
    setting: "servers",
    title: "Servers",
    names: serverNames,
    initial: 3,
    extra: () => [master],
  },
  settings: {
    updates: { title: "Updates", min: 1, max: 99, initial: 9, help: "The most updates that clients can send." },
    reads: {
      title: "Queries per server",
      min: 0,
      max: 99,
      initial: 9,
      help: "The most queries that each server can answer.",
    },
    rejoins: {
      title: "Rejoins per server",
      min: 0,
      max: 9,
      initial: 9,
      help: "The most times that each server can rejoin the chain after a crash.",
    },
    distinct: {
      title: "A new head numbers its updates apart",
      initial: true,
      help: "Off only in runs that were saved when a new head reused the numbers of lost updates.",
      retired: true,
    },
    addressed: {
      title: "Updates name their receiver's life",
      initial: true,
      help: "Off only in runs that were saved when a rejoined server accepted updates from before its crash.",
      retired: true,
    },
  },
  latency: [8, 12],
  assumptions,
  faults: { crashes: 2 },
  copies: "unlimited",
  links: ({ states, down }) =>
    Object.entries(states).flatMap(([id, { next }]) =>
      next === null || down.includes(id) ? [] : [[id, next] as const],
    ),
  smallest: { servers: 3, updates: 2, reads: 1, crashes: 1, rejoins: 0 },
  rules,
  historyVariables,
  invariants,
  reachable: {
    complete: {
      title: "Every server has an update",
      holds: (all) => all.every(({ chain, history }) => chain.length > 0 || history.length > 0),
    },
  },
  ...presenter,
  picture,
  situation,
  ending,
  play,
  invention,
  scenarios,
  formerDefaults: [{ settings: { distinct: false } }, { settings: { addressed: false } }],
  featured: ["one-update", "middle-crashes", "gap", "wrong-removal"],
});
