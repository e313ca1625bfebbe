// Decides which drafts from earlier releases have yet to be stored as records. The originals are left as they are, and
// a ledger lists those that have been migrated, so that a draft that is later saved or discarded does not come back.
import * as z from "zod/mini";
import { type DraftRecord, liveRecords } from "#programs/wire/drafts/draft";

const ledgerSchema = z.object({ migrated: z.array(z.string()) });

interface DraftMigration<R> {
  /** The records to store, before the ledger. */
  readonly records: readonly R[];
  readonly ledger: z.infer<typeof ledgerSchema>;
}

/**
 * Returns undefined if there is nothing to do. `stored` has today's records, which include the tombstones with which
 * version 0.4 hid a draft that it had replaced. Values in `ledgers` that are not ledgers are ignored.
 */
export function planDraftMigration<R extends DraftRecord>(
  earlier: readonly R[],
  stored: readonly DraftRecord[],
  ledgers: readonly unknown[],
): DraftMigration<R> | undefined {
  const migrated = new Set(ledgers.flatMap((each) => ledgerSchema.safeParse(each).data?.migrated ?? []));
  const pending = earlier.filter(({ id }) => !migrated.has(id));
  if (pending.length === 0) return undefined;
  const live = new Set<DraftRecord>(liveRecords([...pending, ...stored]));
  return {
    records: pending.filter((record) => live.has(record)),
    ledger: { migrated: [...migrated, ...pending.map(({ id }) => id)] },
  };
}
