import type { Synod } from "#simulations/protocols/paxos/state";
import { type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<Synod>[] = [
  [
    /(\S+) is collecting votes for ([^.]+)/,
    ({ stateOf }, id, value) => stateOf(id).slip.status === "polling" && stateOf(id).slip.decree === value,
  ],
  [
    /Every server knows that (\S+)/,
    ({ states }, value) => Object.values(states).every(({ ledger }) => ledger.outcome === value),
  ],
  [
    /but (.+) do(?:es)? not know/,
    ({ stateOf }, list) => namesIn(list).every((id) => stateOf(id).ledger.outcome === null),
  ],
  [
    /have chosen (\S+), .* yet\. (.+) voted for it/,
    ({ stateOf }, value, list) =>
      namesIn(list).every((id) => stateOf(id).chronicle.votes.some(({ decree }) => decree === value)),
  ],
  [/Nothing is chosen/, ({ states }) => Object.values(states).every(({ ledger }) => ledger.outcome === null)],
];
