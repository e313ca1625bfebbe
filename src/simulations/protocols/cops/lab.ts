// The COPS simulation: its settings.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { inspect, messageLabel, narration, status } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { historyVariables, replicatedWriteCount } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { clients, type CopsTypes, servers } from "./state";
import { invariants } from "./violations";

export default protocol<CopsTypes>({
  title: "COPS",
  summary: "COPS replicates data between datacentres, and never shows an effect before its cause.",
  paper:
    "Lloyd, Freedman, Kaminsky, Andersen, “Don't Settle for Eventual: Scalable Causal Consistency for Wide-Area Storage with COPS”, SOSP 2011",
  session: "cops",
  simplifications: [
    "This is COPS-GT, which keeps old versions and full dependency lists. There is no garbage collection and no conflict detection.",
    "Each node stands for a chain of replicas, so it always comes back from a crash with its state.",
    "Node 2 of each datacentre stores the album, and node 1 all other keys. A version is written clock.node, as in 2.1.",
    "Messages may overtake each other. The paper reissues only dep_checks; resending writes and client calls is our addition.",
  ],
  nodes: [...servers, ...clients],
  settings: {
    workload: {
      title: "Workload",
      options: {
        photo: "A photo and its album",
        conflict: "Two times for one event",
        acl: "An access control list and an album",
        chain: "Three dependent writes and a concurrent one",
        free: "Any two operations per client",
      },
      initial: "photo",
    },
    retries: { title: "Retry after a timeout", initial: true },
  },
  assumptions: {},
  faults: { crashes: 1, drops: 2, cuts: 2 },
  crashable: servers,
  latency: [15, 40],
  copies: 1,
  smallest: { workload: "free", retries: false },
  rules,
  ...handlers,

  historyVariables,
  invariants,
  reachable: {
    replicated: {
      title: "Two writes reach both datacentres",
      holds: (_, run) => replicatedWriteCount(run) >= 2,
    },
  },

  status,
  inspect,
  picture,
  label: messageLabel,
  narration,
  // A key is replicated only to its primary in the other datacentre.
  links: () => [
    ["W1", "W2"],
    ["E1", "E2"],
    ["W1", "E1"],
    ["W2", "E2"],
  ],
  situation,
  ending,
  play,
  scenarios,
  featured: ["photo", "conflict", "transaction"],
});
