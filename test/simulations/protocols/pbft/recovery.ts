// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, PbftNode } from "#simulations/protocols/pbft/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const pbft = recovery<PbftNode, Message>({
  scenarios: [
    { scenario: "silent-replica", parameters: { crashes: 0 } },
    // Each of these has a faulty replica already, so a crash is a second fault.
    "silent-replica",
    "two-stories",
  ],
  // Without a simulated client, f + 1 executions stand for the replies that a client would need.
  finished: (world) => {
    const client = world.nodes["C"];
    if (client?.state.role === "client") return !client.up || client.state.result !== null;
    return (
      Object.values(world.nodes).filter(({ state }) => state.role === "replica" && state.executed !== null).length >= 2
    );
  },
  steps: 120,
  blocks: [
    {
      reason: "§3: PBFT tolerates only one faulty replica in four.",
      when: (_, last) => liveStates(last).filter(({ role }) => role === "replica").length < 3,
    },
  ],
});
