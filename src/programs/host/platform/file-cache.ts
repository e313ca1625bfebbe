// Keeps the listings and texts of the notes folders in memory. A file is read when it is first needed, and again only
// when it changes.
import * as vscode from "vscode";
import { addToGroup, getOrInsert } from "#base/maps";
import { ignoring } from "#programs/wire/failures";
import { Queue } from "#programs/wire/queue";
import { isJournal } from "#programs/writer/journal";
import type { Change } from "./apply-change";
import { finishInterruptedIn, readSavedText } from "./editor-file";
import { baseName, parentOf } from "./files";
import { findDirtyDocument, SharedTextFiles } from "./shared-text-file";
import type { FolderWatch } from "./watch-file";

interface FileChange {
  readonly uri: vscode.Uri;
  /** Absent for a file that has appeared or changed without ever having been read. */
  readonly texts?: { readonly before: string; readonly after: string };
}

interface CachedFile {
  readonly uri: vscode.Uri;
  /** Undefined until the first read. Empty if the file does not exist. */
  text?: string;
  /** The modification time and size that belong to `text`, if they are known. */
  stamp?: string | undefined;
  /** Reads and writes take turns, so that a slow read cannot overwrite a newer text. */
  readonly queue: Queue;
  /** A read that is queued and has not started, which further events can share. */
  nextRead?: Promise<void> | undefined;
}

interface CachedFolder {
  readonly uri: vscode.Uri;
  /** The names of the Markdown and JSON files, by family. Undefined if the folder could not be listed. */
  families: Map<string, string[]> | undefined;
  listed: Promise<void>;
  /** By folded name. */
  readonly files: Map<string, CachedFile[]>;
}

/** Some file systems ignore case or decompose accents. */
const fold = (text: string): string => text.normalize().toLowerCase();

/** Returns the part of a name that "raft.md", "raft.ada.md" and "raft.anchors.json" have in common. */
export const familyOf = (name: string): string => fold(name).replace(/\..*/s, "");

const isCached = (name: string): boolean => /\.(md|json)$/i.test(name);

