// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { type BitcoinTypes, containsBlock, honestNodes, type State, tipOf } from "#simulations/protocols/bitcoin/state";
import { recovery } from "../../recovery/recovery";

export const bitcoin = recovery<State, BitcoinTypes["message"]>({
  scenarios: ["chain", "tie"],
  finished: ({ nodes }) => {
    const tips = honestNodes.flatMap((id) => (nodes[id]?.up ? [tipOf(nodes[id].state.chain)] : []));
    return new Set(tips).size === 1 && Object.values(nodes).some(({ state }) => state.chain.length > 0);
  },
  blocks: [
    {
      reason: "§5: a node notices that it has missed a block only when the next one arrives, and this was the last.",
      when: (fault, { nodes }) => {
        if (fault.kind !== "drop" || fault.packet.message.type !== "Blocks") return false;
        const { from, message } = fault.packet;
        return containsBlock(message.blocks, tipOf(nodes[from]!.state.chain));
      },
    },
  ],
});
