// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, State } from "#simulations/protocols/primary-backup/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const primaryBackup = recovery<State, Message>({
  scenarios: ["failover", "lease", "output-rule"],
  steps: 80,
  // A running server has answered all of its writes, and either has a running backup or knows that it has none.
  finished: (world) => {
    const live = liveStates(world);
    const hasBackup = live.some(({ role }) => role === "backup");
    return live.some(
      ({ role, list, saved }) =>
        saved.length === list.length && (role === "alone" || (role === "primary" && hasBackup)),
    );
  },
  blocks: [
    {
      reason: "The scenario has already crashed A, and a pair of servers survives only one failure.",
      when: (fault, { nodes }) => fault.kind !== "drop" && fault.node === "B" && nodes["A"]?.up === false,
    },
  ],
});
