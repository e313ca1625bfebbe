// The transitive closure of a growing acyclic graph, as one bit set per node, with an undo log for backtracking.

export class Reachability {
  readonly #nodeCount: number;
  readonly #words: number;
  readonly #bits: Int32Array;
  /** Pairs of an index into `#bits` and its earlier value. Nothing is logged before the first checkpoint. */
  #undoLog: number[] | undefined;
  /** The number of elementary steps so far. */
  work = 0;

  constructor(nodeCount: number) {
    this.#nodeCount = nodeCount;
    this.#words = (nodeCount + 31) >> 5;
    this.#bits = new Int32Array(nodeCount * this.#words);
    for (let node = 0; node < nodeCount; node++) this.#bits[node * this.#words + (node >> 5)] = 1 << node;
  }

  /** Whether there is a path, which may be empty. */
  reaches(from: number, to: number): boolean {
    this.work++;
    return ((this.#bits[from * this.#words + (to >> 5)] as number) & (1 << to)) !== 0;
  }

  /** Adds an edge. Returns false, changing nothing, if it would close a cycle. */
  add(from: number, to: number): boolean {
    if (this.reaches(to, from)) return false;
    if (this.reaches(from, to)) return true;
    const bits = this.#bits;
    const words = this.#words;
    for (let node = 0; node < this.#nodeCount; node++) {
      if (!this.reaches(node, from) || this.reaches(node, to)) continue;
      this.work += words;
      for (let word = 0; word < words; word++) {
        const before = bits[node * words + word] as number;
        const after = before | (bits[to * words + word] as number);
        if (after === before) continue;
        this.#undoLog?.push(node * words + word, before);
        bits[node * words + word] = after;
      }
    }
    return true;
  }

  /** Returns the nodes in topological order: a node reaches more nodes than any of its successors does. */
  topologicalOrder(): readonly number[] {
    const nodes = Array.from({ length: this.#nodeCount }, (_, node) => node);
    const reach = nodes.map((node) => {
      let count = 0;
      for (let word of this.#bits.subarray(node * this.#words, (node + 1) * this.#words))
        for (; word !== 0; word &= word - 1) count++;
      return count;
    });
    return nodes.sort((a, b) => (reach[b] as number) - (reach[a] as number));
  }

  /** Returns a mark that `rollBack` can return to. */
  checkpoint(): number {
    return (this.#undoLog ??= []).length;
  }

  rollBack(checkpoint: number): void {
    const log = this.#undoLog ?? [];
    while (log.length > checkpoint) {
      const before = log.pop() as number;
      this.#bits[log.pop() as number] = before;
    }
  }
}
