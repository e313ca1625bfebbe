// Mends a session's notes when their file has gone missing, has a second copy or a Git conflict, or has lost notes to
// another file. No repair deletes a file.
import * as vscode from "vscode";
import { uniqueBy } from "#base/maps";
import { sidesOf } from "#reading/markdown/conflict";
import {
  mergeMissingAnchors,
  parseAnchorsFile,
  serializeAnchorsFile,
  withAnchorsFields,
  withTombstone,
} from "#reading/notes/anchors-file";
import { fileIdIn, formatFileId } from "#reading/notes/file-identity";
import { withPropertiesOfCopy } from "#reading/notes/front-matter";
import { changesFromCopy, deletedElsewhere, fingerprintOf, unmergedLines } from "#reading/notes/merge-copy";
import { withLinkSetApart, withNotesLeftElsewhere } from "#reading/notes/moved-notes";
import { isSummary, type Note } from "#reading/model/note";
import type { NoteChange } from "#reading/notes/note-change";
import {
  deleteNote,
  type NoteFileContents,
  readNotes,
  reasonNotToWrite,
  summaryIn,
  titleOf,
} from "#reading/notes/notes";
import { parseNotesFile } from "#reading/notes/notes-file";
import { withCoverAsTag } from "#reading/publishing/privacy";
import { mayBePrivateFile } from "#reading/publishing/private-files";
import type { SessionEntry } from "../library/catalogue";
import type { NoteFolder } from "../library/note-folders";
import { type NoteFiles, noteFilesFor } from "../library/note-locations";
import type { FileCache } from "../platform/file-cache";
import { baseName } from "../platform/files";
import { passGate } from "../platform/group-gate";
import { SharedTextFiles } from "../platform/shared-text-file";
import type { NoteHolder } from "./folder-survey";
import { moveFile, moveNoteFiles } from "./move-files";
import type { FileCopy, MissingFile, NoteIndex } from "./note-index";
import { withPictureLinks } from "./plans/picture-links";
import { mergedFolderIn, timestamp } from "./copy-prompts";

export interface RepairedStore {
  readonly index: NoteIndex;
  readonly isSaving: boolean;
  addTo(entry: SessionEntry, files: NoteFiles, notes: readonly Note[], source?: NoteFileContents): Promise<void>;
  change(entry: SessionEntry, files: NoteFiles, change: NoteChange): Promise<unknown>;
  updateDetails(entry: SessionEntry): Promise<void>;
}

/** One of the reader's files, and the folder that it belongs to. */
export interface OwnFiles {
  readonly original: NoteFiles;
  readonly folder: NoteFolder;
}

/** Notes that have an anchor in the original, but now lie in another file. */
export interface MovedNotes extends OwnFiles, NoteHolder {}

export interface Merged {
  /** Where the copy is now. */
  readonly kept: vscode.Uri;
  /** The copy's lines that hold words which could not be merged. */
  readonly unmerged: readonly string[];
  /** How many notes have gained text from the copy. */
  readonly combinedCount: number;
}

export class FileRepairs {
  readonly #store: RepairedStore;
  readonly #files: FileCache;
  readonly #disk = new SharedTextFiles();

  constructor(store: RepairedStore, files: FileCache) {
    this.#store = store;
    this.#files = files;
  }

