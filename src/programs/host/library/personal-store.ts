// Holds what the reader has written besides their notes: drafts, and the earlier versions of notes. These live in a
// hidden folder within the personal one, because uninstalling deletes the extension's storage. That storage takes them
// only while the personal folder is unavailable or a group can read it. Callers name a file by its URI in the storage.
import * as vscode from "vscode";
import { getOrInsert, uniqueBy } from "#base/maps";
import { ignoring } from "#programs/wire/failures";
import { KeyedQueue } from "#programs/wire/queue";
import { exists, listEntries, listFolder, statIfExists, unlessAbsent } from "../platform/files";
import { writeWhole } from "../platform/group-gate";
import type { NoteFolders } from "./note-folders";
import { isReadByGroup, type PersonalFolder } from "./personal-folder";

/** Returns the hidden folder of a personal folder. */
export const storeIn = (home: vscode.Uri): vscode.Uri => vscode.Uri.joinPath(home, ".idsrg");

const storedFolders = ["drafts/records", "drafts/plans", "drafts/simulations", "versions"];

export class PersonalStore {
  readonly storage: vscode.Uri;
  readonly #folders: Pick<NoteFolders, "home" | "homes">;
  readonly #personalFolder: Pick<PersonalFolder, "check" | "trouble">;
  readonly #queue = new KeyedQueue();
  /** Whether a group can read each personal folder, as this window first found it. */
  readonly #exposures = new Map<string, Promise<boolean>>();

  constructor(
    storage: vscode.Uri,
    folders: Pick<NoteFolders, "home" | "homes">,
    personalFolder: Pick<PersonalFolder, "check" | "trouble">,
  ) {
    this.storage = storage;
    this.#folders = folders;
    this.#personalFolder = personalFolder;
  }

