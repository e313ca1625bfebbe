// Indexes one object's subhistory (Herlihy and Wing 1990, §2) for a search: the operations pending at each response,
// and the groups of indeterminate ones. The search uses typed arrays and refers to operations by their position here.
import { invocationOrder, type History, type Operation, responseTime } from "../history";
import { valueRead, valueWritten } from "../models/sources";
import { compileOperation, type CompiledOperation, type StateInterner, type StateTransition } from "../specification";

/** A group of equivalent indeterminate operations. Only the number that took effect matters. */
export interface IndeterminateGroup {
  readonly step: StateTransition;
  /** In invocation order. */
  readonly members: readonly number[];
  /** For each member, the first response that follows its invocation. */
  readonly firstResponses: readonly number[];
  /** An operation of the same process that must come first, or -1. */
  readonly predecessor: number;
}

export interface Subhistory {
  readonly states: StateInterner;
  /** The possible initial states. */
  readonly initialStates: readonly number[];
  /** Each operation's index in the history. */
  readonly indices: readonly number[];
  readonly steps: readonly StateTransition[];
  readonly isReadOnly: Uint8Array;
  /** The completed operations, in response order. */
  readonly returns: Int32Array;
  /** Each operation's index in `returns`, or `returns.length` if it never returns. */
  readonly rank: Int32Array;
  /** The operations pending at response `t` are `pending[pendingFrom[t]..pendingFrom[t + 1])`, in invocation order. */
  readonly pending: Int32Array;
  readonly pendingFrom: Int32Array;
  /** The first response at which each operation is pending; beyond the last for those that never return. */
  readonly pendingSince: Int32Array;
  /** A bit index for each completed operation. Concurrent operations never share one. */
  readonly slot: Int32Array;
  readonly slotCount: number;
  readonly indeterminate: readonly IndeterminateGroup[];
  /**
   * The same process's previous operation if it returned exactly when this one was invoked, or -1. Real time orders all
   * others.
   */
  readonly predecessor: Int32Array;
  /** Present only if the history has appends. */
  readonly lookahead: Lookahead | undefined;
}

/**
 * What the upcoming reads need, indexed by response rank. It lets a search prune states that appends cannot turn into
 * the next value read.
 */
interface Lookahead {
  /** The first read response at or after this one. */
  readonly nextRead: Int32Array;
  /** The state that each read observed. */
  readonly observed: Int32Array;
  /** The writes that set a prefix of the value read. */
  readonly resets: readonly (readonly number[] | undefined)[];
  /** Other reads that could be linearized first. */
  readonly concurrentReads: readonly (readonly number[] | undefined)[];
  /**
   * The state that represents every value that is overwritten before any read, or -1 if the history has a
   * compare-and-set.
   */
  readonly unobservable: number;
}

/** The limit on pending operations, summed over all responses. No search could finish beyond it. */
const pendingMax = 20_000_000;

/**
 * Indexes `selected`, which is in invocation order. `bounds` overrides response times, with Infinity for indeterminate.
 * Returns undefined if too many operations are concurrent.
 */
export function indexSubhistory(
  history: History,
  selected: readonly number[],
  states: StateInterner,
  starts: readonly number[],
  bounds?: ReadonlyMap<number, number>,
): Subhistory | undefined {
  const indices: number[] = [];
  const compiled: CompiledOperation[] = [];
  const operations: Operation[] = [];
  const invocations: number[] = [];
  const deadlines: number[] = [];
  const returned: number[] = [];
  for (const index of selected) {
    const original = history[index] as Operation;
    const deadline = bounds?.get(index) ?? responseTime(original);
    const operation =
      deadline === Infinity && original.status === "ok" ? { ...original, status: "info" as const } : original;
    const transition = compileOperation(
      deadline !== Infinity && original.status === "info" ? { ...original, status: "ok" } : operation,
      states,
    );
    if (transition === undefined) continue;
    if (deadline !== Infinity) returned.push(indices.length);
    indices.push(index);
    compiled.push(transition);
    operations.push(operation);
    invocations.push(operation.invoked);
    deadlines.push(deadline);
  }
  const returns = Int32Array.from(
    returned.sort((a, b) => (deadlines[a] as number) - (deadlines[b] as number) || a - b),
  );
  const rank = new Int32Array(indices.length).fill(returns.length);
  returns.forEach((position, at) => (rank[position] = at));
  const windows = indexPending(invocations, deadlines, returns, rank);
  if (windows === undefined) return undefined;
  const predecessor = backToBackPredecessors(operations);
  const hasAppends = operations.some(({ kind }) => kind === "append");
  const lookahead = hasAppends ? buildLookahead(operations, states, returns) : undefined;
  return {
    states,
    initialStates: starts,
    indices,
    returns,
    rank,
    predecessor,
    lookahead,
    ...windows,
    steps: compiled.map(({ step }) => step),
    isReadOnly: Uint8Array.from(compiled, ({ isReadOnly }) => Number(isReadOnly)),
    indeterminate: groupIndeterminate(compiled, invocations, deadlines, returns, predecessor),
  };
}

