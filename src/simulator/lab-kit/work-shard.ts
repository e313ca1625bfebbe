// Splits work across machines. A shard's work follows from its number alone, so no coordinator is needed and repeating
// a shard gives the same result.
import { plural } from "#base/text";

/** One of `of` shards, numbered from 0 or from 1: shard 0 of 4 is the same as shard 4 of 4. */
export interface Shard {
  readonly part: number;
  readonly of: number;
}

export const singleShard: Shard = { part: 0, of: 1 };

/** Whether a work item belongs to the shard. Items are assigned round-robin, because neighbours take similar time. */
export const isInShard = (shard: Shard, index: number): boolean => index % shard.of === firstIndex(shard);

const firstIndex = ({ part, of }: Shard): number => (part + of - 1) % of;

/** Subdivides a shard, for the cores of one machine. */
export const splitShard = (shard: Shard, into: number): readonly Shard[] =>
  Array.from({ length: into }, (_, nth) => ({ part: firstIndex(shard) + shard.of * nth + 1, of: shard.of * into }));

/**
 * Names the missing shards in the numbering that the present ones use. `present` must not be empty, and `missing` holds
 * the indices of the missing work items.
 */
export function describeMissingShards(present: readonly Shard[], missing: readonly number[]): string {
  const of = Math.max(...present.map((shard) => shard.of));
  if (of === 1) return `${missing.length} of its pieces are missing`;
  const fromZero = present.some(({ part }) => part === 0);
  const fromOne = present.some((shard) => shard.part === shard.of);
  const name = (part: number): string =>
    part > 0 || fromZero ? `${part}/${of}` : fromOne ? `${of}/${of}` : `${of}/${of} (or 0/${of})`;
  const partNumber = (part: number): number => (part === 0 && !fromZero ? of : part);
  const parts = [...new Set(missing.map((index) => (index + 1) % of))].sort((a, b) => partNumber(a) - partNumber(b));
  return `${plural(parts.length, "part")} ${parts.map(name).join(", ")} ${parts.length === 1 ? "is" : "are"} missing`;
}
