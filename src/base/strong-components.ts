// Strongly connected components by Tarjan's algorithm (1972), with one number per node as in Pearce (2016).

/** A directed graph whose nodes are numbered from 0, and whose edges are numbered consecutively for each node. */
interface Digraph {
  readonly count: number;
  firstStep(node: number): number;
  endOfSteps(node: number): number;
  target(step: number): number;
}

/** `inside` tests whether a node belongs to the component. */
export type ComponentVisitor = (members: Int32Array, inside: (node: number) => boolean) => void;

/** Calls `take` for each component of a subgraph, in reverse topological order. */
export function forEachStrongComponent(
  graph: Digraph,
  isIncluded: (node: number) => boolean,
  take: ComponentVisitor,
  isFollowed: (step: number) => boolean = () => true,
): void {
  const { count } = graph;
  /** A node's low link, counted from 1, or its component number once it is finished. */
  const rank = new Int32Array(count);
  const isRoot = new Uint8Array(count);
  const nextStep = new Int32Array(count);
  const calls = new Int32Array(count);
  const stack = new Int32Array(count);
  let depth = 0;
  let height = 0;
  let found = 0;
  let component = 2 ** 31 - 1;
  const enter = (node: number): void => {
    calls[depth++] = node;
    rank[node] = ++found;
    isRoot[node] = 1;
    nextStep[node] = graph.firstStep(node);
  };
  const finish = (root: number): void => {
    stack[height++] = root;
    let start = height - 1;
    while (start > 0 && (rank[stack[start - 1] as number] as number) >= (rank[root] as number)) start--;
    const members = stack.subarray(start, height);
    const number = component--;
    for (const node of members) rank[node] = number;
    height = start;
    take(members, (node) => rank[node] === number);
  };
  for (let first = 0; first < count; first++) {
    if (rank[first] !== 0 || !isIncluded(first)) continue;
    enter(first);
    while (depth > 0) {
      const node = calls[depth - 1] as number;
      const step = nextStep[node] as number;
      if (step < graph.endOfSteps(node)) {
        const target = isFollowed(step) ? graph.target(step) : node;
        if (rank[target] === 0 && isIncluded(target)) {
          enter(target);
          continue;
        }
        nextStep[node] = step + 1;
        if (rank[target] !== 0 && (rank[target] as number) < (rank[node] as number)) {
          rank[node] = rank[target] as number;
          isRoot[node] = 0;
        }
      } else {
        depth--;
        if (isRoot[node] === 1) finish(node);
        else stack[height++] = node;
      }
    }
  }
}
