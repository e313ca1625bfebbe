// Instantiates the WebAssembly inner loops (`assembly/`) on a search's memory, which is all that they can access.
// They take less than half the time of the same loops in JavaScript.
import { wasmBinary } from "./compiled-loops";
import type { BitLayout } from "./layout";
import { CacheSize, type HaltReason } from "./successor-record";

/** The part of `WebAssembly.Memory` that the search uses. */
interface LoopMemory {
  readonly buffer: ArrayBuffer;
}
interface Global {
  value: number;
}

declare const WebAssembly: {
  readonly Memory: new (size: { readonly initial: number; readonly maximum: number }) => LoopMemory;
  readonly Module: new (code: Uint8Array) => object;
  readonly Instance: new (
    module: object,
    imports: { readonly env: { readonly memory: LoopMemory } },
  ) => { readonly exports: unknown };
};

/** The size of a WebAssembly page, in bytes. */
const pageBytes = 2 ** 16;
/** The initial number of slots in the state index and in the outcome table. */
const initialSlots = { states: 2 ** 12, outcomes: 2 ** 8 } as const;

/** The memory regions that the loops use (`assembly/regions.ts`). */
const regionNames = [
  "stateRecords",
  "parents",
  "checksums",
  "sleepSets",
  "hashIndex",
  "fieldLayouts",
  "readMasks",
  "sleepBits",
  "independent",
  "earlierIndependent",
  "enabledRules",
  "ruleOutcomes",
  "outcomePool",
  "outcomeSlots",
  "successors",
  "evaluationQueue",
  "propertyMask",
  "evaluatedCache",
  "recentOutcomes",
] as const;
export type MemoryRegions = Readonly<Record<(typeof regionNames)[number], Int32Array>>;

export interface SearchMemory {
  readonly memory: LoopMemory;
  readonly regions: MemoryRegions;
}

/** Allocates regions with the given sizes in words. */
export function allocateRegions(sizes: Readonly<Record<keyof MemoryRegions, number>>): SearchMemory {
  // Address 0 means "absent", so it stays unused. Each region starts on a cache line.
  const cacheLineWords = 16;
  const starts: number[] = [];
  let end = cacheLineWords;
  for (const name of regionNames) {
    starts.push(end);
    end += Math.ceil(sizes[name] / cacheLineWords) * cacheLineWords;
  }
  const pages = Math.ceil((end * 4) / pageBytes);
  const memory = new WebAssembly.Memory({ initial: pages, maximum: pages });
  const regions = Object.fromEntries(
    regionNames.map((name, at) => [name, new Int32Array(memory.buffer, (starts[at] as number) * 4, sizes[name])]),
  );
  return { memory, regions: regions as MemoryRegions };
}

type InputGlobal =
  | "indexMask"
  | "stateWords"
  | "ruleCount"
  | "sleepableRules"
  | "readOffset"
  | "batchSize"
  | "recordsMax"
  | "indexMax"
  | "slotsMax"
  | "slotsMask";
type OutputGlobal =
  | "haltReason"
  | "missedRuleOrField"
  | "missedId"
  | "missedItem"
  | "writtenEnd"
  | "queuedCount"
  | "stateCount"
  | "indexMask"
  | "slotsMask";
type Exports = Readonly<Record<InputGlobal | OutputGlobal | keyof MemoryRegions, Global>> & {
  /** These functions are documented in `assembly/`. */
  expand(index: number, end: number, startOffset: number, endOffset: number): number;
  storeSuccessors(endOffset: number, statesMax: number): HaltReason;
  indexOutcomes(end: number, reset: boolean): void;
};

/** Compiled once for all searches. */
let compiledModule: object | undefined;

export class InnerLoops {
  readonly #exports: Exports;
  readonly regions: MemoryRegions;

  constructor({ memory, regions }: SearchMemory) {
    this.regions = regions;
    compiledModule ??= new WebAssembly.Module(wasmBinary);
    this.#exports = new WebAssembly.Instance(compiledModule, { env: { memory } }).exports as Exports;
    for (const name of regionNames) this.#exports[name].value = regions[name].byteOffset;
    const { stateRecords, hashIndex, outcomeSlots, evaluationQueue } = regions;
    this.set({
      recordsMax: stateRecords.length,
      indexMax: hashIndex.length,
      slotsMax: outcomeSlots.length,
      batchSize: evaluationQueue.length / 2,
      indexMask: Math.min(initialSlots.states, hashIndex.length) - 1,
      slotsMask: Math.min(initialSlots.outcomes, outcomeSlots.length) - 1,
    });
  }

  set(settings: Readonly<Partial<Record<InputGlobal, number>>>): void {
    for (const [name, value] of Object.entries(settings)) this.#exports[name as InputGlobal].value = value;
  }

  /** Switches to a layout, which empties the cache of evaluated states. */
  setLayout(layout: BitLayout, propertyFields: Int32Array): void {
    const { propertyMask, evaluatedCache } = this.regions;
    propertyMask.set(layout.maskOf(propertyFields));
    evaluatedCache.fill(0, 0, CacheSize.evaluated * (1 + layout.words));
    this.set({ stateWords: layout.words });
  }

  get(name: OutputGlobal): number {
    return this.#exports[name].value;
  }
  get halt(): HaltReason {
    return this.#exports.haltReason.value;
  }
  /** The memory in use by the state index and the outcome table. */
  get bytes(): number {
    return (this.get("indexMask") + this.get("slotsMask") + 2) * 4;
  }

  expand(index: number, end: number, startOffset: number, endOffset: number): number {
    return this.#exports.expand(index, end, startOffset, endOffset);
  }
  storeSuccessors(endOffset: number, statesMax: number): HaltReason {
    return this.#exports.storeSuccessors(endOffset, statesMax);
  }
  indexOutcomes(end: number, reset: boolean): void {
    this.#exports.indexOutcomes(end, reset);
  }
}
