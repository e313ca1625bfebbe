import type { LockRecipeTypes } from "../../../src/labs/protocols/locks-zookeeper/recipe";
import { type Claim, namesIn } from "./claims";

export const claims: readonly Claim<LockRecipeTypes>[] = [
  [/^(\w) holds the lock/, ({ stateOf }, id) => stateOf(id).n === Math.min(...stateOf("ZK").znodes.map(({ n }) => n))],
  [/^(.+) each believe/, ({ stateOf }, list) => namesIn(list).every((id) => stateOf(id).phase === "holding")],
  [/(\w) has not heard/, ({ stateOf }, id) => stateOf("ZK").znodes.every(({ owner }) => owner !== id)],
  [/without checking|both of their sessions/, ({ rules }) => !rules.recheck, { seed: 10 }],
  [/own orphaned znode/, ({ rules }) => !rules.guid, { seed: 79 }],
];
