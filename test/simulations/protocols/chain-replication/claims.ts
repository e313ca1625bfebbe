import type { ChainTypes } from "#simulations/protocols/chain-replication/state";
import { type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<ChainTypes>[] = [
  [
    /^(.+) have the same updates/,
    ({ stateOf, down }, list) =>
      new Set(namesIn(list).map((id) => stateOf(id).history.join())).size === 1 &&
      !namesIn(list).some((id) => down.includes(id)),
  ],
  [
    /gap left by ([^.]+)/,
    ({ steps }, list) => namesIn(list).every((id) => steps.some(({ kind, node }) => kind === "crash" && node === id)),
  ],
  [/The tail, (\w)/, ({ stateOf }, id) => stateOf(id).member && stateOf(id).next === null],
  [/(\w) is both head and tail/, ({ nodes, stateOf }, id) => nodes.filter((one) => stateOf(one).member).join() === id],
  [/was removed/, ({ rules }) => !rules.crashed],
  [/reader misses|has skipped/, ({ rules }) => Object.values(rules).includes(false)],
  [
    /^([A-E]): (?:.* \| )?(head|tail)\b/,
    ({ stateOf }, id, role) => stateOf(id)[role === "head" ? "previous" : "next"] === null,
    { picture: true },
  ],
];
