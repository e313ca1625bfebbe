// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { isSnapshotComplete, type Message, type Process } from "#simulations/protocols/snapshots/state";
import { recovery } from "../../recovery/recovery";

export const snapshots = recovery<Process, Message>({
  scenarios: ["one-token", "three-processes", "never-was"],
  // Also counts as finished if no snapshot began, because the initiator was down when it was due to start one.
  finished: ({ nodes }) => {
    const all = Object.values(nodes).map(({ state }) => state);
    return isSnapshotComplete(all) || all.every(({ recorded }) => recorded === null);
  },
  blocks: [
    {
      reason: "§3.3: the snapshot needs a marker from every process.",
      when: ({ kind }) => kind === "crash",
    },
  ],
});