  /**
   * Returns where a file may be, in order of precedence. Files move from the storage to the personal folder, so looking
   * in this order misses none that is on its way.
   */
  placesOf(uri: vscode.Uri): readonly vscode.Uri[] {
    const { home, homes } = this.#folders;
    const usable = uniqueBy([home, ...homes], String).slice(this.#personalFolder.trouble ? 1 : 0);
    return [uri, ...usable.map((each) => this.#placeIn(each, uri))];
  }

  async list(folder: vscode.Uri): Promise<readonly string[]> {
    const stored = (await unlessAbsent(vscode.workspace.fs.readDirectory(folder))) ?? [];
    const others = await Promise.all(this.placesOf(folder).slice(1).map(listFolder));
    return [...new Set([...stored.map(([name]) => name), ...others.flat()])];
  }

  /** Returns the first place that has the file. */
  async find(uri: vscode.Uri): Promise<vscode.Uri | undefined> {
    for (const place of this.placesOf(uri)) if (await this.#has(place)) return place;
    return undefined;
  }

  /** Rejects if no place has the file. */
  async read(uri: vscode.Uri): Promise<Uint8Array<ArrayBuffer>> {
    for (const place of this.placesOf(uri)) {
      const bytes = await unlessAbsent(vscode.workspace.fs.readFile(place));
      if (bytes) return new Uint8Array(bytes);
    }
    throw vscode.FileSystemError.FileNotFound(uri);
  }

  /** Calls `writeTo` with the file's place in the personal folder or, if that fails, in the storage. */
  write(uri: vscode.Uri, writeTo: (place: vscode.Uri) => Promise<void>): Promise<void> {
    return this.#queue.run(String(uri), async () => {
      const writeHome = async (): Promise<boolean> => {
        const home = await this.#preparedHome();
        if (home) await writeTo(this.#placeIn(home, uri));
        return home !== undefined;
      };
      const isHome = await writeHome().catch(ignoring("the extension's storage takes the file instead", false));
      await (isHome ? unlessAbsent(vscode.workspace.fs.delete(uri)) : writeTo(uri));
    });
  }

  /** Succeeds if the file does not exist. */
  remove(uri: vscode.Uri): Promise<void> {
    return this.#queue.run(String(uri), async () => {
      for (const place of this.placesOf(uri))
        if (await this.#has(place)) await unlessAbsent(vscode.workspace.fs.delete(place));
    });
  }

  /**
   * Moves the files in the storage, and those in a `former` personal folder, to where they belong now. Each is complete
   * in its new place before it leaves the old, so the move may stop anywhere, and repeating it finishes the job.
   */
  async gather(former?: vscode.Uri): Promise<void> {
    const { home } = this.#folders;
    if (await this.#personalFolder.check()) return;
    const isExposed = await this.#isReadByGroup(home);
    const [from, to] = isExposed ? [storeIn(home), this.storage] : [this.storage, storeIn(home)];
    for (const source of former ? [from, storeIn(former)] : [from])
      for (const path of (await Promise.all(storedFolders.map((folder) => pathsUnder(source, folder)))).flat()) {
        if (!isExposed && !(await this.#preparedHome())) return;
        const file = vscode.Uri.joinPath(source, path);
        const target = vscode.Uri.joinPath(to, path);
        await this.#queue.run(String(vscode.Uri.joinPath(this.storage, path)), async () => {
          if (source === this.storage || !(await exists(target))) await copyWhole(file, target);
          await unlessAbsent(vscode.workspace.fs.delete(file));
        });
      }
  }

  /** Returns the files under a folder of the storage that have no current backup in the personal folder. */
  async lackingBackup(folder: string): Promise<readonly vscode.Uri[]> {
    const files = (await pathsUnder(this.storage, folder)).map((path) => vscode.Uri.joinPath(this.storage, path));
    const lacking = files.map(async (file) => {
      const [own, backup] = await Promise.all([file, this.#placeIn(this.#folders.home, file)].map(statIfExists));
      return !own || (own.size === backup?.size && own.mtime <= backup.mtime) ? [] : [file];
    });
    return (await Promise.all(lacking)).flat();
  }

  /** Copies a file that has to stay in the storage, because links lead to it there. */
  async backUp(file: vscode.Uri): Promise<void> {
    const home = await this.#preparedHome();
    if (home) await copyWhole(file, this.#placeIn(home, file));
  }

  /** Brings back the files under a folder that the storage has lost. Returns whether there were any. */
  async restore(folder: string): Promise<boolean> {
    let hasRestored = false;
    for (const backups of this.placesOf(this.storage).slice(1))
      for (const path of await pathsUnder(backups, folder)) {
        const file = vscode.Uri.joinPath(this.storage, path);
        if (await exists(file)) continue;
        await copyWhole(vscode.Uri.joinPath(backups, path), file);
        hasRestored = true;
      }
    return hasRestored;
  }

  #isReadByGroup(home: vscode.Uri): Promise<boolean> {
    return getOrInsert(this.#exposures, String(home), () => isReadByGroup(home));
  }

  #has(place: vscode.Uri): Promise<boolean | undefined> {
    return exists(place).catch(ignoring("listing the folder reports why"));
  }

  #placeIn(home: vscode.Uri, uri: vscode.Uri): vscode.Uri {
    return vscode.Uri.joinPath(storeIn(home), uri.path.slice(this.storage.path.length));
  }

  /** Undefined if the personal folder must not be used. */
  async #preparedHome(): Promise<vscode.Uri | undefined> {
    const { home } = this.#folders;
    if (this.#personalFolder.trouble || (await this.#isReadByGroup(home))) return undefined;
    // A vault may be in a public repository, and versions hold the text that the reader has deleted.
    const ignoreFile = vscode.Uri.joinPath(storeIn(home), ".gitignore");
    if (!(await exists(ignoreFile))) await writeWhole(ignoreFile, "*\n");
    return home;
  }
}

/** Leaves out the temporary files of writes that are in flight. */
async function pathsUnder(root: vscode.Uri, folder: string): Promise<readonly string[]> {
  const paths = (await listEntries(vscode.Uri.joinPath(root, folder))).map(async ([name, type]) => {
    if (type & vscode.FileType.Directory) return pathsUnder(root, `${folder}/${name}`);
    return name.endsWith(".tmp") ? [] : [`${folder}/${name}`];
  });
  return (await Promise.all(paths)).flat();
}

/** Does nothing if another window has taken the file. */
async function copyWhole(from: vscode.Uri, to: vscode.Uri): Promise<void> {
  const bytes = await unlessAbsent(vscode.workspace.fs.readFile(from));
  if (bytes) await writeWhole(to, bytes);
}
