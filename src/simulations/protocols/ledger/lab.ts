// The ledger simulation: settings and labels.
import { joinList, phrase, protocol } from "../lab-kit";
import { picture, tables } from "./picture";
import { play, situation } from "./play";
import { assumptions, describeForgery, hasUnnoticedChange, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import type { Ledger } from "./state";

export default protocol<Ledger>({
  ...handlers,
  title: "A log and a ledger",
  session: "s2",
  paper: "Nakamoto, “Bitcoin: A Peer-to-Peer Electronic Cash System”, 2008",
  summary:
    "Replicas keep a record of payments, and use hashes to notice if anybody rewrites it. Compare a plain replicated log with a hash chain, by tampering with an old entry.",
  simplifications: [
    "Hashes are truncated for readability, and the forger does not search for collisions.",
    "A forger who changes an entry also recomputes the hashes after it. No new entries are appended during a run.",
    "Replicas do not crash, and messages are not lost.",
  ],
  nodes: { title: "Replicas", names: ["R1", "R2", "R3", "R4", "R5"], initial: 3 },
  settings: {
    reach: {
      title: "Replicas a forger can change",
      min: 0,
      max: 5,
      initial: 2,
      most: (settings) => Number(settings["nodes"]),
    },
  },
  // A forger who can change every replica goes unnoticed.
  assumes: ({ nodes, reach }) => reach < Number(nodes),
  smallest: { nodes: 3, reach: 2 },
  rules,
  historyVariables,
  assumptions,
  invariants: {
    evident: {
      violated: (_, view) => describeForgery(view),
      title: "Tamper-evident: any change is noticed once all replicas have compared hashes",
      holds: (all, run) => !hasUnnoticedChange(all, run),
    },
  },
  reachable: {
    noticed: { title: "Somebody notices the change", holds: (all) => all.some(({ differs }) => differs.length > 0) },
  },
  exhibits: tables,
  picture,
  tints: ["original", "changed"],
  inspect: ({ entries }) => [{ label: "entry 2", value: entries[1] ?? "" }],
  label: (message) => (message.type === "Ask" ? { says: "hash?" } : { detail: message.head, says: "hash" }),
  narration: {
    delivered: {
      Ask: (_, from, { self }) => `${self} sends its last hash to ${from}.`,
      Head: (_, from, { self, after }) =>
        `${self} finds that ${from}'s last hash ${after.differs.includes(from) ? "differs from" : "matches"} its own.`,
    },
    sending: (_, from, to) => `${from} asks ${joinList(to)} for their last hashes.`,
    request: ({ type }, self) =>
      type === "alter"
        ? {
            event: phrase`A forger changes entry 2 at ${self}.`,
            command: phrase`Change entry 2 at ${self}`,
          }
        : {
            event: phrase`${self} starts to check its ledger.`,
            command: phrase`Let ${self} compare its last hash`,
          },
  },

  situation,
  play,
  featured: ["one-replica", "plain-log", "majority"],
  scenarios,
});
