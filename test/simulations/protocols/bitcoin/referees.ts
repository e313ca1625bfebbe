// Nakamoto, §5 and §11.
import type { BitcoinTypes, Block } from "#simulations/protocols/bitcoin/state";
import type { Referees } from "../../referees/referee";

const spends = (chain: readonly Block[]): number => chain.filter(({ pays }) => pays !== null).length;

/** Returns the height of the longest valid chain that extends `chain` with some of these blocks. */
function longestValid(blocks: readonly Block[], chain: readonly Block[] = []): number {
  const children = blocks.filter(({ parent, hasWork }) => hasWork && parent === (chain.at(-1)?.id ?? "genesis"));
  const longer = children.map((block) => [...chain, block]).filter((one) => spends(one) <= 1);
  return Math.max(chain.length, ...longer.map((one) => longestValid(blocks, one)));
}

export const bitcoin: Referees<BitcoinTypes, "chain" | "shipped"> = {
  paid: ({ moments }) =>
    moments.some(({ states }) => {
      const lacksPayment = (node: string): boolean => !states[node]!.chain.some(({ pays }) => pays === "Shop");
      return states["Shop"]!.shipped && (lacksPayment("Shop") || ["A", "B"].every(lacksPayment));
    }),
  once: ({ everHeld }) => everHeld.some(({ node, state }) => node !== "Attacker" && spends(state.chain) > 1),
  caughtUp: ({ nodes, steps }) =>
    nodes.some((node) => {
      const known = new Map<string, Block>();
      return steps.some((step) => {
        if (step.node !== node || node === "Attacker") return false;
        for (const message of [step.received, ...step.sent.map((one) => one.message)])
          if (message?.type === "Blocks") for (const block of message.blocks) known.set(block.id, block);
        return step.after.chain.length < longestValid([...known.values()]);
      });
    }),
};
