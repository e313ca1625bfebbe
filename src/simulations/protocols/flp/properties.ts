// What the paper assumes of the system, and what it asks of a protocol (§2).
import type { Definition, HistoryVariables } from "../lab-kit";
import { binaryValues, type FlpTypes } from "./state";
import { describeDisagreement } from "./violations";

export const assumptions: Required<Definition<FlpTypes>>["assumptions"] = {
  reliable: { that: "every message is delivered exactly once", section: "§1", excludes: ["drop", "duplicate"] },
  faulty: {
    that: "at most one process crashes",
    section: "§2",
    excludes: ["crash"],
    when: ({ down }) => down.length > 1,
    invariants: [],
  },
};

export const historyVariables: HistoryVariables<FlpTypes> = {
  decisions: (past, { after: { decision } }) =>
    decision === null || past.includes(decision) ? past : [...past, decision],
};

export const invariants: Definition<FlpTypes>["invariants"] = {
  agreement: {
    title: "Partial correctness: no two processes decide differently",
    holds: (all) => !binaryValues.every((value) => all.some(({ decisions }) => decisions.includes(value))),
    // Disagreement is possible only with differing inputs and more than one round.
    exercised: ({ rounds, start }) => rounds > 1 && new Set(start).size > 1,
    violated: describeDisagreement,
  },
  validity: {
    title: "A decision is some process's input",
    holds: (all, { settings }) =>
      all.every(({ decisions }) => decisions.every((value) => settings.start.includes(`${value}`))),
    // With mixed inputs, both values are valid.
    exercised: ({ start }) => new Set(start).size === 1,
    violated: () => "A process decided on a value that none of them had started with.",
  },
};
