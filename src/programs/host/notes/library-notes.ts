// All of the reader's notes, for the lists that span the library. Those whose session is gone, or is in a folder that
// is not open, are listed with another session or PDF on their paper.
import { addToGroup, getOrInsert, memoize, uniqueBy } from "#base/maps";
import { copyKey, type Note } from "#reading/model/note";
import { asShown } from "#reading/notes/shared-notes";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { pathReadings } from "#reading/path/steps";
import { standaloneSeasonName } from "../library/built-in-sessions";
import { allSessions, type Catalogue, type SessionEntry, workspaceFirst } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import { ownsIdIn } from "../library/papers/paper-list";
import { type OwnedFile, ownedFiles } from "./file-owners";
import type { AnnotatedSession, NotesFile } from "./note-index";
import type { NoteStore } from "./note-store";
import { sourcesInFile, sourcesOnPdf } from "./note-sources";

/** A file with the reader's `notes` that no session or paper in the library shows. */
export interface UnmatchedFile extends AnnotatedSession {
  readonly file: NotesFile;
}

export interface LibraryNotes {
  /** In the library's order, with the group's seasons first. */
  readonly sessions: readonly AnnotatedSession[];
  readonly unmatched: readonly UnmatchedFile[];
}

/** Cached, so that an unchanged note keeps its identity. */
const adoptionsIn = memoize((_: Catalogue) => new WeakMap<NotesFile, readonly AnnotatedSession[]>());

export async function libraryNotes(store: NoteStore, library: SessionLibrary): Promise<LibraryNotes> {
  const catalogue = await library.annotatable();
  const entries = allSessions(workspaceFirst(catalogue));
  const lists = await store.index.notesOfEach(entries);
  const uris = new Set(entries.map(({ uri }) => uri));
  const papers = Map.groupBy(
    entries.flatMap(({ pdf }) => pdf ?? []),
    ({ id }) => id,
  );
  const files = await ownedFiles(
    store.index,
    library,
    ({ id, root }) =>
      id.folder !== standaloneSeasonName || !papers.get(id.session)?.some((paper) => ownsIdIn(paper, root)),
  );
  const outside = files.filter(({ entry }) => !uris.has(entry.uri));
  const adopted = new Map<string, (readonly Note[])[]>();
  for (const owned of outside) {
    const byTitle = getOrInsert(adoptionsIn(catalogue), owned.file, () => adoptionsOf(owned, entries));
    const adoptions = byTitle.length > 0 ? byTitle : adoptionsByPdf(owned, entries, store);
    adoptionsIn(catalogue).set(owned.file, adoptions);
    for (const { entry, notes } of adoptions) addToGroup(adopted, entry.uri, notes);
  }
  const sessions = entries.flatMap((entry, at) => {
    const own = lists[at] ?? [];
    const others = adopted.get(entry.uri);
    const notes = others ? uniqueBy([...own, ...others.flat()], copyKey) : own;
    return notes.length === 0 ? [] : [{ entry, notes }];
  });
  const listed = new Set(outside.length === 0 ? [] : sessions.flatMap(({ notes }) => notes.map(copyKey)));
  const unmatched = outside
    .map(({ entry, file }) => ({ entry, file, notes: file.notes.filter((note) => !listed.has(copyKey(note))) }))
    .filter(({ file, notes }) => file.author === undefined && notes.length > 0);
  return { sessions, unmatched };
}

/** Assigns a file's notes to the first session on each of its papers. */
function adoptionsOf(owned: OwnedFile, entries: readonly SessionEntry[]): readonly AnnotatedSession[] {
  const candidates = owned.entry.seasonName === standaloneSeasonName ? entries.filter(({ pdf }) => !pdf) : entries;
  const pages = owned.papers.flatMap(
    (paper) => candidates.find(({ session }) => pathReadings(session).some((each) => isSamePaper(each, paper))) ?? [],
  );
  return [...new Set(pages)].map((entry) => ({
    entry,
    notes: sourcesInFile(entry, pathReadings(entry.session), owned).flatMap(({ notes, papers }) =>
      notes.map((note) => asShown(note, papers, entry.session.id, undefined)),
    ),
  }));
}

/** Assigns a file's notes to the first session that is known to have their PDF. */
function adoptionsByPdf(
  owned: OwnedFile,
  entries: readonly SessionEntry[],
  { fingerprints }: NoteStore,
): readonly AnnotatedSession[] {
  for (const entry of owned.pdfs.length === 0 ? [] : entries) {
    const notes = pathReadings(entry.session)
      .map((reading) => ({ reading, forms: fingerprints.known({ entry, reading: reading.id }) }))
      .filter(({ forms }) => forms.some((form) => owned.pdfs.includes(form)))
      .flatMap(({ reading, forms }) => sourcesOnPdf(entry, reading, forms, owned))
      .flatMap((source) => source.notes.map((note) => asShown(note, source.papers, entry.session.id, undefined)));
    if (notes.length > 0) return [{ entry, notes }];
  }
  return [];
}

export const areSameNotes = (one: readonly Note[], other: readonly Note[]): boolean =>
  one === other || (one.length === other.length && one.every((note, at) => note === other[at]));
