// Constants shared by the search and its inner loops (`assembly/`). This file is valid TypeScript and AssemblyScript.

/**
 * Word offsets in a successor: checksum, sleep set, parent's index, whether its verdicts may differ from the parent's,
 * and the packed state.
 */
export enum SuccessorRecord {
  checksum,
  sleepSet,
  parent,
  affectsVerdicts,
  state,
}

/** The reason why the inner loops returned. */
export enum HaltReason {
  /** The requested work is finished. */
  done,
  /** A buffer is full. */
  full,
  /** An id does not fit in its field. */
  layoutOverflow,
  /** A rule has no cached outcomes for the values it reads. */
  outcomeMiss,
  /** The result of appending an item to a field is not cached. */
  appendMiss,
  /** New states need their properties evaluated, or the state limit has been reached. */
  newStates,
}

/** The number of entries in each direct-mapped cache (`assembly/regions.ts`). Both are powers of two. */
export enum CacheSize {
  evaluated = 8192,
  recentOutcomes = 4096,
}
