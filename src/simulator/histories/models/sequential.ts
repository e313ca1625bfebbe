// Sequential consistency requires one legal order of all operations that respects program order (Lamport, "How to make
// a multiprocessor computer that correctly executes multiprocess programs", 1979). It is not local, and checking it is
// NP-complete (Gibbons and Korach, 1997), so two cheap tests precede the bounded search: linearizability proves it, and
// a cycle of forced edges refutes it.
import { cycleAnomaly, unwrittenValueVerdict } from "./cycle-anomaly";
import { type History, type Operation, groupByProcess } from "../history";
import { checkLinearizable, type LinearizableOptions } from "./linearizable";
import { saturatePrecedence } from "./precedence";
import { computeReadsFrom } from "./sources";
import { compileOperation, type CompiledOperation, initialValueOf, StateInterner } from "../specification";
import { inconclusiveVerdict } from "./inconclusive";
import type { CheckProgress, Verdict } from "../verdict";

const model = "sequential";

export function* checkSequential(
  history: History,
  options: LinearizableOptions,
  workMax: number,
): Generator<CheckProgress, Verdict, void> {
  const hasAppends = history.some(({ kind, status }) => kind === "append" && status !== "fail");
  const sources = computeReadsFrom(history, options.specification);
  const unwritten = hasAppends ? undefined : unwrittenValueVerdict(history, sources, model);
  if (unwritten) return unwritten;
  // Use a small budget, since linearizability is only a shortcut here.
  const quickLimits = { ...options.limits, configurationsMax: Math.min(options.limits.configurationsMax, 200_000) };
  const linearizable = yield* checkLinearizable(history, { ...options, limits: quickLimits, explain: false });
  if (
    linearizable.type === "holds" &&
    linearizable.witness.type === "order" &&
    respectsProgramOrder(history, linearizable.witness.order)
  ) {
    return { type: "holds", model, witness: linearizable.witness };
  }
  let isAcyclic = false;
  if (!hasAppends) {
    const search = saturatePrecedence(history, sources, {
      includes: () => true,
      checked: () => true,
      ordersAllReads: true,
    });
    for (let step = search.next(), work = 0; ; step = search.next()) {
      if (step.done) {
        isAcyclic = step.value.order !== undefined;
        if (isAcyclic) break;
        return { type: "violated", model, anomaly: cycleAnomaly(history, sources, step.value.cycle) };
      }
      work += step.value;
      if (work > workMax) break;
      yield { statesChecked: work };
    }
  }
  const verdict = yield* searchInterleavings(history, options);
  // The acyclic graph contains every edge that a causal view must respect, so causal consistency holds.
  return verdict.type === "undecided" && isAcyclic && !inconclusiveVerdict(history, sources, "causal")
    ? { ...verdict, explained: "causal" }
    : verdict;
}

function respectsProgramOrder(history: History, order: readonly number[]): boolean {
  const position = new Map(order.map((index, at) => [index, at]));
  return [...groupByProcess(history).values()].every((session) => {
    let last = -1;
    return session.every((index) => {
      const at = position.get(index);
      if (at === undefined || at > last) {
        if (at !== undefined && history[index]?.status === "ok") last = at;
        return true;
      }
      return false;
    });
  });
}

/** A process's completed operations in order, or a single indeterminate operation, which is optional. */
interface Chain {
  readonly operations: readonly {
    readonly index: number;
    readonly object: number;
    readonly compiled: CompiledOperation;
  }[];
  readonly optional: boolean;
  /** How many operations of another chain must come first. */
  readonly after: readonly [chain: number, count: number];
}

interface SearchNode {
  readonly positions: Int32Array;
  readonly states: Int32Array;
  readonly trail: Trail | undefined;
}
interface Trail {
  readonly index: number;
  readonly before: Trail | undefined;
}

