// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { master, type Message, type ChainNode } from "#simulations/protocols/chain-replication/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const chainReplication = recovery<ChainNode, Message>({
  scenarios: [
    "one-update",
    { scenario: "one-update", parameters: { servers: 5 } },
    "middle-crashes",
    "head-crashes",
    "tail-crashes",
  ],
  // The live servers are linked from head to tail and have the same history.
  finished: (world) => {
    const ids = Object.keys(world.nodes).filter((id) => world.nodes[id]?.up && world.nodes[id].state.member);
    const servers = liveStates(world).filter(({ member }) => member);
    return servers.every(
      ({ previous, next, history }, index) =>
        previous === (ids[index - 1] ?? null) &&
        next === (ids[index + 1] ?? null) &&
        history.join() === servers[0]?.history.join(),
    );
  },
  blocks: [
    {
      reason: "§3.1 assumes that the master never fails. Without it, a server's earlier crash goes unrepaired.",
      when: (fault, { nodes }) =>
        fault.kind === "crash" && fault.node === master && Object.values(nodes).filter(({ up }) => !up).length > 1,
    },
  ],
});
