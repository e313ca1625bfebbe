// Zave's invariants for Chord, which follow each member's first live successor.
import type { ChordTypes } from "#simulations/protocols/chord/state";
import type { Referees, RunOf } from "../../referees/referee";

type Fields = "joined" | "successors" | "lookup";
type Moment = RunOf<ChordTypes, Fields>["moments"][number];

const idOf = (node: string): number => Number(node.slice(1));
const clockwise = (from: number, to: number): number => (to - from + 64) % 64;

function bestSuccessors({ states, up }: Moment): ReadonlyMap<string, string | undefined> {
  const members = up.filter((node) => states[node]!.joined);
  return new Map(members.map((node) => [node, states[node]!.successors.find((one) => members.includes(one))]));
}

/** Returns each cycle of best successors once, beginning at its lowest identifier. */
function ringsAt(moment: Moment): readonly (readonly number[])[] {
  const next = bestSuccessors(moment);
  return [...next.keys()].flatMap((start) => {
    const ids = [idOf(start)];
    const lowest = idOf(start);
    let node = next.get(start);
    for (; node && idOf(node) > lowest && !ids.includes(idOf(node)); node = next.get(node)) ids.push(idOf(node));
    return node === start ? [ids] : [];
  });
}

export const chord: Referees<ChordTypes, Fields> = {
  one: ({ moments }) => moments.some((moment) => bestSuccessors(moment).size > 0 && ringsAt(moment).length !== 1),
  ordered: ({ moments }) =>
    moments.flatMap(ringsAt).some((ring) => ring.some((id, at) => at > 0 && id < ring[at - 1]!)),
  successor: ({ moments }) => moments.some((moment) => [...bestSuccessors(moment).values()].includes(undefined)),
  answer: ({ nodes, steps, moments }) =>
    steps.some(({ index, node: asker, received, sent, before, after }) => {
      const hasJoined = received && after.joined && !before.joined;
      const lookup = hasJoined ? { key: idOf(asker), found: after.successors[0] } : after.lookup;
      const given = sent.flatMap(({ message }) =>
        message.type === "Successor" ? { key: message.id, found: message.successors[0] } : [],
      );
      return [...given, ...(lookup && lookup !== before.lookup ? [lookup] : [])].some(({ key, found }) => {
        const skipped = nodes.filter((node) => found && clockwise(key, idOf(node)) < clockwise(key, idOf(found)));
        return skipped.some((node) => moments.slice(0, index + 2).every(({ states }) => states[node]!.joined));
      });
    }),
};
