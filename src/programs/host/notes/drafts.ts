// The extension's copy of every page's drafts: one file per record, in a folder that all windows share. The invariants
// are stated in wire/drafts/draft.ts.
import { planDraftMigration } from "#programs/migrations/drafts";
import { ignoring } from "#programs/wire/failures";
import {
  type Draft,
  type DraftRecord,
  liveRecords,
  type StoredRecord,
  storedRecordSchema,
} from "#programs/wire/drafts/draft";
import { Queue } from "#programs/wire/queue";
import { randomId } from "../platform/random-id";

type LiveRecord = StoredRecord & { readonly draft: Draft };

export interface DraftFolder {
  /** Returns the content of each JSON file that can be read. */
  readAll(): Promise<readonly unknown[]>;
  /** Atomic, because a record can arrive twice and a failed second write must not damage the first. */
  write(name: string, text: string): Promise<void>;
  /** Succeeds if the file does not exist. */
  remove(name: string): Promise<void>;
}

/** Identifies one view of a paper, since each view has note editors of its own. */
export const draftScope = (reading: string, view: number): string => (view === 0 ? reading : `${reading}#${view}`);
export const readingOf = (scope: string): string => scope.replace(/#\d+$/, "");

const recordsIn = (files: readonly unknown[]): readonly StoredRecord[] =>
  files.flatMap((file) => storedRecordSchema.safeParse(file).data ?? []);

export class Drafts {
  readonly #folder: DraftFolder;
  readonly #workspace: string;
  /** The records that are queued, or whose write has failed, by id. */
  readonly #unwritten = new Map<string, StoredRecord>();
  readonly #queue = new Queue();

  /** Stores each of the `earlier` records, which come from a migration, once. Until then they are kept in memory. */
  constructor(folder: DraftFolder, workspace: string, earlier: Promise<readonly StoredRecord[]>) {
    this.#folder = folder;
    this.#workspace = workspace;
    this.#queue
      .run(async () => this.#migrate(await earlier))
      .catch(ignoring("earlier drafts are migrated at the next start"));
  }

  /** Returns this workspace's drafts. Answers follow the reader into every workspace, as progress does. */
  async all(): Promise<readonly LiveRecord[]> {
    const live = liveRecords(await this.#read());
    return live.filter(({ workspace, draft }) => workspace === this.#workspace || draft.type === "answer");
  }

  /**
   * Returns a page's drafts. A view of a paper also gets those of the paper's views that are not `open`, except for
   * passages on which it has a draft of its own.
   */
  async of(session: string, scope = "", open: readonly string[] = []): Promise<LiveRecord[]> {
    const all = (await this.all()).filter(
      (each) => each.session === session && readingOf(each.scope) === readingOf(scope),
    );
    const ownKeys = all.filter((each) => each.scope === scope).map(({ draft }) => draft.key);
    return all.filter(
      (each) => each.scope === scope || !(open.includes(each.scope) || ownKeys.includes(each.draft.key)),
    );
  }

  /** Stores a record, and removes those that it replaces. */
  keep(session: string, scope: string, record: DraftRecord): Promise<void> {
    this.#unwritten.set(record.id, { ...record, workspace: this.#workspace, session, scope });
    return this.#queue.run(() => this.#flush());
  }

  /** Discards the records of a change that has been saved. A record that outlives a failure is merely resent. */
  async settle(ids: readonly string[]): Promise<void> {
    await this.keep("", "", { id: randomId(12), at: 0, replaces: [...ids] }).catch(
      ignoring("a draft that outlives its note is only a duplicate"),
    );
  }

  /** Gives one session's drafts to another. */
  async move(from: string, to: string): Promise<void> {
    for (const { session, scope, id, at, replaces, draft } of await this.all())
      if (session === from) await this.keep(to, scope, { id: randomId(12), at, replaces: [id, ...replaces], draft });
  }

  /** Waits for this window's writes, since a file could otherwise be replaced between listing and reading it. */
  #read(): Promise<readonly StoredRecord[]> {
    return this.#queue.run(async () => [...recordsIn(await this.#folder.readAll()), ...this.#unwritten.values()]);
  }

  async #migrate(earlier: readonly StoredRecord[]): Promise<void> {
    const files = earlier.length === 0 ? [] : await this.#folder.readAll();
    const migration = planDraftMigration(earlier, recordsIn(files), files);
    if (!migration) return;
    for (const record of migration.records) this.#unwritten.set(record.id, record);
    await this.#flush();
    await this.#write(`migrated-${randomId(12)}`, migration.ledger);
  }

  /** Writes everything that is queued. A record that was replaced while it waited never reaches the disk. */
  async #flush(): Promise<void> {
    const batch = [...this.#unwritten.values()];
    for (const record of liveRecords(batch)) await this.#write(record.id, record);
    const replaced = new Set(batch.flatMap(({ replaces }) => replaces));
    await Promise.all([...replaced].map((id) => this.#folder.remove(`${id}.json`)));
    for (const { id } of batch) this.#unwritten.delete(id);
  }

  #write(name: string, content: object): Promise<void> {
    return this.#folder.write(`${name}.json`, JSON.stringify(content));
  }
}
