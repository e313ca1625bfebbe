// Writes the two files of a pair, in an order that is safe to interrupt. An anchor without its note is harmless, but a
// note without its anchor loses its position. The anchors therefore gain a note first, and lose it last.
import * as vscode from "vscode";
import {
  parseAnchorsFile,
  serializeAnchorsFile,
  tombstoneOf,
  withoutAnchor,
  withTombstone,
} from "#reading/notes/anchors-file";
import { withAnchorsOfCopies } from "#reading/notes/note-copies";
import { completedAnchors, type NoteFileContents } from "#reading/notes/notes";
import { type DetailsOptions, withPaperDetails } from "#reading/notes/paper-details";
import { reusingLast } from "#reading/notes/reuse-last";
import { ignoring } from "#programs/wire/failures";
import { settingFor } from "../library/note-folders";
import type { NoteFiles } from "../library/note-locations";
import { assertUtf8 } from "../platform/editor-file";
import type { FileCache } from "../platform/file-cache";
import { passGate, passGuards } from "../platform/group-gate";
import { describeSaveError } from "#base/save-error";
import { SharedTextFiles } from "../platform/shared-text-file";
import type { NoteIndex } from "./note-index";
import type { PairEdit } from "./plans/file-edits";
import { NoteNotSavedError, type NotePlace } from "./plans/plan";

/** The Markdown file has gone since it was located. Writing on would start a second one. */
export class FileMovedError extends NoteNotSavedError {
  constructor() {
    super("The notes file was moved while it was being saved. Save the note again.");
  }
}

/** Returns the paper's details for a pair of files with these contents. */
export type DetailsLookup = (before: NoteFileContents) => Promise<DetailsOptions>;

/** One attempt to write the anchors. */
interface AnchorsWrite {
  readonly before: NoteFileContents;
  /** The new text of the anchors file. */
  readonly written: string;
  /** The edit that gave that text, including the paper's details. */
  readonly detailedEdit: PairEdit;
}

export class PairWriter implements vscode.Disposable {
  readonly #saved = new vscode.EventEmitter<vscode.Uri>();
  readonly onDidSave = this.#saved.event;
  /** A change to one file depends on the other as it is on disk, which the cache may not have caught up with. */
  readonly #disk = new SharedTextFiles();
  /** The Markdown files that existed when they were last located or written. */
  readonly #present = new Set<string>();
  #writeCount = 0;
  readonly #files: FileCache;
  readonly #index: NoteIndex;
  readonly #log: vscode.LogOutputChannel;

  constructor(files: FileCache, index: NoteIndex, log: vscode.LogOutputChannel) {
    this.#files = files;
    this.#index = index;
    this.#log = log;
  }

  get isSaving(): boolean {
    return this.#writeCount > 0;
  }

  /** Reads a Markdown file ahead of a save, which fails if the file then disappears. Undefined if it is unreadable. */
  async readBeforeSave(markdown: vscode.Uri): Promise<string | undefined> {
    const text = await this.#disk.read(markdown).catch(ignoring("the notes file may not exist"));
    if (text) this.#present.add(String(markdown));
    else this.#present.delete(String(markdown));
    return text;
  }

  wasPresent(markdown: vscode.Uri): boolean {
    return this.#present.has(String(markdown));
  }