  /** Makes a file the one that is missing. `file` is where it is to be. */
  async adopt(
    entry: SessionEntry,
    { files, folder }: MissingFile,
    chosen: vscode.Uri,
    file: vscode.Uri,
  ): Promise<void> {
    const content = await this.#disk.read(chosen);
    const id = formatFileId(files.id);
    if (formatFileId(fileIdIn(content) ?? files.id) !== id)
      throw new Error(
        vscode.l10n.t("“{0}” is another notes file. To use it anyway, delete its “idsrg” property.", baseName(chosen)),
      );
    const mayBeExposed = this.#store.index.accessOfFolder(folder) !== "personal";
    if (mayBeExposed && mayBePrivateFile(content))
      throw new Error(vscode.l10n.t("“{0}” is private, so it cannot go in the group's folder.", baseName(chosen)));
    const { anchors } = files;
    if (file !== chosen && mayBeExposed) {
      const { notes } = readNotes(content, await this.#disk.read(anchors), entry.session);
      if (notes.some(({ coveredBy }) => coveredBy === "passage"))
        throw new Error(
          vscode.l10n.t("“{0}” has a note on private text, so it cannot go in the group's folder.", baseName(chosen)),
        );
    }
    if (file !== chosen) await passGate(file, { content });
    await moveNoteFiles(this.#files, { markdown: chosen, anchors }, { markdown: file, anchors }, id);
    await this.#store.index.search(folder);
  }

  /** The anchors stay, so the notes have their marks if the missing file returns. */
  async startAfresh(entry: SessionEntry, { files, folder }: MissingFile): Promise<void> {
    await this.#files.change(files.anchors, (text) =>
      withAnchorsFields(text, { properties: undefined, tags: undefined }),
    );
    await this.#files.change(files.markdown, (text) => text || `# ${titleOf(entry.session)}\n`);
    await this.#store.index.search(folder);
    await this.#store.updateDetails(entry);
  }

  /** Turns the second side of a Git conflict into a copy, and merges that. Undefined if the conflict is gone. */
  async mergeConflict(entry: SessionEntry, { original }: OwnFiles): Promise<Merged | undefined> {
    const conflicted = await this.#disk.read(original.markdown);
    const sides = sidesOf(conflicted);
    if (!sides) return undefined;
    const name = baseName(original.markdown).replace(/\.md$/i, ` (Git conflict ${timestamp()}).md`);
    const file = vscode.Uri.joinPath(original.markdown, "..", name);
    // The copy comes first. If a later step fails, it is reported like any other.
    await this.#disk.change(file, () => sides.theirs, conflicted);
    await this.#files.change(original.markdown, (text) => (text === conflicted ? sides.ours : text));
    await this.#files.update(file);
    return this.mergeCopy(entry, { file, anchors: [], original });
  }

  /** Copies notes back from another file, which is the reader's own and so is left as it is. */
  async copyBack(entry: SessionEntry, moved: MovedNotes): Promise<void> {
    const { file, ids, original } = moved;
    const [markdown, anchors] = await Promise.all([this.#disk.read(file), this.#disk.read(original.anchors)]);
    const notes = readNotes(markdown, anchors, entry.session).notes.filter(({ id }) => ids.includes(id));
    await this.#setLinkApart(moved);
    await this.#store.addTo(entry, original, notes.map(withCoverAsTag));
  }

  /** The anchors stay, so the notes have their marks if they return. */
  async leaveElsewhere(moved: MovedNotes): Promise<void> {
    await this.#setLinkApart(moved);
    await this.#files.change(moved.original.anchors, (text) => {
      const anchors = parseAnchorsFile(text);
      return anchors ? serializeAnchorsFile(withNotesLeftElsewhere(anchors, moved.ids)) : text;
    });
  }

  async #setLinkApart({ original, file }: MovedNotes): Promise<void> {
    const anchors = parseAnchorsFile(await this.#disk.read(original.anchors));
    await this.#files.change(original.markdown, (text) =>
      withLinkSetApart(parseNotesFile(text, { anchors }), baseName(file)),
    );
  }

