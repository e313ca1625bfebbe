// Explains, once, why notes are no longer on the exact text that they quote.
import { announce } from "../ui/status";
import { localStorageIfAllowed, trySetItem } from "../platform/stored";
import type { BrowserKey } from "#programs/wire/stored-keys";

export class MovedNotesNotice {
  readonly #key: BrowserKey = `idsrg.movedNotes ${document.body.dataset["text"] ?? ""}`;
  readonly #announced = new Set(localStorageIfAllowed()?.getItem(this.#key)?.split(" "));

  /** Shows the notice for the notes with these ids, except those that this or an earlier page has already reported. */
  announce(ids: readonly string[]): void {
    const fresh = ids.filter((id) => !this.#announced.has(id));
    if (fresh.length === 0) return;
    for (const id of fresh) this.#announced.add(id);
    const notes = fresh.length === 1 ? "One note now appears" : `${fresh.length} notes now appear`;
    announce(`This text has been edited. ${notes} at the closest passage or section, with the original quotation.`);
    // If storage is full, the next page repeats the notice.
    trySetItem(localStorageIfAllowed(), this.#key, [...this.#announced].join(" "));
  }
}
