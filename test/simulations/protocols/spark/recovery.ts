// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { SparkTypes, State } from "#simulations/protocols/spark/state";
import { recovery } from "../../recovery/recovery";

export const spark = recovery<State, SparkTypes["message"]>({
  scenarios: ["figure-1", { scenario: "figure-5", parameters: { actions: 1 } }],
  finished: ({ nodes }, { actions }) =>
    nodes["Driver"]?.state.actions === Math.min(2, Number(actions)) && nodes["Driver"].state.job === "idle",
});
