import type { FlpTypes } from "#simulations/protocols/flp/state";
import { type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<FlpTypes>[] = [
  [
    /((?:P\d(?:, | and ))*P\d) decided on (\w+)/,
    ({ stateOf }, list, value) => namesIn(list).every((id) => stateOf(id).decision === (value === "tea" ? 0 : 1)),
  ],
  [
    /Nobody has decided|either value|nobody can decide\./,
    ({ states }) => Object.values(states).every(({ decision }) => decision === null),
  ],
  [/nobody can decide\./, ({ nodes, connected }) => nodes.some((a) => nodes.some((b) => !connected(a, b)))],
  [/Nobody can decide otherwise/, ({ rules }) => rules.equal && rules.two],
  [/In round (\d+)/, ({ states }, number) => Object.values(states).some(({ round }) => round === Number(number))],
];
