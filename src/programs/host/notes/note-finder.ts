// Searches the sessions' text in the same way as the page, for unattached notes and for search results. The search
// module is loaded on first use, and each page is parsed once per version.
import type * as vscode from "vscode";
import { getOrInsert } from "#base/maps";
import type * as Finding from "#reading/finding";
import { searchableLab } from "#simulations/searchable-lab";
import type { Note, NoteTarget } from "#programs/wire/reader";
import { builtInLabs } from "../library/simulations/known-labs";
import { allSessions, findSession, type SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import type { NoteStore } from "./note-store";
import { lazy } from "../platform/lazy";
import { areSameNotes, libraryNotes } from "./library-notes";

export interface LostNote {
  readonly candidate: NoteTarget | undefined;
}

/** For a simulation, `entry` is the session that it belongs to. */
export interface SessionSearchHit extends Finding.SearchHit {
  readonly entry: SessionEntry;
}

export class NoteFinder {
  readonly #library: SessionLibrary;
  readonly #notes: NoteStore;
  readonly #pages = new WeakMap<SessionEntry["session"], Finding.SearchablePage>();
  readonly #lost = new WeakMap<Note, LostNote | "found">();
  /** What the search index holds, by session URI. */
  readonly #indexed = new Map<string, { readonly session: SessionEntry["session"]; readonly notes: readonly Note[] }>();
  #index: Finding.SearchIndex | undefined;

  constructor(library: SessionLibrary, notes: NoteStore) {
    this.#library = library;
    this.#notes = notes;
  }

  /** Returns a session's unattached notes, by id. */
  async lostNotes(entry: SessionEntry, notes: readonly Note[]): Promise<ReadonlyMap<string, LostNote>> {
    const quoted = notes.filter(({ target }) => target.quote !== undefined);
    if (quoted.length === 0) return new Map();
    const finding = await lazy.finding();
    const page = this.#page(entry, finding);
    return new Map(
      quoted.flatMap((note) => {
        const lost = getOrInsert(this.#lost, note, () => finding.detectLostPassage(page, note) ?? "found");
        return lost === "found" ? [] : [[note.id, lost]];
      }),
    );
  }

  /** Updates the index incrementally and returns a search function. The group of `open` is a session's URI. */
  async search(
    token: vscode.CancellationToken,
    open?: Finding.OpenPaper,
  ): Promise<(query: string, isSpeltRight?: boolean) => readonly SessionSearchHit[]> {
    const finding = await lazy.finding();
    const catalogue = await this.#library.annotatable();
    const entries = allSessions(catalogue);
    const index = (this.#index ??= new finding.SearchIndex(builtInLabs.map(searchableLab)));
    const uris = new Set(entries.map(({ uri }) => uri));
    const { sessions } = await libraryNotes(this.#notes, this.#library);
    const lists = new Map(sessions.map(({ entry, notes }) => [entry.uri, notes]));
    index.keepOnly(uris);
    for (const uri of this.#indexed.keys()) if (!uris.has(uri)) this.#indexed.delete(uri);
    for (const entry of entries) {
      if (token.isCancellationRequested) break;
      const notes = lists.get(entry.uri) ?? [];
      const before = this.#indexed.get(entry.uri);
      if (before?.session === entry.session && areSameNotes(before.notes, notes)) continue;
      index.update(
        entry.uri,
        finding.searchableSession(entry.session, entry.remarks),
        this.#page(entry, finding),
        notes,
      );
      this.#indexed.set(entry.uri, { session: entry.session, notes });
    }
    const papers = open ? index.withLenders(open, (guide) => findSession(catalogue, guide)?.uri) : [];
    return (query, isSpeltRight = false) =>
      index.search(query, { isSpeltRight, open: papers }).flatMap((hit) => {
        const entry = findSession(catalogue, hit.group);
        return entry ? [{ ...hit, entry }] : [];
      });
  }

  #page(entry: SessionEntry, { searchablePage }: typeof Finding): Finding.SearchablePage {
    // A standalone paper has no written guide, and rendering hundreds of their pages would delay the first search.
    return getOrInsert(this.#pages, entry.session, () => searchablePage(entry.origin === "pdf" ? "" : entry.page()));
  }
}
