// The safety requirements of transaction commit (§2), judged from the states that each participant has been in.
import {
  type Definition,
  type HistoryVariables,
  type NodeId,
  nodeList,
  nodeRef,
  phrase,
  type Snapshot,
} from "../lab-kit";
import type { CommitTypes, Server } from "./state";

type State = Server["participant"];

const isFinal = (state: State): boolean => state === "committed" || state === "aborted";
const hasBeen =
  (state: State) =>
  ({ passed }: Server): boolean =>
    passed.includes(state);
const hasReverted = ({ passed }: Server): boolean => passed.slice(0, -1).some(isFinal);

const serversThat = ({ states }: Snapshot<CommitTypes>, matches: (server: Server) => boolean): readonly NodeId[] =>
  Object.entries(states).flatMap(([id, server]) => (matches(server) ? [id] : []));

export const historyVariables: HistoryVariables<CommitTypes> = {
  passed: (past, { before, after }) => (after.participant === before.participant ? past : [...past, after.participant]),
};

export const invariants: Definition<CommitTypes>["invariants"] = {
  agreement: {
    title: "No server commits what another aborts",
    holds: (all) => !all.some(hasBeen("committed")) || !all.some(hasBeen("aborted")),
    violated: (_, world) =>
      phrase`${nodeList(serversThat(world, hasBeen("committed")))} committed the transaction, but ${nodeList(serversThat(world, hasBeen("aborted")))} aborted it.`,
  },
  validity: {
    title: "No server commits unless every server has prepared",
    holds: (all) => !all.some(hasBeen("committed")) || all.every(hasBeen("prepared")),
    violated: (_, world) =>
      phrase`${nodeList(serversThat(world, hasBeen("committed")))} committed the transaction, although ${nodeList(serversThat(world, (server) => !hasBeen("prepared")(server)))} had not prepared.`,
  },
  stability: {
    title: "Stability: a server that has committed or aborted stays that way",
    holds: (all) => !all.some(hasReverted),
    violated: (_, world) =>
      phrase`${nodeRef(serversThat(world, hasReverted)[0] ?? "")} went back on the transaction's outcome.`,
  },
};
