// Append-only arrays that grow by adding chunks, so that a long array is never copied. They hold the log of a run,
// where reallocation would cost more than the writes. Two classes of the same shape keep each access monomorphic for
// the JIT.

const chunkBits = 12;
const chunkSize = 2 ** chunkBits;
const offsetMask = chunkSize - 1;
/** The first chunk starts small and doubles, because most runs are short. */
const initialCapacity = 4;

export class NumberColumn {
  #lastChunk = new Float64Array(initialCapacity);
  readonly #chunks = [this.#lastChunk];
  #capacity = initialCapacity;

  get(index: number): number {
    return (this.#chunks[index >> chunkBits] as Float64Array)[index & offsetMask] as number;
  }

  /** Appends a value at `index`, which may lie beyond the end; skipped entries read as 0. */
  put(index: number, value: number): void {
    if (index >= this.#capacity) this.#growTo(index);
    this.#lastChunk[index & offsetMask] = value;
  }

  #growTo(index: number): void {
    while (index >= this.#capacity) {
      this.#lastChunk = new Float64Array(Math.min(this.#capacity * 2, chunkSize));
      if (this.#capacity < chunkSize) this.#lastChunk.set(this.#chunks.pop() ?? []);
      this.#chunks.push(this.#lastChunk);
      this.#capacity += this.#capacity < chunkSize ? this.#capacity : chunkSize;
    }
  }
}

export class ValueColumn<V> {
  #lastChunk: (V | undefined)[] = emptyChunk(initialCapacity);
  readonly #chunks = [this.#lastChunk];
  #capacity = initialCapacity;

  get(index: number): V {
    return (this.#chunks[index >> chunkBits] as V[])[index & offsetMask] as V;
  }

  /** Appends a value at `index`, which may lie beyond the end; skipped entries read as undefined. */
  put(index: number, value: V): void {
    if (index >= this.#capacity) this.#growTo(index);
    this.#lastChunk[index & offsetMask] = value;
  }

  #growTo(index: number): void {
    while (index >= this.#capacity) {
      this.#lastChunk =
        this.#capacity < chunkSize
          ? [...(this.#chunks.pop() ?? []), ...emptyChunk(this.#capacity)]
          : emptyChunk(chunkSize);
      this.#chunks.push(this.#lastChunk);
      this.#capacity += this.#capacity < chunkSize ? this.#capacity : chunkSize;
    }
  }
}

// Allocates a chunk. `fill` is faster than `Array.from`, which calls back for every entry.
const emptyChunk = (size: number): undefined[] => Array<undefined>(size).fill(undefined);
