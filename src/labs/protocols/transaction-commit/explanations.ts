// Explains how each missing rule leads to a violation.
import {
  type Counterexample,
  type NodeId,
  nodeList,
  nodeRef,
  phrase,
  type Phrase,
  receives,
  type World,
} from "../lab-kit";
import type { CommitTypes, Rules, Server } from "./state";

type CommitWorld = World<CommitTypes>;

const serversIn = ({ states }: CommitWorld, participant: Server["participant"]): readonly NodeId[] =>
  Object.entries(states).flatMap(([id, state]) => (state.participant === participant ? [id] : []));

export const causes: Readonly<Record<Rules, (run: Counterexample<CommitTypes>) => Phrase>> = {
  all: (run) => {
    const coordinator = run.missed.at(-1)?.node;
    return coordinator === undefined
      ? []
      : phrase`${nodeRef(coordinator)} decided to commit without a vote from ${nodeList(serversIn(run, "aborted"))}. Until a participant has prepared, it is free to abort.`;
  },
  wait: ({ missed }) => {
    const participant = missed.at(-1)?.node;
    return participant === undefined
      ? []
      : phrase`${nodeRef(participant)} voted to commit, then timed out and aborted. The coordinator knew nothing of the abort and still counted the vote.`;
  },
  disk: (run) => {
    const { node, index = 0 } = run.steps.findLast(({ kind }) => kind === "restart") ?? {};
    const decided = run.steps
      .slice(0, index)
      .map(({ states }) => states[node ?? ""])
      .findLast((state) => state?.decision);
    return node === undefined || !decided
      ? []
      : phrase`${nodeRef(node)} had decided to ${decided.decision ?? ""}, but lost that decision in a crash. After restarting, it decided to abort.`;
  },
  keep: (run) => {
    const leader = run.missed.findLast(receives("Report"))?.node;
    return leader === undefined
      ? []
      : phrase`${nodeList(serversIn(run, "committed"))} had committed because Prepared was chosen for every participant. The acceptors reported those votes to the new leader, ${nodeRef(leader)}, which proposed Aborted anyway.`;
  },
};
