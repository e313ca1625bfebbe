// The distinct states of a search in breadth-first order, packed, each with its parent. The inner loops insert them
// (`assembly/states.ts`).
import type { MemoryRegions } from "./inner-loops";
import type { BitLayout } from "./layout";

/** The packed states, and the index of each one's parent. */
type TableMemory = Pick<MemoryRegions, "stateRecords" | "parents">;

export class StateTable {
  count = 0;
  #words = 2;

  constructor(readonly memory: TableMemory) {}

  /** Counts each state's parent, checksum (`hash.ts`) and sleep set as well. */
  get bytes(): number {
    return this.count * (this.#words + 3) * 4;
  }

  parent(index: number): number {
    return this.memory.parents[index] as number;
  }

  /** Re-encodes every state in a new layout. The hash index does not depend on the layout. */
  reencode(old: BitLayout, layout: BitLayout): void {
    const { stateRecords } = this.memory;
    const state = new Int32Array(layout.words);
    // Go backwards, because a state may grow but never shrinks.
    for (let index = this.count - 1; index >= 0; index--) {
      layout.reencode(old, stateRecords, index * old.words, state, 0);
      for (let word = 0; word < layout.words; word++) stateRecords[index * layout.words + word] = state[word] as number;
    }
    this.#words = layout.words;
  }

  /** Whether the states would fit at this many words each. */
  fits(words: number): boolean {
    return this.count * words <= this.memory.stateRecords.length;
  }
}
