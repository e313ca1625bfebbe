// The session guarantees by brute force, for registers with unique values. Each client may see the writes of a key in
// an order of its own, which must respect the writers' program order.
import type { History } from "#simulator/histories/history";
import { origins, programOrder } from "../brute-force";
import { orders } from "../brute-force-transactions";

export const guarantees = ["read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"] as const;

export function keepsGuarantee(history: History, guarantee: (typeof guarantees)[number]): boolean {
  const sources = origins(history);
  if ([...sources.values()].includes(undefined)) return false;
  const precedes = programOrder(history);
  const reads = [...sources.keys()];
  const writes = [...history.keys()].filter((index) => history[index]!.kind === "write");
  const writtenBefore = (index: number) => writes.filter((write) => precedes(write, index));
  const readBefore = (index: number) =>
    writes.filter((write) => reads.some((read) => precedes(read, index) && sources.get(read) === write));
  /** The writes that a replica must apply before this one. */
  const prerequisites = (write: number) =>
    guarantee === "monotonic-writes"
      ? writtenBefore(write)
      : guarantee === "writes-follow-reads"
        ? readBefore(write)
        : [];
  const hasCycle = (path: number[]): boolean =>
    prerequisites(path.at(-1)!).some((write) => path.includes(write) || hasCycle([...path, write]));
  if (writes.some((write) => hasCycle([write]))) return false;
  const mustReflect = (read: number) => {
    if (guarantee === "read-your-writes") return writtenBefore(read);
    if (guarantee === "monotonic-reads") return readBefore(read);
    const seen = readBefore(read);
    const source = sources.get(read)!;
    // A write that first shows up after one that depends on it was applied out of order.
    const overtaking = seen.includes(source) ? [] : seen.filter((write) => prerequisites(write).includes(source));
    return [...seen.flatMap(prerequisites), ...overtaking];
  };
  return reads.every((first) => {
    const { process, object } = history[first]!;
    const isOnKey = (index: number) => history[index]!.object === object;
    const own = reads.filter((read) => history[read]!.process === process && isOnKey(read));
    const pairs = own.flatMap((read) =>
      mustReflect(read)
        .filter(isOnKey)
        .map((write) => [write, sources.get(read)!]),
    );
    const versions = writes.filter((write) => pairs.flat().includes(write));
    for (const write of versions)
      for (const earlier of [...writtenBefore(write), ...prerequisites(write)])
        if (isOnKey(earlier)) pairs.push([earlier, write]);
    // The initial value has the position -1.
    for (const order of orders(versions))
      if (pairs.every(([a, b]) => order.indexOf(a!) <= order.indexOf(b!))) return true;
    return false;
  });
}
