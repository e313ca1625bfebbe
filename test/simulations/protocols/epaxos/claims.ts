import type { EPaxos } from "#simulations/protocols/epaxos/state";
import type { Claim, Facts } from "../../play/claims";

const isCommitted = ({ stateOf }: Facts<EPaxos>, id: string, leader: string, nth = "1"): boolean =>
  stateOf(id).log.some(({ name, status }) => name === leader + nth && status === "committed");

export const claims: readonly Claim<EPaxos>[] = [
  [
    /(\w) (?:must first learn|has not learnt) the outcome of (\w)'s write(?: #(\d+))?/,
    (facts, id, leader, nth) => !isCommitted(facts, id, leader, nth),
  ],
  [/(\w) has recovered (\w)'s write(?: #(\d+))?/, isCommitted],
  [
    /(\w)'s write(?: #(\d+))? is committed, but (\w) cannot/,
    (facts, leader, nth, id) => facts.rules.order && isCommitted(facts, id, leader, nth),
  ],
  [
    /(\w)'s write(?: #(\d+))? was committed in (one|two) round/,
    ({ steps }, leader, nth = "1", trips = "") =>
      steps.some(
        ({ message }) => message?.type === "AcceptOK" && message.ballot === 0 && message.name === leader + nth,
      ) ===
      (trips === "two"),
  ],
];
