import type { PhysicalTypes } from "#simulations/protocols/physical-clocks/state";
import { type Claim, type Facts, namesIn } from "../../play/claims";

function isFarAhead({ steps, stateOf }: Facts<PhysicalTypes>, id: string): boolean {
  const last = steps.at(-1);
  return (last ? last.clocks[id]! - last.at : 0) + stateOf(id).ahead > 10_000;
}

export const claims: readonly Claim<PhysicalTypes>[] = [
  [/^(P.+) (?:is|are) (?:far|furthest) ahead/, (facts, list) => namesIn(list).every((id) => isFarAhead(facts, id))],
  [
    /(P\d)'s call did not get through/,
    ({ inFlight }, id) => !inFlight.some(({ from, message }) => from === id && message.type === "call"),
  ],
  [/Every clock is far ahead/, (facts) => facts.nodes.every((id) => isFarAhead(facts, id))],
  [
    /(P\d) answered .* before/,
    ({ stateOf }, id) => stateOf(id).timeline.violations.some(({ claim }) => claim === "anomaly"),
  ],
  [
    /(P\d) hears from nobody/,
    ({ nodes, connected }, id) => nodes.every((other) => other === id || !connected(id, other)),
  ],
  [/pull the slow ones forward|adopts it/, ({ rules }) => rules.forward],
  [
    /^callout: By the clocks, the answer precedes/,
    ({ steps }) =>
      steps.some(({ message, node, stateOf }) => message?.type === "call" && stateOf(node!).stamp! < message.stamp),
    { picture: true },
  ],
];
