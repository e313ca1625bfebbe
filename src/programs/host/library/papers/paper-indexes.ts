// Reads and changes papers.json, the index of the user's own PDFs that each season has beside its notes. A group may
// share that file, so each index has a private companion in the extension's storage. That holds the links that lead out
// of the workspace, and whatever is learnt merely by viewing a file. An index in the personal folder keeps a copy of
// its companion's links, because uninstalling deletes the storage and a second computer never has it.
import * as vscode from "vscode";
import { addToGroup, getOrInsert } from "#base/maps";
import { hashText } from "#reading/hash";
import {
  emptyPaperIndex,
  fingerprintsIn,
  type PaperIndex,
  parsePapers,
  withPaperLink,
  withPapersOfCopy,
  serializePaperIndex,
} from "#reading/notes/paper-index";
import type { FileCache } from "../../platform/file-cache";
import { describeSaveError, errorWithRemedy } from "#base/save-error";
import { type NoteFolders, settingFor } from "../note-folders";
import { baseName, contains, parentOf, userHome } from "../../platform/files";
import { ignoring } from "#programs/wire/failures";
import { fingerprintsOf, preferStored } from "./fingerprint";
import { IndexFinder, type SearchedFolders } from "./index-finder";
import {
  type IndexChange,
  type IndexLocation,
  type LinkedFile,
  planLinks,
  planPrivateLinks,
  planUnlinking,
} from "./plan-links";
import { hasSuffixedName } from "#reading/conflict-copies";

export interface PaperLink {
  readonly index: vscode.Uri;
  readonly reading: string;
  readonly file: vscode.Uri;
  /** The file's fingerprint when it was linked. */
  readonly fingerprint: string | undefined;
  /** Set if the link is in the index's private companion. */
  readonly isPrivate: boolean;
  /** Set for a path in a shared index that is absolute or leaves the workspace, and so may be on another machine. */
  readonly mayBeForeign: boolean;
}

/** By reading id, the user's private links first. */
export type PaperLinks = ReadonlyMap<string, readonly PaperLink[]>;

interface NewLink {
  readonly id: string;
  readonly file: vscode.Uri;
  readonly fingerprint: string | undefined;
}

const indexName = "papers.json";

export const isIndexOrCopy = (file: vscode.Uri): boolean =>
  baseName(file) === indexName || hasSuffixedName(baseName(file), indexName);

function parseWithCopies([text = "", ...copies]: readonly string[]): PaperIndex | undefined {
  const papers = parsePapers(text);
  return papers && copies.reduce(withPapersOfCopy, papers);
}

function isMerged([text = "", ...copies]: readonly string[]): boolean {
  const papers = parsePapers(text);
  return !papers || copies.every((copy) => withPapersOfCopy(papers, copy) === papers);
}

export class PaperIndexes {
  /** Lists the PDFs that have been viewed, but have not joined My papers. */
  readonly viewed: vscode.Uri;
  readonly #files: FileCache;
  readonly #storage: vscode.Uri;
  readonly #folders: Pick<NoteFolders, "home">;
  readonly #finder: IndexFinder;
  readonly #parsed = new Map<string, { readonly texts: readonly string[]; readonly papers: PaperIndex | undefined }>();
  readonly #links = new Map<string, { readonly from: readonly unknown[]; readonly links: PaperLinks }>();
  readonly #companions = new Map<string, readonly [vscode.Uri, ...vscode.Uri[]]>();
  /** The conflict copies of each index, whose folder may hold thousands of files. */
  readonly #copies = new Map<string, Promise<readonly vscode.Uri[]>>();
  /** The indexes in the extension's storage that could not be written. They live on in this window. */
  readonly #unsaved = new Map<string, PaperIndex>();

