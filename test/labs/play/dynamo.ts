import type { DynamoTypes } from "../../../src/labs/protocols/dynamo/state";
import { articleA, type Claim, namesIn } from "./claims";

export const claims: readonly Claim<DynamoTypes>[] = [
  articleA,
  [
    /^(.+) have the same cart/,
    ({ stateOf }, list) =>
      new Set(
        namesIn(list).map((id) =>
          stateOf(id)
            .versions.flatMap(({ items }) => items)
            .sort()
            .join(),
        ),
      ).size === 1,
  ],
  [/so (\w) keeps them/, ({ stateOf, rules }, id) => rules.clocks && stateOf(id).versions.length > 1],
  [/(\w) is keeping (\w)'s/, ({ stateOf }, id, owner) => stateOf(id).hints.some((hint) => hint.owner === owner)],
  [
    /^(\w)\b.* It has (\d) of the (\d)/,
    ({ stateOf }, id, has, needs) => stateOf(id).operation?.heard.length === Number(has) && has < needs,
  ],
  [
    /read at (\w) returns the (\w+)/,
    ({ stateOf }, id, item) => stateOf(id).seen.some(({ items }) => items.includes(item)),
  ],
  [/Nobody has written/, ({ operations }) => operations.every(({ kind }) => kind === "read"), { seed: 43 }],
  [/(\w) has crashed/, ({ down }, id) => down.includes(id), { seed: 23 }],
  [
    /^([A-G]): cut off/,
    ({ nodes, connected }, id) => connected(id, id) && nodes.every((other) => other === id || !connected(id, other)),
    { picture: true },
  ],
  [
    /^([A-G]): behind/,
    ({ states, stateOf }, id) =>
      Object.values(states)
        .flatMap(({ versions }) => versions)
        .some(({ clock }) =>
          stateOf(id).versions.every((own) =>
            Object.entries(clock).some(([node, count]) => (own.clock[node] ?? 0) < count),
          ),
        ),
    { picture: true },
  ],
  [
    /^client \w: .*\| waiting/,
    ({ inFlight, timers }) => inFlight.length + timers.filter(({ timer }) => timer === "answers").length > 0,
    { picture: true },
  ],
  [
    /^client (\w): .*\| no answer/,
    ({ operations }, id) => operations.findLast(({ process }) => process.startsWith(id))?.returned === undefined,
    { picture: true, seed: 14 },
  ],
];
