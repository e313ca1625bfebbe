// Linearizability requires a legal order that respects real time (Herlihy and Wing, "Linearizability: a correctness
// condition for concurrent objects", ACM TOPLAS 12(3), 1990). It is a local property (Theorem 1), so each object is
// checked separately and the orders are merged.
import { cycleAnomaly, unwrittenValueAnomaly } from "./cycle-anomaly";
import { groupByObject, type Subhistory, indexSubhistory } from "../linearizability/subhistory";
import { invocationOrder, formatOperation, type History, type Operation, responseTime } from "../history";
import { findStaleReadGap } from "../linearizability/gap";
import { linearizeAppends } from "../linearizability/append-register";
import { minimalAnomaly } from "../linearizability/smallest-anomaly";
import { type Linearization, linearize, type SearchLimits } from "../linearizability/search-order";
import { searchWithLazyWrites } from "../linearizability/lazy-write-search";
import { type ReadSource, computeReadsFrom, valueRead, valueWritten } from "./sources";
import { type Specification, StateInterner, valueKey } from "../specification";
import type { Anomaly, CheckProgress, Verdict } from "../verdict";
import { linearizeUniqueWrites, type LinearizabilityDecision } from "../linearizability/unique-writes";
import { boundIndeterminateWrites } from "../linearizability/unknown-writes";
import { findZoneCycle } from "../linearizability/zones";

export interface LinearizableOptions {
  readonly specification: Specification;
  readonly limits: SearchLimits;
  /** Whether to search for a minimal anomaly. Otherwise only the blocked operation is reported. */
  readonly explain: boolean;
}

/** The result for one object. `order` and `blocked` are history indices. */
interface ObjectOutcome {
  readonly object: string;
  readonly objectIndices: readonly number[];
  readonly type: Linearization["type"];
  /** Undefined if the longest linearizable prefix is unknown. */
  readonly order: readonly number[] | undefined;
  readonly blocked: number;
}

const model = "linearizable";

export function* checkLinearizable(
  history: History,
  options: LinearizableOptions,
): Generator<CheckProgress, Verdict, void> {
  const outcomes: ObjectOutcome[] = [];
  let statesBefore = 0;
  for (const [object, objectIndices] of groupByObject(history)) {
    const sources = registerSources(history, objectIndices, options.specification);
    const decided = decideWithoutSearch(history, objectIndices, options.specification, sources);
    if (decided) {
      outcomes.push({ object, objectIndices, blocked: -1, ...decided });
      continue;
    }
    const search = searchObject(
      history,
      objectIndices,
      new StateInterner(options.specification, object),
      options,
      sources,
    );
    let step = search.next();
    let searched = 0;
    for (; !step.done; step = search.next()) {
      searched = step.value;
      yield { statesChecked: statesBefore + searched };
    }
    statesBefore += searched;
    outcomes.push({ object, objectIndices, ...step.value });
  }
  return verdictOf(history, outcomes, options);
}

type ObjectResult = Pick<ObjectOutcome, "type" | "order" | "blocked">;

/** Searches one object's subhistory, yielding the number of configurations visited. */
function* searchObject(
  history: History,
  objectIndices: readonly number[],
  states: StateInterner,
  options: LinearizableOptions,
  sources: ReadonlyMap<number, ReadSource>,
): Generator<number, ObjectResult, void> {
  const impossible = impossibleRead(history, sources);
  if (impossible === undefined) return yield* searchAll(history, objectIndices, states, options);
  // The verdict is already known, so limit the effort spent on finding the longest valid prefix.
  const configurationsMax = Math.min(options.limits.configurationsMax, 50_000);
  const result = yield* searchAll(history, objectIndices, states, {
    ...options,
    limits: { ...options.limits, configurationsMax },
  });
  return result.type === "spent" ? { type: "none", order: undefined, blocked: impossible } : result;
}

/** Returns the reads-from relation of a register without appends, and an empty map for other objects. */
function registerSources(
  history: History,
  objectIndices: readonly number[],
  specification: Specification,
): ReadonlyMap<number, ReadSource> {
  const isRegister = !specification.object && !objectIndices.some((index) => history[index]?.kind === "append");
  return isRegister ? computeReadsFrom(history, specification, objectIndices) : new Map<number, ReadSource>();
}

