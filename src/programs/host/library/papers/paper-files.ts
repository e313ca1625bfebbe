// Locates the file of a reading. The user's own PDFs stay where they are and are linked from an index beside the
// season's notes. Downloads go to the extension's storage, so that a shared notes folder never refers to them, and so
// do the copies that a remote window makes of PDFs on the user's own computer.
import * as vscode from "vscode";
import { memoize } from "#base/maps";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { baseName, contains, isWritable, mayExist, statIfExists } from "../../platform/files";
import { browseFiles, isOnOwnComputer } from "../../platform/own-computer";
import type { SessionEntry } from "../catalogue";
import type { NoteFolderList, NoteFolders } from "../note-folders";
import { renamedFile } from "./follow-open-files";
import { findMovedPdf, fingerprintsOf, hasFingerprint, sizeIn } from "./fingerprint";
import type { PaperIndexes, PaperLink, PaperLinks } from "./paper-indexes";
import { requirePdf } from "./read-files";
import type { SessionReading } from "./same-paper";
import { writeWhole } from "../../platform/group-gate";
import { ignoring } from "#programs/wire/failures";
import { withoutFragment } from "#base/text";
import { articleExtensions, articleLimits, isArticleFile } from "#programs/wire/article";
import { type JoinedReading, joinedReading } from "#reading/articles/article-urls";
import type { SavedPage } from "../download/articles";

interface Attachment extends SessionReading, PaperLink {}

export interface ReadingFile extends SessionReading {
  readonly file: vscode.Uri;
}

type OtherReadings = (paper: SessionReading) => Promise<readonly SessionReading[]>;

/** Returns a PDF. Rejects with a message for the user. */
type PageTypesetter = (files: readonly SavedPage[], reading: JoinedReading | undefined) => Promise<Uint8Array>;

/** The filter of a file dialog for what can be read. */
export const readableFiles = (): Record<string, string[]> => ({
  [vscode.l10n.t("PDF, saved web page or Markdown")]: ["pdf", ...articleExtensions],
});

const indexesIn = memoize((folders: NoteFolderList): readonly vscode.Uri[] =>
  folders.map(({ uri }) => vscode.Uri.joinPath(uri, "papers.json")),
);

export class PaperFiles implements vscode.Disposable {
  readonly #indexes: PaperIndexes;
  readonly #viewed: readonly vscode.Uri[];
  readonly #folders: Pick<NoteFolders, "foldersOf">;
  readonly #downloads: vscode.Uri;
  readonly #otherReadings: OtherReadings;
  readonly #typesetPages: PageTypesetter;
  readonly #changed = new vscode.EventEmitter<string>();
  /** Fires with a reading's id when its file is attached, detached, downloaded or renamed. */
  readonly onDidChange = this.#changed.event;
  readonly #moved = new vscode.EventEmitter<readonly SessionReading[]>();
  /** Fires with the readings that share a file, once the file has been found at a new path. */
  readonly onDidMove = this.#moved.event;

  /** `downloads` is a folder in the extension's storage. `otherReadings` returns the readings that share a file. */
  constructor(
    indexes: PaperIndexes,
    folders: Pick<NoteFolders, "foldersOf">,
    downloads: vscode.Uri,
    otherReadings: OtherReadings,
    typesetPages: PageTypesetter,
  ) {
    this.#typesetPages = typesetPages;
    this.#folders = folders;
    this.#downloads = downloads;
    this.#otherReadings = otherReadings;
    this.#indexes = indexes;
    this.#viewed = [indexes.viewed];
  }

