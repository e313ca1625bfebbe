import type { Parliament } from "#simulations/protocols/multi-paxos/state";
import { articleA, type Claim, type Facts } from "../../play/claims";

const reignOf = ({ nodes, stateOf }: Facts<Parliament>, name: string) =>
  stateOf(nodes["ABCDE".indexOf(name)] ?? name).reign;
const presides = (facts: Facts<Parliament>, name: string): boolean => reignOf(facts, name)?.answered === null;

export const claims: readonly Claim<Parliament>[] = [
  articleA,
  [/Γ|Δ/, () => false, { forbids: true }],
  [/(\S) (?:leads,|has been elected|has taken over|still thinks it leads|is collecting)/, presides],
  [
    /No running server is the leader/,
    (facts) => !facts.nodes.some((id) => facts.connected(id, id) && presides(facts, id)),
  ],
  [
    /will refuse anything new from (\S)/,
    (facts, name) =>
      2 * Object.values(facts.states).filter(({ ledger }) => ledger.nextBal > reignOf(facts, name)!.ballot).length >
      facts.nodes.length,
  ],
  [
    /counted (\d+) votes? of the (\d+)/,
    ({ nodes }, has, needs) => Number(has) < Number(needs) && Number(needs) === Math.floor(nodes.length / 2) + 1,
  ],
  [/which is stale/, ({ settings, rules }) => settings.reading === "any" || Object.values(rules).includes(false)],
  [/^\S+: (\w) \| leader/, presides, { picture: true }],
  [/^\S+: (\w) \| candidate/, (facts, name) => Boolean(reignOf(facts, name)?.answered), { picture: true }],
  [
    /^decree (\d+): .*\| agreed/,
    ({ states }, number) =>
      Object.values(states).some(({ ledger }) => ledger.passed.some((one) => one.number === +number)),
    { picture: true },
  ],
  [
    /^(\S) decree (\d+): .*\| voted/,
    ({ stateOf }, id, number) => stateOf(id).ledger.votes.some((one) => one.number === +number),
    { picture: true },
  ],
];
