import type { Lab } from "#simulator/lab-kit/lab";
import { transactionCommit as typed } from "#simulations/index";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = typed as Lab;

/** Counts the messages of a committed transaction with five servers. */
const messages = (parameters: Readonly<Record<string, string | number>>): number =>
  scenarioRun(lab, scenarioOf(lab, "normal"), { parameters: { servers: 5, ...parameters } }).events.reduce(
    (sum, { sent }) => sum + sent.length,
    0,
  );

const source = "Gray and Lamport, §5, Figure 4";
const differs = "Ours is the same.";

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const transactionCommit: readonly Figure[] = [
  {
    what: "Messages of two-phase commit, 5 participants on shared servers",
    source,
    published: 12,
    ours: () => messages({ protocol: "two-phase" }),
    within: { amount: 0 },
    differs,
  },
  {
    what: "Messages of Paxos Commit tolerating one crash",
    source,
    published: 17,
    ours: () => messages({ protocol: "paxos", faults: 1 }),
    within: { amount: 0 },
    differs,
  },
  {
    what: "Messages of Paxos Commit tolerating no crash",
    source,
    published: 12,
    ours: () => messages({ protocol: "paxos", faults: 0 }),
    within: { amount: 0 },
    differs,
  },
];