/** Returns the first read of a value that was never written. */
function impossibleRead(history: History, sources: ReadonlyMap<number, ReadSource>): number | undefined {
  const returned = (index: number): number => responseTime(history[index] as Operation);
  let first: number | undefined;
  for (const [index, { type }] of sources)
    if (type === "nowhere" && (first === undefined || returned(index) < returned(first))) first = index;
  return first;
}

function* searchAll(
  history: History,
  objectIndices: readonly number[],
  states: StateInterner,
  { specification, limits }: LinearizableOptions,
): Generator<number, ObjectResult, void> {
  const bounded = specification.object ? undefined : boundIndeterminateWrites(history, objectIndices, specification);
  const searched = bounded && (yield* searchWithLazyWrites(history, bounded, states, limits.configurationsMax));
  if (searched !== undefined) return toObjectResult(history, searched.subhistory, searched.linearization);
  const subhistory = indexSubhistory(history, objectIndices, states, [states.initial]);
  return subhistory === undefined
    ? { type: "spent", order: [], blocked: -1 }
    : toObjectResult(history, subhistory, yield* linearize(subhistory, limits));
}

/** Translates subhistory positions to history indices. */
function toObjectResult(history: History, { indices, returns }: Subhistory, result: Linearization): ObjectResult {
  if (result.type === "spent") return { type: "spent", order: [], blocked: -1 };
  const order = result.order.map((position) => indices[position] as number);
  if (result.type === "found") return { type: "found", order, blocked: -1 };
  // An indeterminate write inherits its deadline from a read, so blame the read.
  const remaining = [...returns].slice(result.blocked).map((position) => indices[position] as number);
  return { type: "none", order, blocked: remaining.find((index) => history[index]?.status === "ok") ?? -1 };
}

/** Decides without a search if every written value or appended string is unique. Otherwise returns undefined. */
function decideWithoutSearch(
  history: History,
  objectIndices: readonly number[],
  specification: Specification,
  sources: ReadonlyMap<number, ReadSource>,
): LinearizabilityDecision | undefined {
  if (specification.object) return undefined;
  if (objectIndices.some((index) => history[index]?.kind === "append"))
    return linearizeAppends(history, objectIndices, specification);
  if (objectIndices.some((index) => history[index]?.kind === "cas")) return undefined;
  return linearizeUniqueWrites(history, objectIndices, sources);
}

function verdictOf(history: History, outcomes: readonly ObjectOutcome[], options: LinearizableOptions): Verdict {
  const responseOf = ({ blocked }: ObjectOutcome): number => responseTime(history[blocked] as Operation);
  const violations = outcomes.filter(({ type }) => type === "none");
  const invocationOf = ({ blocked }: ObjectOutcome): number => (history[blocked] as Operation).invoked;
  const [first] = violations.sort(
    (a, b) => responseOf(a) - responseOf(b) || invocationOf(a) - invocationOf(b) || a.blocked - b.blocked,
  );
  if (first !== undefined) {
    return {
      type: "violated",
      model,
      anomaly: options.explain
        ? explainViolation(history, first, options.specification)
        : noOrderAnomaly(history, [first.blocked]),
      ...(first.order === undefined
        ? {}
        : { prefix: { order: mergeOrders(history, orders(outcomes), responseOf(first)), blocked: first.blocked } }),
    };
  }
  const exhausted = outcomes.find(({ type }) => type === "spent");
  if (exhausted === undefined) {
    return {
      type: "holds",
      model,
      witness: {
        type: "order",
        order: mergeOrders(history, orders(outcomes)),
      },
    };
  }
  const where = outcomes.length > 1 ? ` at ${JSON.stringify(exhausted.object)}` : "";
  return {
    type: "undecided",
    model,
    because: "budget",
    says: `The check${where} reached its limit without a result, because too many operations overlap.`,
  };
}

const orders = (outcomes: readonly ObjectOutcome[]): readonly (readonly number[])[] =>
  outcomes.map(({ order }) => order ?? []);

/**
 * Merges the per-object orders. Each operation is placed at the latest invocation among itself and its predecessors,
 * which lies within its interval and is unique to its object. Each order is cut at the first operation invoked after
 * `until`.
 */
