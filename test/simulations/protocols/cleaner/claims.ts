import type { CleanerTypes } from "#simulations/protocols/cleaner/state";
import type { Claim } from "../../play/claims";

export const claims: readonly Claim<CleanerTypes>[] = [
  [
    /(?:remove|get) version (\d+) of the (\w+)/,
    ({ stateOf }, number, file) => {
      const history = stateOf("System")[file as "report"];
      return +number < history.length && !history[+number - 1]!.freed;
    },
  ],
  [
    /no older version/,
    ({ stateOf }) =>
      [...stateOf("System").report, ...stateOf("System").budget].filter(({ freed }) => !freed).length === 2,
  ],
  [/as a landmark/, ({ settings }) => settings.policy === "landmarks"],
  [
    /^callout: (Report|Budget) v(\d+) is gone/,
    ({ stateOf }, file, number) => stateOf("System")[file.toLowerCase() as "report"][+number - 1]!.freed === true,
    { picture: true },
  ],
];
