// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, State } from "#simulations/protocols/training-step/state";
import { recovery } from "../../recovery/recovery";

export const trainingStep = recovery<State, Message>({
  scenarios: ["data", "layers", "kv-cache"],
  steps: 80,
  finished: ({ nodes }, { mode }) => {
    const states = Object.values(nodes).map(({ state }) => state);
    if (mode === "cache") return states.slice(0, 2).every(({ work }) => work.length === 4);
    return states.every(({ completed }) => completed === 1);
  },
  blocks: [
    {
      reason: "No GPU can do another's share, so the step waits for one that stays down.",
      when: (fault) => fault.kind === "crash",
    },
  ],
});
