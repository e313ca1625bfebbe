// The invariant, and what its violations say.
import { type Definition, sum, type Violation, type ViolationReport } from "../lab-kit";
import { equivalentOrder } from "./properties";
import {
  type Config,
  currentValues,
  database,
  sceneOf,
  type State,
  type TransactionTypes,
  valuesOf,
  workloadOf,
} from "./state";

function describeAnomaly(state: State, run: Config): readonly [title: string, sentence: string] {
  const total = sum(currentValues(state));
  const expected = sum(workloadOf(run).start);
  switch (run.settings.workload) {
    case "rota":
      return ["Write skew", "Both doctors signed off, and nobody is on call."];
    case "report":
      return ["Read skew", `Ann reports £${sum(valuesOf(state.Ann.read))}, but the total was always £${expected}.`];
    case "transfers":
      return [
        "Lost update",
        total === expected
          ? `The accounts still hold £${total}, but one transfer has overwritten the other.`
          : `The accounts now hold £${total}, although moving money should leave £${expected}.`,
      ];
    case "seats":
      return ["Lost update", "Ann and Ben have both booked the window seat."];
    case "interest":
      return ["Lost update", `The balance is £${total}, which neither order gives: one write overwrote the other.`];
  }
}

function violated(_: unknown, view: Violation<TransactionTypes>): ViolationReport {
  const [title, sentence] = describeAnomaly(view.stateOf(database), view);
  const marks = {
    locks: workloadOf(view).names.map((__, row) => `row ${row}`),
    orders: ["result 2"],
    copies: [view.settings.workload === "report" ? "Ann panel" : "store"],
  };
  return { sentence, callout: { title }, on: marks[sceneOf(view)] };
}

export const invariants: Definition<TransactionTypes>["invariants"] = {
  serializable: {
    title: "Serializability: committed transactions read and write as in some serial order",
    holds: (_, run) => equivalentOrder(run.stateOf(database), run) !== undefined,
    violated,
  },
};
