// A member's notes on a session, which stay in their browser.
import { isObject, parseJson } from "#base/json";
import { type AddedNote, applyNoteChange, changedNoteId, type NoteChange } from "#reading/notes/note-change";
import { ignoring } from "#programs/wire/failures";
import { type ImportedNote, type Note, noteSchema } from "#programs/wire/note";
import { asTyped } from "../notes/notes-state";
import { localStorageIfAllowed, trySetItem } from "../platform/stored";

export interface BrowserNotes {
  readonly all: () => Note[];
  /** Applies a change to the latest stored note. Throws if the change is refused or cannot be stored. */
  readonly change: (change: NoteChange) => Note | undefined;
  /** Adds all of the notes in one write, or throws and adds none. */
  readonly addAll: (notes: readonly AddedNote[]) => void;
}

/** `onChange` is also called when another tab changes the notes. */
export function browserNotes(name: string, onChange: () => void, storage = localStorageIfAllowed()): BrowserNotes {
  const key = `idsrg ${name} notes` as const;
  /** Entries that this version cannot read are hidden but preserved, and so is a value that is not a list at all. */
  const entries = (): readonly unknown[] => {
    const text = storage?.getItem(key) ?? "[]";
    const value = parseJson(text);
    return Array.isArray(value) ? value : [text];
  };
  const commit = (changes: readonly NoteChange[]): readonly unknown[] => {
    const list = changes.reduce(withChange, entries());
    if (!trySetItem(storage, key, JSON.stringify(list)))
      throw new Error("The note was not saved, because this browser's storage is disabled or full.");
    // Asks the browser not to evict the notes. The API is missing over plain HTTP, and a refusal changes nothing.
    if (changes.some(({ kind }) => kind === "add"))
      globalThis.navigator?.storage?.persist?.().catch(ignoring("the browser may refuse to keep storage"));
    onChange();
    return list;
  };
  globalThis.addEventListener?.("storage", (event) => event.key === key && onChange());
  return {
    // Stored HTML is ignored, because all the sites on one host share their storage.
    all: () =>
      entries()
        .flatMap((entry) => readNote(entry) ?? [])
        .map(asTyped),
    change: (change) => {
      const note = readNote(commit([change]).find(isEntryOf(change)));
      return note && asTyped(note);
    },
    addAll: (notes) => void commit(notes.map((note) => ({ kind: "add", note }))),
  };
}

const isEntryOf =
  (change: NoteChange) =>
  (entry: unknown): boolean =>
    isObject(entry) && entry["id"] === changedNoteId(change) && readNote(entry) !== undefined;

/** Throws if the change is refused. */
function withChange(list: readonly unknown[], change: NoteChange): readonly unknown[] {
  const index = list.findIndex(isEntryOf(change));
  const outcome = applyNoteChange(readNote(list[index]), change, new Date().toISOString());
  if (outcome.kind === "refused") throw new Error(outcome.reason);
  return list.toSpliced(index < 0 ? list.length : index, 1, ...(outcome.note ? [outcome.note] : []));
}

/** Adds those of the imported notes that are new, and returns their number. */
export function addNotes(store: BrowserNotes, notes: readonly ImportedNote[]): number {
  const known = new Set(store.all().map(({ id }) => id));
  const added = notes.filter(({ id }) => !known.has(id));
  if (added.length > 0) store.addAll(added.map((note) => ({ ...note, done: note.done ?? false })));
  return added.length;
}

const readNote = (entry: unknown): Note | undefined => noteSchema.safeParse(entry).data;
