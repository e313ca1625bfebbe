// The notes of every session, in memory. A session is read when it is first needed, and again only when one of its
// files changes.
import * as vscode from "vscode";
import { getOrInsert, memoize, uniqueBy } from "../../base/maps";
import { sessionIdInAnchors } from "../../reading/notes/anchors-file";
import { copyKey, type Note } from "../../reading/notes/note";
import { authorOfNotes } from "../../reading/notes/note-author";
import { noteHeadingLine, type NoteFileContents, readNotes, summaryIn } from "../../reading/notes/notes";
import { noteBlocks, parseNotesFile } from "../../reading/notes/notes-file";
import { readSummary } from "../../reading/notes/summary";
import { isMarkedPrivate } from "../../reading/publishing/privacy";
import type { Problem } from "../../reading/session/problem";
import type { Season, Session } from "../../reading/session/session";
import type { SessionEntry } from "../library/catalogue";
import type { NoteFolder, NoteFolderList, NoteFolders } from "../library/note-folders";
import { filesAt, type NoteFiles, ownFilesIn, stemOf, summaryIdOf } from "../library/note-locations";
import { orphanedNoteStems } from "../library/notes-path";
import { familyOf, type FileCache } from "../platform/file-cache";
import { baseName } from "../platform/files";
import { NoteDiagnostics } from "./note-diagnostics";
import { watchFilesIn, watchFolder } from "../platform/watch-file";

interface NotesFile extends NoteFiles {
  readonly texts: NoteFileContents;
  /** The summary, if there is one, comes first. */
  readonly notes: readonly Note[];
  readonly session: Session;
  /** Set if the files belong to another member. */
  readonly author: string | undefined;
}

interface SessionNotes {
  /** The files that are not empty, the one for new notes first. */
  readonly files: readonly NotesFile[];
  readonly notes: readonly Note[];
}

interface IndexedSession {
  readonly session: Session;
  readonly folders: NoteFolderList;
  readonly loaded: Promise<SessionNotes>;
  /** Caches the result of `loaded`, so that listing a large library needs no promise for each session. */
  notes?: readonly Note[];
}

export interface AnnotatedSession {
  readonly entry: SessionEntry;
  /** Keeps its identity until one of the session's files changes. */
  readonly notes: readonly Note[];
}

export type NoteLayout = Pick<NoteFolders, "foldersOf" | "onDidChange">;

const changeDelayMs = 50;

/** Returns when the reader last wrote any of these notes, as an ISO 8601 timestamp. Empty if unknown. */
export const lastWritten = memoize((notes: readonly Note[]): string =>
  notes.reduce((latest, { author, modified }) => (author === undefined && modified > latest ? modified : latest), ""),
);