  /** Gives the original whatever its copy holds or has deleted, and then moves the copy out of sight. */
  async mergeCopy(entry: SessionEntry, { file, anchors, original }: Omit<FileCopy, "folder">): Promise<Merged> {
    const { session } = entry;
    const hasMarkdown = /\.md$/i.test(file.path);
    const copied = hasMarkdown ? await this.#disk.read(file) : "";
    const anchorTexts = await Promise.all([...anchors, original.anchors].map((uri) => this.#disk.read(uri)));
    const refusal = anchorTexts.map((text) => reasonNotToWrite({ markdown: copied, anchors: text })).find(Boolean);
    if (refusal !== undefined) throw new Error(refusal);
    const allAnchors = anchorTexts.reduce((merged, text) => mergeMissingAnchors(merged, text));
    const notesIn = (text: string): readonly Note[] => readNotes(text, allAnchors, session).notes;
    const ours = notesIn(await this.#disk.read(original.markdown));
    const theirs = notesIn(copied);
    // A sync program settles each file's conflict separately, so either side's tombstones may be in either file.
    const anchorFiles = anchorTexts.map((text) => parseAnchorsFile(text) ?? {});
    const deletedHere = deletedElsewhere(theirs, ours, anchorFiles);
    const deletedThere = hasMarkdown ? deletedElsewhere(ours, theirs, anchorFiles) : [];
    for (const { id, body } of deletedThere)
      await this.#store.change(entry, original, { kind: "delete", id, seenBody: body });
    const texts = deletedHere.reduce(
      (rest, { id }) => {
        const change = deleteNote(rest, session, id);
        return change.kind === "changed" ? change.texts : rest;
      },
      { markdown: copied, anchors: allAnchors },
    );
    const { markdown } = texts;
    await this.#files.change(original.anchors, (text) =>
      withTombstones(mergeMissingAnchors(text, texts.anchors), [...deletedHere, ...deletedThere]),
    );
    const links = this.#store.index.relinking([{ entry, files: noteFilesFor(file) }], { entry, files: original });
    const copies = [summaryIn(texts, session, "") ?? [], readNotes(markdown, texts.anchors, session).notes]
      .flat()
      .map((note) => withPictureLinks(note, links));
    const isOriginal = (files: NoteFiles): boolean => String(files.markdown) === String(original.markdown);
    const { added, edits } = changesFromCopy(
      (await this.#store.index.filesOf(entry)).find(isOriginal)?.notes ?? [],
      copies,
    );
    // A note without a time of creation would be left without its link, as if it had been typed into this file.
    const now = new Date().toISOString();
    await this.#store.addTo(
      entry,
      original,
      added.map((note) => ({ ...note, created: note.created || now })),
      texts,
    );
    for (const { original: note, fields } of edits) {
      // An earlier edit may have moved the note to the personal folder.
      const holders = (await this.#store.index.filesOf(entry)).filter(({ notes }) =>
        notes.some(({ id }) => id === note.id),
      );
      const files = holders.find(isOriginal) ?? holders[0] ?? original;
      await this.#store.change(entry, files, { kind: "edit", id: note.id, fields, base: note });
    }
    await this.#files.change(original.markdown, (text) =>
      withPropertiesOfCopy(text, markdown, parseNotesFile(text).eol),
    );
    const target = mergedFolderIn(this.#store.index.home);
    // Another copy may need the same anchors.
    const others = (await this.#store.index.troublesOf(entry)).copies.filter(
      (copy) => String(copy.file) !== String(file),
    );
    const needed = new Set(others.flatMap((copy) => copy.anchors.map(String)));
    for (const uri of uniqueBy([file, ...anchors.filter((each) => !needed.has(String(each)))], String))
      await moveFile(this.#files, uri, vscode.Uri.joinPath(target, baseName(uri)));
    const merged = (await this.#store.index.filesOf(entry)).map((each) => each.texts.markdown);
    return {
      kept: vscode.Uri.joinPath(target, baseName(file)),
      unmerged: unmergedLines(markdown, merged),
      combinedCount: edits.filter(({ original: note, fields }) => fields.body && !isSummary(note)).length,
    };
  }
}

function withTombstones(text: string, notes: readonly Note[]): string {
  const file = parseAnchorsFile(text);
  if (!file || notes.length === 0) return text;
  return serializeAnchorsFile(notes.reduce((each, note) => withTombstone(each, note.id, fingerprintOf(note)), file));
}
