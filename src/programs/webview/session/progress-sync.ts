// A page's copy of the reader's progress. Changes show at once, and are resent until the host has stored them.
import type { PathProgress } from "#reading/path/progress";
import { applyProgressChange, entryName, type ProgressChange, progressChanges } from "#reading/path/progress-changes";

type Send = (changes: readonly ProgressChange[]) => Promise<unknown>;

export class ProgressSync {
  readonly #send: Send;
  readonly #onChange: (progress: PathProgress) => void;
  /** The latest change to each entry, until the host confirms it. */
  readonly #unconfirmed = new Map<string, ProgressChange>();
  #progress: PathProgress | undefined;

  constructor(send: Send, onChange: (progress: PathProgress) => void) {
    this.#send = send;
    this.#onChange = onChange;
  }

  /** Shows the stored progress, including the step that it has open. */
  show(stored: PathProgress): void {
    this.#set([...this.#unconfirmed.values()].reduce(applyProgressChange, stored));
  }

  /** Shows what other windows have stored, without taking the reader away from the current screen. */
  refresh(stored: PathProgress): void {
    if (!this.#progress) return;
    const { isOpen, at } = this.#progress;
    this.show({ ...stored, isOpen, at: isOpen ? at : stored.at });
  }

  /** Applies a change that the reader made. Rejects if it was not stored, in which case the next update resends it. */
  async update(change: (before: PathProgress) => PathProgress): Promise<void> {
    if (!this.#progress) return;
    const after = change(this.#progress);
    const changes = progressChanges(this.#progress, after);
    if (changes.length === 0) return;
    for (const each of changes) this.#unconfirmed.set(entryName(each), each);
    const sent = new Map(this.#unconfirmed);
    // Send before rendering, which may cause a further update.
    const stored = this.#send([...sent.values()]);
    this.#set(after);
    await stored;
    for (const [name, each] of sent) if (this.#unconfirmed.get(name) === each) this.#unconfirmed.delete(name);
  }

  #set(progress: PathProgress): void {
    if (this.#progress && progressChanges(this.#progress, progress).length === 0) return;
    this.#progress = progress;
    this.#onChange(progress);
  }
}
