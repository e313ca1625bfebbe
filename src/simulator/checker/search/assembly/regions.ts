// Byte addresses and sizes of the regions that `../search-memory.ts` allocates. `../inner-loops.ts` sets them all.

/** The columns of the state table (`../state-table.ts`). */
export let stateRecords: usize = 0;
export let parents: usize = 0;
export let checksums: usize = 0;
export let sleepSets: usize = 0;
export let hashIndex: usize = 0;
/** The capacities of the records and the index, in words. */
export let recordsMax: u32 = 0;
export let indexMax: u32 = 0;

/** Words per state, at least two. */
export let stateWords: u32 = 2;
/** Four words per field: word index, shift, mask and salt (`../layout.ts`). */
export let fieldLayouts: usize = 0;

/** The number of rules, and the mask of those that may sleep. */
export let ruleCount: u32 = 0;
export let sleepableRules: u32 = 0;
/** One state-sized mask per rule, covering the fields that it reads. */
export let readMasks: usize = 0;
/**
 * For each rule: its bit, the rules that may stay asleep when it fires, and those that fall asleep
 * (`../sleep-sets.ts`).
 */
export let sleepBits: usize = 0;
export let independent: usize = 0;
export let earlierIndependent: usize = 0;
/** The enabled rules of the current state and, for each rule, the offset of its outcomes in that state. */
export let enabledRules: usize = 0;
export let ruleOutcomes: usize = 0;

/**
 * The outcome cache (`../outcome-pool.ts`) and an open-addressing table whose slots point at an entry's rule, or are 0.
 */
export let outcomePool: usize = 0;
export let outcomeSlots: usize = 0;
export let slotsMax: u32 = 0;

/** The buffer of successors that have yet to be stored. */
export let successors: usize = 0;
/** The number of successors that are looked up together. */
export let batchSize: u32 = 0;
/** For each new state whose verdicts may have changed: its index and the offset of its successor record. */
export let evaluationQueue: usize = 0;
/** A state-sized mask of the fields that the properties read. */
export let propertyMask: usize = 0;
/** A direct-mapped cache of the masked states whose properties have been evaluated. An entry is 1, then the words. */
export let evaluatedCache: usize = 0;
/**
 * A direct-mapped cache in front of `outcomeSlots`, small enough to stay in the processor's cache. An entry holds the
 * rule plus one, the offset of its outcomes or 0 if it has none, and the masked state.
 */
export let recentOutcomes: usize = 0;
