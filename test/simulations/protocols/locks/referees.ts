// Chubby, §2.4 and §2.8.
import type { ChubbyTypes } from "#simulations/protocols/locks/state";
import type { Referees } from "../../referees/referee";
import { same } from "../../referees/relations";

export const locks: Referees<ChubbyTypes, "phase" | "until" | "generation"> = {
  // A crash makes a client forget its lease, but does not end it.
  exclusive: ({ nodes, moments }) =>
    moments.some(({ clock }, index) => {
      const lastAlive = (node: string) =>
        moments.findLast(({ up }, at) => at <= index && up.includes(node))!.states[node]!;
      return (
        nodes.filter((node) => lastAlive(node).phase === "holding" && clock(node) < lastAlive(node).until).length > 1
      );
    }),
  // The file server sends no reply. It has applied a write if its state changed, or if it had no grounds to refuse.
  ordered: ({ steps }) => {
    const applied = steps.flatMap(({ received, before, after }) =>
      received?.type === "Write" && (received.sequencer >= before.generation || !same(before, after))
        ? [received.sequencer]
        : [],
    );
    return applied.some((sequencer, at) => at > 0 && sequencer < applied[at - 1]!);
  },
};
