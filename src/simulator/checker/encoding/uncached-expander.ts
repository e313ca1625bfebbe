// Generates successors for a model whose transitions read the whole state. No state is expanded twice, so nothing is
// cached.
import type { BitLayout } from "../search/layout";
import { SuccessorRecord } from "../search/successor-record";
import type { SuccessorFunction } from "./packed";
import type { StateTable } from "../search/state-table";
import type { StateExpander } from "../search/cached-expander";

export class UncachedExpander implements StateExpander {
  needsWiderLayout = false;
  written = 0;
  readonly bytes = 0;
  readonly #ids: Int32Array;

  constructor(
    readonly successors: SuccessorFunction<unknown>,
    readonly table: StateTable,
    readonly records: Int32Array,
    private layout: BitLayout,
  ) {
    this.#ids = new Int32Array(layout.bits.length);
  }

  expand(index: number, end: number, offset: number, limit: number): number {
    this.written = offset;
    for (let next = index; next < end; next++) {
      const successorsEnd = this.#expandState(next, this.written, limit);
      if (successorsEnd > limit || this.needsWiderLayout) return next;
      this.written = successorsEnd;
    }
    return end;
  }

  setLayout(layout: BitLayout): boolean {
    this.needsWiderLayout = false;
    this.layout = layout;
    return true;
  }

  /** Writes one state's successors and returns their end offset. Those beyond `limit` are counted but not written. */
  #expandState(index: number, offset: number, limit: number): number {
    const { layout, records, table } = this;
    const { words } = layout;
    let successor = offset;
    layout.unpack(table.memory.stateRecords, index * words, this.#ids);
    this.successors(this.#ids, (_action, next) => {
      if (!layout.fitsIds(next)) this.needsWiderLayout = true;
      else if (successor + SuccessorRecord.state + words <= limit) {
        layout.pack(next, records, successor + SuccessorRecord.state);
        records[successor + SuccessorRecord.checksum] = layout.checksum(records, successor + SuccessorRecord.state);
        records[successor + SuccessorRecord.sleepSet] = 0;
        records[successor + SuccessorRecord.parent] = index;
        records[successor + SuccessorRecord.affectsVerdicts] = 1;
      }
      successor += SuccessorRecord.state + words;
    });
    return successor;
  }
}
