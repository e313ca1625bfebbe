// The simulation of ZooKeeper's lock recipe: settings, goals and labels.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { messageLabel, narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { hasUnawareHolder, historyVariables, isLastServed } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { scenarios } from "./scenarios";
import { type LockRecipeTypes, znodeName } from "./state";
import { invariants } from "./violations";

export default protocol<LockRecipeTypes>({
  ...handlers,
  title: "ZooKeeper locks",
  summary: "Clients queue for a lock in ZooKeeper, which removes any client that it stops hearing from.",
  paper:
    "Hunt, Konar, Junqueira, Reed, “ZooKeeper: Wait-free coordination for Internet-scale systems”, USENIX ATC 2010",
  session: "locks",
  simplifications: [
    "The ensemble is a single node. A client's session ends when it unlocks, or when it opens another to lock again.",
    "A waiting client repeats its current call as its heartbeat, which stands for reconnecting after a lost message.",
    "The paper does not discuss lost replies. The GUID check comes from ZooKeeper's recipes, where the client lists the children before it repeats a create. Here both take one round trip.",
    "A client does not notice that it is disconnected. The real library reports this, and a careful holder then stops work.",
  ],
  nodes: { title: "Nodes", names: ["ZK", "A", "B", "C"], initial: 4, min: 3 },
  displayNames: { ZK: "ZooKeeper" },
  settings: {
    shows: {
      title: "Picture",
      options: { crawler: "Crawler", parcel: "Parcel schedulers" },
      initial: "crawler",
      // Each scenario chooses its own.
      applies: () => false,
    },
    heartbeats: {
      title: "Heartbeats per client",
      min: 0,
      max: 99_999,
      initial: 999,
      help: "A bound that keeps the search finite.",
    },
    timeouts: {
      title: "Sessions that may time out",
      min: 0,
      max: 999,
      initial: 3,
      help: "The checker may let this many sessions expire, even those of clients that send heartbeats.",
    },
  },
  faults: { crashes: 1, drops: 2, cuts: 1 },
  channels: "fifo",
  latency: [15, 30],
  smallest: { heartbeats: 0, timeouts: 1 },
  bounds: ["heartbeats"],
  rules: { ...rules, ...proposals },

  historyVariables,
  assumptions: {},
  invariants,
  reachable: {
    last: {
      title: "The last client in the queue gets the lock",
      holds: (_, run) => isLastServed(run),
    },
    unaware: {
      title: "A client whose session has expired still believes that it holds the lock, as does its successor",
      holds: (_, run) => hasUnawareHolder(run),
    },
  },
  eventually: {
    served: {
      title: "Every client gets the lock and releases it, unless its session ends",
      holds: (_, { states, stateOf, down }) =>
        Object.keys(states).every((id) => id === "ZK" || down.includes(id) || stateOf("ZK").ended.includes(id)),
    },
  },
  // Either session may have to expire, since an unlock can be lost.
  liveness: { settings: { nodes: 3, heartbeats: 999, timeouts: 2 }, ignored: ["heartbeats"] },

  status: ({ phase, znodes }) => {
    if (phase === "service") return znodes.map(({ n }) => znodeName(n)).join(" ");
    if (phase === "watch") return "waiting";
    return phase === "create" ? "joining" : phase === "list" ? "checking" : phase;
  },
  inspect: ({ phase, n, p, znodes, ended }) =>
    phase === "service"
      ? { znodes: znodes.map((znode) => `${znodeName(znode.n)} (${znode.owner})`).join(", "), ended: ended.join(", ") }
      : { phase, n: n ? znodeName(n) : "none", p: p ? znodeName(p) : "none" },
  tints: ["A", "B", "C"],
  picture,
  label: messageLabel,
  narration,
  links: ({ nodes }) => nodes.flatMap((id) => (id === "ZK" ? [] : [["ZK", id] as const])),
  situation,
  ending,
  play,
  scenarios,
  featured: ["queue", "waiter-leaves", "holder-cut-off", "orphan"],
  formerDefaults: [{ settings: { heartbeats: 99 } }],
});