  /** Writes the anchors and then the Markdown. If the second write fails, the first is undone. */
  write(place: NotePlace, edit: PairEdit, detailsOf: DetailsLookup): Promise<void> {
    const { files } = place;
    return this.guard(files.markdown, async () => {
      await assertUtf8(files.markdown);
      await this.#adoptCopiedAnchors(place);
      const write = await this.#writeAnchors(place, edit, detailsOf);
      try {
        // The old Markdown with the new anchors would look like an edit by hand, so this starts from the old ones.
        const { anchors } = write.before;
        await this.#files.change(
          files.markdown,
          (markdown) => write.detailedEdit({ markdown, anchors }, "markdown").markdown,
        );
      } catch (error) {
        await this.#rollBack(files, write).catch(
          ignoring("the failed save is the error to report, although it could not be rolled back"),
        );
        throw error;
      }
    });
  }

  /**
   * Writes the Markdown that `withoutNote` returns, and then removes the note's anchor. A tombstone takes its place if
   * `fingerprint` then returns one.
   */
  delete(
    place: NotePlace,
    id: string,
    withoutNote: (texts: NoteFileContents) => string,
    fingerprint: () => string | undefined,
  ): Promise<void> {
    const { markdown, anchors } = place.files;
    return this.guard(markdown, async () => {
      await this.#adoptCopiedAnchors(place);
      await this.#files.change(markdown, async (text) => {
        this.#assertStillThere(markdown, text);
        const stored = await this.#disk.read(anchors);
        const after = withoutNote({ markdown: text, anchors: stored });
        // The anchors first record what only this Markdown shows, such as a tag that was typed into it.
        const complete = (current: string): string =>
          completedAnchors({ markdown: text, anchors: current }, place.entry.session);
        if (after !== text && complete(stored) !== stored) await this.#files.change(anchors, complete);
        return after;
      });
      await this.#removeAnchor(anchors, id, fingerprint());
    });
  }

  removeAnchor({ markdown, anchors }: NoteFiles, id: string): Promise<void> {
    return this.guard(markdown, () => this.#removeAnchor(anchors, id));
  }

  /** Runs `work` as a save of `file`. Any failure becomes a NoteNotSavedError. */
  async guard(file: vscode.Uri, work: () => Promise<void>): Promise<void> {
    this.#writeCount++;
    try {
      // An unavailable folder explains itself better than the first read from it would.
      await passGuards(file);
      await work();
    } catch (error) {
      if (error instanceof NoteNotSavedError) throw error;
      this.#log.error(error instanceof Error ? error : String(error));
      const path = vscode.workspace.asRelativePath(file);
      throw new NoteNotSavedError(describeSaveError(error, path, "note", settingFor(file)));
    } finally {
      this.#writeCount--;
    }
    this.#saved.fire(file);
  }

  dispose(): void {
    this.#saved.dispose();
  }

  /** Returns the last attempt that changed the anchors or, if none did, the first. */
  async #writeAnchors(place: NotePlace, edit: PairEdit, detailsOf: DetailsLookup): Promise<AnchorsWrite> {
    const { markdown, anchors } = place.files;
    const attempts: AnchorsWrite[] = [];
    await this.#files.change(anchors, async (text) => {
      const before = { markdown: await this.#disk.read(markdown), anchors: text };
      const detailedEdit = this.#withDetails(place, edit, await detailsOf(before));
      const after = detailedEdit(before, "anchors");
      // The anchors repeat a note's passage, so they must not be written if the Markdown will be refused.
      await passGate(markdown, { content: after.markdown, known: before.markdown });
      attempts.push({ before, written: after.anchors, detailedEdit });
      return after.anchors;
    });
    return attempts.reduce((chosen, attempt) => (attempt.written === attempt.before.anchors ? chosen : attempt));
  }

  #withDetails({ entry, files }: NotePlace, edit: PairEdit, details: DetailsOptions): PairEdit {
    const addDetails = reusingLast((texts) => withPaperDetails(texts, entry.session, details));
    return (texts, file) => {
      this.#assertStillThere(files.markdown, texts.markdown);
      const edited = edit(texts, file);
      return edited === texts ? texts : addDetails(edited);
    };
  }

  /**
   * Restores the anchors after the Markdown could not be written, unless either file has changed since. A first save
   * leaves an empty anchors file, which counts as none. Deleting it could lose what another window is writing there.
   */
  async #rollBack({ markdown, anchors }: NoteFiles, { before, written }: AnchorsWrite): Promise<void> {
    if ((await this.#disk.read(markdown)) !== before.markdown) return;
    await this.#files.change(anchors, (text) => (text === written ? before.anchors : text));
  }

  /** Stores the anchors that only a conflict copy has. A save would otherwise give their notes poorer ones. */
  async #adoptCopiedAnchors({ entry, files }: NotePlace): Promise<void> {
    const uris = this.#index.anchorCopiesOf(entry, files);
    if (uris.length === 0) return;
    const [markdown = "", ...copies] = await Promise.all([files.markdown, ...uris].map((uri) => this.#disk.read(uri)));
    await this.#files.change(files.anchors, (anchors) => withAnchorsOfCopies({ markdown, anchors }, copies));
  }

  #removeAnchor(anchors: vscode.Uri, id: string, fingerprint?: string): Promise<void> {
    return this.#files.change(anchors, (text) => {
      const file = parseAnchorsFile(text);
      if (file === undefined || text === "") return text;
      if (fingerprint !== undefined) return serializeAnchorsFile(withTombstone(file, id, fingerprint));
      // A repeated deletion finds no note, and must leave the first one's tombstone.
      return tombstoneOf(file, id) === undefined ? serializeAnchorsFile(withoutAnchor(file, id)) : text;
    });
  }

  #assertStillThere(markdown: vscode.Uri, text: string): void {
    if (text !== "") this.#present.add(String(markdown));
    else if (this.wasPresent(markdown)) throw new FileMovedError();
  }
}
