// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, Process } from "#simulations/protocols/flp/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const flp = recovery<Process, Message>({
  scenarios: ["by-chance", "undecided", "timeouts"],
  finished: (world) => liveStates(world).every(({ decision }) => decision !== null),
  blocks: [
    {
      reason: "§2 allows only one faulty process, and the scenario “timeouts” has already crashed one.",
      when: (_, last) => liveStates(last).length < 2,
    },
  ],
});
