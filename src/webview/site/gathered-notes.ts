// The notes that a page shows: its own, and those written on the site's other pages about the same papers.
// Each note stays stored with the page on which it was written.
import type { NoteTarget } from "../../reading/notes/note";
import { changedNoteId, type NoteChange } from "../../reading/notes/note-change";
import { asShown, asStored, isShared, type SharedPaper } from "../../reading/notes/shared-notes";
import type { SessionData } from "../../wire/site";
import type { BrowserNotes } from "./browser-notes";
import type { DraftRecord } from "../../wire/drafts/draft";
import { sharedAnswers } from "../../wire/drafts/shared-answers";
import { DraftJournal } from "../platform/draft-journal";
import { localStorageIfAllowed } from "../platform/stored";

/** `notesAt` opens the notes of a page, given its path from the site's root. */
export function gatheredNotes(
  { id, path, samePaper }: Pick<SessionData, "id" | "path" | "samePaper">,
  notesAt: (path: string) => BrowserNotes,
): BrowserNotes {
  const own = notesAt(path);
  const others = samePaper.map((page) => ({ ...page, store: notesAt(page.path) }));
  const shared = () =>
    others.flatMap(({ store, papers, name }) =>
      store.all().flatMap((note) => (isShared(note, papers) ? [{ note, store, papers, name }] : [])),
    );
  /** Undo returns a deleted note to its own page and passage. */
  const deleted: ReturnType<typeof shared> = [];
  return {
    all: () => [...own.all(), ...shared().map(({ note, papers, name }) => asShown(note, papers, id, name))],
    change: (change) => {
      const owner = [...shared(), ...deleted].find(({ note }) => note.id === changedNoteId(change));
      if (!owner) return own.change(change);
      const { note, store, papers } = owner;
      if (change.kind === "delete") deleted.unshift(owner);
      const saved = store.change(storedChange(change, papers, note.target));
      return saved && asShown(saved, papers, id, owner.name);
    },
  };
}

/** Translates a change for the page that stores the note, where it is attached to `target`. */
function storedChange(change: NoteChange, papers: readonly SharedPaper[], target: NoteTarget): NoteChange {
  switch (change.kind) {
    case "add":
      return { ...change, note: { ...asStored(change.note, papers), target } };
    case "edit":
      return { ...change, fields: asStored(change.fields, papers), base: change.base && asStored(change.base, papers) };
    case "delete":
      return change;
  }
}

/** Moves half-written answers here from other pages on the same papers and from `earlier`, unless storage is full. */
export function gatherAnswerDrafts(
  { path, samePaper }: Pick<SessionData, "path" | "samePaper">,
  nameOf: (path: string) => string,
  earlier: readonly DraftRecord[],
): void {
  const journalAt = (page: string): DraftJournal =>
    new DraftJournal({ storage: localStorageIfAllowed(), page: nameOf(page), isOnPaper: false, send: undefined });
  journalAt(path).recover([], earlier);
  for (const other of samePaper) {
    const journal = journalAt(other.path);
    for (const record of sharedAnswers(journal.recover([]), other.papers))
      journalAt(path)
        .write(record)
        .then(
          () => journal.write({ id: record.id, at: record.at, replaces: [record.id] }),
          () => {},
        );
  }
}
