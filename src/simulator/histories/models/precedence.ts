// Computes the required order of operations when every read has an identifiable write. Operations form one chain per
// process, and each has a vector clock over the chains. Reads add edges until a fixed point is reached (saturation:
// Bouajjani, Enea, Guerraoui and Hamza, "On verifying causal consistency", POPL 2017): another write that precedes a
// read also precedes the read's source, and one that follows the source also follows the read.
import { addToGroup, getOrInsert } from "#base/maps";
import { type History, type Operation, groupByProcess } from "../history";
import type { ReadSource } from "./sources";
import type { OrderingEdge } from "../verdict";

export interface PrecedenceGraph {
  /** The history index of the operation at each position. */
  readonly indices: readonly number[];
  /** A topological order of the positions, or undefined if there is a cycle. */
  readonly order: readonly number[] | undefined;
  /**
   * One vector clock per operation, flattened. Entry `clocks[position * chains.length + chain]` is the number of
   * operations in `chain` that precede or equal the operation at `position`.
   */
  readonly clocks: Int32Array;
  readonly chains: readonly (readonly number[])[];
  /** A shortest cycle, in history indices, if there is no order. */
  readonly cycle: readonly OrderingEdge[];
}

interface PrecedenceQuery {
  /** Selects the operations to order. */
  readonly includes: (operation: Operation, index: number) => boolean;
  /** Selects the reads that must be legal in the order. */
  readonly checked: (operation: Operation, index: number) => boolean;
  /** Whether every included read is ordered after its source. If false, only the checked reads are. */
  readonly ordersAllReads: boolean;
}

/** Builds the chains. An indeterminate operation is included only if its value was read. */
function chainsOf(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  includes: PrecedenceQuery["includes"],
): readonly (readonly number[])[] {
  const observedWrites = new Set(
    [...sources.values()].flatMap((source) => (source.type === "write" ? [source.write] : [])),
  );
  const chains: number[][] = [];
  for (const session of groupByProcess(history).values()) {
    const chain: number[] = [];
    for (const index of session) {
      const operation = history[index] as Operation;
      if (!includes(operation, index)) continue;
      // An indeterminate operation may take effect at any later time, so it forms its own chain.
      if (operation.status === "ok") chain.push(index);
      else if (observedWrites.has(index)) chains.push([index]);
    }
    if (chain.length > 0) chains.push(chain);
  }
  return chains;
}

interface PositionEdge {
  readonly from: number;
  readonly to: number;
  readonly edge: OrderingEdge;
}

/** Adds forced edges until nothing changes. Yields after each round, which costs operations × chains. */
export function* saturatePrecedence(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  query: PrecedenceQuery,
): Generator<number, PrecedenceGraph, void> {
  const chainIndices = chainsOf(history, sources, query.includes);
  const indices = chainIndices.flat();
  const positionOf = new Map(indices.map((index, at) => [index, at]));
  let next = 0;
  const chains = chainIndices.map((chain) => chain.map(() => next++));
  const chainOf = Int32Array.from(chains.flatMap((chain, chainIndex) => chain.map(() => chainIndex)));
  const edges: PositionEdge[] = [];
  const edgeKeys = new Set<number>();
  const add = (edge: OrderingEdge): void => {
    const source = positionOf.get(edge.from);
    const target = positionOf.get(edge.to);
    if (source === undefined || target === undefined || source === target) return;
    const key = source * indices.length + target;
    if (edgeKeys.has(key)) return;
    edgeKeys.add(key);
    edges.push({ from: source, to: target, edge });
  };
  addBaseEdges(history, sources, query, positionOf, chainIndices, add);
  for (;;) {
    const { order, clocks } = computeClocks(indices.length, chains, chainOf, edges);
    const graph = { indices, chains, clocks };
    if (order === undefined) return { ...graph, order, cycle: yield* shortestCycle(indices, chains, chainOf, edges) };
    yield indices.length * chains.length;
    const edgeCountBefore = edges.length;
    addForcedEdges(history, sources, query, { indices, chains, chainOf, clocks, positionOf }, add);
    if (edges.length === edgeCountBefore) return { ...graph, order, cycle: [] };
  }
}

