// The workloads that anti-entropy must finish despite one injected fault. `recovery.ts` describes the fields.
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Message, Replica } from "#simulations/protocols/anti-entropy/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const antiEntropy = recovery<Replica, Message>({
  scenarios: [
    { scenario: "who-wins", parameters: { pause: 1000 } },
    { scenario: "two-meet", parameters: { pause: 1000, strategy: "annealing" } },
  ],
  // The replicas that are up have converged.
  finished: (world) => new Set(liveStates(world).map(({ entries }) => canonicalJson(entries))).size === 1,
});
