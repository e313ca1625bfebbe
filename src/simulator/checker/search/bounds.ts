// Resource limits of a search.

export interface SearchBounds {
  /** The maximum number of distinct states. */
  readonly statesMax: number;
  /** The memory limit for states and caches together. */
  readonly bytesMax: number;
}

export const defaultSearchBounds: SearchBounds = { statesMax: 10_000_000, bytesMax: 2 ** 30 };
