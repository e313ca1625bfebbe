// Explains each violation, and how each missing rule leads to one.
import {
  type Counterexample,
  type NodeId,
  nodeList,
  nodeRef,
  phrase,
  type Phrase,
  type Trace,
  type World,
} from "../lab-kit";
import {
  clientRequest,
  type Operation,
  operationPhrase,
  operations,
  type PbftNode,
  type PbftTypes,
  type Replica,
  type Rules,
} from "./state";

type PbftWorld = World<PbftTypes>;

const replicasIn = ({ states }: PbftWorld): readonly (readonly [NodeId, Replica])[] =>
  Object.entries(states).flatMap(([id, state]) => (state.role === "replica" ? [[id, state] as const] : []));

export const replicasThatExecuted = (world: PbftWorld, operation: Operation): readonly NodeId[] =>
  replicasIn(world).flatMap(([id, { executions }]) => (executions.includes(operation) ? [id] : []));

export const describeDivergence = (world: PbftWorld): Phrase =>
  phrase`${nodeList(replicasThatExecuted(world, "x"))} executed ${operationPhrase("x")}, but ${nodeList(replicasThatExecuted(world, "y"))} executed ${operationPhrase("y")}.`;

export const describeForgedRequest = (world: PbftWorld): Phrase =>
  phrase`${nodeList(replicasThatExecuted(world, "y"))} executed ${operationPhrase("y")}, which no client had requested.`;

export const describeConflictingPrepares = (world: PbftWorld): Phrase => {
  const all = replicasIn(world).flatMap(([id, { certificates }]) => certificates.map((one) => ({ id, ...one })));
  const one = all.find(({ view, operation }) =>
    all.some((other) => other.view === view && other.operation !== operation),
  );
  const other = all.find(({ view, operation }) => view === one?.view && operation !== one.operation);
  return one && other
    ? phrase`Two requests were prepared for the same sequence number: ${operationPhrase(one.operation)}${one.id === other.id ? "" : phrase` at ${nodeRef(one.id)}`} and ${operationPhrase(other.operation)}${one.id === other.id ? ", both" : ""} at ${nodeRef(other.id)}.`
    : [];
};

const liarIn = ({ states }: PbftWorld): NodeId => Object.keys(states).find((id) => states[id]?.role === "liar") ?? "";

export const describeWrongResult = (world: PbftWorld): Phrase =>
  phrase`The client accepted a wrong result that originated with ${nodeRef(liarIn(world))}.`;

/** The primary that sent the first new-view message. */
const newPrimary = ({ steps }: Trace<PbftTypes>): NodeId | undefined =>
  steps.find(({ sent }) => sent.some(({ message }) => message.type === "NewView"))?.node;

export const causes: Readonly<Record<Rules, (run: Counterexample<PbftTypes>) => Phrase>> = {
  quorum: (run) => {
    const [liar, x, y] = [liarIn(run), ...operations.map((operation) => replicasThatExecuted(run, operation))];
    return x === undefined || y === undefined || run.states[liar]?.role !== "liar"
      ? []
      : phrase`The Byzantine primary, ${nodeRef(liar)}, proposed ${operationPhrase("x")} to ${nodeList(x)} and ${operationPhrase("y")} to ${nodeList(y)}, and voted for both. The two quorums had only the faulty replica in common.`;
  },
  once: (run) => {
    const both = run.missed.at(-1)?.node;
    return both === undefined
      ? []
      : phrase`The Byzantine primary, ${nodeRef(liarIn(run))}, proposed two requests for the same sequence number, and ${nodeRef(both)} accepted both. Each request therefore gathered a quorum, and the replicas can go on to execute different ones.`;
  },
  commit: (run) => {
    const primary = newPrimary(run);
    const early = run.missed[0]?.node;
    return primary === undefined || early === undefined
      ? []
      : phrase`${nodeRef(early)} executed its request as soon as it was prepared locally. None of the view-change messages that reached the new primary, ${nodeRef(primary)}, mentioned that request, so ${nodeRef(primary)} proposed the other one.`;
  },
  carry: (run) => {
    const primary = newPrimary(run);
    return primary === undefined
      ? []
      : phrase`The request ${operationPhrase("x")} had been prepared, and a view-change message said so. The new primary, ${nodeRef(primary)}, proposed ${operationPhrase("y")} anyway.`;
  },
  proof: (run) => {
    const primary = newPrimary(run);
    return primary === undefined
      ? []
      : phrase`The request ${operationPhrase("x")} had been prepared, but ${nodeRef(liarIn(run))} claimed the same of ${operationPhrase("y")}. Without proof, the new primary, ${nodeRef(primary)}, could not tell which claim was true, and proposed ${operationPhrase("y")}.`;
  },
  replies: (run) =>
    phrase`${nodeRef(liarIn(run))} replied without executing the request, and the client did not wait for a matching reply.`,
  signature: (run) =>
    phrase`The Byzantine primary, ${nodeRef(liarIn(run))}, invented the request. The backups did not check for a client's signature, so they agreed on it as they would on any other.`,
};

export const hasWrongResult = (state: PbftNode): boolean =>
  state.role === "client" && state.result !== null && state.result !== clientRequest;
