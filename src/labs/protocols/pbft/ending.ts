// What the client was told or, without one, whom the honest replicas paid.
import type { Ending, Observation, Trace } from "../lab-kit";
import { type Client, clientRequest, operations, type PbftTypes, requestName, resultName } from "./state";

function clientObservations({ result }: Client): readonly Observation[] {
  const person = { who: "Client", face: "glasses" } as const;
  const asked = { ...person, text: `asks to ${requestName(clientRequest)}` };
  if (result === null) return [asked, { ...person, text: "has accepted no answer", isWaiting: true }];
  const isPayment = operations.some((operation) => operation === result);
  const text = isPayment ? `is told: ${resultName(result)}` : "believes a made-up answer";
  return [asked, { ...person, text, isWrong: result !== clientRequest }];
}

function payments({ steps }: Trace<PbftTypes>): readonly Observation[] {
  const paid = steps.flatMap(({ node = "", before, states }) => {
    const was = before[node];
    const is = states[node];
    const hasJustPaid = was?.role === "replica" && is?.role === "replica" && is.executed !== was.executed;
    return hasJustPaid && is.executed ? [{ node, operation: is.executed }] : [];
  });
  return paid.map(({ node, operation }) => ({
    who: node,
    text: `has ${resultName(operation)}`,
    isWrong: operation !== paid[0]?.operation,
  }));
}

export const ending: Ending<PbftTypes> = {
  observe(view) {
    const client = Object.values(view.states).find((state) => state.role === "client");
    return client?.asked ? clientObservations(client) : payments(view);
  },
};
