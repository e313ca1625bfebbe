// Explains each violation, and how each missing rule leads to one.
import {
  type Counterexample,
  type NodeId,
  nodeList,
  phrase,
  type Phrase,
  sends,
  type Trace,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { quorumSize } from "./protocol";
import {
  client,
  clientRequest,
  honestReplicas,
  type Operation,
  operationPhrase,
  operations,
  type PbftNode,
  type PbftTypes,
  requestName,
  type Rules,
} from "./state";

type PbftWorld = World<PbftTypes>;

export const replicasThatExecuted = (world: PbftWorld, operation: Operation): readonly NodeId[] =>
  honestReplicas(world).flatMap(({ id, executions }) => (executions.includes(operation) ? [id] : []));

export function describeDivergence(view: Violation<PbftTypes>): ViolationReport {
  const [x = "", y = ""] = operations.map((operation) => replicasThatExecuted(view, operation)[0]);
  const isOneView =
    new Set(honestReplicas(view).flatMap((one) => (one.id === x || one.id === y ? one.view : []))).size === 1;
  const text =
    isOneView && quorumSize(view) < 3
      ? "With only 2 votes needed, the liar's vote completes both."
      : `${x} paid Ann, but ${y} paid Bob.`;
  return {
    sentence: phrase`${nodeList(replicasThatExecuted(view, "x"))} executed ${operationPhrase("x")}, but ${nodeList(replicasThatExecuted(view, "y"))} executed ${operationPhrase("y")}.`,
    callout: { title: "Two honest replicas disagree", text },
    on: [`${x} request`, `${y} request`],
    // After a view change, the line could cross the reports that lie between the rows.
    conflict: honestReplicas(view).every((one) => one.view === 0),
  };
}

export function describeForgedRequest(world: PbftWorld): ViolationReport {
  const operation = replicasThatExecuted(world, "y").length > 0 ? "y" : "x";
  const replicas = replicasThatExecuted(world, operation);
  return {
    sentence: phrase`${nodeList(replicas)} executed ${operationPhrase(operation)}, which no client had requested.`,
    callout: { title: "A forged request is executed", text: `No client asked to ${requestName(operation)}.` },
    on: [`${replicas[0]} request`],
  };
}

export function describeConflictingPrepares(world: PbftWorld): ViolationReport | undefined {
  const all = honestReplicas(world).flatMap(({ id, certificates }) => certificates.map((one) => ({ id, ...one })));
  const one = all.find(({ view, operation }) =>
    all.some((other) => other.view === view && other.operation !== operation),
  );
  const other = all.find(({ view, operation }) => view === one?.view && operation !== one.operation);
  if (!one || !other) return undefined;
  const first = operationPhrase(one.operation);
  const second = operationPhrase(other.operation);
  const isAlone = one.id === other.id;
  const both = isAlone
    ? phrase`${first} and ${second}, both at ${one.id}`
    : phrase`${first} at ${one.id} and ${second} at ${other.id}`;
  const text = `${one.id} prepared “${requestName(one.operation)}”, ${isAlone ? "and then" : `but ${other.id}`} “${requestName(other.operation)}”.`;
  return {
    sentence: phrase`Two requests were prepared for the same sequence number: ${both}.`,
    callout: { title: "Two requests are prepared", text },
    on: [...new Set([one, other].map(({ id }) => `${id} Prepare`))],
    conflict: !isAlone,
  };
}

const liarIn = ({ states }: PbftWorld): NodeId => Object.keys(states).find((id) => states[id]?.role === "liar") ?? "";

export const describeWrongResult = (world: PbftWorld): ViolationReport => ({
  sentence: phrase`The client accepted a wrong result that originated with ${liarIn(world)}.`,
  callout: { title: "The client accepts a wrong result", text: `It originated with ${liarIn(world)}.` },
  on: [client],
});

/** The primary that sent the first new-view message. */
const newPrimary = ({ steps }: Trace<PbftTypes>): NodeId | undefined => steps.find(sends("NewView"))?.node;

/** Without a Byzantine replica, a cause that blames one says nothing. */
const byLiar =
  (cause: (run: Counterexample<PbftTypes>) => Phrase) =>
  (run: Counterexample<PbftTypes>): Phrase =>
    liarIn(run) === "" ? [] : cause(run);

export const causes: Readonly<Record<Rules, (run: Counterexample<PbftTypes>) => Phrase>> = {
  quorum: (run) => {
    const [liar, x, y] = [liarIn(run), ...operations.map((operation) => replicasThatExecuted(run, operation))];
    return x === undefined || y === undefined || run.states[liar]?.role !== "liar"
      ? []
      : phrase`The Byzantine primary, ${liar}, proposed ${operationPhrase("x")} to ${nodeList(x)} and ${operationPhrase("y")} to ${nodeList(y)}, and voted for both. The two quorums had only the faulty replica in common.`;
  },
  once: byLiar((run) => {
    const both = honestReplicas(run).find(({ certificates }) => certificates.length > 1)?.id ?? run.missed.at(-1)?.node;
    return both === undefined
      ? []
      : phrase`The Byzantine primary, ${liarIn(run)}, proposed two requests for the same sequence number, and ${both} accepted both. Each request therefore gathered a quorum, and the replicas can go on to execute different ones.`;
  }),
  commit: (run) => {
    const primary = newPrimary(run);
    const early = run.missed[0]?.node;
    return primary === undefined || early === undefined
      ? []
      : phrase`${early} executed its request as soon as it was prepared locally. None of the view-change messages that reached the new primary, ${primary}, mentioned that request, so ${primary} proposed the other one.`;
  },
  carry: (run) => {
    const primary = newPrimary(run);
    return primary === undefined
      ? []
      : phrase`The request ${operationPhrase("x")} had been prepared, and a view-change message said so. The new primary, ${primary}, proposed ${operationPhrase("y")} anyway.`;
  },
  proof: byLiar((run) => {
    const primary = newPrimary(run);
    return primary === undefined
      ? []
      : phrase`The request ${operationPhrase("x")} had been prepared, but ${liarIn(run)} claimed the same of ${operationPhrase("y")}. Without proof, the new primary, ${primary}, could not tell which claim was true, and proposed ${operationPhrase("y")}.`;
  }),
  replies: byLiar(
    (run) =>
      phrase`${liarIn(run)} replied without executing the request, and the client did not wait for a matching reply.`,
  ),
  signature: byLiar(
    (run) =>
      phrase`The Byzantine primary, ${liarIn(run)}, invented the request. The backups did not check for a client's signature, so they agreed on it as they would on any other.`,
  ),
};

export const hasWrongResult = (state: PbftNode): boolean =>
  state.role === "client" && state.result !== null && state.result !== clientRequest;
