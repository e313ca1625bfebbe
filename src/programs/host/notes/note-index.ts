// The notes of every session, in memory. A session is read when it is first needed, and again only when one of its
// files changes.
import * as vscode from "vscode";
import { getOrInsert, memoize, uniqueBy } from "#base/maps";
import { anchoredNoteIds, parseAnchorsFile, summaryAnchorOf } from "#reading/notes/anchors-file";
import { groupCopies, isConflictCopy } from "#reading/conflict-copies";
import { pictureFolder } from "#reading/notes/citation-block";
import type { FileId } from "#reading/notes/file-identity";
import { authorOfNotes } from "#reading/notes/note-author";
import { isCopyOfNotes, withAnchorsOfCopies, withPrivacyOfCopies } from "#reading/notes/note-copies";
import { notesOfBothSides } from "#reading/notes/git-conflict";
import { copyKey, type Note } from "#reading/model/note";
import { noteHeadingLine, type NoteFileContents, parseFiles, readNotes } from "#reading/notes/notes";
import { noteBlocks } from "#reading/notes/notes-file";
import { readSummary } from "#reading/notes/summary";
import { isMarkedPrivate } from "#reading/publishing/privacy";
import type { Problem } from "#reading/model/problem";
import type { Session } from "#reading/model/session";
import type { SessionEntry } from "../library/catalogue";
import type { NoteFolder, NoteFolderList, NoteFolders } from "../library/note-folders";
import { markdownFor, type NoteFiles, noteFilesFor, stemOf, summaryIdOf } from "../library/note-locations";
import { familyOf, type FileCache } from "../platform/file-cache";
import { baseName, parentOf } from "../platform/files";
import type { DescribedFiles, NoteHolder } from "./folder-survey";
import { NoteDiagnostics } from "./note-diagnostics";
import { type FoundFiles, idIn, NoteFileFinder } from "./note-file-finder";
import { pathToPictures } from "./note-pictures";
import type { Relinking } from "./plans/picture-links";
import type { Access, NotePlace, Place } from "./plans/plan";
import { watchFilesIn, watchFolder } from "../platform/watch-file";

export interface NotesFile extends NoteFiles {
  readonly texts: NoteFileContents;
  /** The summary, if there is one, comes first. */
  readonly notes: readonly Note[];
  readonly session: Session;
  /** Set if the files belong to another member. */
  readonly author: string | undefined;
}

/** A Markdown file that is gone, although its anchors list notes. */
export interface MissingFile {
  readonly file: vscode.Uri;
  readonly files: FoundFiles;
  readonly folder: NoteFolder;
  readonly noteIds: readonly string[];
}

/** A second copy of one of the reader's files, such as a sync program makes in a conflict. */
export interface FileCopy {
  /** A Markdown file or, if only the anchors have a copy, that. */
  readonly file: vscode.Uri;
  /** The copies of the original's anchors. */
  readonly anchors: readonly vscode.Uri[];
  readonly original: NoteFiles;
}

interface Troubles {
  readonly missing: readonly MissingFile[];
  readonly copies: readonly FileCopy[];
}

interface FolderNotes extends Troubles {
  /** The URIs of the session's Markdown files, including those that are not shown. */
  readonly claimed: readonly string[];
  readonly files: readonly NotesFile[];
}