function addBaseEdges(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  query: PrecedenceQuery,
  positionOf: ReadonlyMap<number, number>,
  chains: readonly (readonly number[])[],
  add: (edge: OrderingEdge) => void,
): void {
  for (const [read, source] of sources) {
    const operation = history[read] as Operation;
    if (source.type !== "write" || !positionOf.has(read)) continue;
    if (!query.ordersAllReads && !query.checked(operation, read)) continue;
    add({ from: source.write, to: read, reason: "reads-from" });
  }
  const last = new Map<string, number>();
  const inChain = new Set(chains.filter((chain) => chain.length > 1).flat());
  for (const session of groupByProcess(history).values()) {
    for (const index of session) {
      const { process, status } = history[index] as Operation;
      if (!positionOf.has(index)) continue;
      const before = last.get(process);
      const chained = before !== undefined && inChain.has(index) && inChain.has(before);
      if (before !== undefined && !chained) add({ from: before, to: index, reason: "program-order" });
      if (status === "ok") last.set(process, index);
    }
  }
}

interface ClockedChains {
  readonly indices: readonly number[];
  readonly chains: readonly (readonly number[])[];
  readonly chainOf: Int32Array;
  readonly clocks: Int32Array;
  readonly positionOf: ReadonlyMap<number, number>;
}

/** Adds the edges that the checked reads force, given the current clocks. */
function addForcedEdges(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
  query: PrecedenceQuery,
  state: ClockedChains,
  add: (edge: OrderingEdge) => void,
): void {
  const { indices, chains, chainOf, clocks, positionOf } = state;
  const writesOf = writesByChain(history, state);
  const offsetInChain = (at: number): number =>
    at - ((chains[chainOf[at] as number] as readonly number[])[0] as number);
  for (const [read, source] of sources) {
    const at = positionOf.get(read);
    const operation = history[read] as Operation;
    if (at === undefined || !query.checked(operation, read)) continue;
    if (source.type !== "write" && source.type !== "initial") continue;
    const write = source.type === "write" ? source.write : -1;
    const sourcePosition = write < 0 ? undefined : positionOf.get(write);
    for (const [chain, writePositions] of writesOf.get(operation.object) ?? []) {
      // The chain's last write that precedes the read.
      const predecessorCount: number = (clocks[at * chains.length + chain] as number) - (chainOf[at] === chain ? 1 : 0);
      const before = writePositions.findLast((candidate) => offsetInChain(candidate) < predecessorCount);
      if (before !== undefined && before !== sourcePosition && indices[before] !== read) {
        if (sourcePosition === undefined)
          add({ from: read, to: indices[before] as number, reason: "read-before", read });
        else add({ from: indices[before] as number, to: write, reason: "overwritten-before", read });
      }
      // The chain's first write that follows the read's source.
      const after = writePositions.find(
        (candidate) =>
          candidate !== sourcePosition &&
          candidate !== at &&
          (sourcePosition === undefined ||
            (clocks[candidate * chains.length + (chainOf[sourcePosition] as number)] as number) >
              offsetInChain(sourcePosition)),
      );
      if (after !== undefined) add({ from: read, to: indices[after] as number, reason: "read-before", read });
    }
  }
}

/** Groups each object's writes by chain. */
function writesByChain(
  history: History,
  { indices, chainOf }: ClockedChains,
): ReadonlyMap<string, ReadonlyMap<number, readonly number[]>> {
  const byObject = new Map<string, Map<number, number[]>>();
  for (const [at, index] of indices.entries()) {
    const { object, kind, output } = history[index] as Operation;
    if (kind !== "write" && !(kind === "cas" && output !== false)) continue;
    const chains = getOrInsert(byObject, object, () => new Map<number, number[]>());
    const chain = chainOf[at] as number;
    addToGroup(chains, chain, at);
  }
  return byObject;
}

