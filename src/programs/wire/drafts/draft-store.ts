// One page's drafts. The invariants are stated in draft.ts.
import { errorMessage } from "#base/errors";
import { idFromBytes } from "../id-from-bytes";
import { type Draft, type DraftOf, type DraftRecord, liveRecords, mergeDrafts } from "./draft";

/** Stores a record and then removes those that it replaces. Rejects with a message for the user. */
export type WriteRecord = (record: DraftRecord) => Promise<unknown>;

type DraftName = Pick<Draft, "type" | "key">;

interface Field {
  readonly draft: Draft;
  /** The records that the draft's next version replaces. */
  readonly records: readonly DraftRecord[];
}

interface DraftsState {
  /** Oldest first. */
  readonly drafts: readonly Draft[];
  /** The reason why some text is not stored. */
  readonly failure?: string | undefined;
}

const nameOf = ({ type, key }: DraftName): string => `${type} ${key}`;

export class DraftStore {
  readonly #write: WriteRecord;
  readonly #listeners = new Set<() => void>();
  #fields = new Map<string, Field>();
  /** This page's latest records while they are not stored, each with its error if writing it has failed. */
  readonly #unstored = new Map<DraftRecord, string | undefined>();
  /** The ids of the records that this page has removed from storage. */
  readonly #removed = new Set<string>();
  #state: DraftsState = { drafts: [] };
  #clock = 0;
  readonly #opening = Promise.withResolvers<void>();
  /** Resolves once the stored drafts have been loaded. */
  readonly opened = this.#opening.promise;

  constructor(write: WriteRecord) {
    this.#write = write;
  }

  /** Loads the stored records, keeping whatever was typed while they were being read. */
  open(stored: readonly DraftRecord[]): void {
    this.#load([...stored, ...[...this.#fields.values()].flatMap(({ records }) => records)]);
    this.#opening.resolve();
  }

  /** Takes in another tab's changes. Note editors and their pending changes stay with the tab that has them open. */
  refresh(stored: readonly DraftRecord[]): void {
    const staysInTab = ({ type }: Draft): boolean => type === "note" || type === "change";
    this.#load(
      stored,
      (draft) => !staysInTab(draft),
      [...this.#fields].filter(([, { draft }]) => staysInTab(draft)),
    );
  }

  get state(): DraftsState {
    return this.#state;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  get<Type extends Draft["type"]>(type: Type, key: string): DraftOf<Type> | undefined {
    return this.all(type).find((draft) => draft.key === key);
  }

  all<Type extends Draft["type"]>(type: Type): readonly DraftOf<Type>[] {
    return this.#state.drafts.filter((draft): draft is DraftOf<Type> => draft.type === type);
  }

  /** Returns the ids of the records that hold a draft. */
  recordsOf(name: DraftName): string[] {
    return this.#fields.get(nameOf(name))?.records.map(({ id }) => id) ?? [];
  }

  /** Sets a draft, and discards `predecessor` in the same write. Resolves to whether the draft was stored. */
  put(draft: Draft, predecessor?: DraftName): Promise<boolean> {
    return this.#replace(predecessor ? [draft, predecessor] : [draft], draft);
  }

  discard(name: DraftName): void {
    if (this.#fields.has(nameOf(name))) void this.#replace([name], undefined);
  }

  /** Discards a draft that has been saved, unless more has been typed since. */
  discardIfUnchanged(saved: DraftOf<"answer" | "question">): void {
    if (this.get(saved.type, saved.key)?.text === saved.text) this.discard(saved);
  }

  /** Repeats the writes that have failed. */
  retry(): void {
    for (const [record, failure] of this.#unstored) if (failure !== undefined) void this.#store(record);
  }

  #load(
    stored: readonly DraftRecord[],
    accepts: (draft: Draft) => boolean = () => true,
    kept: readonly (readonly [string, Field])[] = [],
  ): void {
    const fields = new Map<string, Field>();
    const live = liveRecords([...stored, ...this.#unstored.keys()]);
    // Newest first, so that a draft that is being typed keeps its key.
    for (const record of live.filter(({ id, draft }) => accepts(draft) && !this.#removed.has(id)).toReversed()) {
      const newer = fields.get(nameOf(record.draft));
      const merged = newer ? mergeDrafts(record.draft, newer.draft) : record.draft;
      const draft = merged ?? { ...record.draft, key: record.id };
      fields.set(nameOf(draft), { draft, records: merged && newer ? [...newer.records, record] : [record] });
      this.#clock = Math.max(this.#clock, record.at);
    }
    this.#fields = new Map([...kept, ...[...fields].toReversed()]);
    this.#notify();
  }

  #replace(names: readonly DraftName[], draft: Draft | undefined): Promise<boolean> {
    const previous = names.flatMap((name) => this.#fields.get(nameOf(name))?.records ?? []);
    // A record that was never stored has not removed its own predecessors.
    const replaces = previous.flatMap((each) => [each.id, ...each.replaces]).filter((id) => !this.#removed.has(id));
    this.#clock = Math.max(this.#clock + 1, Date.now());
    const record = { id: idFromBytes(crypto.getRandomValues(new Uint8Array(12))), at: this.#clock, replaces, draft };
    // The failure stays on screen until a write succeeds.
    const failure = previous.map((each) => this.#unstored.get(each)).find(Boolean);
    for (const each of previous) this.#unstored.delete(each);
    for (const name of names) this.#fields.delete(nameOf(name));
    if (draft) this.#fields.set(nameOf(draft), { draft, records: [record] });
    this.retry();
    this.#unstored.set(record, failure);
    const stored = this.#store(record);
    this.#notify();
    return stored;
  }

  async #store(record: DraftRecord): Promise<boolean> {
    const failure = await this.#write(record).then(() => undefined, errorMessage);
    if (failure === undefined) {
      this.#unstored.delete(record);
      for (const id of record.replaces) this.#removed.add(id);
    } else if (this.#unstored.has(record)) this.#unstored.set(record, failure);
    if (this.#failure() !== this.#state.failure) this.#notify();
    return failure === undefined;
  }

  #failure(): string | undefined {
    return [...this.#unstored].find(([{ draft }, failure]) => draft && failure !== undefined)?.[1];
  }

  #notify(): void {
    this.#state = { drafts: [...this.#fields.values()].map(({ draft }) => draft), failure: this.#failure() };
    for (const listener of this.#listeners) listener();
  }
}
