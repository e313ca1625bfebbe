import type { CopsTypes } from "#simulations/protocols/cops/state";
import type { Claim } from "../../play/claims";

export const claims: readonly Claim<CopsTypes>[] = [
  [
    /show the same data/,
    ({ stateOf }) => {
      const shown = (side: string) =>
        Object.entries(
          Object.fromEntries([1, 2].flatMap((n) => stateOf(side + n).entries.map(({ key, value }) => [key, value]))),
        )
          .sort()
          .join();
      return shown("W") === shown("E");
    },
  ],
  [/“(.+)” in the west, but “(.+)” in the east/, (_, west, east) => west !== east],
  [/hides the new/, ({ rules }) => rules.depCheck],
  [
    /(\w+) is waiting for (\w+)/,
    ({ stateOf, connected }, client, node) => stateOf(client).operation !== null && !connected(client, node),
  ],
  [/is violated/, ({ rules }) => Object.values(rules).includes(false), { forbids: true }],
  [
    /^([WE]\d) (\w+): .*held back/,
    ({ stateOf }, id, key) => stateOf(id).pending.some(({ entry }) => entry.key === key),
    { picture: true },
  ],
  [
    /^([WE]\d) (\w+): no \w+ yet/,
    ({ stateOf }, id, key) => stateOf(id).entries.every((entry) => entry.key !== key),
    { picture: true },
  ],
];
