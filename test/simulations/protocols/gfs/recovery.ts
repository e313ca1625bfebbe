// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { GfsTypes, State } from "#simulations/protocols/gfs/state";
import { recovery } from "../../recovery/recovery";

export const gfs = recovery<State, GfsTypes["message"]>({
  scenarios: [{ scenario: "figure-2", parameters: { nodes: 7 } }, "concurrent"],
  finished: ({ nodes }) =>
    (!nodes["Ann"]!.up || nodes["Ann"]!.state.offset !== null) &&
    (!nodes["Bob"]!.up || nodes["Bob"]!.state.attempt === 0 || nodes["Bob"]!.state.offset !== null),
  blocks: [
    {
      reason: "§5.1.3: no lease can be found or granted until the master has been restarted.",
      when: (fault) => fault.kind === "crash" && fault.node === "Master",
    },
  ],
});
