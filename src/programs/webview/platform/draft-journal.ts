// A page's draft records in localStorage, one key each. On a website this is their home. In the editor it is a
// write-ahead journal, because a message to the host is lost if the window closes first.
import { parseJson } from "#base/json";
import { planPageMigration } from "#programs/migrations/page-drafts";
import { ignoring } from "#programs/wire/failures";
import { type DraftRecord, draftRecordSchema } from "#programs/wire/drafts/draft";
import type { WriteRecord } from "#programs/wire/drafts/draft-store";
import type { BrowserKey } from "#programs/wire/stored-keys";
import { type BrowserStorage, keysIn, trySetItem } from "./stored";

export interface JournalOptions {
  /** Undefined if the browser denies access. */
  readonly storage: BrowserStorage | undefined;
  /** Identifies the page's text. */
  readonly page: string;
  readonly isOnPaper: boolean;
  /** Stores a record in the extension. Undefined on a website. */
  readonly send: WriteRecord | undefined;
}

export class DraftJournal {
  readonly #options: JournalOptions;

  constructor(options: JournalOptions) {
    this.#options = options;
  }

  ownsKey(key: string): boolean {
    return key.startsWith(this.#keyOf(""));
  }

  /**
   * Returns the host's records together with the browser's, and sends the host those that never reached it. Each of the
   * `converted` records, which come from a migration, is added only once.
   */
  recover(fromHost: readonly DraftRecord[], converted: readonly DraftRecord[] = []): DraftRecord[] {
    const stored = keysIn(this.#options.storage)
      .filter((key) => this.ownsKey(key))
      .flatMap((key) => draftRecordSchema.safeParse(this.#get(key)).data ?? []);
    const journaled = [...this.#migrate(fromHost, stored, converted), ...stored];
    // A record that the host cannot store stays here for the next page.
    for (const record of journaled) this.#handOver(record).catch(ignoring("the draft stays in the journal"));
    return [...fromHost, ...journaled];
  }

  /** Writes to localStorage before it returns, so that closing the page cannot interrupt it. */
  readonly write: WriteRecord = async (record) => {
    const { send } = this.#options;
    // A website needs no tombstone, so discarding a draft works even when storage is full.
    const isStored = (!record.draft && !send) || this.#set(this.#keyOf(record.id), record);
    if (isStored) this.#remove(record.replaces);
    else if (!send) throw new Error("This browser’s storage is disabled or full.");
    await this.#handOver(record);
  };

  async #handOver(record: DraftRecord): Promise<void> {
    const { send } = this.#options;
    if (!send) return;
    await send(record);
    this.#remove([...record.replaces, record.id]);
  }

  /** Stores the records that a migration yields, and returns them even if storage is full. */
  #migrate(
    fromHost: readonly DraftRecord[],
    stored: readonly DraftRecord[],
    converted: readonly DraftRecord[],
  ): readonly DraftRecord[] {
    const { storage, page, isOnPaper } = this.#options;
    const get = (key: BrowserKey): unknown => this.#get(key);
    const source = { page, isOnPaper, keys: keysIn(storage), get };
    const { tombstones, records, ledger } = planPageMigration(source, fromHost, stored, converted);
    if (ledger && records.every((record) => this.#set(this.#keyOf(record.id), record)))
      this.#set(ledger.key, ledger.value);
    return [...tombstones, ...records];
  }

  #keyOf(id: string): BrowserKey {
    return `idsrg.draft ${JSON.stringify(this.#options.page)} ${id}`;
  }

  #get(key: BrowserKey): unknown {
    return parseJson(this.#options.storage?.getItem(key) ?? "");
  }

  #set(key: BrowserKey, value: object): boolean {
    return trySetItem(this.#options.storage, key, JSON.stringify(value));
  }

  #remove(ids: readonly string[]): void {
    for (const id of ids) this.#options.storage?.removeItem(this.#keyOf(id));
  }
}
