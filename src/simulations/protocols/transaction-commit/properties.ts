// The safety requirements of transaction commit (§2), judged from the states that each participant has been in.
import type { HistoryVariables } from "../lab-kit";
import type { CommitTypes, Server } from "./state";

type State = Server["participant"];

const isFinal = (state: State): boolean => state === "committed" || state === "aborted";
export const hasBeen =
  (state: State) =>
  ({ passed }: Server): boolean =>
    passed.includes(state);
export const hasReverted = ({ passed }: Server): boolean => passed.slice(0, -1).some(isFinal);

export const historyVariables: HistoryVariables<CommitTypes> = {
  passed: (past, { before, after }) => (after.participant === before.participant ? past : [...past, after.participant]),
};
