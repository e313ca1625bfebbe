// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import type { StorageTypes } from "./state";

export const rules: Readonly<Record<StorageTypes["rule"], Rule<StorageTypes>>> = {
  flush: {
    title: "Flush the log before replying",
    statement: "A write is acknowledged only once its log record is on disk.",
    withoutIt: "it is acknowledged at once.",
    applies: ({ design }) => design !== "bloom",
    protects: "durable",
    cause: () =>
      "The engine replied while the change was only in memory. The crash wiped it, so recovery had no record to replay.",
  },
  tombstones: {
    title: "Keep the tombstone",
    statement: "Only a major compaction, which takes every file, drops a tombstone.",
    withoutIt: "every compaction drops it.",
    applies: ({ design }) => design === "tablet",
    protects: "durable",
    settings: { design: "tablet" },
    cause: () => "The compaction dropped the tombstone, but a file that it had left alone still held an older page.",
  },
};
