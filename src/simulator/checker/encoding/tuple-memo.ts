// A cache keyed by tuples of small integers: an open-addressing table in one typed array, with a tuple and its value
// per slot.

/** The result of `get` on a miss. */
export const cacheMiss = -1;

export class TupleMemo {
  #slots: Int32Array;
  #mask: number;
  #count = 0;
  #missedSlot = 0;

  /** `length` is the number of elements in a tuple, at least one. */
  constructor(readonly length: number) {
    this.#mask = 63;
    this.#slots = new Int32Array(64 * (length + 1));
  }

  get bytes(): number {
    return this.#slots.byteLength;
  }

  /**
   * Returns the value for the tuple (ids[indices[0]], ids[indices[1]], …), or `cacheMiss`. After a miss, `set` must be
   * called next, with the same tuple.
   */
  get(ids: Int32Array, indices: Int32Array): number {
    const { length } = this;
    const stride = length + 1;
    const slots = this.#slots;
    let hash = 0;
    for (let at = 0; at < length; at++) hash = Math.imul(hash ^ (ids[indices[at] as number] as number), 0x9e3779b1);
    let slot = ((hash ^ (hash >>> 15)) & this.#mask) * stride;
    for (;;) {
      const stored = slots[slot + length] as number;
      if (stored === 0) {
        this.#missedSlot = slot;
        return cacheMiss;
      }
      let at = 0;
      while (at < length && slots[slot + at] === ids[indices[at] as number]) at++;
      if (at === length) return stored - 1;
      slot += stride;
      if (slot === slots.length) slot = 0;
    }
  }

  /** Stores a non-negative value for the tuple that the last `get` missed. */
  set(ids: Int32Array, indices: Int32Array, value: number): number {
    const slot = this.#missedSlot;
    for (let at = 0; at < this.length; at++) this.#slots[slot + at] = ids[indices[at] as number] as number;
    this.#slots[slot + this.length] = value + 1;
    if (++this.#count * 2 > this.#mask) this.#grow();
    return value;
  }

  #grow(): void {
    const { length } = this;
    const old = this.#slots;
    this.#mask = this.#mask * 2 + 1;
    this.#slots = new Int32Array(old.length * 2);
    this.#count = 0;
    const indices = Int32Array.from({ length }, (_, at) => at);
    for (let slot = 0; slot < old.length; slot += length + 1) {
      const value = old[slot + length] as number;
      if (value === 0) continue;
      const tuple = old.subarray(slot, slot + length);
      this.get(tuple, indices);
      this.set(tuple, indices, value - 1);
    }
  }
}
