import type { LockRecipeTypes } from "#simulations/protocols/locks-zookeeper/state";
import { articleA, type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<LockRecipeTypes>[] = [
  articleA,
  [/^(\w) holds the lock/, ({ stateOf }, id) => stateOf(id).n === Math.min(...stateOf("ZK").znodes.map(({ n }) => n))],
  [/^(.+) each believe/, ({ stateOf }, list) => namesIn(list).every((id) => stateOf(id).phase === "holding")],
  [/(\w) has not heard/, ({ stateOf }, id) => stateOf("ZK").znodes.every(({ owner }) => owner !== id)],
  [/without checking|both of their sessions/, ({ rules }) => !rules.recheck, { seed: 22 }],
  [/own orphaned znode/, ({ rules }) => !rules.guid, { seed: 79 }],
  [
    /^([ABC]): has the lock/,
    ({ stateOf, down }, id) => stateOf(id).phase === "holding" && !down.includes(id),
    { picture: true },
  ],
  [
    /^lock-(\d+): .*first in line/,
    ({ stateOf }, n) => Math.min(...stateOf("ZK").znodes.map((znode) => znode.n)) === +n,
    { picture: true },
  ],
  [
    /^lock-(\d+): .*deleted/,
    ({ stateOf }, n) => stateOf("ZK").znodes.every((znode) => znode.n !== +n),
    { picture: true },
  ],
];
