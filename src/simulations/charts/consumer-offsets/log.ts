// One partition and its consumers (Kreps et al., §3.1). The log never changes: all that moves is a consumer's offset.

export const clicks: readonly string[] = ["home", "jobs", "Ann", "feed", "jobs", "Bob", "mail", "feed"];

export interface Consumer {
  readonly name: string;
  /** The offset that it will read next. */
  readonly offset: number;
  /** How often it has read each message. */
  readonly reads: readonly number[];
}

/** Reads up to a later offset, or rewinds to an earlier one. */
export const moveTo = ({ name, offset, reads }: Consumer, target: number): Consumer => ({
  name,
  offset: target,
  reads: reads.map((count, at) => (offset <= at && at < target ? count + 1 : count)),
});

export const countRepeated = ({ reads }: Consumer): number => reads.filter((count) => count > 1).length;

export const batchOffset = 4;

/** The live feed is nearly up to date. The batch job is behind, and has gone back over `rewind` messages. */
export function openingConsumers(rewind: number): readonly Consumer[] {
  const after = (name: string, targets: readonly number[]): Consumer =>
    targets.reduce(moveTo, { name, offset: 0, reads: clicks.map(() => 0) });
  return [
    after("Live feed", [clicks.length - 1]),
    after("Batch job", [batchOffset, batchOffset - rewind, batchOffset]),
  ];
}
