// The simulation of ZooKeeper's reads, writes and sync: settings and labels.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { narration, outcomeOf } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, invariants } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { type DataTypes, followers, leader, type Txn, txnText } from "./state";

const isUpdate = ({ op, isError }: Txn): boolean => !isError && op !== "create" && op !== "close";

export default protocol<DataTypes>({
  ...handlers,
  title: "ZooKeeper reads",
  summary: "ZooKeeper keeps small shared values, such as /x, on three servers. Any of them answers reads.",
  paper:
    "Hunt, Konar, Junqueira, Reed, “ZooKeeper: Wait-free coordination for Internet-scale systems”, USENIX ATC 2010",
  session: "zookeeper",
  simplifications: [
    "S1 is always the leader, so writes wait while it is down. ZooKeeper would elect another, and a sync at a deposed leader could then be stale.",
    "Ann stays with S2 and Ben with S3, and each makes one call at a time. A real client would move to another server when its own lost the leader.",
    "Servers talk over TCP, so a cut link or a crash only delays their messages.",
    "Only Ann's session can expire, and you decide when. The paper leaves it implicit that its writes are then refused.",
    "A client is part of its server's node, so a notification reaches it at once. Ben checks ready and reads a in one step.",
    "The leader answers a sync behind the commits that it has sent, without waiting for pending proposals.",
  ],
  nodes: [leader, ...followers],
  settings: {
    calls: { title: "Calls per client", min: 1, max: 99, initial: 99 },
    znodes: {
      title: "Znodes",
      options: { x: "A value, /x, and a lock, /master", ready: "Two settings, a and b, guarded by ready" },
      initial: "x",
    },
  },
  faults: { crashes: 1, cuts: 1 },
  channels: "fifo",
  latency: [15, 30],
  smallest: { calls: 1 },
  bounds: ["calls"],
  rules,
  assumptions,

  invariants,
  reachable: {
    written: {
      title: "Every server has applied a write",
      holds: (all) => all.every((s) => s.log.slice(0, s.zxid).some(isUpdate)),
    },
  },

  status: (s) => `zxid ${s.zxid}`,
  inspect: (s, self) => [
    { label: "log", value: s.log.map(txnText).join("; ") || "empty" },
    { label: "zxid", value: `${s.zxid}` },
    ...(self === leader ? [] : [{ label: "client", value: s.waiting ? "waits" : outcomeOf(s) || "idle" }]),
  ],
  label: (message) => ("zxid" in message ? `${message.zxid}` : "txn" in message ? txnText(message.txn) : ""),
  tints: ["Ann", "Ben", "old", "new"],
  picture,
  narration,
  links: () => followers.map((id) => [leader, id] as const),
  situation,
  ending,
  play,
  scenarios,
  featured: ["sync", "write", "expired", "takeover"],
});
