import type { ChordTypes } from "#simulations/protocols/chord/state";
import { type Claim, type Facts, namesIn } from "../../play/claims";

const members = ({ nodes, stateOf }: Facts<ChordTypes>): readonly string[] => nodes.filter((id) => stateOf(id).joined);
const ownerOf = (facts: Facts<ChordTypes>, key: string): string | undefined =>
  members(facts).find((id) => Number(id.slice(1)) >= Number(key)) ?? members(facts)[0];

export const claims: readonly Claim<ChordTypes>[] = [
  [/key (\d+)(?: at|(?:, but it)? belongs to) (N\d+)/, (facts, key, id) => ownerOf(facts, key) === id],
  [
    /(N\d+) (?:was told that|has found key \d+ at) (N\d+)/,
    ({ stateOf }, id, found) => stateOf(id).lookup?.found === found,
  ],
  [/(N\d+) still points to (N\d+)/, ({ stateOf }, id, to) => stateOf(id).successors[0] === to],
  [
    /knows its successor/,
    (facts) => members(facts).every((id, at, all) => facts.stateOf(id).successors[0] === all[(at + 1) % all.length]),
  ],
  [
    /(N\d+(?:(?:, | and )N\d+)*) ha(?:s|ve) restarted/,
    ({ steps }, list) => namesIn(list).every((id) => steps.some(({ kind, node }) => kind === "restart" && node === id)),
  ],
  [/(N\d+) is (?:dead|not on the ring)/, ({ stateOf }, id) => !stateOf(id).joined],
  [
    /^callout: (N\d+) has lost/,
    ({ stateOf }, id) => stateOf(id).successors.every((next) => !stateOf(next).joined),
    { picture: true },
  ],
];
