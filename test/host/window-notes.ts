// The notes as one window sees them. Each call first catches up with the disk, as a window does on gaining the focus,
// so that a test need not wait for a watcher after it has written a file.
import * as vscode from "vscode";
import type { SessionEntry } from "../../src/host/library/catalogue";
import type { NoteFolderList } from "../../src/host/library/note-folders";
import { GatheredNotes } from "../../src/host/notes/gathered-notes";
import { NoteStore } from "../../src/host/notes/note-store";
import { FileCache } from "../../src/host/platform/file-cache";
import { randomId } from "../../src/host/platform/random-id";
import type { Note, NoteContent, NoteTarget } from "../../src/reading/notes/note";
import type { NoteChange, NoteFields } from "../../src/reading/notes/note-change";
import { theReader } from "./the-reader";

const noOtherSessions = { everywhere: async () => [], annotatable: async () => [] };

export class WindowNotes {
  readonly #gathered: GatheredNotes;

  constructor(
    readonly store: NoteStore,
    readonly files: FileCache,
  ) {
    this.#gathered = new GatheredNotes(store, noOtherSessions);
  }

  async notesOf(entry: SessionEntry): Promise<readonly Note[]> {
    await this.files.revalidate();
    return this.store.notesOf(entry);
  }

  async add(entry: SessionEntry, target: NoteTarget, content: NoteContent, id = `n-${randomId(10)}`): Promise<Note> {
    return (await this.#gathered.change(entry, { kind: "add", note: { ...content, id, target } }))!;
  }

  async edit(entry: SessionEntry, { id, ...fields }: NoteFields & { readonly id: string }): Promise<Note> {
    return (await this.#change(entry, { kind: "edit", id, fields }))!;
  }

  async delete(entry: SessionEntry, id: string, seenBody?: string): Promise<void> {
    await this.#change(entry, { kind: "delete", id, seenBody });
  }

  async #change(entry: SessionEntry, change: NoteChange): Promise<Note | undefined> {
    await this.files.revalidate();
    return this.#gathered.change(entry, change);
  }
}

export async function theNotes(): Promise<WindowNotes> {
  const { notes, files } = await theReader();
  await files.revalidate();
  return new WindowNotes(notes, files);
}

/** Keeps every session's notes in one folder, which is not watched. */
export function layoutIn(uri: vscode.Uri, member = "") {
  const folders: NoteFolderList = [{ uri, kind: "elsewhere", member }];
  return { foldersOf: () => folders, onDidChange: () => new vscode.Disposable(() => {}) };
}

/** Simulates another window, which shares only the files. */
export async function anotherWindow(folder: vscode.Uri, member = ""): Promise<WindowNotes> {
  const { log, versions } = await theReader();
  const files = new FileCache(log);
  const layout = layoutIn(folder, member);
  return new WindowNotes(new NoteStore({ files, layout, versions, log, prepare: async (entry) => entry }), files);
}
