// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, StoreNode } from "#simulations/protocols/consistency/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const consistency = recovery<StoreNode, Message>({
  scenarios: [
    { scenario: "by-decree", parameters: { pace: 60 } },
    { scenario: "seat-sold-once", parameters: { reads: "leader" } },
  ],
  // Every client has its reply, and the running replicas have converged.
  finished: (world) => {
    const places = liveStates(world);
    const versions = places.flatMap((place) => (place.role === "replica" ? [place.copy.number] : []));
    return new Set(versions).size === 1 && places.every((place) => place.role === "replica" || place.open === null);
  },
  steps: 120,
  blocks: [
    {
      reason: "§2.4 requires a president for progress, and this simulation never replaces its leader.",
      when: (fault) => fault.kind === "crash" && fault.node === "R1",
    },
  ],
});
