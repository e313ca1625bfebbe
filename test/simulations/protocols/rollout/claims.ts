import type { RolloutTypes } from "#simulations/protocols/rollout/state";
import type { Claim } from "../../play/claims";

export const claims: readonly Claim<RolloutTypes>[] = [
  [
    /office does not know the order's “(\w+)”/,
    ({ stateOf }, field) => !stateOf("System").office.some(({ name }) => name === field),
  ],
  [/has taken the number|reads the order's/, ({ rules }) => !rules.reserved],
  [/has lost|drops it/, ({ rules }) => !rules.unknown],
  [/rejects the order/, ({ rules }) => !rules.optional],
  [
    /^(shop|office) (\d): (\w+) = /,
    ({ stateOf }, program, number, name) =>
      stateOf("System")[program as "shop" | "office"].some((field) => field.number === +number && field.name === name),
    { picture: true },
  ],
  [
    /^schema (\d): #\d reserved/,
    ({ stateOf }, number) => stateOf("System").reserved.includes(+number),
    { picture: true },
  ],
];
