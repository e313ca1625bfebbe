// Caches a measure's value for every state of a run, and downsamples it for drawing.

/** The first, lowest, highest and last value in a range of states. */
export interface SeriesBucket {
  readonly from: number;
  readonly to: number;
  readonly first: number;
  readonly low: number;
  readonly high: number;
  readonly last: number;
}

export class MeasureSeries {
  /** NaN where the measure has no value yet. */
  #values = new Float64Array(256);
  #length = 0;

  constructor(readonly valueAt: (length: number) => number | undefined) {}

  /** The number of states computed. */
  get length(): number {
    return this.#length;
  }

  /** Computes values up to `states`, but at most `maxStates` new ones per call. */
  extend(states: number, maxStates = Infinity): this {
    const to = Math.min(states, this.#length + maxStates);
    if (to > this.#values.length) {
      const larger = new Float64Array(Math.max(to, 2 * this.#values.length));
      larger.set(this.#values);
      this.#values = larger;
    }
    for (; this.#length < to; this.#length++) this.#values[this.#length] = this.valueAt(this.#length) ?? NaN;
    return this;
  }

  at(state: number): number | undefined {
    const value = state < this.#length ? this.#values[state] : undefined;
    return value === undefined || Number.isNaN(value) ? undefined : value;
  }

  /** Downsamples the first `states` values into at most `maxColumns` columns, omitting empty ones. */
  columns(states: number, maxColumns: number): readonly SeriesBucket[] {
    const shown = Math.min(states, this.#length);
    const count = Math.min(shown, Math.max(maxColumns, 1));
    const found: SeriesBucket[] = [];
    for (let column = 0; column < count; column++) {
      const from = Math.floor((column * shown) / count);
      const to = Math.floor(((column + 1) * shown) / count);
      let first = NaN;
      let low = Infinity;
      let high = -Infinity;
      let last = NaN;
      for (let state = from; state < to; state++) {
        const value = this.#values[state] ?? NaN;
        if (Number.isNaN(value)) continue;
        if (Number.isNaN(first)) first = value;
        low = Math.min(low, value);
        high = Math.max(high, value);
        last = value;
      }
      if (!Number.isNaN(first)) found.push({ from, to, first, low, high, last });
    }
    return found;
  }
}
