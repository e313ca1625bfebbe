import type { StoreTypes } from "#simulations/protocols/consistency/state";
import type { Claim } from "../../play/claims";

export const claims: readonly Claim<StoreTypes>[] = [
  [
    /(R\d) has version (\d+)/,
    ({ stateOf }, id, number) => {
      const state = stateOf(id);
      return state.role === "replica" && state.copy.number === +number;
    },
  ],
  [
    /(\w+) is waiting for a reply/,
    ({ stateOf }, id) => {
      const state = stateOf(id);
      return state.role === "person" && state.open !== null;
    },
  ],
  [
    /hold the same version/,
    ({ states }) =>
      new Set(Object.values(states).flatMap((state) => (state.role === "replica" ? [state.copy.value] : []))).size ===
      1,
  ],
  [/holds the read/, ({ rules, settings }) => rules.carryNumber && settings.reads === "session"],
  [
    /^callout: (R\d) holds back its reply \| \w+ knows of version (\d+)/,
    ({ stateOf }, id, number) => {
      const state = stateOf(id);
      return state.role === "replica" && state.copy.number < +number;
    },
    { picture: true },
  ],
];
