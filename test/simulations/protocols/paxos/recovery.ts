// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, Priest } from "#simulations/protocols/paxos/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const paxos = recovery<Priest, Message>({
  scenarios: ["one-president", "b3-bites"],
  // Finished once every live priest knows the outcome, or if no ballot was ever started, which happens when the
  // president is down at the time that the scenario asks it to propose.
  finished: (world) =>
    liveStates(world).every(({ ledger }) => ledger.outcome !== null) ||
    Object.values(world.nodes).every(({ state }) => state.ledger.lastTried === 0),
});
