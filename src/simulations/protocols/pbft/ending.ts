// What the client was told or, without one, whom the honest replicas paid.
import type { Ending, Observation, Trace } from "../lab-kit";
import {
  type Client,
  clientRequest,
  honestReplicas,
  operations,
  type PbftTypes,
  requestName,
  resultName,
} from "./state";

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
  // Compares the first new primary's proposal with what had been paid by then.
  outcome({ steps }) {
    const step = steps.find(({ sent }) => sent[0]?.message.type === "NewView");
    const message = step?.sent[0]?.message;
    if (!step || message?.type !== "NewView") return undefined;
    const proposes = `${step.node} proposes “${requestName(message.operation)}”`;
    const payer = honestReplicas(step.previous).find(({ executed }) => executed !== null);
    if (payer?.executed) {
      const paid = `${payer.id} has ${resultName(payer.executed)}`;
      return payer.executed === message.operation
        ? { name: "paid, and kept", sentence: `${paid}, so a quorum had prepared that request, and ${proposes} again.` }
        : { name: "both paid", sentence: `${paid}, but ${proposes} under the same number.` };
    }
    const reported = message.reports.flatMap(({ prepared }) => prepared?.operation ?? []);
    if (reported.includes(message.operation))
      return {
        name: "carried over",
        sentence: `${proposes} again, because a report shows it as prepared, so it may have been paid.`,
      };
    const cause =
      reported.length > 0
        ? "Before any replica has paid, and despite the reports,"
        : "No report shows a prepared request, so";
    return { name: `“${requestName(message.operation)}” wins`, tone: "plain", sentence: `${cause} ${proposes}.` };
  },
  observe(view) {
    const client = Object.values(view.states).find((state) => state.role === "client");
    return client?.asked ? clientObservations(client) : payments(view);
  },
};
