import type { PbftTypes, Replica } from "#simulations/protocols/pbft/state";
import { type Claim, namesIn, type Facts } from "../../play/claims";

const replica = ({ stateOf }: Facts<PbftTypes>, id: string): Replica => stateOf(id) as Replica;
const hasPaid = (facts: Facts<PbftTypes>, id: string, payee: string): boolean =>
  replica(facts, id).executed === (payee === "Ann" ? "x" : "y");

export const claims: readonly Claim<PbftTypes>[] = [
  [
    /((?:R\d(?:, | and ))*R\d) paid (\w+)/,
    (facts, list, payee) => namesIn(list).every((id) => hasPaid(facts, id, payee)),
  ],
  [
    /Every honest replica has paid (\w+)/,
    (facts, payee) => facts.nodes.every((id) => id === "C" || id === facts.settings.liar || hasPaid(facts, id, payee)),
  ],
  [/(R\d) has no proposal/, (facts, id) => replica(facts, id).accepted === null],
  [
    /has enough votes at ([^.]+)/,
    ({ steps }, list) =>
      namesIn(list).every((id) =>
        steps.some(({ node, sent }) => node === id && sent.some(({ message }) => message.type === "Commit")),
      ),
  ],
  [/(R\d)(?: has told two|, the lying)/, ({ settings }, id) => settings.liar === id],
  [/\. (.+) asked for it/, (facts, list) => namesIn(list).every((id) => !replica(facts, id).active)],
  [/needs (\d)/, ({ nodes, rules }, count) => Number(count) === (rules.quorum && nodes.includes("R3") ? 3 : 2)],
  [
    /^(R\d) request: paid (Ann|Bob)/,
    ({ stateOf }, id, payee) => {
      const state = stateOf(id);
      return state.role === "replica" && state.executed === (payee === "Ann" ? "x" : "y");
    },
    { picture: true },
  ],
];
