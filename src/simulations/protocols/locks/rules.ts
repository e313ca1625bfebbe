// The rules that the user can switch off.
import type { Rule, Trace } from "../lab-kit";
import type { ChubbyTypes } from "./state";

/** The two clients, in the order in which they were granted the lock. */
const inLockOrder = ({ stateOf }: Trace<ChubbyTypes>) =>
  stateOf("A").generation < stateOf("B").generation ? ["A", "B"] : ["B", "A"];

export const rules: Readonly<Record<ChubbyTypes["rule"], Rule<ChubbyTypes>>> = {
  conservative: {
    title: "The client's lease is conservative",
    statement: "A client allows for the time that the reply was in flight.",
    withoutIt: "it counts from the reply's arrival.",
    section: "§2.8",
    inPaper: { phrase: "KeepAlive reply spent in flight", clause: "the time its", before: "the rate at" },
    protects: "exclusive",
    settings: { crashes: 0 },
    cause: (run) => {
      const [first, second] = inLockOrder(run);
      return `The master's reply was slow, and ${first} counted its lease from the moment it arrived. The master's own lease ran out sooner, so it granted the lock to ${second} while ${first} still relied on it.`;
    },
  },
  extend: {
    title: "A new master honours old leases",
    statement: "A new master extends each lease to the most that its predecessor may have granted.",
    withoutIt: "it treats them as over.",
    section: "§2.9",
    inPaper: { phrase: "leases are extended to the maximum" },
    protects: "exclusive",
    settings: { writes: false },
    cause: (run) => {
      const [first, second] = inLockOrder(run);
      return `The old master granted ${first} a lease, which it kept only in memory. The new master did not wait for that lease to run out before granting the lock to ${second}.`;
    },
  },
  sequencer: {
    title: "The file server checks the sequencer",
    statement: "The file server rejects a sequencer older than the latest that it has seen.",
    withoutIt: "it accepts every write.",
    section: "§2.4",
    inPaper: { phrase: "recipient server is expected to test" },
    protects: "ordered",
    settings: { crashes: 0 },
    cause: (run) => {
      const [first, second] = inLockOrder(run);
      return `${first} sent its write while it held the lock, but the write was still in flight when ${second} acquired the lock and wrote. Chubby's locks are advisory, so only the file server could have stopped it.`;
    },
  },
};
