// Explains how each missing rule leads to a violation.
import { type Counterexample, type NodeId, nodeList, nodeRef, phrase, type Phrase, type World } from "../lab-kit";
import { balancesPhrase } from "./histories";
import { lostAt } from "./properties";
import { eurosRef, hasSameZxid, type History, type Rules, type ZabTypes } from "./state";

const historyAt = ({ states }: World<ZabTypes>, id: NodeId | undefined): History => states[id ?? ""]?.history ?? [];

export const causes: Readonly<Record<Rules, (run: Counterexample<ZabTypes>) => Phrase>> = {
  epoch: (run) => {
    const { leader, lost } = lostAt(run) ?? {};
    const adopted = historyAt(run, leader);
    const holders = Object.keys(run.states).filter((id) =>
      [run.initial, ...run.steps].some((world) => historyAt(world, id).some((one) => hasSameZxid(one, lost))),
    );
    return leader !== undefined && lost
      ? phrase`A quorum (${nodeList(holders)}) accepted the balance ${eurosRef(lost.balance)} in epoch ${lost.epoch}. But ${nodeRef(leader)} adopted the longest history, with ${balancesPhrase(adopted)}, instead of the most recent.`
      : [];
  },
  whole: (run) => {
    const leader = run.missed.at(-1)?.node;
    return leader === undefined
      ? []
      : phrase`${nodeRef(leader)} filled each slot separately and ended up with ${balancesPhrase(historyAt(run, leader))}. These came from two different leaders, neither of which had seen the other's transactions.`;
  },
  promise: ({ steps, missed }) => {
    const { node: follower, envelope } = missed.at(-1) ?? {};
    const next = steps.findLast((event) => event.node === follower && event.message?.type === "NEWEPOCH")?.envelope;
    return follower !== undefined && envelope && next
      ? phrase`${nodeRef(follower)} reported its history to ${nodeRef(next.from)} and then accepted another proposal from the old leader, ${nodeRef(envelope.from)}. That completed a quorum for a payment that ${nodeRef(next.from)} had never heard of.`
      : [];
  },
  sync: ({ missed: [early] }) => {
    const adopted = early?.previous;
    return adopted && early.node !== undefined
      ? phrase`${nodeRef(early.node)} had adopted ${balancesPhrase(historyAt(adopted, early.node))} but accepted a payment before delivering that history, so it computed the next balance from stale state.`
      : [];
  },
};
