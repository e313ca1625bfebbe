// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, Server } from "#simulations/protocols/transaction-commit/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const transactionCommit = recovery<Server, Message>({
  scenarios: ["normal", "one-refuses"].flatMap((scenario) =>
    [{}, { protocol: "paxos" }, { protocol: "paxos", servers: 5, faults: 2 }].map((parameters) => ({
      scenario,
      parameters,
    })),
  ),
  // A participant that has not prepared holds nobody up: it is free to abort on its own.
  finished: (world) => {
    const states = liveStates(world).map(({ participant }) => participant);
    const isCommitted = states.includes("committed");
    return states.every(
      (state) =>
        state === (isCommitted ? "committed" : "aborted") ||
        (state === "working" && !isCommitted && world.nodes["A"]?.up === false),
    );
  },
  steps: 80,
  blocks: [
    {
      reason: "§3.3: two-phase commit blocks while the coordinator is down.",
      when: (fault, _, { protocol }) => protocol === "two-phase" && fault.kind === "crash" && fault.node === "A",
    },
  ],
});
