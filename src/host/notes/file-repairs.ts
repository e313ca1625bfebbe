// Mends a session's notes when their file has gone missing or has a second copy. No repair deletes a file.
import * as vscode from "vscode";
import { mergeMissingAnchors, parseAnchorsFile, serializeAnchorsFile } from "../../reading/notes/anchors-file";
import { fileIdIn, formatFileId } from "../../reading/notes/file-identity";
import { withFileId, withPropertiesOfCopy } from "../../reading/notes/front-matter";
import { changesFromCopy, unmergedLines } from "../../reading/notes/merge-copy";
import { isSummary, type Note } from "../../reading/notes/note";
import type { NoteChange } from "../../reading/notes/note-change";
import { readNotes, reasonNotToWrite, summaryIn, titleOf } from "../../reading/notes/notes";
import { parseNotesFile } from "../../reading/notes/notes-file";
import { isPrivateFile } from "../../reading/publishing/private-text";
import type { SessionEntry } from "../library/catalogue";
import type { NoteFiles } from "../library/note-locations";
import type { FileCache } from "../platform/file-cache";
import { baseName, exists } from "../platform/files";
import { passGate } from "../platform/group-gate";
import { SharedTextFiles } from "../platform/shared-text-file";
import type { FileCopy, MissingFile, NoteIndex } from "./note-index";

export interface RepairedStore extends Pick<NoteIndex, "filesOf" | "isSearched" | "search" | "troublesOf"> {
  readonly isSaving: boolean;
  addTo(entry: SessionEntry, files: NoteFiles, notes: readonly Note[]): Promise<void>;
  change(entry: SessionEntry, files: NoteFiles, change: NoteChange): Promise<unknown>;
  updateDetails(entry: SessionEntry): Promise<void>;
}

interface Merged {
  /** Where the copy is now. */
  readonly kept: vscode.Uri;
  /** The copy's lines that hold words which could not be merged. */
  readonly unmerged: readonly string[];
  /** How many notes have gained text from the copy. */
  readonly combinedCount: number;
}

/** The hidden folder, in a notes folder, that keeps the copies that have been merged. */
const mergedFolder = ".merged";

export class FileRepairs {
  readonly #store: RepairedStore;
  readonly #files: FileCache;
  readonly #disk = new SharedTextFiles();

  constructor(store: RepairedStore, files: FileCache) {
    this.#store = store;
    this.#files = files;
  }

  /** Makes a file the one that is missing. `file` is where it is to be. */
  async adopt({ files, folder }: MissingFile, chosen: vscode.Uri, file: vscode.Uri): Promise<void> {
    const content = await this.#disk.read(chosen);
    const id = formatFileId(files.id);
    if (formatFileId(fileIdIn(content) ?? files.id) !== id)
      throw new Error(
        vscode.l10n.t("“{0}” is another notes file. To use it anyway, delete its “idsrg” property.", baseName(chosen)),
      );
    if (folder.kind !== "personal" && isPrivateFile(content))
      throw new Error(vscode.l10n.t("“{0}” is private, so it cannot go in the group's folder.", baseName(chosen)));
    if (file !== chosen) {
      await passGate(file, { content });
      await vscode.workspace.fs.rename(chosen, file, { overwrite: (await this.#disk.read(file)) === "" });
    }
    await this.setId({ markdown: file, anchors: files.anchors }, id);
    await this.#store.search(folder);
  }

  /** Assigns a pair of files to the session that `id` names. */
  async setId(files: NoteFiles, id: string): Promise<void> {
    await this.#files.change(files.markdown, (text) => withFileId(text, id, parseNotesFile(text).eol));
    await this.#changeAnchors(files, { id });
  }

  /** The anchors stay, so the notes have their marks if the missing file returns. */
  async startAfresh(entry: SessionEntry, { files, folder }: MissingFile): Promise<void> {
    await this.#changeAnchors(files, { properties: undefined, tags: undefined });
    await this.#files.change(files.markdown, (text) => text || `# ${titleOf(entry.session)}\n`);
    await this.#store.search(folder);
    await this.#store.updateDetails(entry);
  }

  /** Gives the original whatever its copy holds, and then moves the copy out of sight. */
  async mergeCopy(entry: SessionEntry, { file, anchors, original, folder }: FileCopy): Promise<Merged> {
    const { session } = entry;
    const markdown = /\.md$/i.test(file.path) ? await this.#disk.read(file) : "";
    const anchorTexts = await Promise.all([...anchors, original.anchors].map((uri) => this.#disk.read(uri)));
    const refusal = anchorTexts.map((text) => reasonNotToWrite({ markdown, anchors: text })).find(Boolean);
    if (refusal !== undefined) throw new Error(refusal);
    const texts = { markdown, anchors: anchorTexts.reduce((merged, text) => mergeMissingAnchors(merged, text)) };
    await this.#files.change(original.anchors, (text) => mergeMissingAnchors(text, texts.anchors));
    const copies = [summaryIn(texts, session, "") ?? [], readNotes(markdown, texts.anchors, session).notes].flat();
    const isOriginal = (files: NoteFiles): boolean => String(files.markdown) === String(original.markdown);
    const { added, edits } = changesFromCopy((await this.#store.filesOf(entry)).find(isOriginal)?.notes ?? [], copies);
    // A note without a time of creation would be left without its link, as if it had been typed into this file.
    const now = new Date().toISOString();
    await this.#store.addTo(
      entry,
      original,
      added.map((note) => ({ ...note, created: note.created || now })),
    );
    for (const { original: note, fields } of edits) {
      // An earlier edit may have moved the note to the personal folder.
      const holders = (await this.#store.filesOf(entry)).filter(({ notes }) => notes.some(({ id }) => id === note.id));
      const files = holders.find(isOriginal) ?? holders[0] ?? original;
      await this.#store.change(entry, files, { kind: "edit", id: note.id, fields, base: note });
    }
    await this.#files.change(original.markdown, (text) =>
      withPropertiesOfCopy(text, markdown, parseNotesFile(text).eol),
    );
    const target = vscode.Uri.joinPath(folder.uri, "..", mergedFolder, new Date().toISOString().replaceAll(":", "."));
    // Another copy may need the same anchors.
    const others = (await this.#store.troublesOf(entry)).copies.filter((copy) => String(copy.file) !== String(file));
    const needed = new Set(others.flatMap((copy) => copy.anchors.map(String)));
    for (const uri of [file, ...anchors.filter((each) => !needed.has(String(each)))]) {
      if (await exists(uri)) await vscode.workspace.fs.rename(uri, vscode.Uri.joinPath(target, baseName(uri)));
      await this.#files.update(uri);
    }
    const merged = (await this.#store.filesOf(entry)).map((each) => each.texts.markdown);
    return {
      kept: vscode.Uri.joinPath(target, baseName(file)),
      unmerged: unmergedLines(markdown, merged),
      combinedCount: edits.filter(({ original: note, fields }) => fields.body && !isSummary(note)).length,
    };
  }

  #changeAnchors({ anchors }: NoteFiles, fields: Readonly<Record<string, unknown>>): Promise<void> {
    return this.#files.change(anchors, (text) => {
      const file = parseAnchorsFile(text);
      return file ? serializeAnchorsFile({ ...file, ...fields }) : text;
    });
  }
}
