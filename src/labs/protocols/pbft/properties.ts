// PBFT's safety properties (§4.2, §4.5.1). A replica keeps only its latest certificate, so they read history variables.
import type { Definition, HistoryVariables } from "../lab-kit";
import {
  describeConflictingPrepares,
  describeDivergence,
  describeForgedRequest,
  describeWrongResult,
  hasWrongResult,
} from "./explanations";
import { clientRequest, type PbftNode, type PbftTypes, type Replica } from "./state";

export const correctReplicas = (all: readonly PbftNode[]): readonly Replica[] =>
  all.flatMap((node) => (node.role === "replica" ? [node] : []));

export const historyVariables: HistoryVariables<PbftTypes> = {
  certificates: (past, { after }) => {
    if (after.role !== "replica" || after.prepared === null) return past;
    const { view, operation } = after.prepared;
    return past.some((one) => one.view === view && one.operation === operation) ? past : [...past, { view, operation }];
  },
  executions: (past, { after }) =>
    after.role !== "replica" || after.executed === null || past.includes(after.executed)
      ? past
      : [...past, after.executed],
};

export const invariants: Definition<PbftTypes>["invariants"] = {
  agreement: {
    title: "All correct replicas execute the same request",
    holds: (all) => new Set(correctReplicas(all).flatMap(({ executions }) => executions)).size <= 1,
    violated: (_, world) => describeDivergence(world),
  },
  prepared: {
    title: "At most one request is prepared in each view",
    holds: (all) => {
      const certificates = correctReplicas(all).flatMap((replica) => replica.certificates);
      return certificates.every(({ view, operation }) =>
        certificates.every((other) => other.view !== view || other.operation === operation),
      );
    },
    violated: (_, world) => describeConflictingPrepares(world),
  },
  result: {
    title: "The client never accepts a wrong result",
    exercised: ({ clients }) => clients === "one",
    holds: (all) => !all.some(hasWrongResult),
    violated: (_, world) => describeWrongResult(world),
  },
  requested: {
    title: "Only client requests are executed",
    exercised: ({ clients }) => clients === "one",
    holds: (all) =>
      all.every(
        (node) =>
          node.role !== "client" ||
          correctReplicas(all).every(({ executions }) =>
            executions.every((one) => node.asked && one === clientRequest),
          ),
      ),
    violated: (_, world) => describeForgedRequest(world),
  },
};
