// Practical Byzantine Fault Tolerance as a simulation: four replicas, one of which may be Byzantine.
import { messageDelays, messagesSent, protocol } from "../lab-kit";
import { ending } from "./ending";
import { presenter } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, correctReplicas, historyVariables, invariants } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { scenarios } from "./scenarios";
import { client, type PbftTypes, renaming, replicaNames, symmetricBackups } from "./state";

export default protocol<PbftTypes>({
  ...handlers,
  title: "PBFT",
  session: "pbft",
  paper: "Castro and Liskov, “Practical Byzantine Fault Tolerance”, OSDI 1999",
  summary:
    "Four replicas must agree on which payment comes next, even if one of them lies. Play the Byzantine replica, decide what it tells whom, and see whether the others still agree.",
  simplifications: [
    "The replicas agree on a single sequence number, so there are no checkpoints (§4.3), and a replica that has missed messages does not catch up. Replicas do not retransmit; a view change recovers from lost messages.",
    "Channels are FIFO, and a replica's state survives a crash.",
    "A Byzantine replica tells each replica what it expects to hear. Those votes are not drawn, and neither are the votes sent to it, since it is assumed to know everything.",
    "Signatures and proofs are not computed: a replica simply knows whether they are valid. With one client, only “pay Ann” is signed. That client sends a single request, so replies need no timestamp.",
    "A new-view message includes the view's pre-prepare. If nothing was prepared, the new primary proposes a waiting request. Primaries time out just as backups do.",
  ],
  nodes: {
    setting: "replicas",
    title: "Replicas",
    names: replicaNames,
    min: 3,
    initial: replicaNames.length,
    extra: ({ clients }) => (clients === "one" ? [client] : []),
  },
  settings: {
    liar: {
      title: "Byzantine replica",
      help: "You or the checker decide what it sends. R0 is the first primary, and R1 the next.",
      initial: "none",
      options: { none: "None", R0: "R0", R1: "R1", R2: "R2", R3: "R3" },
    },
    clients: {
      title: "Clients",
      help: "With two clients, the requests “pay Ann” and “pay Bob” compete for the same sequence number.",
      initial: "one",
      options: { one: "One client", two: "Two clients, not drawn" },
    },
    views: { title: "Highest view", min: 0, max: 99, initial: 9, help: "View changes stop at this view." },
    insists: {
      title: "The liar asks twice",
      initial: false,
      help: "It may offer a backup a second request, although the backup will refuse.",
      applies: ({ insists }) => insists,
    },
    perSender: {
      title: "Count each sender once",
      initial: true,
      help: "Off only in runs that were saved when a duplicated view-change message counted twice.",
      retired: true,
    },
    shows: {
      title: "Picture",
      options: { votes: "Votes", messages: "Messages" },
      initial: "votes",
      cosmetic: true,
      applies: ({ clients }) => clients === "one",
    },
  },
  faults: { crashes: 1, drops: 2 },
  channels: "fifo",
  copies: "resend",
  smallest: { liar: "R3", clients: "two", views: 1 },
  // Three replicas cannot tolerate a Byzantine one (§3).
  assumes: ({ replicas, liar }) => liar === "none" || Number(replicas) > 3,
  bounds: ["views"],
  symmetric: symmetricBackups,
  rename: renaming,
  rules: { ...rules, ...proposals },
  historyVariables,
  assumptions,
  invariants,
  reachable: {
    executed: {
      title: "All correct replicas have executed a request",
      holds: (all) => correctReplicas(all).every(({ executed }) => executed !== null),
    },
  },
  measures: {
    delays: messageDelays<PbftTypes>(
      "Message delays until the client has the result",
      (node) => node.role !== "client" || node.result !== null,
      {
        paper: {
          figure: "5",
          source: "§5.1",
          value: ({ settings }) => (settings.clients === "one" ? 5 : undefined),
          differs: "The figure assumes a correct primary and no late messages.",
        },
      },
    ),
    messages: messagesSent("Messages sent"),
  },
  ...presenter,
  picture,
  situation,
  ending,
  play,
  scenarios,
  formerDefaults: [{ settings: { perSender: false } }],
  featured: ["one-winner", "silent-replica", "two-stories", "three-replicas", "new-primary"],
});
