// PBFT's safety properties (§4.2, §4.5.1). A replica keeps only its latest certificate, so they read history variables.
import type { Definition, HistoryVariables, LocalStep } from "../lab-kit";
import { quorumSize, supporters } from "./protocol";
import { clientRequest, type Operation, type PbftNode, type PbftTypes, type Replica } from "./state";
import {
  describeConflictingPrepares,
  describeDivergence,
  describeForgedRequest,
  describeWrongResult,
  hasWrongResult,
} from "./violations";

export const correctReplicas = (all: readonly PbftNode[]): readonly Replica[] =>
  all.flatMap((node) => (node.role === "replica" ? [node] : []));

function displacedAfter({ before, after }: LocalStep<PbftTypes>): readonly Operation[] {
  if (before.role !== "replica" || after.role !== "replica") return [];
  const { displaced, accepted, view } = before;
  if (view !== after.view) return displaced.length === 0 ? displaced : [];
  return accepted === null || accepted === after.accepted
    ? displaced
    : [...displaced.filter((one) => one !== after.accepted), accepted];
}

/** §4.2: a request is prepared once the log has its pre-prepare and 2f prepares, even if the replica has moved on. */
function preparedAfter(step: LocalStep<PbftTypes>): Replica["certificates"] {
  const { after } = step;
  if (after.role !== "replica") return [];
  const overlooked = displacedAfter(step)
    .filter((accepted) => supporters({ ...after, accepted }, "Prepare", step).length >= quorumSize(step))
    .map((operation) => ({ view: after.view, operation }));
  return after.prepared
    ? [...overlooked, { view: after.prepared.view, operation: after.prepared.operation }]
    : overlooked;
}

export const historyVariables: HistoryVariables<PbftTypes> = {
  displaced: (_, step) => displacedAfter(step),
  certificates: (past, step) =>
    preparedAfter(step).reduce(
      (all, fresh) =>
        all.some(({ view, operation }) => view === fresh.view && operation === fresh.operation) ? all : [...all, fresh],
      past,
    ),
  executions: (past, { after }) =>
    after.role !== "replica" || after.executed === null || past.includes(after.executed)
      ? past
      : [...past, after.executed],
};

export const invariants: Definition<PbftTypes>["invariants"] = {
  agreement: {
    title: "Safety: no two correct replicas execute different requests",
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

/** The paper's senders retransmit until a message arrives, whereas these replicas send theirs only once. */
export const assumptions: Required<Definition<PbftTypes>>["assumptions"] = {
  delivery: {
    that: "a view change's messages eventually arrive",
    section: "§3",
    excludes: ["drop"],
    when: ({ envelope }) => envelope?.message.type === "ViewChange",
    invariants: [],
  },
};
