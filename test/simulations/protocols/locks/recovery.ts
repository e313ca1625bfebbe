// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { ChubbyTypes, State } from "#simulations/protocols/locks/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const locks = recovery<State, ChubbyTypes["message"]>({
  scenarios: ["keep-alive"],
  steps: 60,
  finished: (world) =>
    liveStates(world).every(
      ({ phase, holder }) => holder === null && !["asking", "holding", "jeopardy"].includes(phase),
    ),
  blocks: [
    {
      reason:
        "§2.2: a cell needs a majority of its replicas. Here it is a single node, so a crash without a restart is the loss of the whole cell.",
      when: (fault) => fault.kind === "crash" && fault.node === "Master",
    },
  ],
});
