// Checks the session guarantees (Terry, Demers, Petersen, Spreitzer, Theimer and Welch, "Session guarantees for weakly
// consistent replicated data", 1994; Vogels, "Eventually consistent", 2009). Each guarantee names versions that a read
// must reflect: the client's own writes, its earlier reads, or what the writer of an observed value had written or
// read. Returning an older version is a violation. One process's versions are ordered by program order. A read that had
// to reflect one version and returned another orders those two, and a cycle of such edges is also a violation.
import { addToGroup, getOrInsert } from "#base/maps";
import { cycleAnomaly, unwrittenValueVerdict } from "./cycle-anomaly";
import { inconclusiveVerdict } from "./inconclusive";
import { type History, type Operation, groupByProcess } from "../history";
import { type ReadSource, computeReadsFrom } from "./sources";
import type { Specification } from "../specification";
import { findWriteCycle } from "./writes-follow-reads";
import type { ConsistencyModel, OrderingEdge, CheckProgress, Verdict } from "../verdict";

type Guarantee = Exclude<ConsistencyModel, "linearizable" | "sequential" | "causal" | "pram">;

/** The version number of the initial value. */
const initial = -1;

/** A read, the version that it returned, and a version that it must reflect. */
interface Obligation {
  readonly read: number;
  readonly observed: number;
  readonly required: number;
}

export function* checkSessionGuarantee(
  history: History,
  specification: Specification,
  model: Guarantee,
): Generator<CheckProgress, Verdict, void> {
  const sources = computeReadsFrom(history, specification);
  const unwritten = unwrittenValueVerdict(history, sources, model);
  if (unwritten) return unwritten;
  const dependencies = inferDependencies(history, sources, model);
  const writeCycle = model === "writes-follow-reads" ? findWriteCycle(history, sources) : undefined;
  if (writeCycle) return { type: "violated", model, anomaly: cycleAnomaly(history, sources, writeCycle) };
  let compared = 0;
  for (const ownOperations of groupByProcess(history).values()) {
    const obligations = obligationsOf(history, sources, ownOperations, model, dependencies);
    compared += obligations.length;
    const cycle = findViolation(history, sources, obligations, ownOperations, dependencies, model);
    if (cycle) return { type: "violated", model, anomaly: cycleAnomaly(history, sources, cycle) };
    yield { statesChecked: compared };
  }
  return inconclusiveVerdict(history, sources, model) ?? { type: "holds", model, witness: { type: "reads", compared } };
}

const versionOf = (source: ReadSource | undefined): number | undefined =>
  source?.type === "write" ? source.write : source?.type === "initial" ? initial : undefined;

const isWrite = ({ kind, output }: Operation): boolean => kind === "write" || (kind === "cas" && output !== false);

/** The versions that one process's writes depend on, in the order in which it wrote or first read them. */
interface DependencyLog {
  readonly versions: number[];
  readonly positions: Map<number, number>;
}

/** For each write, the versions that its readers must also reflect: the first `count` in its process's log. */
type Dependencies = ReadonlyMap<number, Prerequisites>;
interface Prerequisites {
  readonly write: number;
  readonly log: DependencyLog;
  readonly count: number;
}

function inferDependencies(history: History, sources: ReadonlyMap<number, ReadSource>, model: Guarantee): Dependencies {
  const found = new Map<number, Prerequisites>();
  if (model !== "monotonic-writes" && model !== "writes-follow-reads") return found;
  for (const session of groupByProcess(history).values()) {
    const log: DependencyLog = { versions: [], positions: new Map() };
    const record = (version: number): number =>
      getOrInsert(log.positions, version, () => log.versions.push(version) - 1);
    for (const index of session) {
      const operation = history[index] as Operation;
      const version = versionOf(sources.get(index));
      if (model === "writes-follow-reads" && version !== undefined && version !== initial) record(version);
      if (!isWrite(operation)) continue;
      found.set(index, { write: index, log, count: log.versions.length });
      if (model === "monotonic-writes" && operation.status === "ok") record(index);
    }
  }
  return found;
}

function obligationsOf(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  ownOperations: readonly number[],
  model: Guarantee,
  dependencies: Dependencies,
): readonly Obligation[] {
  const obligations: Obligation[] = [];
  // The required versions of each object: each process's latest write, and every indeterminate one.
  const required = new Map<string, Map<string, number>>();
  const requireVersion = (version: number): void => {
    const { object, process, status, invoked } = history[version] as Operation;
    const all = required.get(object) ?? new Map<string, number>();
    const writerKey = status === "ok" ? process : `${process} ${version}`;
    const current = all.get(writerKey);
    if (current === undefined || invoked >= (history[current] as Operation).invoked)
      required.set(object, all.set(writerKey, version));
  };
  const requiredCounts = new Map<DependencyLog, number>();
  const requireAll = ({ log, count }: Prerequisites): void => {
    const start = requiredCounts.get(log) ?? 0;
    log.versions.slice(start, count).forEach(requireVersion);
    requiredCounts.set(log, Math.max(start, count));
  };
  for (const index of ownOperations) {
    const operation = history[index] as Operation;
    const observed = versionOf(sources.get(index));
    if (observed !== undefined) {
      for (const version of required.get(operation.object)?.values() ?? []) {
        if (version !== observed) obligations.push({ read: index, observed, required: version });
      }
      if (model === "monotonic-reads" && observed !== initial) requireVersion(observed);
      const prerequisites = dependencies.get(observed);
      if (prerequisites) requireAll(prerequisites);
    }
    if (model === "read-your-writes" && isWrite(operation) && operation.status === "ok") requireVersion(index);
  }
  return obligations;
}