export class FileCache implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<FileChange>();
  /** Fires when a file's content on disk has changed, in this window or elsewhere. */
  readonly onDidChange = this.#changed.event;
  readonly #folders = new Map<string, CachedFolder>();
  readonly #watchers = new Map<string, vscode.Disposable>();
  readonly #writer = new SharedTextFiles((uri, text) => this.#store(this.#fileAt(uri), text, undefined));
  readonly #log: Pick<vscode.LogOutputChannel, "warn">;
  readonly #subscriptions: vscode.Disposable;

  constructor(log: Pick<vscode.LogOutputChannel, "warn">) {
    this.#log = log;
    this.#subscriptions = vscode.Disposable.from(
      this.#changed,
      vscode.workspace.onDidSaveTextDocument(({ uri }) => void this.update(uri)),
      // Watchers miss changes on network drives and behind links, and some folders are not watched.
      vscode.window.onDidChangeWindowState(({ focused }) => void (focused && this.revalidate())),
    );
  }

  /** Follows the changes under a folder as they happen. */
  watch(root: vscode.Uri, start: FolderWatch): void {
    getOrInsert(this.#watchers, root.toString(), () => start(root, (uri) => void this.update(uri)));
  }

  /** Returns the names of a folder's Markdown and JSON files, by family. */
  async list(uri: vscode.Uri): Promise<ReadonlyMap<string, readonly string[]>> {
    const folder = this.#folderAt(uri);
    await folder.listed;
    return folder.families ?? new Map();
  }

  /** Includes the unsaved edits of an open editor. Empty if the file is missing or unreadable. */
  async read(uri: vscode.Uri): Promise<string> {
    return findDirtyDocument(uri)?.text() ?? (await this.#load(this.#fileAt(uri)));
  }

  /** Applies a change to the file as it is on disk or in its editor. See `applyChange`. */
  async change(uri: vscode.Uri, change: Change): Promise<void> {
    const file = this.#fileAt(uri);
    await this.#load(file);
    await file.queue.run(() => this.#writer.change(uri, change));
  }

  /** Catches up with a file or folder that may have changed. Does no work for anything outside the cached folders. */
  async update(uri: vscode.Uri): Promise<void> {
    const path = fold(uri.path).replace(/\/$/, "");
    const name = baseName(uri);
    const updates = [...this.#folders.values()].map(async (folder) => {
      const own = fold(folder.uri.path);
      if (`${own}/`.startsWith(`${path}/`)) return this.#revalidate(folder);
      if (path !== `${own}/${fold(name)}` || !isCached(name)) return;
      const known = folder.files.get(fold(name)) ?? [];
      const files = known.length > 0 ? known : [this.#fileAt(vscode.Uri.joinPath(folder.uri, name))];
      await Promise.all(files.map((file) => this.#reread(file)));
    });
    await Promise.all(updates);
  }

  /** Lists the folders again, and rereads the files whose modification time or size has changed. */
  async revalidate(): Promise<void> {
    await Promise.all([...this.#folders.values()].map((folder) => this.#revalidate(folder)));
  }

  dispose(): void {
    for (const watcher of this.#watchers.values()) watcher.dispose();
    this.#subscriptions.dispose();
  }

  #folderAt(uri: vscode.Uri): CachedFolder {
    return getOrInsert(this.#folders, uri.toString(), () => {
      const folder: CachedFolder = {
        uri,
        families: undefined,
        listed: listFamilies(uri).then((families) => void (folder.families = families)),
        files: new Map(),
      };
      return folder;
    });
  }

  #fileAt(uri: vscode.Uri): CachedFile {
    const spellings = getOrInsert(this.#folderAt(parentOf(uri)).files, fold(baseName(uri)), () => []);
    const known = spellings.find((file) => baseName(file.uri) === baseName(uri));
    if (known) return known;
    const file: CachedFile = { uri, queue: new Queue() };
    spellings.push(file);
    return file;
  }

  async #load(file: CachedFile): Promise<string> {
    if (file.text !== undefined) return file.text;
    const folder = this.#folderAt(parentOf(file.uri));
    await folder.listed;
    // Most sessions have no notes, so the listing saves a request for each.
    if (!mayExist(folder, baseName(file.uri))) return (file.text ??= "");
    await file.queue.run(async () => void (file.text ?? (await this.#read(file, "first"))));
    return file.text ?? "";
  }

  #reread(file: CachedFile): Promise<void> {
    return (file.nextRead ??= file.queue.run(async () => {
      file.nextRead = undefined;
      await this.#folderAt(parentOf(file.uri)).listed;
      await this.#read(file, "again");
    }));
  }

  async #read(file: CachedFile, occasion: "first" | "again"): Promise<void> {
    try {
      const stamp = await stampOf(file.uri);
      const text = await readSavedText(file.uri);
      if (occasion === "first") file.text = text;
      this.#store(file, text, stamp);
    } catch (error) {
      this.#log.warn(`${file.uri.toString(true)} could not be read: ${String(error)}`);
      file.text ??= "";
      file.stamp = undefined;
    }
  }

  #store(file: CachedFile, text: string, stamp: string | undefined): void {
    const { uri, text: before } = file;
    file.text = text;
    file.stamp = stamp;
    if (text === before) return;
    const folder = this.#folderAt(parentOf(uri));
    const name = baseName(uri);
    if (text !== "" && folder.families && !mayExist(folder, name)) addToGroup(folder.families, familyOf(name), name);
    this.#changed.fire(before === undefined ? { uri } : { uri, texts: { before, after: text } });
  }

  async #revalidate(folder: CachedFolder): Promise<void> {
    await folder.listed;
    const families = await listFamilies(folder.uri);
    const known = new Set([...(folder.families?.values() ?? [])].flat());
    const listed = [...(families?.values() ?? [])].flat();
    // Names are only ever added, since a file that this window has just written may be missing from the listing.
    if (families) folder.families ??= new Map();
    for (const name of listed.filter((each) => !known.has(each))) {
      if (folder.families && !mayExist(folder, name)) addToGroup(folder.families, familyOf(name), name);
      this.#changed.fire({ uri: vscode.Uri.joinPath(folder.uri, name) });
    }
    const checks = [...folder.files.values()].flat().map(async (file) => {
      if (file.text === undefined || !mayExist(folder, baseName(file.uri))) return;
      if (file.stamp === undefined || file.stamp !== (await stampOf(file.uri))) await this.#reread(file);
    });
    await Promise.all(checks);
  }
}

const mayExist = ({ families }: CachedFolder, name: string): boolean =>
  families === undefined || (families.get(familyOf(name)) ?? []).some((each) => fold(each) === fold(name));

/** Empty if the file does not exist. */
const stampOf = async (uri: vscode.Uri): Promise<string> =>
  vscode.workspace.fs.stat(uri).then(
    ({ mtime, size }) => `${mtime} ${size}`,
    () => "",
  );

async function listFamilies(folder: vscode.Uri): Promise<Map<string, string[]> | undefined> {
  const entries = await vscode.workspace.fs
    .readDirectory(folder)
    .then(undefined, (error: unknown) =>
      error instanceof vscode.FileSystemError && error.code === "FileNotFound" ? [] : undefined,
    );
  if (!entries) return undefined;
  // A killed save can leave a hard-linked file half overwritten, so it is finished before any file is read.
  const isTrusted = vscode.workspace.isTrusted || !vscode.workspace.getWorkspaceFolder(folder);
  if (isTrusted && entries.some(([name]) => isJournal(name)))
    await finishInterruptedIn(folder).catch(ignoring("the next save in the folder reports the failure"));
  const families = new Map<string, string[]>();
  for (const [name] of entries) if (isCached(name)) addToGroup(families, familyOf(name), name);
  return families;
}
