import { valueText } from "#simulations/protocols/crdts/protocol";
import type { CrdtTypes } from "#simulations/protocols/crdts/state";
import type { Claim, Facts } from "../../play/claims";

const idOf = (name: string): string => `R${["Ann", "Ben", "Cleo", "Dev"].indexOf(name) + 1}`;
const made = ({ steps }: Facts<CrdtTypes>, type?: string): number =>
  steps.filter(({ request }) => request && (type ?? request.type) === request.type).length;

export const claims: readonly Claim<CrdtTypes>[] = [
  [/Everyone has the same/, (facts) => facts.nodes.every((id) => facts.stateOf(id).known.length === made(facts))],
  [
    /(\w+) has yet to apply (\d+)/,
    (facts, name, count) => made(facts) - facts.stateOf(idOf(name)).known.length === Number(count),
  ],
  [
    /(\w+) is offline/,
    ({ nodes, connected }, name) => nodes.every((id) => id === idOf(name) || !connected(id, idOf(name))),
  ],
  [/balance of −(\d+)/, (facts, debt) => made(facts, "lower") - made(facts, "raise") === Number(debt)],
  [
    /but disagree|has not counted every update/,
    ({ rules, settings }) => settings.type === "ordinary" || Object.values(rules).includes(false),
    { seed: 13 },
  ],
  [
    /^(R\d) value: (milk|empty)\b/,
    ({ stateOf }, id, text) => valueText(stateOf(id)).includes("milk") === (text === "milk"),
    { picture: true },
  ],
  [
    /^callout: (?:Same updates, different|An update was)/,
    ({ rules, settings }) => settings.type === "ordinary" || Object.values(rules).includes(false),
    { picture: true },
  ],
];
