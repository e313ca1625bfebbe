// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, Replica } from "#simulations/protocols/ledger/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const ledger = recovery<Replica, Message>({
  scenarios: ["one-replica", "majority"],
  finished: (world) => liveStates(world).every(({ heard }, _, all) => heard === null || heard.length >= all.length - 1),
});
