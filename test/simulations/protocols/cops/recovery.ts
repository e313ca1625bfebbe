// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { clients, type CopsTypes, type State } from "#simulations/protocols/cops/state";
import { recovery } from "../../recovery/recovery";

export const cops = recovery<State, CopsTypes["message"]>({
  scenarios: ["photo", "transaction"],
  finished: ({ nodes }) =>
    clients.every((client) => !nodes[client]!.up || nodes[client]!.state.calls > 0) &&
    Object.values(nodes).every(
      ({ up, state }) => (!up || state.operation === null) && state.queue.length + state.pending.length === 0,
    ),
  blocks: [
    {
      reason:
        "§4.1 replicates each key on a chain of nodes. Here one node stands for the chain, so none can take over.",
      when: (fault) => fault.kind === "crash",
    },
  ],
});
