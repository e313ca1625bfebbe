// Gray and Lamport, §2.
import type { CommitTypes } from "#simulations/protocols/transaction-commit/state";
import type { Referees } from "../../referees/referee";

export const transactionCommit: Referees<CommitTypes, "participant"> = {
  agreement: ({ everHeld }) =>
    (["committed", "aborted"] as const).every((outcome) => everHeld.some(({ state }) => state.participant === outcome)),
  validity: ({ nodes, steps }) => {
    const firstIn = (state: string, among: readonly string[]): number =>
      steps.find(({ node, after }) => among.includes(node) && after.participant === state)?.index ?? Infinity;
    return nodes.some((node) => firstIn("committed", nodes) < firstIn("prepared", [node]));
  },
  stability: ({ steps }) =>
    steps.some(
      ({ before, after }) =>
        ["committed", "aborted"].includes(before.participant) && after.participant !== before.participant,
    ),
};
