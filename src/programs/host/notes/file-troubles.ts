// Tells the reader about notes files that are missing, have a second copy or a Git conflict, or have lost notes to
// another file, and carries out what they choose.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { ellipsise, formatCount } from "#base/text";
import { findMergeConflicts } from "#reading/markdown/conflict";
import { anchoredNoteIds, parseAnchorsFile } from "#reading/notes/anchors-file";
import { absentNoteIds } from "#reading/notes/moved-notes";
import { parseFiles } from "#reading/notes/notes";
import type { SessionEntry } from "../library/catalogue";
import type { NoteFolder } from "../library/note-folders";
import type { FileCache } from "../platform/file-cache";
import { baseName, browse, exists, parentOf } from "../platform/files";
import { FileRepairs, type Merged, type MovedNotes, type OwnFiles, type RepairedStore } from "./file-repairs";
import type { FileCopy, MissingFile } from "./note-index";
import { askToMerge, copyWhereabouts, noLongerCopyError } from "./copy-prompts";
import { NoteNotSavedError, type NotePlace } from "./plans/plan";

/** A first save, or a sync program, may deliver the anchors before their Markdown. */
const missingGraceMs = 1500;

interface Trouble {
  /** Stays the same for as long as the trouble lasts. */
  readonly key: string;
  readonly offerRepair: () => Promise<void>;
}

export class FileTroubles implements vscode.Disposable {
  readonly #store: RepairedStore;
  readonly #files: FileCache;
  readonly #repairs: FileRepairs;
  /** The keys of the present troubles that have been reported in this window, by session URI. */
  readonly #reported = new Map<string, ReadonlySet<string>>();
  /** Where this window last found each Markdown file, by the URI of its anchors. */
  readonly #lastSeen = new Map<string, vscode.Uri>();
  readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();

  constructor(store: RepairedStore, files: FileCache) {
    this.#repairs = new FileRepairs(store, files);
    this.#store = store;
    this.#files = files;
  }

