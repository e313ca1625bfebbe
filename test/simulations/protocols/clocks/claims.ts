import type { ClocksTypes, ObservedProcess } from "#simulations/protocols/clocks/state";
import type { Claim, Facts } from "../../play/claims";

const processAt = ({ stateOf }: Facts<ClocksTypes>, id: string) => stateOf(id) as ObservedProcess;

export const claims: readonly Claim<ClocksTypes>[] = [
  [/(P\d+) holds the resource/, (facts, id) => processAt(facts, id).granted],
  [/The resource is free/, (facts) => !facts.nodes.some((id) => processAt(facts, id).granted)],
  [/(P\d+) cannot take it yet\. Another request/, (facts, id) => processAt(facts, id).queue.length > 1],
  [
    /(P\d+)(?: received at|'s event|'s latest event has timestamp) (\d+)/,
    (facts, id, clock) => processAt(facts, id).clock === Number(clock),
  ],
  [
    /(P\d+)'s event \d+ and P(\d+)'s .* concurrent/,
    (facts, id, other) =>
      processAt(facts, id).vector[Number(other)]! < processAt(facts, `P${other}`).vector[Number(other)]!,
  ],
  [
    /^callout: .* \| (P\d+) receives (\d+), so it jumps from \d+ to (\d+)/,
    (facts, id, sent, clock) => processAt(facts, id).clock === +clock && +clock > +sent,
    { picture: true },
  ],
];
