// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { MapReduceTypes, State } from "#simulations/protocols/mapreduce/state";
import { recovery } from "../../recovery/recovery";

export const mapreduce = recovery<State, MapReduceTypes["message"]>({
  scenarios: [{ scenario: "figure-1", parameters: { M: 3 } }],
  // Reduce tasks that are already running can complete the output without the master.
  finished: ({ nodes }, { R }) =>
    nodes["Master"]!.up ? nodes["Master"]!.state.job === "done" : Object.keys(nodes["GFS"]!.state.output).length === R,
  blocks: [
    {
      reason: "§3.3: the job is aborted if the master fails, and it is up to the client to submit it again.",
      when: (fault) => fault.kind !== "drop" && fault.node === "Master",
    },
  ],
});