  /** `storage` is a folder in the extension's storage. */
  constructor(files: FileCache, storage: vscode.Uri, folders: Pick<NoteFolders, "home"> & SearchedFolders) {
    this.#finder = new IndexFinder(files, folders);
    this.#files = files;
    files.onDidChange(({ uri }) => void (hasSuffixedName(baseName(uri), indexName) && this.#copies.clear()));
    this.#folders = folders;
    this.#storage = storage;
    this.viewed = vscode.Uri.joinPath(storage, "viewed.json");
  }

  /** Includes its conflict copies. Undefined if it is damaged. The result keeps its identity until a file changes. */
  async read(index: vscode.Uri): Promise<PaperIndex | undefined> {
    const key = index.toString();
    const file = await this.#finder.find(index);
    const texts = [await this.#files.read(file), ...(await this.#readCopies(file))];
    const known = this.#parsed.get(key)?.texts;
    if (known?.length !== texts.length || known.some((text, at) => text !== texts[at])) {
      this.#parsed.set(key, { texts, papers: parseWithCopies(texts) });
      // The reader may delete a copy once they see its papers. Merely reading never changes a workspace's list.
      if (texts.length > 1 && contains(this.#folders.home, file) && !isMerged(texts))
        void this.change(index, (papers) => ({ ...papers })).catch(ignoring("the copy is merged again at each read"));
    }
    return this.#unsaved.get(key) ?? this.#parsed.get(key)?.papers;
  }

  async #readCopies(file: vscode.Uri): Promise<readonly string[]> {
    if (baseName(file) !== indexName) return [];
    const copies = await getOrInsert(this.#copies, String(file), async () =>
      [...(await this.#files.list(parentOf(file))).values()]
        .flat()
        .filter((name) => hasSuffixedName(name, indexName))
        .toSorted()
        .map((name) => vscode.Uri.joinPath(file, "..", name)),
    );
    return Promise.all(copies.map((copy) => this.#files.read(copy)));
  }

  /** Whether an index is gone, although its companion still links to the files of its papers. */
  async isMissing(index: vscode.Uri): Promise<boolean> {
    const links = Object.values((await this.read(this.#withPrivate(index)[0]))?.papers ?? {});
    return links.some(Boolean) && (await this.#files.read(await this.#finder.find(index, "afresh"))) === "";
  }

  /** Catches up with other windows, which no watcher reports for the extension's storage. */
  async reloadViewed(): Promise<void> {
    await Promise.all(this.#withPrivate(this.viewed).map((index) => this.#files.update(index)));
  }

  /** Writes nothing if `change` returns its argument. Rejects with a message for the user. */
  async change(index: vscode.Uri, change: IndexChange): Promise<void> {
    const unsaved = this.#unsaved.get(index.toString());
    if (unsaved) return void this.#unsaved.set(index.toString(), change(unsaved));
    try {
      const file = await this.#finder.find(index, "afresh");
      const copies = await this.#readCopies(file);
      await this.#files.change(file, (text) => {
        const before = parseWithCopies([text, ...copies]);
        if (before === undefined)
          throw errorWithRemedy(vscode.l10n.t("The file is damaged. Fix or delete it, then try again."));
        const after = change(before);
        return after === before ? text : serializePaperIndex(after);
      });
    } catch (error) {
      const path = vscode.workspace.asRelativePath(index);
      throw new Error(describeSaveError(error, path, "list of papers", settingFor(index)), { cause: error });
    }
  }

  /** Changes an index in the extension's storage. Never rejects, because a PDF must open even on a full disk. */
  async remember(index: vscode.Uri, change: IndexChange): Promise<void> {
    await this.change(index, change).catch(async () => {
      this.#unsaved.set(index.toString(), change((await this.read(index)) ?? emptyPaperIndex));
    });
  }

  /** A damaged index counts as empty. The result keeps its identity until the links change. */
  async links(index: vscode.Uri): Promise<PaperLinks> {
    const uris = this.#withPrivate(index);
    const from = await Promise.all(uris.map((each) => this.read(each)));
    const known = this.#links.get(index.toString());
    if (known?.from.every((papers, at) => papers === from[at])) return known.links;
    const links = new Map<string, PaperLink[]>();
    const isPersonal = this.isPersonal(index);
    for (const [at, uri] of uris.entries())
      for (const link of linksIn(index, uri, from[at], at === 0)) {
        if (!isPersonal) addToGroup(links, link.reading, link);
        else if (!links.has(link.reading)) links.set(link.reading, [{ ...link, mayBeForeign: false }]);
      }
    for (const [reading, link] of Object.entries(from[0]?.papers ?? {})) if (link === "") links.delete(reading);
    this.#links.set(index.toString(), { from, links });
    return links;
  }

  /** Links a reading to a file, and records the fingerprint by which the file is recognised if it moves. */
  async link(index: vscode.Uri, id: string, file: vscode.Uri): Promise<void> {
    await this.linkAll(index, [{ id, file, fingerprint: await this.#fingerprintToStore(index, id, file) }]);
  }

  async #fingerprintToStore(index: vscode.Uri, id: string, file: vscode.Uri): Promise<string | undefined> {
    const indexes = await Promise.all(this.#withPrivate(index).map((each) => this.read(each)));
    const stored = indexes.toReversed().map((papers) => papers && fingerprintsIn(papers).get(id));
    return preferStored(await fingerprintsOf(file), stored);
  }

  /** Like `link`, for many files that need not be read. `list` changes the index once the links are in place. */
  async linkAll(index: vscode.Uri, links: readonly NewLink[], list: IndexChange = (papers) => papers): Promise<void> {
    const plan = planLinks(this.#locationOf(index), links.map(linkedFileOf));
    await this.change(this.#withPrivate(index)[0], plan.companion);
    const change: IndexChange = (papers) => list(plan.index(papers));
    // A damaged index must not prevent a link that it has no part in.
    const before = (await this.read(index)) ?? emptyPaperIndex;
    if (change(before) !== before) await this.change(index, change);
  }

  /** Whether an index is in the personal folder, where no workspace could share the paths in it. */
  isPersonal(index: vscode.Uri): boolean {
    return contains(this.#folders.home, index) && folderOf(index) === undefined && this.#withPrivate(index).length > 1;
  }

  /** Whether a personal link has a fingerprint, and is both in its index and in the companion. */
  async isComplete({ index, reading, file, fingerprint, isPrivate }: PaperLink): Promise<boolean> {
    const copy = (await this.read(index))?.papers[reading];
    if (!isPrivate || fingerprint === undefined || typeof copy !== "string") return false;
    return resolveIndexLink(index, copy).toString() === file.toString();
  }

  /** Like `link`, but writes nothing that a group could read, and never rejects. */
  async linkPrivately(index: vscode.Uri, id: string, file: vscode.Uri, knownFingerprint?: string): Promise<void> {
    const fingerprint = knownFingerprint ?? (await this.#fingerprintToStore(index, id, file));
    const plan = planPrivateLinks(this.#locationOf(index), [linkedFileOf({ id, file, fingerprint })]);
    await this.remember(this.#withPrivate(index)[0], plan.companion);
    if (this.isPersonal(index))
      await this.change(index, plan.index).catch(
        ignoring("the companion has the link, so the copy can wait until the folder is writable"),
      );
  }

  /** Removes a reading's link, and its fingerprint unless that identifies one of My papers. */
  async unlink(index: vscode.Uri, id: string): Promise<void> {
    for (const each of this.#withPrivate(index))
      if (Object.hasOwn((await this.read(each))?.papers ?? {}, id))
        await this.change(each, planUnlinking(this.#locationOf(index), id));
  }

  /** Hides a reading's links from this user alone, by overriding them with an empty one. Never rejects. */
  async unlinkPrivately(index: vscode.Uri, id: string): Promise<void> {
    if (!(await this.links(index)).has(id)) return;
    await this.remember(this.#withPrivate(index)[0], (papers) => withPaperLink(papers, id, ""));
  }

  #locationOf(index: vscode.Uri): IndexLocation {
    return { path: index.path, workspace: folderOf(index), isPersonal: this.isPersonal(index) };
  }

  /** An index among the notes in the extension's storage is its own companion. */
  #withPrivate(index: vscode.Uri): readonly [vscode.Uri, ...vscode.Uri[]] {
    return getOrInsert(this.#companions, index.toString(), () => {
      const notes = `${vscode.Uri.joinPath(this.#storage, "../notes").toString()}/`;
      if (folderOf(index) === undefined && index.toString().startsWith(notes)) return [index];
      return [vscode.Uri.joinPath(this.#storage, ".links", `${hashText(index.toString())}.json`), index];
    });
  }
}

function linksIn(
  index: vscode.Uri,
  uri: vscode.Uri,
  papers: PaperIndex | undefined,
  isPrivate: boolean,
): readonly PaperLink[] {
  const fingerprints = papers && fingerprintsIn(papers);
  return Object.entries(papers?.papers ?? {}).map(([reading, link]) => {
    const file = resolveIndexLink(uri, link);
    const mayBeForeign = !isPrivate && (isAbsolute(link) || link.startsWith("~/") || folderOf(file) !== folderOf(uri));
    return { index, reading, file, fingerprint: fingerprints?.get(reading), isPrivate, mayBeForeign };
  });
}

function linkedFileOf({ id, file, fingerprint }: NewLink): LinkedFile {
  const home = userHome();
  const isInHome = home && file.scheme === "file" && contains(home, file);
  const homePath = isInHome ? `~${file.path.slice(home.path.length)}` : undefined;
  return { id, fingerprint, uri: file.toString(), path: file.path, workspace: folderOf(file), homePath };
}

const folderOf = (file: vscode.Uri): string | undefined => vscode.workspace.getWorkspaceFolder(file)?.uri.toString();

const isAbsolute = (link: string): boolean => /^[a-z][\w+.-]+:/i.test(link);

function resolveIndexLink(index: vscode.Uri, link: string): vscode.Uri {
  const home = link.startsWith("~/") ? userHome() : undefined;
  if (home) return vscode.Uri.joinPath(home, link.slice(2));
  return isAbsolute(link) ? vscode.Uri.parse(link, true) : vscode.Uri.joinPath(index, "..", link);
}
