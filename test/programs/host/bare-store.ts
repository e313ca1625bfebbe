// A note store with a group's folder, a personal one and a former personal one, and none of the extension's other
// services. It has no workspace, so the gate in front of a group's folder is open, and the store alone must keep
// private text out.
import { onTestFinished, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { NoteFolder, NoteFolderList } from "#programs/host/library/note-folders";
import { ReadingFingerprints } from "#programs/host/library/papers/reading-fingerprints";
import type { NoteLayout } from "#programs/host/notes/note-index";
import { NoteStore } from "#programs/host/notes/note-store";
import { FileCache } from "#programs/host/platform/file-cache";
import { parentOf } from "#programs/host/platform/files";
import type { Session } from "#reading/model/session";
import { addNotes, type NewNote } from "#reading/notes/notes";
import { withPaperDetails } from "#reading/notes/paper-details";
import { Disposable, EventEmitter, Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { workspace, world } from "#test/support/stand-in/vscode";
import { harbourEntry, secret } from "./harbour-notes";

export const uri = (path: string) => Uri.file(path);

/** The names of the files of `harbourEntry`, without their endings. */
export const stems = {
  group: "/club/spring/9-test.ada",
  personal: "/reader/spring/9-test",
  bo: "/club/spring/9-test.bo",
};

export const filesAt = (stem: string) => ({ markdown: uri(`${stem}.md`), anchors: uri(`${stem}.anchors.json`) });

export const folderAt = (path: string, kind: NoteFolder["kind"]): NoteFolder => ({
  uri: uri(path),
  kind,
  member: kind === "workspace" ? "ada" : "",
});

export const noteOf = (id: string, body: string, fields: Partial<NewNote> = {}): NewNote => ({
  id,
  kind: "note",
  done: false,
  target: { session: "" },
  body,
  created: "2021",
  modified: "2021",
  ...fields,
});

const { publicVersion: _, ...openSession } = harbourEntry.session;

/** Returns another session on the same paper as `harbourEntry`, with no private text. */
export const entryNamed = (id: string, fields: Partial<SessionEntry> = {}, changes: Partial<Session> = {}) =>
  ({
    ...harbourEntry,
    uri: `file:///sessions/${id}.md`,
    pdf: undefined,
    session: { ...openSession, id, fileName: `${id}.md`, ...changes },
    ...fields,
  }) as SessionEntry;

interface FileOptions {
  readonly entry?: SessionEntry;
  readonly id?: string;
  readonly isSecondary?: boolean;
}

/** Returns a pair of files with these notes, by path. The reader's own by default, and Bo's if its name has ".bo". */
export function filesWith(stem: string, notes: readonly NewNote[], options: FileOptions = {}): Record<string, string> {
  const { session } = options.entry ?? harbourEntry;
  const member = /\.(ada|bo|cy)\b/.exec(stem)?.[1];
  const id = options.id ?? ["spring", session.id, member ?? []].flat().join("/");
  const plain = addNotes({ markdown: "", anchors: "" }, session, notes)!;
  const { markdown, anchors } = withPaperDetails(plain, session, {
    linkBase: "vscode://idsrg",
    isSecondary: options.isSecondary,
    id,
  });
  return { [`${stem}.md`]: markdown, [`${stem}.anchors.json`]: anchors };
}

interface StoreOptions {
  /** The reader's name in the group's folder. */
  readonly member?: string;
  /** Renamed files, missing ones and conflict copies are noticed only if this is set. */
  readonly searchesFolders?: boolean;
  /** Whether the sessions have a PDF, whose name is a secret. */
  readonly hasPdf?: boolean;
  /** The files on disk, by path. */
  readonly contents?: readonly Readonly<Record<string, string>>[];
}

export function openBareStore(options: StoreOptions = {}) {
  const { member = "", searchesFolders = true, hasPdf = true, contents = [] } = options;
  const entry = harbourEntry;
  const disk = new MemoryDisk();
  for (const [path, text] of contents.flatMap((each) => Object.entries(each))) disk.put(path, text);
  Object.assign(world, { disk, settings: {}, folder: undefined, messages: [], problems: new Map() });
  const group = { ...folderAt("/club/spring", "workspace"), member };
  const former = folderAt("/former/spring", "elsewhere");
  const own: NoteFolderList = [folderAt("/reader/spring", "personal"), former];
  let folders: NoteFolderList = [group, ...own];
  const roots = searchesFolders ? folders.map((folder) => ({ ...folder, uri: parentOf(folder.uri) })) : [];
  const layoutChanged = new EventEmitter<void>();
  const layout: NoteLayout = {
    home: uri("/reader"),
    roots,
    usedRoots: new Set(roots.map((root) => String(root.uri))),
    isApart: () => false,
    placeOf: (folder) => folder,
    foldersOf: ({ origin }) => (origin === "workspace" ? folders : own),
    groupFolderOf: ({ origin }) => (origin === "workspace" ? group : undefined),
    audienceOf: ({ kind }) => (kind === "workspace" ? "group" : "personal"),
    onDidChange: layoutChanged.event,
  };
  const log = { warn: () => {}, error: () => {} };
  const cache = new FileCache(log);
  const store = new NoteStore({
    files: cache,
    layout,
    versions: fake({ tryRecord: async () => {} }),
    log: fake(log),
    linkBase: "vscode://idsrg",
    prepare: async (same) => same,
    pdfOf: async () => (hasPdf ? uri(`/reader/${secret}.pdf`) : undefined),
    fingerprints: new ReadingFingerprints(async () => undefined),
  });
  const { index } = store;
  const files = {
    group: index.destinationOf(entry),
    personal: index.personalFilesOf(entry),
    former: index.destinationIn(former, entry),
  };
  return {
    disk,
    cache,
    store,
    index,
    entry,
    files,
    read: (path: string): string => disk.textsUnder("")[path.slice(1)] ?? "",
    notesIn: async (folder: keyof typeof files) => (await index.readFile(files[folder], entry)).notes,
    notesAt: async (stem: string) => (await index.readFile(filesAt(stem), entry)).notes,
    close: () => Disposable.from(store, cache).dispose(),
    /** Lets the watchers and the index catch up. */
    settle: () => vi.advanceTimersByTimeAsync(1000),
    setFolders: (list: NoteFolderList): void => {
      folders = list;
      layoutChanged.fire();
    },
    /** Gives a file unsaved edits in an editor, and returns its document. */
    typeInto: (path: string, text: string) => {
      const document = { uri: Uri.file(path), isDirty: true, getText: () => text };
      Object.assign(workspace, { textDocuments: [document] });
      return document;
    },
  };
}

export type BareStore = ReturnType<typeof openBareStore>;

/** Opens the store of Ada, a member of the club, for the length of one test. It starts the fake clock. */
export function openMemberStore(...contents: readonly Readonly<Record<string, string>>[]): BareStore {
  vi.useFakeTimers().setTimerTickMode("nextTimerAsync");
  const bare = openBareStore({ member: "ada", hasPdf: false, contents });
  onTestFinished(() => {
    bare.close();
    Object.assign(workspace, { textDocuments: [] });
    vi.useRealTimers();
  });
  return bare;
}