function mergeOrders(history: History, orders: readonly (readonly number[])[], until = Infinity): readonly number[] {
  const position = new Int32Array(history.length);
  invocationOrder(history).forEach((index, at) => (position[index] = at));
  const points = new Float64Array(history.length);
  const merged: number[] = [];
  for (const order of orders) {
    let point = -1;
    for (const index of order) {
      if ((history[index] as Operation).invoked > until) break;
      point = Math.max(point, position[index] as number);
      points[index] = point;
      merged.push(index);
    }
  }
  // The sort is stable, and only operations on the same object can tie.
  return merged.sort((a, b) => (points[a] as number) - (points[b] as number));
}

function explainViolation(
  history: History,
  { objectIndices, blocked }: ObjectOutcome,
  specification: Specification,
): Anomaly {
  const last = responseTime(history[blocked] as Operation);
  // Consider the prefix up to the blocked response, in which pending operations are indeterminate.
  const invocationOf = (index: number): number => (history[index] as Operation).invoked;
  const prefixIndices = objectIndices.filter(
    (index) => invocationOf(index) <= last && history[index]?.status !== "fail",
  );
  const isPending = (operation: Operation): boolean => operation.status === "ok" && responseTime(operation) > last;
  const prefix = history.map((operation) =>
    isPending(operation) ? { ...operation, status: "info" as const } : operation,
  );
  const hasAppends = prefixIndices.some((index) => prefix[index]?.kind === "append");
  if (specification.object)
    return noOrderAnomaly(history, minimalAnomaly(prefix, prefixIndices, blocked, specification) ?? [blocked]);
  // If the value read has several writers, no cycle passes through the read, so skip computing all sources.
  const candidates = prefixIndices.filter((index) => index === blocked || isSource(history, index, blocked));
  const hasUniqueSource =
    !hasAppends && computeReadsFrom(prefix, specification, candidates).get(blocked)?.type !== "ambiguous";
  const sources = hasUniqueSource
    ? computeReadsFrom(prefix, specification, prefixIndices)
    : new Map<number, ReadSource>();
  if (sources.get(blocked)?.type === "nowhere")
    return unwrittenReadAnomaly(history, blocked, objectIndices, specification);
  const cycle = findZoneCycle(prefix, prefixIndices, blocked, sources);
  const anomaly =
    cycle === undefined
      ? noOrderAnomaly(history, minimalAnomaly(prefix, prefixIndices, blocked, specification) ?? [blocked])
      : cycleAnomaly(history, sources, cycle);
  const gap = findStaleReadGap(history, prefixIndices, blocked, anomaly.operations);
  return gap === undefined ? anomaly : { ...anomaly, gap };
}

/** Whether `write` wrote the value that `read` returned. */
function isSource(history: History, write: number, read: number): boolean {
  const written = valueWritten(history[write] as Operation);
  const observed = valueRead(history[read] as Operation);
  return written !== undefined && observed !== undefined && valueKey(written) === valueKey(observed);
}

function unwrittenReadAnomaly(
  history: History,
  read: number,
  objectIndices: readonly number[],
  specification: Specification,
): Anomaly {
  const later = computeReadsFrom(history, specification, objectIndices).get(read);
  if (later?.type === "write") return unwrittenValueAnomaly(history, read, later.write, "which was written only later");
  return unwrittenValueAnomaly(history, read, later?.type === "nowhere" ? later.failed : undefined);
}

function noOrderAnomaly(history: History, operations: readonly number[]): Anomaly {
  const precedes = (from: number, to: number): boolean =>
    responseTime(history[from] as Operation) < (history[to] as Operation).invoked;
  // Omit edges implied by transitivity.
  const directlyPrecedes = (from: number, to: number): boolean =>
    precedes(from, to) && !operations.some((middle) => precedes(from, middle) && precedes(middle, to));
  const edges = operations.flatMap((from) =>
    operations.filter((to) => directlyPrecedes(from, to)).map((to) => ({ from, to, reason: "real-time" as const })),
  );
  const [only] = operations;
  const descriptions = operations.map((index) => formatOperation(history[index] as Operation));
  return {
    type: "no-order",
    operations,
    cycle: [],
    edges,
    says:
      operations.length === 1 && only !== undefined
        ? `No valid order of the earlier operations allows ${formatOperation(history[only] as Operation)}.`
        : `No valid order contains all of these operations: ${descriptions.join("; ")}.`,
  };
}
