// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { client, type GrpcNode, hasEnded, type Message } from "#simulations/protocols/grpc/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const grpc = recovery<GrpcNode, Message>({
  blocks: [
    {
      reason:
        "§ Connection Management detects a dead peer with PING frames, which are omitted, so a half-sent request stays open.",
      when: (fault, _, { kind }) => fault.kind === "crash" && fault.node === client && kind === "both",
    },
  ],
  scenarios: ["unary", "streams", "again", "retry", "hedge", "goaway", "goaway-late"],
  // Every call ends with a status, and the server does not hold on to a stream for ever.
  finished: (world) =>
    liveStates(world).every((state) =>
      state.role === "client" ? state.calls.every(hasEnded) : state.streams.length === 0,
    ),
});