/** Lists the operations pending at each response. An invocation at the same instant counts as concurrent. */
function indexPending(
  invocations: readonly number[],
  deadlines: readonly number[],
  returns: Int32Array,
  rank: Int32Array,
) {
  const pendingFrom = new Int32Array(returns.length + 1);
  const slot = new Int32Array(invocations.length);
  const pendingSince = new Int32Array(invocations.length).fill(returns.length + 1);
  const freeSlots: number[] = [];
  const flattened: number[] = [];
  let slotCount = 0;
  let next = 0;
  let current: number[] = [];
  for (const [at, position] of returns.entries()) {
    for (; next < invocations.length && (invocations[next] as number) <= (deadlines[position] as number); next++) {
      if (rank[next] === returns.length) continue;
      current.push(next);
      pendingSince[next] = at;
      slot[next] = freeSlots.pop() ?? slotCount++;
    }
    pendingFrom[at] = flattened.length;
    for (const member of current) flattened.push(member);
    if (flattened.length > pendingMax) return undefined;
    current = current.filter((member) => member !== position);
    freeSlots.push(slot[position] as number);
  }
  pendingFrom[returns.length] = flattened.length;
  return { pending: Int32Array.from(flattened), pendingFrom, pendingSince, slot, slotCount };
}

/** Groups the equivalent indeterminate operations, at most 127 to a group, so that a count fits in seven bits. */
function groupIndeterminate(
  compiled: readonly CompiledOperation[],
  invocations: readonly number[],
  deadlines: readonly number[],
  returns: Int32Array,
  predecessor: Int32Array,
): readonly IndeterminateGroup[] {
  const groups = new Map<
    string,
    { step: StateTransition; members: number[]; firstResponses: number[]; predecessor: number }
  >();
  const fullGroups: IndeterminateGroup[] = [];
  let at = 0;
  for (const [position, { step, key }] of compiled.entries()) {
    if (deadlines[position] !== Infinity) continue;
    while (at < returns.length && (deadlines[returns[at] as number] as number) < (invocations[position] as number))
      at++;
    if (at === returns.length) continue;
    const predecessorPosition = predecessor[position] as number;
    const name = predecessorPosition < 0 ? key : `${key}@${predecessorPosition}`;
    const group = groups.get(name);
    if (group !== undefined && group.members.length < 127) {
      group.members.push(position);
      group.firstResponses.push(at);
    } else {
      if (group) fullGroups.push(group);
      groups.set(name, { step, members: [position], firstResponses: [at], predecessor: predecessorPosition });
    }
  }
  return [...fullGroups, ...groups.values()];
}

function buildLookahead(operations: readonly Operation[], states: StateInterner, returns: Int32Array): Lookahead {
  const next = new Int32Array(returns.length + 2).fill(returns.length);
  const seen = new Int32Array(returns.length).fill(-1);
  const resets: (readonly number[] | undefined)[] = [];
  const beside: (readonly number[] | undefined)[] = [];
  const reads = [...returns.keys()].filter((at) => operations[returns[at] as number]?.kind === "read");
  const writes = operations.flatMap((operation, position) => {
    const value = valueWritten(operation);
    return value === undefined ? [] : [{ position, state: states.id(value), invoked: operation.invoked }];
  });
  for (let at = returns.length - 1; at >= 0; at--) {
    const operation = operations[returns[at] as number] as Operation;
    const value = valueRead(operation);
    next[at] = operation.kind === "read" ? at : (next[at + 1] as number);
    if (operation.kind !== "read" || value === undefined) continue;
    const state = states.id(value);
    seen[at] = state;
    const prefixWrites = writes.filter(
      (write) => write.invoked <= responseTime(operation) && !states.cannotReachByAppends(write.state, state),
    );
    resets[at] = prefixWrites.map(({ position }) => position);
  }
  reads.forEach((at, readIndex) => {
    const until = responseTime(operations[returns[at] as number] as Operation);
    beside[at] = reads
      .slice(readIndex + 1)
      .filter((other) => (operations[returns[other] as number] as Operation).invoked <= until);
  });
  const unobservable = operations.some(({ kind }) => kind === "cas") ? -1 : states.freshState();
  return { nextRead: next, observed: seen, resets, concurrentReads: beside, unobservable };
}

function backToBackPredecessors(operations: readonly Operation[]): Int32Array {
  const predecessor = new Int32Array(operations.length).fill(-1);
  const last = new Map<string, number>();
  for (const [position, operation] of operations.entries()) {
    const before = last.get(operation.process);
    if (before !== undefined && responseTime(operations[before] as Operation) === operation.invoked)
      predecessor[position] = before;
    if (operation.status === "ok") last.set(operation.process, position);
  }
  return predecessor;
}

/** Groups operations by object, in invocation order. */
export const groupByObject = (history: History): ReadonlyMap<string, readonly number[]> =>
  Map.groupBy(invocationOrder(history), (index) => (history[index] as Operation).object);
