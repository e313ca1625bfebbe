import { deepEqual } from "#simulator/kernel/canonical";
import { type AntiEntropyTypes, valueName } from "#simulations/protocols/anti-entropy/state";
import type { Claim, Facts } from "../../play/claims";

const holdersOf = ({ nodes, stateOf }: Facts<AntiEntropyTypes>, name: string): readonly string[] =>
  nodes.filter((id) => Object.values(stateOf(id).entries).some(({ value }) => valueName(value) === name));

export const claims: readonly Claim<AntiEntropyTypes>[] = [
  [/“(.+)” has not reached .* on (\d+) of/, (facts, name, count) => holdersOf(facts, name).length === Number(count)],
  [/“(.+)” has disappeared/, (facts, name) => holdersOf(facts, name).length === 0],
  [
    /“(.+)” cannot reach (\w+) for now/,
    (facts, name, id) =>
      facts.settings.topology !== "all" || !holdersOf(facts, name).some((holder) => facts.connected(holder, id)),
  ],
  [
    /have the same values/,
    ({ states, stateOf }) =>
      Object.values(states).every(({ entries }) => deepEqual(entries, stateOf("Canada").entries)),
  ],
  [/A tie-break will decide/, ({ rules }) => rules.alike],
  [
    /“(.+)” cannot reach .* No working link/,
    (facts, name) =>
      [true, false].every((hasIt) =>
        facts.nodes.some((id) => facts.connected(id, id) && holdersOf(facts, name).includes(id) === hasIt),
      ),
  ],
  [
    /^(\w+) (x|[A-Z]\w+): .* \| version (\d+)$/,
    ({ states }, id, key, count) => states[id]?.entries[key]?.count === +count,
    { picture: true },
  ],
];
