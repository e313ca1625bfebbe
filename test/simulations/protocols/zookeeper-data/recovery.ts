// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { DataTypes, State } from "#simulations/protocols/zookeeper-data/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const zookeeperData = recovery<State, DataTypes["message"]>({
  scenarios: ["write"],
  finished: (world) => liveStates(world).every(({ waiting }) => waiting === null),
  blocks: [
    {
      reason: "Writes need a leader (§4.2), and this simulation elects no other.",
      when: (fault) => fault.kind === "crash" && fault.node === "S1",
    },
  ],
});
