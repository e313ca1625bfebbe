// Stateless (counter-based) random numbers. Each is a pure function of the seed and a key, and is the same on every
// JavaScript engine, so a branch of a run continues deterministically without a stored generator state.

/** The purpose of a random number. It is part of the key, so that different purposes get independent numbers. */
export const randomPurpose = { packet: 1, timer: 2, fault: 3, which: 4, pick: 5, clock: 6, setting: 7 } as const;
type Purpose = (typeof randomPurpose)[keyof typeof randomPurpose];

/** Returns a number in [0, 1) with 32 bits of resolution, keyed by a purpose and up to two integers. */
export function keyedRandom(seed: number, purpose: Purpose, first: number, second = 0): number {
  return (absorb(absorb(absorb(0x9e3779b9 ^ seed, purpose), first), second) >>> 0) / 2 ** 32;
}

/**
 * Mixes one more value into a hash with the MurmurHash3 finaliser, so that every input bit affects every output bit.
 */
function absorb(state: number, value: number): number {
  let hash = (Math.imul(state ^ value, 0x85ebca6b) + 0x7f4a7c15) | 0;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

/** Maps a draw in [0, 1) to an index below `size`. */
export const uniformIndex = (draw: number, size: number): number => Math.min(size - 1, Math.floor(draw * size));

/** Maps a draw in [0, 1) to an index, in proportion to `weights`, which must be non-negative and not all zero. */
export function weightedIndex(draw: number, weights: readonly number[]): number {
  let rest = draw * weights.reduce((sum, weight) => sum + weight, 0);
  for (let index = 0; index < weights.length; index++) {
    rest -= weights[index] as number;
    if (rest < 0) return index;
  }
  return weights.findLastIndex((weight) => weight > 0);
}
