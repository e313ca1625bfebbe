// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, State } from "#simulations/protocols/bayou/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const bayou = recovery<State, Message>({
  scenarios: ["rollback"],
  finished: (world) =>
    liveStates(world).every(
      ({ log, calendar }, _, [first]) => calendar.length === log.length && log.length === first?.log.length,
    ),
  steps: 40,
  blocks: [
    {
      reason: "Writes spread only in anti-entropy sessions (§3), and these laptops do not meet a second time.",
      when: ({ kind }) => kind === "drop",
    },
  ],
});
