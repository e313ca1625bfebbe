import type { FastPaxos } from "#simulations/protocols/fast-paxos/state";
import type { Claim, Facts } from "../../play/claims";

const votesFor = ({ states }: Facts<FastPaxos>, name: string, round: string): number =>
  Object.values(states).filter(
    (state) =>
      state.role === "acceptor" &&
      state.cast.some((vote) => vote.round === Number(round) && vote.value === (name === "Tea" ? "α" : "β")),
  ).length;

export const claims: readonly Claim<FastPaxos>[] = [
  [
    /(\w+) was chosen in round (\d+).* took (\d+) of/,
    (facts, name, round, needed) => votesFor(facts, name, round) >= Number(needed),
  ],
  [
    /Neither value can get (\d+) votes in round (\d+)/,
    (facts, needed, round) =>
      ["Tea", "Coffee"].every(
        (name) => votesFor(facts, name, round) > 0 && votesFor(facts, name, round) < Number(needed),
      ),
  ],
  [
    /It can reach (\d+) voter/,
    ({ nodes, connected }, count) =>
      nodes.filter((id) => id.length === 1 && connected("Lead", id)).length === Number(count),
  ],
  [
    /Tea has (\d+) votes?, and coffee has (\w+)/,
    (facts, tea, coffee) => votesFor(facts, "Tea", "1") === +tea && votesFor(facts, "Coffee", "1") === (+coffee || 0),
  ],
  [/The fast round is open/, ({ settings }) => settings.first === "fast"],
];
