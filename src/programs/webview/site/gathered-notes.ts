// The notes that a page shows: its own, and those written on the site's other pages about the same papers.
// Each note stays stored with the page on which it was written.
import { uniqueBy } from "#base/maps";
import type { Note } from "#reading/model/note";
import { type NoteSource, type OwnedNote, routeChange } from "#reading/notes/route-change";
import { asShown, isShared } from "#reading/notes/shared-notes";
import type { SessionData } from "#programs/wire/site";
import type { BrowserNotes } from "./browser-notes";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import { sharedAnswers } from "#programs/wire/drafts/shared-answers";
import { DraftJournal } from "../platform/draft-journal";
import { localStorageIfAllowed } from "../platform/stored";

interface Source extends NoteSource {
  readonly store: BrowserNotes;
  /** The name of the source's page. */
  readonly name: string;
}

/** `notesAt` opens the notes of a page, given its path from the site's root. */
export function gatheredNotes(
  { id, path, samePaper }: Pick<SessionData, "id" | "path" | "samePaper">,
  notesAt: (path: string) => BrowserNotes,
): BrowserNotes {
  const own = notesAt(path);
  const others = samePaper.map((page) => ({ ...page, store: notesAt(page.path) }));
  const sources = (): readonly Source[] => [
    { store: own, papers: [], name: "", notes: own.all() },
    ...others.map((page) => ({ ...page, notes: page.store.all().filter((note) => isShared(note, page.papers)) })),
  ];
  const shown = (note: Note, { store, papers, name }: Source): Note =>
    store === own ? note : asShown(note, papers, id, name);
  const deleted = new Map<string, OwnedNote<Source>>();
  return {
    all: () =>
      uniqueBy(
        sources().flatMap((source) => source.notes.map((note) => shown(note, source))),
        (note) => note.id,
      ),
    addAll: own.addAll,
    change: (change) => {
      const route = routeChange(change, sources(), deleted);
      if (!route) return own.change(change);
      if (change.kind === "delete") deleted.set(change.id, route);
      for (const copy of route.copies) copy.source.store.change(copy.change);
      const saved = route.source.store.change(route.change);
      return saved && shown(saved, route.source);
    },
  };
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
