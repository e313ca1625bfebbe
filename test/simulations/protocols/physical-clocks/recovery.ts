// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, Process } from "#simulations/protocols/physical-clocks/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const physicalClocks = recovery<Process, Message>({
  // With almost no drift, clocks agree when their offsets do.
  scenarios: [{ scenario: "together", parameters: { drift: 1, messages: 3 } }, "patience"],
  finished: (world, { messages }) => {
    const offsets = liveStates(world).map(({ ahead }) => ahead);
    const isSynchronised = Math.max(...offsets) - Math.min(...offsets) < 2;
    return (messages === 0 || isSynchronised) && liveStates(world).every(({ calling }) => calling === null);
  },
});
