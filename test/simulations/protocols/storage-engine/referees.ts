// Durability: once a write has been acknowledged, a running engine never again offers an older value for its key.
import type { StorageTypes } from "#simulations/protocols/storage-engine/state";
import type { Referees, RunOf } from "../../referees/referee";

type Fields = "status" | "acknowledged" | "memory" | "pool" | "pages" | "files";
type Engine = RunOf<StorageTypes, Fields>["initial"][string];

/** Returns the entry that a read finds first. A read never consults the log, or a page that is also in the pool. */
function read({ memory, pool, pages, files }: Engine, key: string) {
  const uncached = pages.filter(({ low }) => pool.every((frame) => frame.low !== low));
  const stored = [...pool, ...uncached, ...files].flatMap(({ entries }) => entries);
  return [...memory, ...stored].find((entry) => entry.key === key);
}

export const storageEngine: Referees<StorageTypes, Fields> = {
  durable: ({ steps, initial }) =>
    steps.some(({ after }, at) => {
      const { files, pages } = initial["Engine"]!;
      const original = [...files, ...pages].flatMap(({ entries }) => entries);
      const promised = [...original, ...steps.slice(0, at + 1).flatMap((step) => step.after.acknowledged)];
      // Finding nothing is as good as finding the latest tombstone.
      const versionOf = (key: string): number =>
        read(after, key)?.seq ??
        Math.max(-1, ...promised.flatMap((each) => (each.key === key && each.value === "deleted" ? each.seq : [])));
      return after.status === "up" && promised.some(({ key, seq }) => versionOf(key) < seq);
    }),
};
