// The CRDT simulation: the same updates reach every replica in different orders, under a choice of data types.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { presenter } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import {
  assumptions,
  divergentPair,
  findUnspecifiedValue,
  hasCorrectCount,
  hasSpecification,
  historyVariables,
} from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { type CrdtTypes, displayNames, haveSameUpdates } from "./state";
import { describeDivergence, describeMiscount, describeUnspecifiedValue } from "./violations";

export default protocol<CrdtTypes>({
  title: "CRDTs",
  session: "crdts",
  paper: "Shapiro, Preguiça, Baquero and Zawirski, “A comprehensive study of CRDTs”, 2011",
  summary:
    "Friends edit one shopping list offline, and their copies must agree when they reconnect. Choose a data type, deliver the messages in any order, and see whether the replicas converge.",
  simplifications: [
    "Sets have a single element, milk. All set types receive the same messages, so that they can be compared.",
    "A replica resends each update until it is acknowledged, but does not relay the updates of others. The paper assumes reliable broadcast for operations and repeated transmission for states (§2.2).",
    "The LWW-Set is the paper's LWW-element-Set (§3.3.3). Like the 2P-Set, it is state-based and would not need the causal delivery that all sets use here.",
    "The second replica's addition in Figure 13 is omitted.",
    "Timestamps are logical counters, and the name that comes later in the alphabet wins ties.",
    "Tombstones are never garbage-collected (§4).",
  ],
  nodes: { title: "Replicas", names: ["R1", "R2", "R3", "R4"], initial: 3 },
  displayNames,
  settings: {
    type: {
      title: "Data type",
      help: "Determines which of two concurrent updates wins.",
      initial: "or-set",
      options: {
        ordinary: { title: "Ordinary set", says: "Updates are applied in arrival order." },
        "2p-set": { title: "2P-Set", says: "A removal is permanent." },
        "pn-set": { title: "PN-Set", says: "Additions and removals are counted." },
        "or-set": { title: "OR-Set", says: "An addition wins over a concurrent removal." },
        "lww-set": { title: "LWW-Set", says: "The latest update wins." },
        counter: { title: "PN-Counter", says: "Every increment and decrement counts." },
        "lww-register": { title: "LWW-Register", says: "The latest write wins." },
        "mv-register": { title: "MV-Register", says: "All concurrent writes are kept." },
      },
    },
    changes: {
      title: "Updates per replica",
      min: 0,
      max: 99,
      initial: 9,
      help: "The most updates that clients can make at each replica.",
    },
    retransmit: {
      title: "Retransmission",
      initial: true,
      help: "Replicas resend each update until it is acknowledged.",
    },
    shows: {
      title: "Picture",
      help: "The semilattice is drawn for two replicas.",
      options: { updates: "Updates", lattice: "Semilattice" },
      initial: "updates",
      cosmetic: true,
      applies: ({ type }) => type === "counter",
    },
  },
  assumptions,
  faults: { drops: 2, duplicates: 2 },
  copies: "resend",
  assumes: ({ type }) => type !== "ordinary",
  smallest: { nodes: 3, type: "or-set", changes: 1, retransmit: false },
  rules,
  ...handlers,
  historyVariables,
  invariants: {
    same: {
      title: "Convergence: replicas with the same updates have the same value",
      holds: (_, { states }) => divergentPair(states) === undefined,
      violated: describeDivergence,
    },
    specified: {
      title: "A set or register has the value that its specification gives",
      exercised: (_, run) => hasSpecification(run),
      holds: (_, run) => !findUnspecifiedValue(run),
      violated: describeUnspecifiedValue,
    },
    counted: {
      title: "A counter counts every update exactly once",
      exercised: ({ type }) => type === "counter",
      holds: (all) => all.every(hasCorrectCount),
      violated: describeMiscount,
    },
  },
  reachable: {
    everywhere: {
      title: "Every update has reached every replica",
      holds: ([first, ...others]) =>
        first !== undefined && first.known.length > 0 && others.every((other) => haveSameUpdates(first, other)),
    },
  },
  picture,
  tints: ["α", "β", "γ", "δ"],
  ...presenter,
  formerDefaults: [
    {
      settings: { retransmit: false },
      scenarios: { "last-euro": { steps: 9 }, "last-writer": { steps: 9 }, "book-returns": { steps: 9 } },
    },
  ],
  situation,
  ending,
  play,
  scenarios,
  featured: ["shopping-list", "plain-set", "observed-remove", "last-euro", "tombstone"],
});
