// Allocates the memory of a search once, within its limits. The operating system commits pages only when they are
// touched.
import type { SearchBounds } from "./bounds";
import { allocateRegions, type SearchMemory } from "./inner-loops";
import { CacheSize } from "./successor-record";
import type { PackedModel } from "../encoding/packed";

/** Extra capacity, in states, for the batch that crosses the limit. */
const spareStates = 2 ** 13;
/** The largest buffer of successors, in words. No state has more successors than fit in it. */
const bufferWordsMax = 2 ** 19;
/** The number of successors looked up together, so that their cache misses overlap. */
const batchSize = 32;
/**
 * Limits, in words, on states and on cached outcomes. With the other regions they stay below the 4 GB that WebAssembly
 * can address.
 */
const tableWordsMax = 3 * 2 ** 28;
const poolWordsMax = 2 ** 27;

export function allocateSearchMemory(
  { statesMax, bytesMax }: SearchBounds,
  { init, rules }: Pick<PackedModel<unknown, unknown>, "init" | "rules">,
): SearchMemory {
  const states = statesMax + spareStates;
  const tableWords = Math.min(tableWordsMax, Math.floor(bytesMax / 4));
  // The index has two slots for each state at the limit, and takes at most a quarter of the memory.
  const slots = 2 ** Math.min(Math.ceil(Math.log2(states * 2)), Math.floor(Math.log2(tableWords)) - 2);
  const columns = { parents: slots / 2, checksums: slots / 2, sleepSets: slots / 2 };
  const stateWords = Math.max(2, init.length);
  // The outcome pool may take a quarter of the memory, and as much again while it is re-encoded.
  const poolWords = Math.min(poolWordsMax, Math.floor(bytesMax / 16));
  const sizes = {
    stateRecords: Math.min(tableWords - slots - (3 * slots) / 2, states * stateWords),
    ...columns,
    hashIndex: slots,
    fieldLayouts: init.length * 4,
    readMasks: rules.length * stateWords,
    sleepBits: rules.length,
    independent: rules.length,
    earlierIndependent: rules.length,
    enabledRules: rules.length,
    ruleOutcomes: rules.length,
    // A pool entry takes at least five words, and the table stays half empty.
    outcomePool: poolWords,
    outcomeSlots: 2 ** Math.max(1, Math.ceil(Math.log2(poolWords / 2))),
    successors: Math.min(bufferWordsMax, Math.floor(tableWords / 16)),
    evaluationQueue: 2 * batchSize,
    propertyMask: stateWords,
    evaluatedCache: CacheSize.evaluated * (1 + stateWords),
    recentOutcomes: CacheSize.recentOutcomes * (2 + stateWords),
  };
  try {
    return allocateRegions(sizes);
  } catch {
    // WebAssembly reserves gigabytes of address space for even the smallest memory, unless Node has this option.
    throw new Error(
      `Could not allocate ${Math.ceil(bytesMax / 2 ** 20).toLocaleString("en")} MB for the search. Lower the memory limit or the state limit. Under “ulimit -v”, set NODE_OPTIONS=--disable-wasm-trap-handler instead.`,
    );
  }
}
