// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { learnedValue } from "#simulations/protocols/fast-paxos/properties";
import { coordinator, type FastPaxosNode, type Message } from "#simulations/protocols/fast-paxos/state";
import { statesOf } from "../../scenario-run";
import { liveStates, recovery } from "../../recovery/recovery";

export const fastPaxos = recovery<FastPaxosNode, Message>({
  scenarios: [
    { scenario: "two-delays", parameters: { acceptors: 3 } },
    { scenario: "three-delays", parameters: { acceptors: 3 } },
    "collision",
  ],
  finished: (world) => learnedValue(statesOf(world)) !== null,
  steps: 150,
  blocks: [
    {
      reason: "§3.3 requires a nonfaulty leader for progress, and this simulation never replaces Lead.",
      when: (fault) => fault.kind === "crash" && fault.node === coordinator,
    },
    {
      reason: "§3.3: no value can be chosen if the only client crashes before any acceptor has received one.",
      when: (_, last) =>
        liveStates(last).every((state) =>
          state.role === "client" ? state.proposed === null : state.role !== "acceptor" || state.vote === null,
        ),
    },
  ],
});
