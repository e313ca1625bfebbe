import type { DynamoTypes } from "#simulations/protocols/dynamo/state";
import { articleA, type Claim, namesIn } from "../../play/claims";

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
    /^([A-G]): .*\(cut off\)/,
    ({ nodes, connected }, id) => connected(id, id) && nodes.every((other) => other === id || !connected(id, other)),
    { picture: true },
  ],
  [
    /^([A-G]): .*\((?:behind|missed write|not here yet)\)/,
    ({ states, stateOf, steps }, id) => {
      const last = steps.at(-1);
      const isAnswering = last?.recorded.some(({ type }) => type === "answer") === true;
      const held = [stateOf(id), ...(isAnswering ? [last.before[id]!] : [])];
      const clocks = Object.values(states).flatMap(({ versions }) => versions.map(({ clock }) => clock));
      return held.some(({ versions }) =>
        clocks.some((clock) =>
          versions.every((own) => Object.entries(clock).some(([node, count]) => (own.clock[node] ?? 0) < count)),
        ),
      );
    },
    { picture: true },
  ],
  [
    /^(?:writer|reader): .*: Waiting/,
    ({ inFlight, timers }) => inFlight.length + timers.filter(({ timer }) => timer === "answers").length > 0,
    { picture: true },
  ],
  [
    /^(writer|reader): .*: No answer/,
    ({ operations }, role) =>
      operations.findLast(({ kind }) => (kind === "read") === (role === "reader"))?.returned === undefined,
    { picture: true, seed: 14 },
  ],
];