export class NoteIndex implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  /** Fires when any note may have changed, in this window or elsewhere. */
  readonly onDidChange = this.#changed.event;
  protected readonly files: FileCache;
  protected readonly layout: NoteLayout;
  /** By session URI. */
  readonly #sessions = new Map<string, IndexedSession>();
  /** The URIs of the sessions that have read from a folder, by folder and then by family of files. */
  readonly #readers = new Map<string, Map<string, Set<string>>>();
  /** By folder, and then by season. The inner map leads from a session's id to the stems of its orphaned files. */
  readonly #orphans = new Map<string, WeakMap<Season, Promise<ReadonlyMap<string, readonly string[]>>>>();
  /** By the Markdown file's URI. */
  readonly #parsed = new Map<string, NotesFile>();
  readonly #problems = new NoteDiagnostics();
  readonly #subscriptions: vscode.Disposable;
  #changeTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(files: FileCache, layout: NoteLayout) {
    this.files = files;
    this.layout = layout;
    // Unsaved edits count from the next read onwards, but the views do not follow each keystroke.
    const onEdit = ({ uri }: vscode.TextDocument): void => void this.#forgetReadersOf(uri);
    this.#subscriptions = vscode.Disposable.from(
      this.#changed,
      this.#problems,
      files.onDidChange(({ uri }) => this.#onFileChange(uri)),
      layout.onDidChange(() => this.notify()),
      vscode.workspace.onDidChangeTextDocument(({ document }) => onEdit(document)),
      vscode.workspace.onDidCloseTextDocument(onEdit),
    );
  }

  /** Unreadable files are logged and skipped. */
  async notesOf(entry: SessionEntry): Promise<readonly Note[]> {
    return (await this.#indexed(entry).loaded).notes;
  }

  async filesOf(entry: SessionEntry): Promise<readonly NotesFile[]> {
    return (await this.#indexed(entry).loaded).files;
  }

  /** Returns those of the sessions that have notes, the most recently annotated first. */
  async annotated(entries: readonly SessionEntry[]): Promise<readonly AnnotatedSession[]> {
    const all = await this.notesOfEach(entries);
    return entries
      .map((entry, at) => ({ entry, notes: all[at] ?? [] }))
      .filter(({ notes }) => notes.length > 0)
      .toSorted((one, other) => compareDescending(lastWritten(one.notes), lastWritten(other.notes)));
  }

  /** Like `notesOf`, for many sessions. */
  async notesOfEach(entries: readonly SessionEntry[]): Promise<readonly (readonly Note[])[]> {
    const all = entries.map((entry) => this.#indexed(entry));
    await Promise.all(all.filter(({ notes }) => !notes).map(async (each) => (each.notes = (await each.loaded).notes)));
    return all.map(({ notes = [] }) => notes);
  }

  /** Returns the files to which the reader's new notes go, which may not exist yet. */
  destinationOf(entry: SessionEntry): NoteFiles {
    return ownFilesIn(this.layout.foldersOf(entry)[0], entry);
  }

  /** Returns the files for the notes that no group may get. */
  personalFilesOf(entry: SessionEntry): NoteFiles {
    const folders = this.layout.foldersOf(entry);
    return ownFilesIn(folders.find(({ kind }) => kind === "personal") ?? folders[0], entry);
  }

  /** Returns the kind of folder that holds a pair of a session's files. */
  kindOf(entry: SessionEntry, { markdown }: NoteFiles): NoteFolder["kind"] | undefined {
    return this.layout.foldersOf(entry).find(({ uri }) => uri.toString() === folderKeyOf(markdown))?.kind;
  }

  /** Returns a note's file and heading line. Without an id, returns the first file that is not empty. */
  async locate(
    entry: SessionEntry,
    id?: string,
  ): Promise<{ readonly uri: vscode.Uri; readonly line: number } | undefined> {
    for (const file of await this.filesOf(entry)) {
      const { markdown, texts } = file;
      if (id === summaryIdOf(file)) return { uri: markdown, line: readSummary(texts.markdown).line };
      const line = id === undefined ? 0 : noteHeadingLine(texts.markdown, id);
      if (line !== undefined) return { uri: markdown, line };
    }
    return undefined;
  }

  /** Notifies the listeners. Calls are coalesced, because one save changes two files. */
  notify(): void {
    this.#changeTimer ??= setTimeout(() => {
      this.#changeTimer = undefined;
      this.#changed.fire();
    }, changeDelayMs);
  }

  dispose(): void {
    clearTimeout(this.#changeTimer);
    this.#subscriptions.dispose();
  }

  /** Reads one pair of files. Unchanged notes keep their identity, so that results such as their HTML stay cached. */
  protected async readFile(files: NoteFiles, entry: SessionEntry, author?: string): Promise<NotesFile> {
    const { session } = entry;
    const [markdown, anchors] = await Promise.all([this.files.read(files.markdown), this.files.read(files.anchors)]);
    const key = files.markdown.toString();
    const last = this.#parsed.get(key);
    const before = last?.session === session && last.author === author ? last : undefined;
    if (before?.texts.markdown === markdown && before.texts.anchors === anchors) return before;
    const found = readNotes(markdown, anchors, session);
    const previous = new Map(before?.notes.map((note) => [note.id, note]));
    const summary = summaryIn({ markdown, anchors }, session, summaryIdOf(files));
    const isShared = this.kindOf(entry, files) !== "personal";
    // Another member's private note stays off the reader's pages, although its file is in their folder.
    const all = [...(summary ? [summary] : []), ...found.notes].filter(
      (note) => author === undefined || !isMarkedPrivate(note),
    );
    const notes = all.map((parsed): Note => {
      const own = isShared && isMarkedPrivate(parsed) ? { ...parsed, isExposed: true } : parsed;
      const note = author === undefined ? own : { ...parsed, author };
      const old = previous.get(note.id);
      return old && JSON.stringify(old) === JSON.stringify(note) ? old : note;
    });
    const file = {
      markdown: files.markdown,
      anchors: files.anchors,
      texts: { markdown, anchors },
      notes,
      session,
      author,
    };
    const problems = [...found.problems, ...exposureProblems(markdown, notes)];
    if (last || problems.length > 0) this.#problems.set(files.markdown, markdown === "" ? [] : problems);
    this.#parsed.set(key, file);
    return file;
  }

  #indexed(entry: SessionEntry): IndexedSession {
    const folders = this.layout.foldersOf(entry);
    const known = this.#sessions.get(entry.uri);
    if (known?.session === entry.session && known.folders === folders) return known;
    const indexed = { session: entry.session, folders, loaded: this.#load(entry, folders) };
    this.#sessions.set(entry.uri, indexed);
    return indexed;
  }

  async #load(entry: SessionEntry, folders: NoteFolderList): Promise<SessionNotes> {
    const found = await Promise.all(folders.map((folder) => this.#filesIn(folder, entry)));
    const files = found.flat().filter(({ texts }) => texts.markdown !== "");
    const sorted = files.toSorted(
      (one, other) => Number(one.author !== undefined) - Number(other.author !== undefined),
    );
    // Two clones of a repository hold the same notes.
    return {
      files: sorted,
      notes: uniqueBy(
        sorted.flatMap(({ notes }) => notes),
        copyKey,
      ),
    };
  }

  /**
   * Returns the reader's files, those of other members, and those from before the session's file was renamed. A folder
   * that is not open contributes only the reader's own.
   */
  async #filesIn(folder: NoteFolder, entry: SessionEntry): Promise<readonly NotesFile[]> {
    const stem = stemOf(entry);
    const family = familyOf(stem);
    this.#addReader(folder, family, entry);
    const isOpen = folder.kind !== "elsewhere";
    // A checkout may replace a workspace's whole notes folder. A personal one may be as large as a home directory.
    if (folder.kind === "workspace") this.files.watch(vscode.Uri.joinPath(folder.uri, ".."), watchFolder);
    else if (isOpen) this.files.watch(folder.uri, watchFilesIn);
    const listing = await this.files.list(folder.uri);
    const own = folder.member === "" ? [stem] : [`${stem}.${folder.member}`, stem];
    const members = (isOpen ? (listing.get(family) ?? []) : []).flatMap((name) => {
      const author = authorOfNotes(entry.session.fileName, name);
      return author === undefined || author === folder.member ? [] : [author];
    });
    const orphans = isOpen ? ((await this.#orphansIn(folder, entry.season)).get(entry.session.id) ?? []) : [];
    for (const orphan of orphans) this.#addReader(folder, familyOf(orphan), entry);
    return Promise.all([
      ...[...(listing.size === 0 || listing.has(family) ? own : []), ...orphans].map((each) =>
        this.readFile(filesAt(folder.uri, each), entry),
      ),
      ...members.map((author) => this.readFile(filesAt(folder.uri, `${stem}.${author}`), entry, author)),
    ]);
  }

  /** Recognises the files of a renamed session by the session id in their anchors. */
  #orphansIn({ uri }: NoteFolder, season: Season): Promise<ReadonlyMap<string, readonly string[]>> {
    const bySeason = getOrInsert(this.#orphans, uri.toString(), () => new WeakMap());
    return getOrInsert(bySeason, season, async () => {
      const names = [...(await this.files.list(uri)).values()].flat();
      const orphans = new Map<string, string[]>();
      for (const stem of orphanedNoteStems(
        names,
        season.sessions.map(({ fileName }) => fileName),
      )) {
        const id = sessionIdInAnchors(await this.files.read(filesAt(uri, stem).anchors));
        if (id !== undefined) getOrInsert(orphans, id, () => []).push(stem);
      }
      return orphans;
    });
  }

  #addReader(folder: NoteFolder, family: string, { uri }: SessionEntry): void {
    const families = getOrInsert(this.#readers, folder.uri.toString(), () => new Map());
    getOrInsert(families, family, () => new Set()).add(uri);
  }

  /** Returns whether any session has read the file. */
  #forgetReadersOf(file: vscode.Uri): boolean {
    const readers = this.#readers.get(folderKeyOf(file))?.get(familyOf(baseName(file)));
    for (const uri of readers ?? []) this.#sessions.delete(uri);
    return readers !== undefined;
  }

  #onFileChange(file: vscode.Uri): void {
    const families = this.#readers.get(folderKeyOf(file));
    if (!families) return;
    if (this.#forgetReadersOf(file)) return this.notify();
    if (!file.path.endsWith(".anchors.json")) return;
    // No session claims these anchors by name, so they may be the orphans of any.
    this.#orphans.delete(folderKeyOf(file));
    for (const readers of families.values()) for (const uri of readers) this.#sessions.delete(uri);
    this.notify();
  }
}

function exposureProblems(markdown: string, notes: readonly Note[]): readonly Problem[] {
  const exposed = notes.filter(({ isExposed }) => isExposed);
  if (exposed.length === 0) return [];
  const lines = new Map(noteBlocks(parseNotesFile(markdown)).map(({ id, line }) => [id, line]));
  const message = vscode.l10n.t(
    "This note is private, but your group can read this file. Choose “Move to my folder” on its card.",
  );
  return exposed.map(({ id }) => ({ line: lines.get(id) ?? readSummary(markdown).line, message, severity: "warning" }));
}

const folderKeyOf = (file: vscode.Uri): string => vscode.Uri.joinPath(file, "..").toString();

export const compareDescending = (one: string, other: string): number => (one === other ? 0 : one < other ? 1 : -1);
