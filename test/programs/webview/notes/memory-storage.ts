// The browser's storage and the extension's folder of drafts, in memory. Both can be full.
import { parseJson } from "#base/json";
import type { DraftFolder } from "#programs/host/notes/drafts";
import { DraftJournal, type JournalOptions } from "#programs/webview/platform/draft-journal";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import { DraftStore } from "#programs/wire/drafts/draft-store";

/** As in a browser, the items are the object's own properties. */
export class MemoryStorage implements Storage {
  [key: string]: unknown;
  #isFull = false;

  constructor(items: Readonly<Record<string, string>> = {}) {
    Object.assign(this, items);
  }

  setFull(isFull: boolean): void {
    this.#isFull = isFull;
  }
  get length(): number {
    return Object.keys(this).length;
  }
  key(index: number): string | null {
    return Object.keys(this)[index] ?? null;
  }
  getItem(key: string): string | null {
    return (this[key] as string | undefined) ?? null;
  }
  setItem(key: string, value: string): void {
    if (this.#isFull) throw new Error("QuotaExceededError");
    this[key] = value;
  }
  removeItem(key: string): void {
    delete this[key];
  }
  clear(): void {
    for (const key of Object.keys(this)) this.removeItem(key);
  }
}

export class MemoryFolder implements DraftFolder {
  readonly files = new Map<string, string>();
  isFull = false;

  async readAll(): Promise<readonly unknown[]> {
    return [...this.files].filter(([name]) => name.endsWith(".json")).map(([, text]) => parseJson(text));
  }
  async write(name: string, text: string): Promise<void> {
    if (this.isFull) throw new Error("The disk is full.");
    this.files.set(name, text);
  }
  async remove(name: string): Promise<void> {
    this.files.delete(name);
  }
}

/** Opens a page's drafts, by default on a website. */
export function openTab(
  storage: Storage | undefined,
  options: Partial<JournalOptions> = {},
  fromHost: readonly DraftRecord[] = [],
): DraftStore {
  const journal = new DraftJournal({ storage, page: "/raft.html", isOnPaper: false, send: undefined, ...options });
  const store = new DraftStore(journal.write);
  store.open(journal.recover(fromHost));
  return store;
}

/** Resolves once every promise that can settle has done so. */
export const settled = (): Promise<void> => new Promise((resume) => void setImmediate(resume));