  /** Reports each trouble with a session's files once, if it lasts. */
  async report(entry: SessionEntry): Promise<void> {
    const troubles = await this.#troublesOf(entry);
    for (const { anchors, markdown, texts } of await this.#store.index.filesOf(entry))
      if (texts.markdown !== "") this.#lastSeen.set(String(anchors), markdown);
    if (troubles.length === 0) return void this.#reported.delete(entry.uri);
    const reported = this.#reported.get(entry.uri);
    const isUnchanged = reported?.size === troubles.length && troubles.every(({ key }) => reported.has(key));
    if (isUnchanged || this.#timers.has(entry.uri)) return;
    this.#timers.set(
      entry.uri,
      setTimeout(() => void this.#reportNow(entry), missingGraceMs),
    );
  }

  /**
   * Runs before a save starts a new file. Searches the folder for one that has been moved, asks the reader about one
   * that is missing, and rejects if they cancel. `adding` are the ids of the notes that are being saved.
   */
  async searchBeforeSaving(place: NotePlace, folder: NoteFolder, adding: readonly string[]): Promise<void> {
    if (!(await this.#findMissing(place, folder, adding))) return;
    await new Promise<void>((resume) => void setTimeout(resume, missingGraceMs));
    const missing = await this.#findMissing(place, folder, adding);
    if (missing && !(await this.#askBeforeSaving(place.entry, missing)))
      throw new NoteNotSavedError(
        `The notes file “${baseName(missing.file)}” is missing. Save the note again to locate it or to start a new one.`,
      );
  }

  async #findMissing(
    { entry, files }: NotePlace,
    folder: NoteFolder,
    adding: readonly string[],
  ): Promise<MissingFile | undefined> {
    const { index } = this.#store;
    if (index.isNotesFile(files.markdown)) await this.#files.update(files.markdown);
    await index.search(folder);
    const { markdown, anchors } = index.destinationIn(folder, entry);
    const missing = (await index.troublesOf(entry)).missing.find(({ file }) => String(file) === String(markdown));
    // An interrupted first save has left its own anchor.
    const listed = missing ? anchoredNoteIds(parseAnchorsFile(await this.#files.read(anchors)) ?? {}) : [];
    return listed.length > 0 && listed.every((id) => adding.includes(id)) ? undefined : missing;
  }

  /** Returns false if the reader cancels. */
  async #askBeforeSaving(entry: SessionEntry, missing: MissingFile): Promise<boolean> {
    const detail = vscode.l10n.t(
      "If you moved it out of the notes folder or into the trash, locate it. If you deleted it, start a new file.",
    );
    const { locate, start } = missingChoices();
    const answer = await vscode.window.showWarningMessage(
      this.#describeMissing(entry, missing),
      { modal: true, detail },
      locate,
      start,
    );
    return this.#resolveMissing(entry, missing, answer);
  }

  dispose(): void {
    this.#timers.forEach(clearTimeout);
  }

  async #reportNow(entry: SessionEntry): Promise<void> {
    // A watcher may report only one half of a rename, which leaves the file cached under both names.
    if ((await this.#troublesOf(entry)).length > 0) await this.#files.revalidate();
    const troubles = await this.#troublesOf(entry);
    this.#timers.delete(entry.uri);
    if (this.#store.isSaving) return this.report(entry);
    const before = this.#reported.get(entry.uri);
    this.#reported.set(entry.uri, new Set(troubles.map(({ key }) => key)));
    for (const { offerRepair } of troubles.filter(({ key }) => !before?.has(key)))
      offerRepair().catch((error: unknown) => void vscode.window.showErrorMessage(errorMessage(error)));
  }

  async #troublesOf(entry: SessionEntry): Promise<readonly Trouble[]> {
    const { missing, copies } = await this.#store.index.troublesOf(entry);
    const files = await this.#store.index.filesOf(entry);
    const present = new Set(files.flatMap(({ notes }) => notes.map(({ id }) => id)));
    const inFiles = files.flatMap(({ markdown, anchors, texts, author }): readonly Trouble[] => {
      const folder = this.#store.index.folderOf(entry, markdown);
      if (!folder || author !== undefined) return [];
      const own = { original: { markdown, anchors }, folder };
      if (findMergeConflicts(texts.markdown).length > 0)
        return [{ key: `conflict ${String(markdown)}`, offerRepair: () => this.#offerToResolve(entry, own) }];
      // A copy may hold the absent notes, and has its own message.
      const ids = copies.length > 0 ? [] : absentNoteIds(parseFiles(texts, entry.session).anchors ?? {}, present);
      return ids.length === 0 ? [] : [{ key: ids.join(), offerRepair: () => this.#lookForNotes(entry, own, ids) }];
    });
    return [
      ...missing.map((each) => ({ key: String(each.file), offerRepair: () => this.#offerToLocate(entry, each) })),
      ...copies.map((each) => ({ key: String(each.file), offerRepair: () => this.#offerToMerge(entry, each) })),
      ...inFiles,
    ];
  }

  /** A note that is in no other file has been deleted by hand, which needs no message. */
  async #lookForNotes(entry: SessionEntry, own: OwnFiles, ids: readonly string[]): Promise<void> {
    const holders = await this.#store.index.filesWithNotes(own.folder, ids);
    const others = holders.filter(({ file }) => String(file) !== String(own.original.markdown));
    await Promise.all(others.map((holder) => this.#offerToCopyBack(entry, { ...own, ...holder })));
  }

  async #offerToCopyBack(entry: SessionEntry, moved: MovedNotes): Promise<void> {
    const copy = vscode.l10n.t("Copy Back");
    const leave = vscode.l10n.t("Leave There");
    const message = vscode.l10n.t(
      "{0} on “{1}” moved to “{2}”. The paper shows only the notes in “{3}”.",
      formatCount(moved.ids.length, "note"),
      entry.session.title,
      baseName(moved.file),
      baseName(moved.original.markdown),
    );
    const answer = await vscode.window.showWarningMessage(message, copy, leave);
    if (answer === copy) await this.#repairs.copyBack(entry, moved);
    if (answer === leave) await this.#repairs.leaveElsewhere(moved);
  }

  async #offerToResolve(entry: SessionEntry, own: OwnFiles): Promise<void> {
    const { markdown } = own.original;
    const merge = vscode.l10n.t("Merge");
    const open = vscode.l10n.t("Open File");
    const message = vscode.l10n.t(
      "“{0}” has a Git conflict. Both sides are shown, but no note can be saved there until you merge them.",
      baseName(markdown),
    );
    const answer = await vscode.window.showWarningMessage(message, merge, open);
    if (answer === open) await vscode.window.showTextDocument(markdown);
    const merged = answer === merge && (await this.#repairs.mergeConflict(entry, own));
    if (merged) await reportMerge(markdown, merged);
  }

  async #offerToLocate(entry: SessionEntry, missing: MissingFile): Promise<void> {
    const { locate, start } = missingChoices();
    const answer = await vscode.window.showWarningMessage(this.#describeMissing(entry, missing), locate, start);
    await this.#resolveMissing(entry, missing, answer);
  }

  async #resolveMissing(entry: SessionEntry, missing: MissingFile, answer: string | undefined): Promise<boolean> {
    if (answer === undefined) return false;
    // The file may have returned while the message was showing.
    if (!(await this.#store.index.troublesOf(entry)).missing.some(({ file }) => String(file) === String(missing.file)))
      return true;
    if (answer === missingChoices().locate) return this.#locate(entry, missing);
    await this.#repairs.startAfresh(entry, missing);
    return true;
  }

  async #locate(entry: SessionEntry, missing: MissingFile): Promise<boolean> {
    const file = await browse({
      title: vscode.l10n.t("Locate your notes on “{0}”", entry.session.title),
      defaultUri: parentOf(missing.folder.uri),
      filters: { Markdown: ["md"] },
    });
    if (!file) return false;
    const place = this.#store.index.isSearched(missing.folder, file) ? file : await this.#placeFor(missing, file);
    if (place !== file) {
      const detail = vscode.l10n.t(
        "Notes are found anywhere in {0}, except in hidden folders and a group's. To keep them elsewhere in a vault, set idsrg.notes.home to the vault.",
        parentOf(missing.folder.uri).fsPath,
      );
      const question = vscode.l10n.t("Move “{0}” back to {1}?", baseName(file), place.fsPath);
      if (!(await vscode.window.showWarningMessage(question, { modal: true, detail }, vscode.l10n.t("Move It Back"))))
        return false;
    }
    await this.#repairs.adopt(entry, missing, file, place);
    return true;
  }

  /** A personal file keeps its name, because the vault's links use it. A group's website needs the session's name. */
  async #placeFor({ files, folder }: MissingFile, chosen: vscode.Uri): Promise<vscode.Uri> {
    if (folder.kind !== "personal") return files.markdown;
    const last = this.#lastSeen.get(String(files.anchors)) ?? files.markdown;
    const place = vscode.Uri.joinPath(parentOf(last), baseName(chosen));
    return this.#store.index.isSearched(folder, place) && !(await exists(place)) ? place : files.markdown;
  }

  #describeMissing({ session }: SessionEntry, { file, files, noteIds }: MissingFile): string {
    const content = noteIds.length === 0 ? "summary" : formatCount(noteIds.length, "note");
    const last = this.#lastSeen.get(String(files.anchors));
    const name = last
      ? vscode.l10n.t("It was last seen as “{0}”.", baseName(last))
      : vscode.l10n.t("It was first saved as “{0}”.", baseName(file));
    return vscode.l10n.t("The file with your {0} on “{1}” is missing. {2}", content, session.title, name);
  }

  async #offerToMerge(entry: SessionEntry, copy: FileCopy): Promise<void> {
    const isAnchors = !/\.md$/i.test(copy.file.path);
    const original = isAnchors ? copy.original.anchors : copy.original.markdown;
    if (!(await askToMerge(copy.file, original))) return;
    // Either file may have been renamed while the message was showing.
    const current = (await this.#store.index.troublesOf(entry)).copies.find(
      ({ file }) => String(file) === String(copy.file),
    );
    if (!current) throw noLongerCopyError(copy.file);
    await reportMerge(current.original.markdown, await this.#repairs.mergeCopy(entry, current));
  }
}

async function reportMerge(original: vscode.Uri, { kept, unmerged, combinedCount }: Merged): Promise<void> {
  const [first] = unmerged;
  const combined = vscode.l10n.t("{0} gained text from the copy.", formatCount(combinedCount, "note"));
  const whereabouts = copyWhereabouts();
  const place = combinedCount > 0 ? `${combined} ${whereabouts}` : whereabouts;
  const show = vscode.l10n.t("Show the Copy");
  const message =
    first === undefined
      ? vscode.l10n.t("Merged into “{0}”. {1}", baseName(original), place)
      : vscode.l10n.t(
          "Merged, except for {0}, starting with “{1}”. {2}",
          formatCount(unmerged.length, "edited line"),
          ellipsise(first, excerptLengthMax),
          place,
        );
  const report = first === undefined ? vscode.window.showInformationMessage : vscode.window.showWarningMessage;
  if (await report(message, show)) await vscode.window.showTextDocument(kept);
}

const excerptLengthMax = 80;

const missingChoices = () => ({ locate: vscode.l10n.t("Locate…"), start: vscode.l10n.t("Start a New File") });