/** Returns a cycle among versions if one process's obligations are contradictory. */
function findViolation(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  obligations: readonly Obligation[],
  ownOperations: readonly number[],
  dependencies: Dependencies,
  model: Guarantee,
): readonly OrderingEdge[] | undefined {
  for (const { read, observed, required } of obligations) {
    if (observed !== initial) continue;
    return [
      { from: required, to: read, reason: "session", read },
      { from: read, to: required, reason: "read-before", read },
    ];
  }
  const reversal = findReversedReads(history, sources, ownOperations, dependencies, model);
  if (reversal) return reversal;
  const edges = new Map<number, OrderingEdge[]>();
  const add = (edge: OrderingEdge): void => addToGroup(edges, edge.from, edge);
  for (const { read, observed, required } of obligations)
    add({ from: required, to: observed, reason: "session", read });
  const versions = new Set(obligations.flatMap(({ observed, required }) => [observed, required]));
  for (const session of groupByProcess(history).values()) {
    const last = new Map<string, number>();
    /** For each object, the reads since the process's last write. */
    const reads = new Map<string, { readonly from: number; readonly read: number }[]>();
    for (const index of session) {
      const { object, status } = history[index] as Operation;
      const source = model === "writes-follow-reads" ? sources.get(index) : undefined;
      if (source?.type === "write" && versions.has(source.write))
        addToGroup(reads, object, { from: source.write, read: index });
      if (!versions.has(index)) continue;
      const earlier = last.get(object);
      if (earlier !== undefined) add({ from: earlier, to: index, reason: "program-order" });
      for (const { from, read } of reads.get(object) ?? []) add({ from, to: index, reason: "read-then-write", read });
      if (status !== "ok") continue;
      last.set(object, index);
      reads.delete(object);
    }
  }
  return shortestCycle(edges);
}

/** Finds two writes to one object that the guarantee orders, but that a process read in the opposite order. */
function findReversedReads(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  ownOperations: readonly number[],
  dependencies: Dependencies,
  model: Guarantee,
): readonly OrderingEdge[] | undefined {
  if (dependencies.size === 0) return undefined;
  const readVersions = new Set<number>();
  /** For each object, each process's latest write that has been read. */
  const latestByObject = new Map<string, Map<DependencyLog, Prerequisites>>();
  for (const index of ownOperations) {
    const observed = versionOf(sources.get(index));
    if (observed === undefined || observed === initial || readVersions.has(observed)) continue;
    readVersions.add(observed);
    const latest = getOrInsert(
      latestByObject,
      (history[index] as Operation).object,
      () => new Map<DependencyLog, Prerequisites>(),
    );
    for (const { write: later, log, count } of latest.values()) {
      if ((log.positions.get(observed) ?? Infinity) >= count) continue;
      const reason = model === "monotonic-writes" ? "program-order" : "reads-from";
      return [
        { from: observed, to: later, reason },
        { from: later, to: observed, reason: "session", read: index },
      ];
    }
    const own = dependencies.get(observed);
    if (own && own.count > (latest.get(own.log)?.count ?? 0)) latest.set(own.log, own);
  }
  return undefined;
}

/** Repeatedly removes versions without predecessors. Nothing remains unless there is a cycle. */
function cyclicCore(edges: ReadonlyMap<number, readonly OrderingEdge[]>): ReadonlyMap<number, readonly OrderingEdge[]> {
  const inDegrees = new Map<number, number>();
  for (const all of edges.values()) for (const { to } of all) inDegrees.set(to, (inDegrees.get(to) ?? 0) + 1);
  const roots = [...edges.keys()].filter((version) => !inDegrees.has(version));
  const remaining = new Map(edges);
  for (const version of roots) {
    for (const { to } of remaining.get(version) ?? []) {
      const others = (inDegrees.get(to) ?? 0) - 1;
      inDegrees.set(to, others);
      if (others === 0) roots.push(to);
    }
    remaining.delete(version);
  }
  return remaining;
}

/** Finds a shortest cycle by breadth-first search from each version. */
function shortestCycle(all: ReadonlyMap<number, readonly OrderingEdge[]>): readonly OrderingEdge[] | undefined {
  const edges = cyclicCore(all);
  let shortest: readonly OrderingEdge[] | undefined;
  for (const start of edges.keys()) {
    const incomingEdge = new Map<number, OrderingEdge>();
    const queue = [start];
    for (const at of queue) {
      for (const edge of edges.get(at) ?? []) {
        if (incomingEdge.has(edge.to)) continue;
        incomingEdge.set(edge.to, edge);
        queue.push(edge.to);
      }
      if (incomingEdge.has(start)) break;
    }
    const last = incomingEdge.get(start);
    if (last === undefined) continue;
    const cycle = [last];
    while (cycle[0]?.from !== start) cycle.unshift(incomingEdge.get(cycle[0]?.from as number) as OrderingEdge);
    if (shortest === undefined || cycle.length < shortest.length) shortest = cycle;
    if (shortest.length === 2) return shortest;
  }
  return shortest;
}
