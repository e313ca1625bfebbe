// The Dynamo simulation: one shopping cart, its replicas, and what clients read.
import { messagesSent, protocol } from "../lab-kit";
import { ending } from "./ending";
import { invention } from "./invention";
import { fieldsOf, messageLook, narration, statusOf } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { findOmittedItem, haveConverged } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import type { DynamoTypes } from "./state";
import { reportStaleRead } from "./violations";

const names = ["A", "B", "C", "D", "E", "F", "G"] as const;

export default protocol<DynamoTypes>({
  ...handlers,
  title: "Dynamo",
  session: "dynamo",
  paper: "DeCandia and others, “Dynamo: Amazon’s Highly Available Key-value Store”, SOSP 2007",
  summary:
    "A shopping cart must always accept writes, so of its N copies a write waits for W, and a read for R. Crash nodes or lose messages, and see what a read returns and how the replicas converge.",
  simplifications: [
    "There is one cart, replicated on N nodes (usually 3), and each node has a single position on the ring. Membership changes (§4.8) are not simulated.",
    "Each replica has one client (Ann at A, Ben at B, and so on), which remembers the versions that it last read or wrote, and merges conflicting carts by taking their union.",
    "A coordinator tracks only its client's latest request. The request is lost if the coordinator crashes, and otherwise waits for its quorum instead of failing.",
    "The scenarios use the paper's sloppy quorum. The checker starts from a strict one, because only then does every read see every completed write.",
    "In a sloppy quorum, a coordinator turns to the next node after 60 ms. A hinted replica is offered to its owner every 300 ms until the owner acknowledges it.",
    "Anti-entropy (§4.7) is a setting, and is off in most scenarios. With only one key, replicas compare their versions directly instead of using Merkle trees.",
  ],
  nodes: { title: "Nodes", names, min: 4, initial: 5 },
  settings: {
    first: {
      title: "Key's hash",
      help: "10 falls just before A, 20 just before B, and so on. The next nodes clockwise hold the replicas.",
      initial: "A",
      options: { A: "10", B: "20", C: "30", D: "40", E: "50", F: "60" },
    },
    replicas: {
      title: "Replicas (N)",
      help: "How many nodes store the cart.",
      min: 2,
      max: 4,
      initial: 3,
      // With four, two survivors need not be neighbours, and anti-entropy talks only to the next replica.
      most: (settings) => (settings["antiEntropy"] ? 3 : 4),
    },
    writeNodes: {
      title: "Write quorum (W)",
      most: (settings) => Number(settings["replicas"]),
      min: 1,
      max: 4,
      initial: 2,
      help: "A write completes once this many nodes have stored it.",
    },
    readNodes: {
      title: "Read quorum (R)",
      most: (settings) => Number(settings["replicas"]),
      min: 1,
      max: 4,
      initial: 2,
      help: "A read completes once this many nodes have replied. Unless R + W > N, it can miss a completed write.",
    },
    antiEntropy: {
      title: "Anti-entropy",
      help: "Each replica periodically compares its versions with the next replica's.",
      initial: false,
    },
    clients: {
      title: "Clients",
      min: 1,
      max: 3,
      initial: 3,
      help: "How many of the replicas have a client.",
    },
    oneList: {
      title: "One shopping list",
      help: "The first item is the book, wherever the key falls.",
      initial: false,
      applies: ({ oneList }) => oneList,
    },
    // This is not marked as cosmetic, because a rule's counterexample needs the picture that can show its failure.
    shows: {
      title: "Picture",
      options: { ring: "Ring", row: "Preference list", replicas: "Replicas", tree: "Versions" },
      initial: "ring",
      // Each scenario chooses its own.
      applies: () => false,
    },
    writes: {
      title: "Writes per client",
      min: 0,
      max: 99,
      initial: 9,
      help: "How many times each client can update the cart.",
    },
    reads: {
      title: "Reads per client",
      min: 0,
      max: 99,
      initial: 9,
      help: "How many times each client can read the cart.",
    },
  },
  latency: [5, 15],
  assumptions: {},
  faults: { crashes: 2, drops: 2, cuts: 2 },
  copies: "resend",
  assumes: ({ replicas, readNodes, writeNodes }) => readNodes + writeNodes > replicas,
  smallest: { nodes: 4, first: "A", clients: 2, writes: 1, reads: 1, shows: "replicas" },
  rules,
  project: ({ versions, writes }, id) => ({ id, versions, writes }),
  invariants: {
    shown: {
      title: "Reads miss no addition: they include every item added and not removed",
      history: (events) => findOmittedItem(events) === undefined,
      violated: (_, run) => reportStaleRead(run),
      caveat: ({ replicas, readNodes, writeNodes }, { rules }) =>
        rules.usual && rules.overlap && readNodes + writeNodes > replicas
          ? "Only a strict quorum guarantees this. Dynamo's is sloppy (§4.6), and without “Strict quorum” a read can miss a saved item."
          : undefined,
      exercised: ({ reads, writes }) => reads > 0 && writes > 0,
    },
  },
  eventually: {
    converged: {
      title: "After the last write, the running replicas converge",
      recurrence: "eventually always",
      holds: haveConverged,
    },
  },
  liveness: { settings: { antiEntropy: true, reads: 0, drops: 1 } },
  reachable: {
    conflict: {
      title: "A replica holds conflicting versions",
      holds: (all) => all.some(({ versions }) => versions.length > 1),
    },
  },
  measures: { messages: messagesSent("Messages sent") },
  legend: { colour: "version of the cart" },
  tints: ["replicas", "hint"],
  status: statusOf,
  inspect: fieldsOf,
  label: messageLook,
  narration,
  picture,
  formerDefaults: [
    {
      scenarios: Object.fromEntries(
        ["ring", "five-versions", "deleted-item", "read-repair", "anti-entropy"].map((id) => [id, { without: [] }]),
      ),
    },
  ],
  situation,
  ending,
  play,
  invention,
  scenarios,
  featured: ["node-away", "ring", "five-versions", "no-overlap"],
});
