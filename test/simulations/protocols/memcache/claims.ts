import { type MemcacheTypes, valueName } from "#simulations/protocols/memcache/state";
import type { Claim } from "../../play/claims";

export const claims: readonly Claim<MemcacheTypes>[] = [
  [
    /up to date with “(.+?)”/,
    ({ stateOf }, name) => ["Cache", "DB"].every((id) => valueName(stateOf(id).value!) === name),
  ],
  [
    /still says “(.+?)”, but the database says “(.+?)”/,
    ({ stateOf }, old, now) => old !== now && valueName(stateOf("DB").value!) === now,
  ],
  [/cache is empty/, ({ stateOf }) => stateOf("Cache").value === null],
  [/refuse/, ({ rules }) => rules.leases],
  [/is violated/, ({ rules }) => Object.values(rules).includes(false), { seed: 30 }],
  [/^(\w+) value: .*out of date/, ({ stateOf }, id) => stateOf(id).value !== stateOf("DB").value, { picture: true }],
  [/^(\w+) value: “.*\| deleted/, ({ stateOf }, id) => stateOf(id).value === null, { picture: true }],
  [
    /^(\w+) value: “([^”]+)”(?! \| deleted)/,
    ({ stateOf }, id, name) => valueName(stateOf(id).value!) === name,
    { picture: true },
  ],
  [/^(Ann|Bob): waits/, ({ stateOf }, id) => stateOf(id).phase === "wait", { picture: true }],
];
