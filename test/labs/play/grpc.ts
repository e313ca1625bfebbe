import type { Client, GrpcTypes, Server } from "../../../src/labs/protocols/grpc/state";
import type { Claim, Facts } from "./claims";

const lastCall = ({ stateOf }: Facts<GrpcTypes>) => (stateOf("Client") as Client).calls.at(-1)!;
const charges = (facts: Facts<GrpcTypes>) => (facts.stateOf("Server") as Server).paid[lastCall(facts).payment];

export const claims: readonly Claim<GrpcTypes>[] = [
  [/charged once, and the client knows/, (facts) => charges(facts) === 1 && lastCall(facts).told.includes("OK")],
  [/ended in an error/, (facts) => charges(facts) === 1 && !lastCall(facts).told.includes("OK")],
  [/has not been charged|nothing is charged/, (facts) => charges(facts) === 0],
  [/the same ID|makes a retry safe/, ({ rules }) => rules.number],
  [/Without an ID|no ID/, ({ rules }) => !rules.number],
];
