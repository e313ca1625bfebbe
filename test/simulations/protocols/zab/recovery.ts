// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, Server } from "#simulations/protocols/zab/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const zab = recovery<Server, Message>({
  scenarios: ["new-epoch", "latecomer", "two-histories"],
  // An established leader exists, and every running server has delivered its whole history.
  finished: (world) => {
    const servers = liveStates(world);
    return servers.some(
      ({ leads, history }) =>
        leads?.phase === 3 &&
        servers.every(({ accepted, delivered }) => accepted === leads.epoch && delivered.length === history.length),
    );
  },
  blocks: [
    {
      reason: "§5: a leader needs a quorum, and the scenario has already crashed a server.",
      when: (_, last) => liveStates(last).length < 2,
    },
  ],
});
