// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { LockRecipeTypes, State } from "#simulations/protocols/locks-zookeeper/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const zookeeperLock = recovery<State, LockRecipeTypes["message"]>({
  scenarios: [{ scenario: "queue", parameters: { nodes: 3 } }],
  steps: 60,
  finished: (world) =>
    liveStates(world).every(
      ({ phase, znodes }) => znodes.length === 0 && ["service", "done", "expired"].includes(phase),
    ),
  blocks: [
    {
      reason:
        "§2.3: the service needs a majority of its servers. Here it is a single node, so a crash without a restart is the loss of the whole service.",
      when: (fault) => fault.kind === "crash" && fault.node === "ZK",
    },
  ],
});