interface SessionNotes extends FolderNotes {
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

export type NoteLayout = Pick<
  NoteFolders,
  "audienceOf" | "foldersOf" | "groupFolderOf" | "home" | "roots" | "onDidChange" | "usedRoots" | "isApart" | "placeOf"
>;

const changeDelayMs = 50;

/** Returns when the reader last wrote any of these notes, as an ISO 8601 timestamp. Empty if unknown. */
export const lastWritten = memoize((notes: readonly Note[]): string =>
  notes.reduce((latest, { author, modified }) => (author === undefined && modified > latest ? modified : latest), ""),
);

export class NoteIndex implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  /** Fires when any note may have changed, in this window or elsewhere. */
  readonly onDidChange = this.#changed.event;
  readonly #files: FileCache;
  readonly #layout: NoteLayout;
  readonly #finder: NoteFileFinder;
  /** By session URI. */
  readonly #sessions = new Map<string, IndexedSession>();
  /** The URIs of the sessions that have read from a folder, by folder and then by family of files. */
  readonly #readers = new Map<string, Map<string, Set<string>>>();
  /** By the Markdown file's URI. */
  readonly #parsed = new Map<string, NotesFile>();
  readonly #problems = new NoteDiagnostics();
  readonly #subscriptions: vscode.Disposable;
  #changeTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(files: FileCache, layout: NoteLayout) {
    this.#files = files;
    this.#layout = layout;
    this.#finder = new NoteFileFinder(files, layout);
    // Unsaved edits count from the next read onwards, but the views do not follow each keystroke.
    const onEdit = ({ uri }: vscode.TextDocument): void => void this.#forgetReadersOf(uri);
    this.#subscriptions = vscode.Disposable.from(
      this.#changed,
      this.#problems,
      this.#finder,
      this.#finder.onDidChange((ids) => this.#forgetSessions(new Set(ids))),
      files.onDidChange(({ uri }) => void (this.#forgetReadersOf(uri) && this.notify())),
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

  /** Whether a file is one of a session's, even if it is a copy or another member's and therefore not shown. */
  async isFileOf(entry: SessionEntry, markdown: vscode.Uri): Promise<boolean> {
    return (await this.#indexed(entry).loaded).claimed.includes(String(markdown));
  }

  /** Returns every notes file, whether or not its session exists. */
  allFiles(): Promise<readonly DescribedFiles[]> {
    return this.#finder.all();
  }

  troublesOf(entry: SessionEntry): Promise<Troubles> {
    return this.#indexed(entry).loaded;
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
    return this.#finder.destinationIn(this.#layout.foldersOf(entry)[0], entry);
  }

  /** Returns the files for the notes that no group may get. */
  personalFilesOf(entry: SessionEntry): NoteFiles {
    const folders = this.#layout.foldersOf(entry);
    return this.#finder.destinationIn(folders.find(({ kind }) => kind === "personal") ?? folders[0], entry);
  }

  /** Returns the files for the notes that the reader shares. Undefined if the session has no group that is open. */
  groupFilesOf(entry: SessionEntry): NoteFiles | undefined {
    const folder = this.#layout.groupFolderOf(entry);
    return folder && this.#finder.destinationIn(folder, entry);
  }

  /** Returns the files for the reader's new notes in one folder, which may not exist yet. */
  destinationIn(folder: NoteFolder, entry: SessionEntry): NoteFiles {
    return this.#finder.destinationIn(folder, entry);
  }

  /** The present personal folder. */
  get home(): vscode.Uri {
    return this.#layout.home;
  }

  /** Decides who can read a pair of files. A file outside the session's folders counts as shared. */
  accessOf(entry: SessionEntry, files: NoteFiles): Access {
    const folder = this.folderOf(entry, files.markdown);
    return folder ? this.accessOfFolder(folder) : "shared";
  }

  /** Decides who can read the files in a notes folder. */
  accessOfFolder(folder: NoteFolder): Access {
    if (this.#layout.audienceOf(folder) === "group") return "shared";
    return folder.kind === "personal" ? "personal" : "formerly personal";
  }

  /** Returns what a plan needs to know about where a pair of files lies. */
  placeOf({ entry, files }: NotePlace): Place {
    const picturePath = pathToPictures(this.pictureFolderOf(entry, files.markdown), files.markdown);
    return { entry, files, access: this.accessOf(entry, files), picturePath };
  }

  /** Returns the folder for the images of a file's areas. It is in the root, wherever the file has been moved. */
  pictureFolderOf(entry: SessionEntry, markdown: vscode.Uri): vscode.Uri {
    return vscode.Uri.joinPath(this.folderOf(entry, markdown)?.uri ?? parentOf(markdown), pictureFolder);
  }

  /** Returns how the links to pictures change when text that was written for some files goes to another. */
  relinking(from: readonly NotePlace[], to: NotePlace): Relinking {
    return { from: from.map((each) => this.placeOf(each).picturePath), to: this.placeOf(to).picturePath };
  }

  /** Returns the id that a file has or, at its next save, gets. Undefined if it is outside the session's folders. */
  fileIdOf(entry: SessionEntry, markdown: vscode.Uri): FileId | undefined {
    const folder = this.folderOf(entry, markdown);
    const member = authorOfNotes(entry.session.fileName, baseName(markdown)) ?? "";
    return folder && (this.#finder.idOf(folder, entry, markdown) ?? idIn({ ...folder, member }, entry));
  }

  /** Returns the session's folder that a file is in, or from which it has been moved within the same root. */
  folderOf(entry: SessionEntry, file: vscode.Uri): NoteFolder | undefined {
    const folders = this.#layout.foldersOf(entry);
    const own = folders.find(({ uri }) => uri.toString() === folderKeyOf(file));
    const moved = own ? [] : folders.filter((folder) => this.isSearched(folder, file));
    return own ?? moved.find((folder) => this.#finder.idOf(folder, entry, file)) ?? moved[0];
  }

  /** Returns the name that a file had before it was parted from its anchors. Its versions are kept under that name. */
  firstNameOf(file: vscode.Uri): vscode.Uri {
    const anchors = this.#parsed.get(file.toString())?.anchors;
    return anchors && !isConflictCopy(baseName(file)) ? markdownFor(anchors) : file;
  }

  /** The inverse of `firstNameOf`. */
  async filesFirstNamed(markdown: vscode.Uri): Promise<NoteFiles> {
    const renamed = [...this.#parsed.values()].filter(
      (each) => String(this.firstNameOf(each.markdown)) === String(markdown),
    );
    for (const files of [noteFilesFor(markdown), ...renamed])
      if ((await this.#files.read(files.markdown)) !== "") return files;
    return noteFilesFor(markdown);
  }

  /** Looks through a whole notes folder again for files that have been moved. */
  search(folder: NoteFolder): Promise<void> {
    return this.#finder.search(folder);
  }

  /** Returns the files in a notes folder's root that have any of these notes. Reads them all. */
  filesWithNotes(folder: NoteFolder, ids: readonly string[]): Promise<readonly NoteHolder[]> {
    return this.#finder.filesWithNotes(folder, ids);
  }

  /** Whether a file lies where the folder's notes are looked for. */
  isSearched(folder: NoteFolder, file: vscode.Uri): boolean {
    return this.#finder.covers(folder, file);
  }

  /** Returns a note's file and heading line. Without an id, returns the first file that is not empty. */
  async locate(
    entry: SessionEntry,
    id?: string,
  ): Promise<{ readonly uri: vscode.Uri; readonly line: number } | undefined> {
    for (const file of await this.filesOf(entry)) {
      const { markdown, texts } = file;
      if (id === summaryIdOf(file)) return { uri: markdown, line: readSummary(parseFiles(texts, entry.session)).line };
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

  /** Whether a file has been read as a session's notes. */
  isNotesFile(markdown: vscode.Uri): boolean {
    return this.#parsed.has(markdown.toString());
  }

  /** Returns the conflict copies of a file's anchors. */
  anchorCopiesOf(entry: SessionEntry, { markdown }: NoteFiles): readonly vscode.Uri[] {
    const folder = this.folderOf(entry, markdown);
    return folder ? this.#finder.anchorCopiesOf(folder, entry, markdown) : [];
  }

  /** Reads one pair of files. Unchanged notes keep their identity, so that results such as their HTML stay cached. */
  async readFile(files: NoteFiles, entry: SessionEntry, author?: string): Promise<NotesFile> {
    const { session } = entry;
    const [markdown = "", stored = "", ...copies] = await Promise.all(
      [files.markdown, files.anchors, ...this.anchorCopiesOf(entry, files)].map((uri) => this.#files.read(uri)),
    );
    const anchors = withAnchorsOfCopies({ markdown, anchors: stored }, copies);
    const key = files.markdown.toString();
    const last = this.#parsed.get(key);
    const before =
      last?.session === session && last.author === author && String(last.anchors) === String(files.anchors)
        ? last
        : undefined;
    if (before?.texts.markdown === markdown && before.texts.anchors === anchors) return before;
    const found = readNotes(markdown, anchors, session);
    const previous = new Map(before?.notes.map((note) => [note.id, note]));
    const mayBeExposed = this.accessOf(entry, files) !== "personal";
    // Another member's private note stays off the reader's pages, although its file is in their folder. So do their
    // headings, which belong to a summary that may be private.
    const all = notesOfBothSides({ markdown, anchors }, session, summaryIdOf(files)).filter(
      (note) => author === undefined || !(isMarkedPrivate(note) || note.coveredBy === "other mark"),
    );
    const notes = all.map((parsed): Note => {
      const own = mayBeExposed ? withExposure(parsed) : parsed;
      const note = author === undefined ? own : { ...parsed, author, underHeading: undefined };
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
    const problems = [...found.problems, ...exposureProblems(file, notes)];
    if (last || problems.length > 0) this.#problems.set(files.markdown, markdown === "" ? [] : problems);
    this.#parsed.set(key, file);
    return file;
  }

  #indexed(entry: SessionEntry): IndexedSession {
    const folders = this.#layout.foldersOf(entry);
    const known = this.#sessions.get(entry.uri);
    if (known?.session === entry.session && known.folders === folders) return known;
    const indexed = { session: entry.session, folders, loaded: this.#load(entry, folders) };
    this.#sessions.set(entry.uri, indexed);
    return indexed;
  }

  async #load(entry: SessionEntry, folders: NoteFolderList): Promise<SessionNotes> {
    const found = await Promise.all(folders.map((folder) => this.#filesIn(folder, entry)));
    const files = found.flatMap((each) => each.files);
    const sorted = files.toSorted(
      (one, other) => Number(one.author !== undefined) - Number(other.author !== undefined),
    );
    const personal = found.filter((_, at) => folders[at] && this.#layout.audienceOf(folders[at]) === "personal");
    const hasMoved = (missing: MissingFile, here: FolderNotes): boolean =>
      personal.includes(here) &&
      personal.some((there) => there !== here && there.files.some((file) => isMovedFile(file, missing)));
    // Two clones of a repository hold the same notes.
    return {
      files: sorted,
      claimed: found.flatMap(({ claimed }) => claimed),
      missing: found.flatMap((here) => here.missing.filter((missing) => !hasMoved(missing, here))),
      copies: found.flatMap(({ copies }) => copies),
      notes: uniqueBy(
        sorted.flatMap(({ notes }) => notes),
        copyKey,
      ),
    };
  }

  /** Returns the reader's files and those of other members. A folder that is not open contributes only the former. */
  async #filesIn(folder: NoteFolder, entry: SessionEntry): Promise<FolderNotes> {
    this.#addReader(folder.uri, stemOf(entry), entry);
    const isOpen = folder.kind !== "elsewhere";
    // A checkout may replace a workspace's whole notes folder. A personal one may be as large as a home directory.
    if (folder.kind === "workspace") this.#files.watch(parentOf(folder.uri), watchFolder);
    else if (isOpen) this.#files.watch(folder.uri, watchFilesIn);
    const authorOf = ({ id: { member } }: FoundFiles) =>
      member === "" || member === folder.member ? undefined : member;
    const all = await this.#finder.filesIn(folder, entry);
    const found = all.filter((each) => isOpen || authorOf(each) === undefined);
    for (const file of found.flatMap(({ markdown, anchors, anchorCopies = [] }) => [
      markdown,
      anchors,
      ...anchorCopies,
    ])) {
      this.#addReader(parentOf(file), baseName(file), entry);
      if (folder.kind === "personal") this.#files.watch(parentOf(file), watchFilesIn);
    }
    const read = await Promise.all(
      found.map(async (each) => ({ found: each, file: await this.readFile(each, entry, authorOf(each)) })),
    );
    const present = read
      .filter(({ file }) => file.texts.markdown !== "")
      .map((each) => ({
        ...each,
        name: baseName(each.file.markdown),
        member: each.found.id.member,
        markdown: each.file.texts.markdown,
        // Unlike the file's own list, this has another member's private notes.
        get notes() {
          return notesOfBothSides(each.file.texts, entry.session, "");
        },
      }));
    const groups = groupCopies(present, isCopyOfNotes);
    const originals = groups.map(({ original: { file }, copies }) => {
      if (copies.length === 0) return file;
      const notes = withPrivacyOfCopies(file.notes, copies);
      if (file.author !== undefined) return { ...file, notes: notes.filter((note) => !isMarkedPrivate(note)) };
      return { ...file, notes: this.accessOfFolder(folder) === "personal" ? notes : notes.map(withExposure) };
    });
    const gone = read.filter(
      ({ found: { isMissing }, file }) => isMissing && file.author === undefined && file.texts.markdown === "",
    );
    const shown = originals.flatMap(({ notes }) => notes);
    return {
      claimed: all.map(({ markdown }) => String(markdown)),
      files: originals,
      missing: gone.flatMap((each) => missingFile(each.found, each.file.texts.anchors, folder, shown) ?? []),
      copies: groups
        .filter(({ original }) => original.file.author === undefined)
        .flatMap(({ original, copies }) =>
          describeCopies(
            original.found,
            copies.map((copy) => copy.found),
          ),
        ),
    };
  }

  #addReader(folder: vscode.Uri, name: string, { uri }: SessionEntry): void {
    const families = getOrInsert(this.#readers, folder.toString(), () => new Map());
    getOrInsert(families, familyOf(name), () => new Set()).add(uri);
  }

  #forgetSessions(ids: ReadonlySet<string>): void {
    const affected = ids.size === 0 ? [] : [...this.#sessions].filter(([, { session }]) => ids.has(session.id));
    for (const [uri] of affected) this.#sessions.delete(uri);
    // A file whose session is gone may still be on an open paper.
    if (ids.size > 0) this.notify();
  }

  /** Returns whether any session has read the file. */
  #forgetReadersOf(file: vscode.Uri): boolean {
    const readers = this.#readers.get(folderKeyOf(file))?.get(familyOf(baseName(file)));
    for (const uri of readers ?? []) this.#sessions.delete(uri);
    return readers !== undefined;
  }
}

function describeCopies(original: FoundFiles, copies: readonly FoundFiles[]): readonly FileCopy[] {
  const conflicts = uniqueBy(
    [original, ...copies].flatMap(({ anchorCopies = [] }) => anchorCopies),
    String,
  );
  if (copies.length === 0) return conflicts.slice(0, 1).map((file) => ({ file, anchors: conflicts, original }));
  return copies.map(({ markdown, anchors }) => {
    const own = String(anchors) === String(original.anchors) ? [] : [anchors];
    return { file: markdown, anchors: [...own, ...conflicts], original };
  });
}

/** An interrupted move may leave a second copy of the anchors, whose notes are all `shown`. */
function missingFile(
  files: FoundFiles,
  anchors: string,
  folder: NoteFolder,
  shown: readonly Note[],
): MissingFile | undefined {
  const parsed = parseAnchorsFile(anchors) ?? {};
  const anchored = anchoredNoteIds(parsed);
  const noteCount = anchored.length;
  const shownIds = new Set(shown.map(({ id }) => id));
  if (noteCount > 0 && anchored.every((id) => shownIds.has(id))) return undefined;
  return noteCount > 0 || summaryAnchorOf(parsed).source !== ""
    ? { file: files.markdown, files, folder, noteIds: anchored }
    : undefined;
}

/** Whether a file in another personal folder is the missing one, parted from these anchors by an interrupted move. */
const isMovedFile = ({ markdown, notes }: NotesFile, { file, noteIds }: MissingFile): boolean =>
  noteIds.length === 0 ? baseName(markdown) === baseName(file) : notes.some(({ id }) => noteIds.includes(id));

/** Marks a note in a group's folder that is private. */
function withExposure(note: Note): Note {
  const isExposed = isMarkedPrivate(note) || note.coveredBy === "passage";
  return isExposed ? { ...note, isExposed } : note;
}

function exposureProblems({ texts, session }: NotesFile, notes: readonly Note[]): readonly Problem[] {
  const exposed = notes.filter(({ isExposed }) => isExposed);
  if (exposed.length === 0) return [];
  const file = parseFiles(texts, session);
  const lines = new Map(noteBlocks(file).map(({ id, line }) => [id, line]));
  const message = vscode.l10n.t(
    "This note has private text, but your group can read this file. Choose “Move to my folder” on its card.",
  );
  return exposed.map(({ id }) => ({ line: lines.get(id) ?? readSummary(file).line, message, severity: "warning" }));
}

const folderKeyOf = (file: vscode.Uri): string => parentOf(file).toString();

export const compareDescending = (one: string, other: string): number => (one === other ? 0 : one < other ? 1 : -1);
