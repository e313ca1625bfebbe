// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, Priest } from "#simulations/protocols/multi-paxos/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const multiPaxos = recovery<Priest, Message>({
  scenarios: [
    { scenario: "standing-president", parameters: { priests: 3 } },
    { scenario: "lease", parameters: { priests: 3, riding: true } },
  ],
  // After the first ballot: there is a president, the ledgers agree, and no vote is unresolved.
  finished: (world) => {
    const priests = liveStates(world);
    if (Object.values(world.nodes).every(({ state }) => state.ledger.lastTried === 0)) return true;
    return (
      priests.some(({ reign }) => reign?.answered === null) &&
      priests.every(({ ledger, done }) => ledger.votes.length === 0 && done.length === priests[0]?.done.length)
    );
  },
});
