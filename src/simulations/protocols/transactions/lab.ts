// Two transactions over two rows, under four kinds of concurrency control.
import { protocol } from "../lab-kit";
import { narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { currentValues, database, isDone, type TransactionTypes } from "./state";
import { invariants } from "./violations";

export default protocol<TransactionTypes>({
  ...handlers,
  title: "Transaction isolation",
  summary:
    "A database lets transactions overlap, and tries to make it look as if they took turns. Ann and Ben use the same rows, with locks, snapshots, validation or nothing at all.",
  simplifications: [
    "The two transactions are fixed. Each statement is atomic, and so is validation together with its commit.",
    "Writes stay private until commit even without concurrency control, so there are no dirty reads.",
    "An optimistic transaction reads from a snapshot, so one that only reads needs no validation.",
    "Locking is strict: every lock is held until commit. The database never crashes.",
  ],
  nodes: [database],
  // The third colour is too close to the first for the rows that nobody has written.
  tints: ["Ann", "Ben", "unused", "data"],
  settings: {
    workload: {
      title: "Workload",
      initial: "rota",
      options: {
        rota: "On-call rota",
        report: "Report and transfer",
        transfers: "Opposite transfers",
        seats: "Seat booking",
        interest: "Deposit and interest",
      },
    },
    control: {
      title: "Concurrency control",
      initial: "optimistic",
      options: { none: "None", locking: "Two-phase locking", snapshot: "Snapshot isolation", optimistic: "Optimistic" },
    },
  },
  rules,
  assumes: ({ workload, control }) => control !== "none" && !(control === "snapshot" && workload === "rota"),

  assumptions: {},
  invariants,
  reachable: { done: { title: "Both transactions commit", holds: (_, { stateOf }) => isDone(stateOf(database)) } },

  narration,
  inspect: (state) => [
    { label: "rows", value: currentValues(state).join(", ") },
    { label: "Ann", value: state.Ann.status, tint: "Ann" },
    { label: "Ben", value: state.Ben.status, tint: "Ben" },
  ],
  picture,
  situation,
  play,
  featured: ["write-skew", "serializability", "locking", "optimistic", "mvcc"],
  scenarios,
  guide: `
# What counts as correct
Overlapping transactions are *serializable* if they give the same result as running one at a time, in some order.
Without concurrency control, [one write can overwrite another](serializability#lost-update).
# Wait, or try again
*Two-phase locking* makes a transaction wait for rows that another is using, which can end in
[a deadlock](locking#deadlock). *Optimistic* control never waits, but [aborts at commit](optimistic#conflict) if
something that it read has changed.
# Keep old versions
With several versions of each row, a reader can [keep to one snapshot](mvcc#old-version) while others write.
*Snapshot isolation* checks only for two writes to the same row, so it allows [write skew](write-skew#skew).
`,
});
