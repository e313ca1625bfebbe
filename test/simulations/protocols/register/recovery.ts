// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, Replica } from "#simulations/protocols/register/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const register = recovery<Replica, Message>({
  scenarios: ["write-then-read", { scenario: "write-then-read", parameters: { nodes: 4 } }],
  finished: (world) => liveStates(world).every(({ operation }) => operation === null),
});
