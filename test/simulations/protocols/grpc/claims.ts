import type { Client, GrpcTypes, Server } from "#simulations/protocols/grpc/state";
import type { Claim, Facts } from "../../play/claims";

const lastCall = ({ stateOf }: Facts<GrpcTypes>) => (stateOf("Client") as Client).calls.at(-1)!;
const charges = (facts: Facts<GrpcTypes>) => (facts.stateOf("Server") as Server).paid[lastCall(facts).payment];

export const claims: readonly Claim<GrpcTypes>[] = [
  [/charged once, and the client knows/, (facts) => charges(facts) === 1 && lastCall(facts).told.includes("OK")],
  [/ended in an error/, (facts) => charges(facts) === 1 && !lastCall(facts).told.includes("OK")],
  [/has not been charged|nothing is charged/, (facts) => charges(facts) === 0],
  [/the same ID|makes a retry safe/, ({ rules }) => rules.number],
  [/Without an ID|no ID/, ({ rules }) => !rules.number],
  [
    /^answer (\d+) text: (charges|finds the ID: no charge)/,
    ({ steps }, index, label) => {
      const { before, states } = steps[+index]!;
      const hasCharged = (before["Server"] as Server).paid.join() !== (states["Server"] as Server).paid.join();
      return hasCharged === (label === "charges");
    },
    { picture: true },
  ],
  [
    /^told (\d+) text: (\w+)/,
    ({ steps }, index, status) => (steps[+index]!.stateOf("Client") as Client).calls.at(-1)!.told.at(-1) === status,
    { picture: true },
  ],
];