/** Computes vector clocks in one topological pass. `order` is undefined if there is a cycle. */
function computeClocks(
  count: number,
  chains: readonly (readonly number[])[],
  chainOf: Int32Array,
  edges: readonly PositionEdge[],
) {
  const width = chains.length;
  const clocks = new Int32Array(count * width);
  const inDegrees = new Int32Array(count);
  const outgoing: number[][] = Array.from({ length: count }, () => []);
  for (const { from, to } of edges) {
    outgoing[from]?.push(to);
    inDegrees[to] = (inDegrees[to] as number) + 1;
  }
  const ready: number[] = [];
  for (const chain of chains) {
    chain.forEach((at, offset) => {
      if (offset > 0) {
        outgoing[chain[offset - 1] as number]?.push(at);
        inDegrees[at] = (inDegrees[at] as number) + 1;
      }
    });
  }
  inDegrees.forEach((inDegree, at) => inDegree === 0 && ready.push(at));
  const order: number[] = [];
  for (let head = 0; head < ready.length; head++) {
    const at: number = ready[head] as number;
    order.push(at);
    const own = at * width + (chainOf[at] as number);
    clocks[own] = (clocks[own] as number) + 1;
    for (const to of outgoing[at] as number[]) {
      for (let chain = 0; chain < width; chain++) {
        const predecessorCount: number = clocks[at * width + chain] as number;
        if (predecessorCount > (clocks[to * width + chain] as number)) clocks[to * width + chain] = predecessorCount;
      }
      inDegrees[to] = (inDegrees[to] as number) - 1;
      if (inDegrees[to] === 0) ready.push(to);
    }
  }
  return { order: order.length === count ? order : undefined, clocks };
}

/** The most starting points for the cycle search. Any cycle found from them is short enough to show. */
const startsMax = 400;

/** Finds a cycle with the fewest edges, counting any distance along a chain as one. Yields after each start. */
function* shortestCycle(
  indices: readonly number[],
  chains: readonly (readonly number[])[],
  chainOf: Int32Array,
  edges: readonly PositionEdge[],
): Generator<number, readonly OrderingEdge[], void> {
  const outgoing: PositionEdge[][] = indices.map(() => []);
  for (const positionEdge of edges) outgoing[positionEdge.from]?.push(positionEdge);
  const programOrderEdge = (from: number, to: number): OrderingEdge => ({
    from: indices[from] as number,
    to: indices[to] as number,
    reason: "program-order",
  });
  let shortest: readonly OrderingEdge[] = [];
  // Every cycle contains a cross-chain edge, most likely a recent one, so start from the newest.
  const starts = [...new Set(edges.toReversed().map(({ from }) => from))].slice(0, startsMax);
  for (const start of starts) {
    const cycle = cycleFrom(start, outgoing, chains, chainOf);
    if (cycle && (shortest.length === 0 || cycle.length < shortest.length))
      shortest = cycle.map(({ from, to, edge }) => edge ?? programOrderEdge(from, to));
    if (shortest.length === 2) break;
    yield indices.length;
  }
  return shortest;
}

/** A hop of a cycle: an explicit edge, or a step along a chain, for which `edge` is undefined. */
interface Hop {
  readonly from: number;
  readonly to: number;
  readonly edge: OrderingEdge | undefined;
}

function cycleFrom(
  start: number,
  outgoing: readonly (readonly PositionEdge[])[],
  chains: readonly (readonly number[])[],
  chainOf: Int32Array,
): readonly Hop[] | undefined {
  const incomingHop: (Hop | undefined)[] = Array.from({ length: outgoing.length });
  const queue = [start];
  // For each chain, the position from which it has already been explored.
  const exploredFrom = chains.map((chain) => (chain.at(-1) ?? -1) + 1);
  const traceCycle = (last: Hop): readonly Hop[] => {
    const cycle = [last];
    for (let at = last.from; at !== start; at = (incomingHop[at] as Hop).from) cycle.push(incomingHop[at] as Hop);
    return cycle.toReversed();
  };
  for (const at of queue) {
    const chain = chainOf[at] as number;
    const hops: Hop[] = [...(outgoing[at] as readonly PositionEdge[])];
    for (let to = at + 1; to < (exploredFrom[chain] as number); to++) hops.push({ from: at, to, edge: undefined });
    exploredFrom[chain] = Math.min(exploredFrom[chain] as number, at + 1);
    for (const hop of hops) {
      if (hop.to === start) return traceCycle(hop);
      if (incomingHop[hop.to] !== undefined) continue;
      incomingHop[hop.to] = hop;
      queue.push(hop.to);
    }
  }
  return undefined;
}
