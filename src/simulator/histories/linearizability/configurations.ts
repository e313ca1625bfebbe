// The visited set of a linearizability search. Each configuration is a row of words: the next response, the object's
// state, a bit for each linearized pending operation, and a count for each group of indeterminate ones. A configuration
// that has used fewer indeterminate operations dominates, and replaces, an otherwise equal one.
import { doubled } from "#base/typed-arrays";

/** The number of words before the pending bits: the next response and the state. */
const headerWords = 2;
const guardBits = 0x80808080 | 0;

export class ConfigurationTable {
  readonly #keyWords: number;
  readonly #width: number;
  #rows: Int32Array;
  #buckets: Int32Array = new Int32Array(256).fill(-1);
  #hashes: Int32Array = new Int32Array(128);
  #nextInBucket: Int32Array = new Int32Array(128);
  #dominated = new Uint8Array(128);
  /** For each configuration, the last node of its trail, a linked list of linearized operations. */
  #trails: Int32Array = new Int32Array(128);
  #count = 0;
  #trailNodes: Int32Array = new Int32Array(512);
  #trailNodeCount = 0;

  constructor(bitWords: number, groupCount: number) {
    this.#keyWords = headerWords + bitWords;
    this.#width = this.#keyWords + Math.ceil(groupCount / 4);
    this.#rows = new Int32Array(128 * this.#width);
  }

  get count(): number {
    return this.#count;
  }
  get width(): number {
    return this.#width;
  }
  get bytes(): number {
    return this.#rows.byteLength + 13 * this.#hashes.length + 4 * this.#buckets.length + 4 * this.#trailNodes.length;
  }

  read(id: number, into: Int32Array): void {
    for (let word = 0, at = id * this.#width; word < this.#width; word++) into[word] = this.#rows[at + word] as number;
  }

  isDominated(id: number): boolean {
    return this.#dominated[id] === 1;
  }
  trail(id: number): number {
    return this.#trails[id] as number;
  }

  /** Appends an operation to a trail and returns the new trail. */
  extendTrail(trail: number, operation: number): number {
    if (2 * this.#trailNodeCount === this.#trailNodes.length) this.#trailNodes = doubled(this.#trailNodes);
    this.#trailNodes[2 * this.#trailNodeCount] = trail;
    this.#trailNodes[2 * this.#trailNodeCount + 1] = operation;
    return this.#trailNodeCount++;
  }

  /** Returns a trail's operations in order. */
  trailOperations(trail: number): readonly number[] {
    const order: number[] = [];
    for (let at = trail; at >= 0; at = this.#trailNodes[2 * at] as number)
      order.push(this.#trailNodes[2 * at + 1] as number);
    return order.toReversed();
  }

  /** Adds a configuration and returns its id, or -1 if an existing one dominates it. */
  add(row: Int32Array, trail: number): number {
    let hash = 0x2545f491;
    for (let word = 0; word < this.#keyWords; word++) {
      hash = Math.imul(hash ^ (row[word] as number), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    const bucket = hash & (this.#buckets.length - 1);
    for (let id = this.#buckets[bucket] as number; id >= 0; id = this.#nextInBucket[id] as number) {
      if (this.#hashes[id] !== hash || this.#dominated[id] === 1 || !this.#sameKey(id, row)) continue;
      if (this.#usesNoMore(id, row)) return -1;
      if (this.#usesNoFewer(id, row)) this.#dominated[id] = 1;
    }
    return this.#insert(row, trail, hash);
  }

  #insert(row: Int32Array, trail: number, hash: number): number {
    if (this.#count === this.#hashes.length) this.#grow();
    const id = this.#count++;
    this.#rows.set(row, id * this.#width);
    this.#hashes[id] = hash;
    this.#trails[id] = trail;
    const bucket = hash & (this.#buckets.length - 1);
    this.#nextInBucket[id] = this.#buckets[bucket] as number;
    this.#buckets[bucket] = id;
    return id;
  }

  #sameKey(id: number, row: Int32Array): boolean {
    for (let word = 0, at = id * this.#width; word < this.#keyWords; word++) {
      if (this.#rows[at + word] !== row[word]) return false;
    }
    return true;
  }

  /**
   * Whether configuration `id` has used no more operations than `row` in every indeterminate group. It compares four
   * 7-bit counts per word; setting each eighth bit stops borrows from crossing between them.
   */
  #usesNoMore(id: number, row: Int32Array): boolean {
    for (let word = this.#keyWords, at = id * this.#width; word < this.#width; word++) {
      if (((((row[word] as number) | guardBits) - (this.#rows[at + word] as number)) & guardBits) !== guardBits)
        return false;
    }
    return true;
  }

  #usesNoFewer(id: number, row: Int32Array): boolean {
    for (let word = this.#keyWords, at = id * this.#width; word < this.#width; word++) {
      if (((((this.#rows[at + word] as number) | guardBits) - (row[word] as number)) & guardBits) !== guardBits)
        return false;
    }
    return true;
  }

  #grow(): void {
    this.#rows = doubled(this.#rows);
    this.#hashes = doubled(this.#hashes);
    this.#nextInBucket = doubled(this.#nextInBucket);
    this.#trails = doubled(this.#trails);
    const dominated = new Uint8Array(this.#hashes.length);
    dominated.set(this.#dominated);
    this.#dominated = dominated;
    this.#buckets = new Int32Array(2 * this.#hashes.length).fill(-1);
    for (let id = 0; id < this.#count; id++) {
      const bucket = (this.#hashes[id] as number) & (this.#buckets.length - 1);
      this.#nextInBucket[id] = this.#buckets[bucket] as number;
      this.#buckets[bucket] = id;
    }
  }
}
