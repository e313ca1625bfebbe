// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { ClocksNode, Message } from "#simulations/protocols/clocks/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const clocks = recovery<ClocksNode, Message>({
  scenarios: ["three-ask", "telephone-by-hand"],
  finished: (world) => liveStates(world).every((state) => state.kind === "telephone" || state.own === null),
  blocks: [
    {
      reason: "§ Ordering the Events Totally: the failure of a single process halts the system.",
      when: (fault) => fault.kind === "crash" && fault.node !== "phone",
    },
  ],
});
