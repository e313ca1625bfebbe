// The paper's anomaly checker (Lu et al., SOSP 2015): a precedence graph in which each read is merged with the write
// that it observed, and a cycle is an anomaly. Here merging means that no other write to the same object lies between
// the two. Operations on other objects may, so several objects can be checked together.

export interface Operation {
  readonly object: string;
  /** The value written or read. 0 is the initial value. */
  readonly value: number;
  readonly isWrite: boolean;
  /** In seconds. A write that is still in progress never ends. */
  readonly start: number;
  readonly end: number;
  readonly user: string;
  readonly cluster: number;
  readonly region: number;
}

export type ConsistencyGuarantee = "linearizable" | "region" | "cluster" | "sequential";

interface CheckOptions {
  readonly guarantee: ConsistencyGuarantee;
  /** If false, a read is ordered only against writes, not against other reads. */
  readonly merge: boolean;
  /** The allowance for clock skew: one operation precedes another only if it ended this long before the other began. */
  readonly slack: number;
}

/** Whether this is the initial write, which is visible everywhere. */
const isInitialWrite = ({ isWrite, value }: Operation): boolean => isWrite && value === 0;

/** Whether the consistency model orders `a` before `b`. */
function precedes(a: Operation, b: Operation, { guarantee, slack }: CheckOptions): boolean {
  const isEarlier = a.end + slack < b.start;
  switch (guarantee) {
    case "linearizable":
      return isEarlier;
    // Read-after-write: once a write has ended, reads in the same region or cluster see it or a later one.
    case "region":
      return isEarlier && (isInitialWrite(a) || a.region === b.region);
    case "cluster":
      return isEarlier && (isInitialWrite(a) || a.cluster === b.cluster);
    // Each user's operations keep their order. They share a clock, so no slack is needed.
    case "sequential":
      return a.end < b.start && (isInitialWrite(a) || a.user === b.user);
  }
}

/** Read-after-write constrains reads only by writes, not by other reads. */
const mergesReads = ({ guarantee, merge }: CheckOptions): boolean =>
  merge && (guarantee === "linearizable" || guarantee === "sequential");

/** Returns the anomalous reads, earliest first. An anomalous read is excluded when later reads are checked. */
export function findAnomalies(trace: readonly Operation[], check: CheckOptions): readonly Operation[] {
  const writes = trace.filter(({ isWrite }) => isWrite);
  const accepted: Operation[] = [];
  return trace
    .filter(({ isWrite }) => !isWrite)
    .toSorted((a, b) => a.end - b.end)
    .filter((read) => {
      const isAnomaly = hasCycle([...writes, ...(mergesReads(check) ? accepted : []), read], check);
      if (!isAnomaly) accepted.push(read);
      return isAnomaly;
    });
}

const isSame = (a: Operation, b: Operation): boolean => a.value === b.value && a.object === b.object;

/** Whether the precedence graph has a cycle. */
function hasCycle(all: readonly Operation[], check: CheckOptions): boolean {
  const size = all.length;
  /** The adjacency matrix. A read follows the write that it observed, whatever the clocks say. */
  const before = new Uint8Array(size * size);
  all.forEach((a, from) =>
    all.forEach((b, to) => {
      if (isSame(a, b) && a.isWrite !== b.isWrite ? a.isWrite : a !== b && precedes(a, b, check))
        before[from * size + to] = 1;
    }),
  );
  let hasChanged = true;
  const add = (from: number, to: number): void => {
    if (before[from * size + to] === 1) return;
    before[from * size + to] = 1;
    hasChanged = true;
  };
  while (hasChanged) {
    hasChanged = false;
    for (let by = 0; by < size; by++)
      for (let from = 0; from < size; from++) {
        if (before[from * size + by] === 1)
          for (let to = 0; to < size; to++) if (before[by * size + to] === 1) add(from, to);
      }
    // No other write to the object may lie between a write and a read that observed it.
    all.forEach((read, reader) => {
      const writer = read.isWrite ? -1 : all.findIndex((write) => write.isWrite && isSame(write, read));
      if (writer >= 0)
        all.forEach(({ isWrite, object }, other) => {
          if (!isWrite || object !== read.object || other === writer) return;
          if (before[other * size + reader] === 1) add(other, writer);
          if (before[writer * size + other] === 1) add(reader, other);
        });
    });
  }
  return all.some((_, at) => before[at * size + at] === 1);
}
