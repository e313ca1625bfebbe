// The memcache simulation: its settings.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { inspect, messageLabel, narration, status } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { displayNames, type MemcacheTypes, webServers } from "./state";
import { invariants } from "./violations";

export default protocol<MemcacheTypes>({
  title: "Memcache",
  summary: "A cache spares Facebook's database most reads, but must not keep a value that has changed.",
  paper: "Nishtala et al., “Scaling Memcache at Facebook”, NSDI 2013",
  session: "memcache",
  simplifications: [
    "There is one key and one frontend cluster, and a non-master region has only one writer. mcrouter and mcsqueal are not nodes of their own.",
    "The 10-second interval between tokens is shortened to 600 ms, and a delete does not reset it. A client that is told to wait is never offered a stale value instead.",
    "The paper does not cover database failover. Here calls are repeated until the database is back.",
    "If the regional pool does not answer, a read goes to the master database and a write proceeds without a marker. The paper uses Gutter.",
    "With six nodes, the non-master region has no regional pool and so no remote markers. A writer can then miss its own write (§5).",
  ],
  nodes: {
    title: "Nodes (7 for a non-master region)",
    names: ["Ann", "Bob", "Cache", "DB", "Gutter", "Replica", "Pool"],
    initial: 5,
    min: 5,
  },
  displayNames,
  settings: {
    reads: { title: "Reads per web server", min: 1, max: 3, initial: 3 },
    gutterDeletes: {
      title: "Send deletes to Gutter too",
      help: "In the paper, Gutter gets no deletes, and its entries expire quickly instead (§3.3).",
      initial: false,
    },
    retries: {
      title: "Retries per node",
      min: 0,
      max: 999,
      initial: 999,
      help: "A bound that keeps the search finite.",
    },
    writerReads: { title: "Ann reads too", help: "When off, Ann only writes.", initial: true },
    twoWriters: {
      title: "Bob writes too",
      help: "Each write then moves the status on by one, in the order of the commits. Only in the master region.",
      initial: false,
    },
  },
  assumptions,
  faults: { crashes: 1, drops: 1, cuts: 1 },
  latency: [20, 35],
  // Six nodes make a non-master region that has nowhere to keep remote markers.
  assumes: ({ nodes }) => nodes !== 6,
  smallest: { reads: 1, retries: 0, crashes: 1 },
  bounds: ["retries"],
  rules,
  ...handlers,

  historyVariables,
  invariants,
  reachable: {
    refilled: {
      title: "Cache holds the new value",
      holds: (_, { stateOf }) => stateOf("DB").value !== "old" && stateOf("Cache").value === stateOf("DB").value,
    },
  },

  status,
  inspect,
  tints: ["old", "new"],
  picture,
  label: messageLabel,
  narration,
  // Web servers never talk to each other.
  links: ({ nodes }) =>
    nodes.flatMap((a, at) =>
      nodes.slice(at + 1).flatMap((b) => (webServers.includes(a) && webServers.includes(b) ? [] : [[a, b] as const])),
    ),
  situation,
  ending,
  play,
  scenarios,
  featured: ["stale-set", "figure-1", "gutter-stale", "herd", "remote-marker"],
  formerDefaults: [{ settings: { retries: 50 } }],
});
