// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { type DynamoNode, type Message, subsumesAll } from "#simulations/protocols/dynamo/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const dynamo = recovery<DynamoNode, Message>({
  scenarios: [
    "ring",
    { scenario: "ring", off: ["usual"] },
    { scenario: "ring", parameters: { writeNodes: 3 }, off: ["usual"] },
    { scenario: "ring", parameters: { antiEntropy: true } },
    "read-repair",
  ],
  finished: (world, { antiEntropy }) => {
    const replicas = ["B", "C", "D"].flatMap((id) => (world.nodes[id]?.up ? [world.nodes[id].state.versions] : []));
    return (
      liveStates(world).every(({ operation }) => operation?.done !== false) &&
      // A hint is handed off unless its owner is still down.
      liveStates(world).every(({ hints }) => hints.every(({ owner }) => world.nodes[owner]?.up === false)) &&
      (!antiEntropy || replicas.every((one) => replicas.every((other) => subsumesAll(one, other))))
    );
  },
  steps: 80,
});
