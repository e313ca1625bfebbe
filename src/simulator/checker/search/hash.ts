// Hashes states, for lookup. A state's checksum does not depend on its bit layout, and is cheap to update when a step
// changes few fields.

/** Returns a field's multiplier in the checksum, which is odd and unrelated to those of other fields. */
export const fieldSalt = (field: number): number => avalanche(Math.imul(field + 1, 0x9e3779b1)) | 1;

/** Mixes a checksum so that every input bit affects every output bit. */
export function avalanche(sum: number): number {
  let hash = Math.imul(sum ^ (sum >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
