// Finds the index of My papers after its folder has been renamed or moved. A vault's editor hides JSON files, so the
// reader cannot know that the folder holds anything but notes.
import type * as vscode from "vscode";
import { getOrInsert } from "#base/maps";
import { paperDetailsIn, parsePapers } from "#reading/notes/paper-index";
import type { FileCache } from "../../platform/file-cache";
import { baseName, filesUnder, isSameFolder, isVisibleFolder, parentOf, userHome } from "../../platform/files";
import { standaloneSeasonName } from "../built-in-sessions";
import type { NoteFolders } from "../note-folders";

export type SearchedFolders = Pick<NoteFolders, "usedRoots" | "isApart" | "setPlace">;

export class IndexFinder {
  readonly #files: FileCache;
  readonly #folders: SearchedFolders;
  /** The latest search for each index that is not in its usual place, by the URI of that place. */
  readonly #searches = new Map<string, Promise<vscode.Uri | undefined>>();

  constructor(files: FileCache, folders: SearchedFolders) {
    this.#files = files;
    this.#folders = folders;
  }

  /**
   * Returns where an index is, or else its usual place. A search that found nothing is repeated only with "afresh",
   * because a vault may be large.
   */
  async find(index: vscode.Uri, afresh?: "afresh"): Promise<vscode.Uri> {
    const folder = parentOf(index);
    if (baseName(folder) !== standaloneSeasonName || !this.#folders.usedRoots.has(String(parentOf(folder))))
      return index;
    const file = (await this.#findElsewhere(index, afresh)) ?? index;
    this.#folders.setPlace(folder, parentOf(file));
    return file;
  }

  async #findElsewhere(index: vscode.Uri, afresh?: "afresh"): Promise<vscode.Uri | undefined> {
    const key = String(index);
    if ((await this.#files.read(index)) !== "") return void this.#searches.delete(key);
    const earlier = this.#searches.get(key);
    const found = await earlier;
    const isOutdated = found ? (await this.#files.read(found)) === "" : afresh !== undefined;
    if (isOutdated && this.#searches.get(key) === earlier) this.#searches.delete(key);
    return getOrInsert(this.#searches, key, () => this.#search(index));
  }

  /** Looks where notes files are looked for. Only the index of My papers has papers' details. */
  async #search(index: vscode.Uri): Promise<vscode.Uri | undefined> {
    const root = parentOf(parentOf(index));
    const home = userHome();
    // macOS asks for permission to list some of the folders in a home directory.
    if (home && isSameFolder(root, home)) return undefined;
    const files = await filesUnder(root, (folder) => isVisibleFolder(folder) && !this.#folders.isApart(folder));
    for (const file of files.filter((each) => baseName(each) === baseName(index))) {
      await this.#files.update(file);
      const papers = parsePapers(await this.#files.read(file));
      if (papers && paperDetailsIn(papers).size > 0) return file;
    }
    return undefined;
  }
}
