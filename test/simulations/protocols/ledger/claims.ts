import type { Ledger } from "#simulations/protocols/ledger/state";
import { type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<Ledger>[] = [
  [
    /forged at ([^.]+)\./,
    ({ nodes, stateOf }, list) =>
      nodes.every((id) => stateOf(id).entries[1]!.endsWith("300") === namesIn(list).includes(id)),
  ],
  [
    /(R\d) finds .* the one at ([^.]+)\./,
    ({ stateOf }, id, list) => namesIn(list).every((other) => stateOf(other).entries[1] !== stateOf(id).entries[1]),
  ],
  [
    /same entries|same lie/,
    ({ states }) => new Set(Object.values(states).map(({ entries }) => entries.join())).size === 1,
  ],
  [/Without the chain/, ({ rules }) => !rules.chain],
  [/^(R\d) entry 2: (.+)/, ({ stateOf }, id, text) => stateOf(id).entries[1] === text, { picture: true }],
  [
    /^callout: The last hashes match/,
    ({ states }) => new Set(Object.values(states).map(({ entries }) => entries.join())).size === 1,
    { picture: true },
  ],
];
