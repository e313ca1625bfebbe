// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { haveSameUpdates } from "#simulations/protocols/crdts/state";
import type { Message, Replica } from "#simulations/protocols/crdts/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const crdts = recovery<Replica, Message>({
  scenarios: ["observed-remove", "last-euro", "book-returns"],
  finished: (world) => liveStates(world).every((replica, _, [first = replica]) => haveSameUpdates(replica, first)),
  steps: 60,
});
