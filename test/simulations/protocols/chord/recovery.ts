// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { Message, ChordNode } from "#simulations/protocols/chord/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const chord = recovery<ChordNode, Message>({
  scenarios: ["lookup", "no-fingers", "join"],
  finished: (world) => liveStates(world).every(({ joining, lookup }) => !joining && lookup?.found !== null),
});
