// Counts each node's events, and the faults, in at most 4,096 bins. The bin size doubles as the run grows.
import { clamp } from "#base/numbers";
import type { NodeId } from "#simulator/kernel/protocol";
import type { RunTrace } from "../run-trace";

const BINS_MAX = 4096;
/** The number of shades. */
export const shadeCount = 4;

const faults = new Set(["crash", "pause", "drop", "duplicate", "delay", "cut"]);

export class Minimap {
  readonly #rows: readonly number[][];
  readonly #faults: number[] = [];
  readonly #row: ReadonlyMap<NodeId, number>;
  /** Steps per bin. */
  #scale = 1;
  #scannedCount = 0;

  constructor(readonly nodes: readonly NodeId[]) {
    this.#rows = nodes.map(() => []);
    this.#row = new Map(nodes.map((node, at) => [node, at]));
  }

  /** Counts the events added since the last call. The run may only have grown. */
  extend({ events }: Pick<RunTrace, "events">): this {
    for (; this.#scannedCount < events.length; this.#scannedCount++) {
      const event = events[this.#scannedCount];
      if (!event) break;
      if (this.#scannedCount >= BINS_MAX * this.#scale) this.#coarsen();
      const bin = Math.floor(this.#scannedCount / this.#scale);
      const row = event.node === undefined ? undefined : this.#rows[this.#row.get(event.node) ?? -1];
      if (row) row[bin] = (row[bin] ?? 0) + 1;
      if (faults.has(event.action.type)) this.#faults[bin] = (this.#faults[bin] ?? 0) + 1;
    }
    return this;
  }

  /** Resamples the first `length` steps into at most `columns` columns. */
  columns(length: number, columns: number): MinimapColumns {
    const count = clamp(columns, 1, length);
    const sum = (of: readonly number[], column: number): number => {
      const first = this.#binAt((column * length) / count);
      const end = Math.max(this.#binAt(((column + 1) * length) / count), first + 1);
      let total = 0;
      for (let bin = first; bin < end; bin++) total += of[bin] ?? 0;
      return total;
    };
    const fair = Math.max(length / count / this.nodes.length, 1);
    const every = Array.from({ length: length === 0 ? 0 : count }, (_, column) => column);
    return {
      count,
      rows: this.#rows.map((row) =>
        every.map((column) => Math.min(Math.ceil((sum(row, column) / fair) * (shadeCount / 2)), shadeCount)),
      ),
      faults: every.map((column) => sum(this.#faults, column) > 0),
    };
  }

  #binAt(step: number): number {
    return Math.floor(step / this.#scale + 1e-9);
  }

  #coarsen(): void {
    for (const bins of [...this.#rows, this.#faults]) {
      const halved = Array.from(
        { length: Math.ceil(bins.length / 2) },
        (_, at) => (bins[2 * at] ?? 0) + (bins[2 * at + 1] ?? 0),
      );
      bins.splice(0, bins.length, ...halved);
    }
    this.#scale *= 2;
  }
}

export interface MinimapColumns {
  readonly count: number;
  /** The shade for each node and column, from 0 (no events) to `shadeCount` (about twice the average or more). */
  readonly rows: readonly (readonly number[])[];
  readonly faults: readonly boolean[];
}
