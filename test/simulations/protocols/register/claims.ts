import { displayValue, type RegisterTypes } from "#simulations/protocols/register/state";
import { type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<RegisterTypes>[] = [
  [
    /(R\d) has (\d) of the (\d) replies/,
    ({ stateOf }, id, heard, needed) => stateOf(id).operation?.heard.length === +heard && heard < needed,
  ],
  [
    /^(A|No) majority has.* is on ([^.]+)\./,
    ({ nodes }, word, list) => 2 * namesIn(list).length > nodes.length === (word === "A"),
  ],
  [
    /newest value is on ([^.]+)\./,
    ({ nodes, stateOf }, list) =>
      namesIn(list).every((id) => nodes.every((other) => stateOf(other).stored.number <= stateOf(id).stored.number)),
  ],
  [/no new read can/, ({ rules }) => rules.majority],
  [/rest were lost/, ({ steps }) => steps.some(({ kind }) => kind === "drop"), { seed: 35 }],
  [
    /^(R\d) value: (.+)/,
    ({ stateOf }, id, text) => text === displayValue(stateOf(id).stored.value ?? "empty"),
    { picture: true },
  ],
  [
    /^(?:earlier|later): .*(?:from|to) (\d) of (\d) replicas/,
    ({ nodes, rules }, quorum, all) => +all === nodes.length && (!rules.majority || 2 * +quorum > +all),
    { picture: true },
  ],
  [/^later outcome: stale/, ({ rules }) => !rules.majority || !rules.writeBack, { picture: true }],
];