/** Searches all interleavings depth-first, with memoisation. */
function* searchInterleavings(
  history: History,
  { specification, limits }: LinearizableOptions,
): Generator<CheckProgress, Verdict, void> {
  const states = new StateInterner(specification, "");
  const objects = [...new Set(history.map(({ object }) => object))];
  const chains = chainsOf(history, states, objects);
  const visited = new Set<string>();
  const nodesMax = Math.min(limits.configurationsMax, 300_000);
  const stack: SearchNode[] = [
    {
      positions: new Int32Array(chains.length),
      trail: undefined,
      states: Int32Array.from(objects, (object) => {
        const initial = initialValueOf(specification, object);
        return states.id(specification.object ? specification.object.begin(initial) : initial);
      }),
    },
  ];
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    const settled = applyValidReads(chains, node);
    if (chains.every(({ operations, optional }, chain) => optional || settled.positions[chain] === operations.length)) {
      return { type: "holds", model, witness: { type: "order", order: orderOf(settled.trail) } };
    }
    const key = `${settled.positions.join()};${settled.states.join()}`;
    if (visited.has(key)) continue;
    visited.add(key);
    if (visited.size > nodesMax) {
      const says = "The check reached its limit without a result.";
      return { type: "undecided", model, because: "budget", says };
    }
    if (visited.size % 1_000 === 0) yield { statesChecked: visited.size };
    stack.push(...successors(chains, settled));
  }
  return {
    type: "violated",
    model,
    anomaly: {
      type: "no-order",
      cycle: [],
      edges: [],
      operations: [...history.keys()].filter((index) => history[index]?.status !== "fail"),
      says: "All interleavings of the clients were checked. None of them matches the values that were read.",
    },
  };
}

function chainsOf(history: History, states: StateInterner, objects: readonly string[]): readonly Chain[] {
  const chains: Chain[] = [];
  for (const session of groupByProcess(history).values()) {
    const completed: Chain["operations"][number][] = [];
    const mainChain = chains.length;
    chains.push({ operations: completed, optional: false, after: [-1, 0] });
    for (const index of session) {
      const operation = history[index] as Operation;
      const compiled = compileOperation(operation, states);
      if (compiled === undefined) continue;
      const entry = { index, object: objects.indexOf(operation.object), compiled };
      if (operation.status === "ok") completed.push(entry);
      else chains.push({ operations: [entry], optional: true, after: [mainChain, completed.length] });
    }
  }
  return chains;
}

/** Applies every read that is valid now. Reads change no state, so this loses nothing. */
function applyValidReads(chains: readonly Chain[], { positions, states, trail }: SearchNode): SearchNode {
  const nextPositions = Int32Array.from(positions);
  let last = trail;
  chains.forEach(({ operations, optional }, chain) => {
    if (optional) return;
    for (
      let next = operations[nextPositions[chain] as number];
      next;
      next = operations[nextPositions[chain] as number]
    ) {
      if (!next.compiled.isReadOnly || next.compiled.step(states[next.object] as number) < 0) break;
      last = { index: next.index, before: last };
      nextPositions[chain] = (nextPositions[chain] as number) + 1;
    }
  });
  return { positions: nextPositions, states, trail: last };
}

/** Returns the successors with the earliest invocation last, so that it is popped first. */
function successors(chains: readonly Chain[], { positions, states, trail }: SearchNode): readonly SearchNode[] {
  const candidates: { node: SearchNode; index: number; optional: boolean }[] = [];
  for (const [
    chain,
    {
      operations,
      optional,
      after: [mainChain, count],
    },
  ] of chains.entries()) {
    const next = operations[positions[chain] as number];
    if (next === undefined || next.compiled.isReadOnly || (mainChain >= 0 && (positions[mainChain] as number) < count))
      continue;
    const before = states[next.object] as number;
    const state = next.compiled.step(before);
    if (state < 0 || (optional && state === before)) continue;
    const nextPositions = Int32Array.from(positions);
    const nextStates = Int32Array.from(states);
    nextPositions[chain] = (nextPositions[chain] as number) + 1;
    nextStates[next.object] = state;
    const node = { positions: nextPositions, states: nextStates, trail: { index: next.index, before: trail } };
    candidates.push({ node, index: next.index, optional });
  }
  candidates.sort((a, b) => Number(b.optional) - Number(a.optional) || b.index - a.index);
  return candidates.map(({ node }) => node);
}

function orderOf(trail: Trail | undefined): readonly number[] {
  const order: number[] = [];
  for (let at = trail; at !== undefined; at = at.before) order.push(at.index);
  return order.toReversed();
}
