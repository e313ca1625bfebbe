// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, State } from "#simulations/protocols/shards/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const shards = recovery<State, Message>({
  scenarios: ["sharding", "ring"],
  steps: 60,
  // Running servers hold all twenty keys, and none is being moved.
  finished: (world) => world.packets.length === 0 && liveStates(world).flatMap(({ keys }) => keys).length === 20,
  blocks: [
    {
      reason: "Nothing is replicated, so a node that stays down takes its keys with it.",
      when: (fault) => fault.kind === "crash",
    },
  ],
});
