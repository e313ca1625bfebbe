// Primary-backup replication of a shopping list, with heartbeats, leases, fencing and reads from a follower. The
// "vmware" design borrows §2.1 to §2.3 of Scales, Nelson and Venkitachalam, "The Design of a Practical System for
// Fault-Tolerant Virtual Machines" (2010).
import { type NodeId, protocol } from "../lab-kit";
import { ending } from "./ending";
import { inspect, label, narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { type BackupTypes, leaseMs, serverDelayMs, servers } from "./state";
import { invariants } from "./violations";

const nodes = ["Ann", ...servers, "Arbiter"];
const byNode = <V>(value: (node: NodeId) => V): Readonly<Record<NodeId, V>> =>
  Object.fromEntries(nodes.map((node) => [node, value(node)]));
const between = byNode((from) => byNode((to) => (servers.includes(from) && servers.includes(to) ? serverDelayMs : 40)));

export default protocol<BackupTypes>({
  title: "Primary and backup",
  summary: "Two servers keep Ann's shopping list, so that one can carry on if the other fails.",
  simplifications: [
    "There is one failover at most. A server that restarts stays out of service unless it was already alone, and no new backup is recruited.",
    "The arbiter is assumed not to fail, all clocks agree, and links lose messages only when a server crashes.",
    "Ann chooses which server to ask, and never retries. She can reload only with leases or a follower.",
    "The design with a follower always replies before copying, and has no failover.",
    "With a shared disk, one message stands for all of a request's log entries, and the backup replays it on arrival. The guest is a program of two instructions.",
    "Ann's TCP acknowledgements are not modelled, so a backup that goes live repeats every reply. VMware FT's would repeat only those that its guest had not seen acknowledged.",
  ],
  nodes,
  settings: {
    design: {
      title: "Design",
      options: {
        arbiter: "Failover",
        lease: "Failover with leases",
        replica: "Reads from a follower",
        vmware: "Failover with a shared disk",
      },
      initial: "arbiter",
    },
    shows: {
      title: "Picture",
      options: { lists: "Lists", epochs: "Epochs", heartbeats: "Heartbeats" },
      initial: "lists",
      cosmetic: true,
    },
    interrupts: {
      title: "A timer races with each write",
      initial: false,
      help: "The guest's result then depends on the instruction at which the interrupt lands.",
      applies: ({ design }) => design === "vmware",
    },
    replays: {
      title: "The backup replays the log",
      initial: true,
      help: "Off only in runs that were saved when the backup stored the primary's list, and never replied for it.",
      retired: true,
    },
    requests: { title: "Requests by Ann", min: 1, max: 99, initial: 3 },
  },
  rules,
  ...handlers,
  assumptions,
  crashable: servers,
  copies: 1,
  latency: { kind: "regions", home: byNode((node) => node), between, sigma: 0 },
  times: ({ settings }) => (settings.design === "lease" ? [0, leaseMs] : [0]),
  smallest: { requests: 2, crashes: 1 },
  bounds: ["requests"],

  historyVariables,
  invariants,
  reachable: {
    saved: { title: "Ann is told that a write is saved", holds: (_, { stateOf }) => stateOf("Ann").told.length > 0 },
  },

  narration,
  inspect,
  label,
  tints: ["bread", "tea", "A", "B"],
  picture,

  situation,
  ending,
  play,
  formerDefaults: [{ settings: { replays: false, interrupts: false } }],
  featured: ["failover", "asynchronous", "lease", "fencing"],
  scenarios,
});