  /**
   * Returns the reading's file, else that of another reading of the same paper. If there is neither, returns the file
   * that the user attached and that no longer exists, so that it can be reported as missing.
   */
  async find(entry: SessionEntry, reading: string): Promise<vscode.Uri | undefined> {
    const own = { entry, reading };
    for (const paper of [own, ...(await this.#otherReadings(own))]) {
      const file = await this.#existingFile(paper);
      if (file) return file;
    }
    return (await this.#attachmentsOf(own)).find(({ mayBeForeign }) => !mayBeForeign)?.file;
  }

  /** Returns each reading's own file, where it exists. Faster than `find`, because it looks for no moved files. */
  async all(entries: readonly SessionEntry[]): Promise<readonly ReadingFile[]> {
    const found = entries.flatMap((entry) =>
      entry.session.readings.map(async ({ id: reading }) => {
        const file = await this.#fileInPlace({ entry, reading });
        return file ? [{ entry, reading, file }] : [];
      }),
    );
    return (await Promise.all(found)).flat();
  }

  /** Like `find`, but returns only a file that exists, and looks for no moved ones. */
  async existing(entry: SessionEntry, reading: string): Promise<vscode.Uri | undefined> {
    const own = { entry, reading };
    for (const paper of [own, ...(await this.#otherReadings(own))]) {
      const file = await this.#fileInPlace(paper);
      if (file) return file;
    }
    return undefined;
  }

  async #fileInPlace(paper: SessionReading): Promise<vscode.Uri | undefined> {
    const attached = await this.#attachmentsOf(paper);
    for (const file of [...attached.map((each) => each.file), ...this.#unattachedFiles(paper)])
      if (await mayExist(file)) return file;
    return undefined;
  }

  /** Prefers an attached file, then the group's copy, then a download, possibly from before the season was renamed. */
  async #existingFile(paper: SessionReading): Promise<vscode.Uri | undefined> {
    for (const attachment of await this.#attachmentsOf(paper)) {
      const stat = await statIfExists(attachment.file).catch(() => "refused" as const);
      // Reading the file reports the refusal.
      if (stat === "refused") return attachment.file;
      const size = stat?.size;
      if (size !== undefined && size === sizeIn(attachment.fingerprint ?? String(size))) return attachment.file;
      const file = (await this.#recover(attachment)) ?? (size === undefined ? undefined : attachment.file);
      if (file) return file;
    }
    for (const file of this.#unattachedFiles(paper)) if (await mayExist(file)) return file;
    return undefined;
  }

  #unattachedFiles({ entry, reading }: SessionReading): readonly vscode.Uri[] {
    const { seasonName, formerSeasonName: former } = entry;
    const downloads = [seasonName, ...(former === undefined ? [] : [former])].map((season) =>
      this.#downloadOf(season, reading),
    );
    return [groupFile(entry, reading), ...downloads].filter((file) => file !== undefined);
  }

  /** Relinks an attachment whose file has been renamed or moved. */
  async #recover(attachment: Attachment): Promise<vscode.Uri | undefined> {
    const moved = await findMovedPdf(attachment.file, attachment.fingerprint);
    if (moved) await this.#relink(attachment, moved);
    return moved;
  }

  async #relink(attachment: Attachment, file: vscode.Uri, isPrivate = true): Promise<void> {
    const { index, entry, reading } = attachment;
    await this.#indexes[isPrivate ? "linkPrivately" : "link"](index, reading, file);
    // If the link could not be stored, a listener that looks for the file would be called again without end.
    const isStored = (await this.#attachmentsOf(attachment)).some((each) => String(each.file) === String(file));
    if (isStored) this.#moved.fire([{ entry, reading }, ...(await this.#otherReadings(attachment))]);
  }

  /**
   * Returns the first reading that this file belongs to. A match by content beats a match by path, because names get
   * reused.
   */
  async readingOf(
    file: vscode.Uri,
    fingerprints: readonly string[],
    entries: readonly SessionEntry[],
  ): Promise<SessionReading | undefined> {
    const isFile = (other: vscode.Uri | undefined): boolean => other?.toString() === file.toString();
    const attachments = await this.#attachments(entries);
    const sameContent = attachments.filter(({ fingerprint = "" }) => fingerprints.includes(fingerprint));
    const [shared] = entries.flatMap((entry) =>
      entry.session.readings.flatMap(({ id }) => (isFile(groupFile(entry, id)) ? [{ entry, reading: id }] : [])),
    );
    const known = sameContent.find((each) => isFile(each.file)) ?? shared;
    if (known) return known;
    const [moved] = sameContent;
    if (moved) {
      if (isLinkable(file) && !(await hasFingerprint(moved.file, moved.fingerprint ?? "")))
        await this.#relink(moved, file);
      return moved;
    }
    // The file's content has changed. Treat it as a new version of the same paper, unless the old content is found
    // elsewhere.
    for (const attachment of attachments.filter((each) => isFile(each.file)))
      if (!(await this.#recover(attachment))) return attachment;
    return undefined;
  }

  /** Whether the content of a reading's attached file has changed since it was linked. */
  async hasChanged(paper: SessionReading): Promise<boolean> {
    const [attachment] = await this.#attachmentsOf(paper);
    if (attachment?.fingerprint === undefined) return false;
    const current = await fingerprintsOf(attachment.file);
    return current.length > 0 && !current.includes(attachment.fingerprint);
  }

  /**
   * Whether a file that was found for a reading is the one that was linked. Another member's link may name a path at
   * which this reader keeps something else, so only its fingerprint can vouch for it.
   */
  async isAsLinked(found: ReadingFile): Promise<boolean> {
    const link = (await this.#attachmentsOf(found)).find(({ file }) => String(file) === String(found.file));
    return link?.fingerprint === undefined ? !link?.mayBeForeign : hasFingerprint(link.file, link.fingerprint);
  }

  /** Accepts the attached file's current content as the paper, after it has changed. */
  async acceptChange(paper: SessionReading): Promise<void> {
    const [attachment] = await this.#attachmentsOf(paper);
    if (attachment) await this.#indexes.linkPrivately(attachment.index, attachment.reading, attachment.file);
  }

  /** Gives a personal link its fingerprint, which an import leaves out, and its copy in the personal folder. */
  async completeLink(paper: SessionReading): Promise<void> {
    const [link] = await this.#attachmentsOf(paper);
    if (!link || !this.#indexes.isPersonal(link.index) || (await this.#indexes.isComplete(link))) return;
    if (await statIfExists(link.file).catch(ignoring("reading the file reports why")))
      await this.#indexes.linkPrivately(link.index, link.reading, link.file, link.fingerprint);
  }

  /** Updates the links to files that were renamed, or whose folder was. */
  async followRenames(renames: vscode.FileRenameEvent["files"], entries: readonly SessionEntry[]): Promise<void> {
    for (const attachment of await this.#attachments(entries)) {
      const renamed = renamedFile(attachment.file, renames);
      if (!renamed) continue;
      await this.#relink(attachment, renamed, attachment.isPrivate);
      this.#changed.fire(attachment.reading);
    }
  }

  async storeDownload(entry: SessionEntry, reading: string, bytes: Uint8Array): Promise<void> {
    await writeWhole(this.#downloadOf(entry.seasonName, reading), bytes);
    this.#changed.fire(reading);
  }

  /** Returns the attached files of a session, by reading id. A damaged index counts as empty. */
  async attachedFiles(entry: SessionEntry): Promise<ReadonlyMap<string, vscode.Uri>> {
    return new Map((await this.#attachments([entry])).toReversed().map(({ reading, file }) => [reading, file]));
  }

  /** Detaches the reading's file if `file` is undefined. */
  async attach(entry: SessionEntry, reading: string, file: vscode.Uri | undefined): Promise<void> {
    for (const index of this.#indexesOf(entry).slice(0, file ? 1 : undefined)) {
      if (file) await this.#indexes.link(index, reading, file);
      else await this.#indexes.unlink(index, reading);
    }
    this.#changed.fire(reading);
  }

  /** Prompts for a file and attaches it. Returns false if the user cancels. */
  async choose(entry: SessionEntry, reading: string): Promise<boolean> {
    const joined = joinedReading(entry.session, reading);
    const options = {
      title: joined
        ? vscode.l10n.t("Select your copies of this reading's {0} pages", joined.pages.length)
        : vscode.l10n.t("Select your copy of this reading"),
      openLabel: vscode.l10n.t("Attach"),
      filters: { ...readableFiles(), [vscode.l10n.t("All files")]: ["*"] },
    };
    const file = await this.browse(options, joined);
    if (file) await this.attach(entry, reading, file);
    return file !== undefined;
  }

  /**
   * Prompts for a file, and returns a PDF. A saved page is typeset. A PDF from beyond a remote window's host is copied,
   * so that it outlasts the connection.
   */
  async browse(options: vscode.OpenDialogOptions, reading?: JoinedReading): Promise<vscode.Uri | undefined> {
    const files = await browseFiles({ ...options, canSelectMany: reading !== undefined });
    const [file] = files;
    if (file && (files.length > 1 || isArticleFile(file.path))) return this.typeset(files, reading);
    if (!file || !isOnOwnComputer(file)) return file;
    const title = vscode.l10n.t("Copying {0}…", baseName(file));
    const progress = { location: vscode.ProgressLocation.Notification, title };
    const bytes = await vscode.window.withProgress(progress, () => requirePdf(file));
    return this.storeCopy([{ name: baseName(file), bytes }]);
  }

  /** Returns one PDF of saved web pages or Markdown files. */
  async typeset(files: readonly vscode.Uri[], reading?: JoinedReading): Promise<vscode.Uri> {
    const pages = files.map(async (file) => ({
      name: baseName(file),
      bytes: new Uint8Array(await vscode.workspace.fs.readFile(file)),
      folder: vscode.Uri.joinPath(file, ".."),
    }));
    return this.storeCopy(await Promise.all(pages), reading);
  }

  /** Stores files from the reader's computer in the extension's storage, as one PDF. Names may come from a page. */
  async storeCopy(files: readonly SavedPage[], reading?: JoinedReading): Promise<vscode.Uri> {
    const [first] = files;
    const arePages = files.every(({ name }) => isArticleFile(name));
    if (!first || files.length > (arePages ? articleLimits.pages : 1))
      throw new Error(
        vscode.l10n.t("Choose one PDF, or up to {0} saved pages. PDFs cannot be joined.", articleLimits.pages),
      );
    const parts = [...files, ...(first.pictures ?? [])];
    const isJoined = arePages && (parts.length > 1 || reading !== undefined);
    const key = isJoined
      ? new TextEncoder().encode([reading?.title, ...parts.map(({ bytes }) => fingerprintOfBytes(bytes))].join())
      : first.bytes;
    const copy = this.#copyAt(key, arePages ? first.name.replace(/\w+$/, "pdf") : first.name);
    // A page is typeset only once, so that it stays the same paper.
    if (!arePages) await writeWhole(copy, first.bytes);
    else if (await statIfExists(firstVersionOf(copy))) {
      await writeWhole(copy, await vscode.workspace.fs.readFile(firstVersionOf(copy)));
      await vscode.workspace.fs.delete(firstVersionOf(copy));
    } else if (!(await statIfExists(copy))) await writeWhole(copy, await this.#typesetPages(files, reading));
    return copy;
  }

  /** Whether a file is one of the extension's own downloads or copies. */
  isStored(file: vscode.Uri): boolean {
    return contains(this.#downloads, file);
  }

  /** Whether a stored file is the user's own PDF, rather than one that was typeset or downloaded. */
  isVerbatimCopy(file: vscode.Uri, bytes: Uint8Array): boolean {
    return file.path === this.#copyAt(bytes, baseName(file)).path;
  }

  /** Overwrites a reading's file with a new version of the same paper, whatever its title now is. */
  async replace(paper: SessionReading, file: vscode.Uri, bytes: Uint8Array): Promise<void> {
    if (this.isStored(file) && !(await statIfExists(firstVersionOf(file))))
      await writeWhole(firstVersionOf(file), await vscode.workspace.fs.readFile(file));
    await writeWhole(file, bytes);
    await this.acceptChange(paper);
    this.#changed.fire(paper.reading);
  }

  /** Returns where the copy of a web page that belongs to no session is stored, whether or not it exists. */
  copyOfPage(url: string): vscode.Uri {
    const address = withoutFragment(url);
    const names = address.replace(/\?.*/s, "").split("/");
    const name = names.findLast((each) => /[a-z]/i.test(each) && !/^index\b/.test(each)) ?? "article";
    return this.#copyAt(
      new TextEncoder().encode(address),
      `${name.replace(/\.(?:html?|md|pdf)$/i, "").slice(0, 60)}.pdf`,
    );
  }

  storeCopyOfPage(url: string, bytes: Uint8Array): Promise<void> {
    return writeWhole(this.copyOfPage(url), bytes);
  }

  #copyAt(key: Uint8Array, name: string): vscode.Uri {
    const safeName = name.replaceAll(/[\p{C}\\/:*?"<>|]/gu, "_").replace(/^\.*$/, "paper.pdf");
    return vscode.Uri.joinPath(this.#downloads, ".copies", fingerprintOfBytes(key), safeName);
  }

  dispose(): void {
    this.#changed.dispose();
    this.#moved.dispose();
  }

  /** In order of precedence. All sessions of a season share their indexes, which are looked up once. */
  async #attachments(entries: readonly SessionEntry[]): Promise<readonly Attachment[]> {
    const known = new Map<readonly vscode.Uri[], readonly PaperLinks[]>();
    const found: Attachment[] = [];
    for (const entry of entries) {
      const indexes = this.#indexesOf(entry);
      const all = known.get(indexes) ?? (await Promise.all(indexes.map((index) => this.#indexes.links(index))));
      known.set(indexes, all);
      for (const links of all)
        for (const { id } of entry.session.readings)
          for (const link of links.get(id) ?? []) found.push({ ...link, entry });
    }
    return found;
  }

  async #attachmentsOf({ entry, reading }: SessionReading): Promise<readonly Attachment[]> {
    return (await this.#attachments([entry])).filter((each) => each.reading === reading);
  }

  #downloadOf(seasonName: string, reading: string): vscode.Uri {
    // Both names come from users' files, and must not escape the folder.
    const safe = (name: string): string => name.replaceAll(/[^\p{L}\p{N}_-]/gu, "-");
    return vscode.Uri.joinPath(this.#downloads, safe(seasonName), `${safe(reading)}.pdf`);
  }

  #indexesOf(entry: SessionEntry): readonly vscode.Uri[] {
    return entry.pdf?.isInMyPapers === false ? this.#viewed : indexesIn(this.#folders.foldersOf(entry));
  }
}

/** Where a replaced copy is kept, so that choosing its saved page again brings it back. */
const firstVersionOf = (copy: vscode.Uri): vscode.Uri => vscode.Uri.joinPath(copy, "..", `.${baseName(copy)}.first`);

/** A read-only file outside the workspace, such as a commit's version of a PDF, is a view that does not last. */
export const isLinkable = (file: vscode.Uri): boolean =>
  isWritable(file) || vscode.workspace.getWorkspaceFolder(file) !== undefined;

/** Resolves a reading's `file`. A session must not be able to open files outside its own workspace folder. */
function groupFile({ uri, session }: SessionEntry, reading: string): vscode.Uri | undefined {
  const path = session.readings.find(({ id }) => id === reading)?.file;
  if (path === undefined) return undefined;
  const sessionFile = vscode.Uri.parse(uri, true);
  const file = vscode.Uri.joinPath(sessionFile, "..", path);
  const [home, target] = [sessionFile, file].map((each) => vscode.workspace.getWorkspaceFolder(each)?.uri.toString());
  return home !== undefined && home === target ? file : undefined;
}
