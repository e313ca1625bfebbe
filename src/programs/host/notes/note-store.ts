// The entry point for every change to notes. Each method finds the files, reads them, asks a function in `plans` what
// to write, and hands the plan to the writer. It rejects with NoteNotSavedError, whose message is meant for the user.
import * as vscode from "vscode";
import type { Note } from "#reading/model/note";
import { changedNoteId, type NoteChange } from "#reading/notes/note-change";
import type { NewNote, NoteFileContents } from "#reading/notes/notes";
import type { RecordedPaper } from "#reading/notes/recorded-papers";
import { withCoverAsTag } from "#reading/publishing/privacy";
import type { SessionEntry } from "../library/catalogue";
import type { NoteFiles } from "../library/note-locations";
import type { FileCache } from "../platform/file-cache";
import { FileTroubles } from "./file-troubles";
import { NoteIndex, type NoteLayout } from "./note-index";
import { NoteWriter } from "./note-writer";
import { FileMovedError, PairWriter } from "./pair-writer";
import type { PaperSources } from "./paper-facts";
import { replacedPapersOf, type TagChange } from "./plans/file-details";
import { changeWithPictureLinks } from "./plans/picture-links";
import { isSameFile, type NotePlace, type Place, type Snapshot } from "./plans/plan";
import { planChange, planDroppedPictures, routeOf } from "./plans/plan-change";
import {
  decideMove,
  inOrderOfRemoval,
  type NoteNames,
  noteToMove,
  planCopy,
  planMerge,
  planPersonalCopies,
  planRemoval,
  planRemovalFromCopy,
  planRemovalOfCopied,
  withDoubtfulNotes,
  writtenCopy,
} from "./plans/plan-move";
import { divideNotes, planPictureWithdrawal, withoutPrivateContext } from "./plans/sharing";
import { NoteHistory } from "./versions/note-history";
import type { VersionStore } from "./versions/version-store";

interface Dependencies extends Omit<PaperSources, "index"> {
  readonly files: FileCache;
  readonly layout: NoteLayout;
  readonly versions: VersionStore;
  readonly log: vscode.LogOutputChannel;
  /** Runs before a note is added to a session, and returns its entry as it then is. */
  readonly prepare: (entry: SessionEntry) => Promise<SessionEntry>;
}

const attemptsMax = 3;

const idsOf = (notes: readonly NewNote[]): readonly string[] => notes.map(({ id }) => id);

export class NoteStore implements vscode.Disposable {
  readonly index: NoteIndex;
  readonly history: NoteHistory;
  readonly troubles: FileTroubles;
  readonly prepare: Dependencies["prepare"];
  readonly fingerprints: Dependencies["fingerprints"];
  /** Fires with the Markdown file after this window has saved a change to it. */
  readonly onDidSave: vscode.Event<vscode.Uri>;
  readonly #pairs: PairWriter;
  readonly #writer: NoteWriter;

  constructor({ files, layout, versions, log, prepare, ...sources }: Dependencies) {
    this.index = new NoteIndex(files, layout);
    this.#pairs = new PairWriter(files, this.index, log);
    this.#writer = new NoteWriter(this.#pairs, files, { ...sources, index: this.index });
    this.history = new NoteHistory(files, this.index, this.#pairs, versions);
    this.troubles = new FileTroubles(this, files);
    this.prepare = prepare;
    this.fingerprints = sources.fingerprints;
    this.onDidSave = this.#pairs.onDidSave;
  }

  /** Whether a save is in progress, during which a new pair of files is incomplete. */
  get isSaving(): boolean {
    return this.#pairs.isSaving;
  }

  /**
   * Applies a change to one pair of a session's files or, if it makes a note private, to the personal pair. Returns the
   * note as saved, or undefined if it was deleted.
   */
  async change(entry: SessionEntry, files: NoteFiles, change: NoteChange): Promise<Note | undefined> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#change(await this.#locate({ entry, files }, [changedNoteId(change)]), change);
      } catch (error) {
        if (!(error instanceof FileMovedError) || attempt === attemptsMax) throw error;
      }
    }
  }

  /**
   * Adds notes to a pair of files. Unless that pair is personal, the private notes go to the personal folder instead.
   * `source` is the pair that the notes come from, which may record papers that the session no longer lists.
   */
  async addTo(
    entry: SessionEntry,
    files: NoteFiles,
    notes: readonly NewNote[],
    source?: NoteFileContents,
  ): Promise<void> {
    if (this.index.accessOf(entry, files) === "personal")
      return this.#append({ entry, files }, notes, source && replacedPapersOf(notes, source, entry));
    const { personal, shared } = divideNotes(notes, entry.session);
    await this.#append(this.#personalPlace(entry), personal);
    await this.#append({ entry, files }, shared);
  }

  copyToPersonalFolder(entry: SessionEntry, notes: readonly Note[]): Promise<void> {
    return this.#append(this.#personalPlace(entry), notes.map(withCoverAsTag));
  }

  /** Moves a note to another audience's file, and returns it as it is there. A retry completes a failed move. */
  async move(source: NotePlace, destination: NotePlace, id: string, names: NoteNames): Promise<Note> {
    const from = await this.#read(source);
    const shown = await this.index.notesOf(source.entry);
    const isPrivateInCopy = shown.some((each) => each.id === id && each.coveredBy === "copy");
    const note = noteToMove(from, id);
    const to = await this.#locate(destination, [id]);
    if (isSameFile(to.files, from.files)) return note;
    const move = decideMove({ from, to, note, names, isPrivateInCopy });
    await this.#writer.carryOut(planCopy(move));
    const written = writtenCopy(move.copy, await this.#read(to));
    const merged = await this.#writer.carryOut(planMerge(move, written));
    await this.#removeFromCopies(from, note, to);
    await this.#writer.carryOut(planRemoval(move));
    return merged ?? written;
  }

  /** Moves notes to the personal folder, together with any text that may belong to a private one. */
  async moveToPersonalFolder(entry: SessionEntry, files: NoteFiles, leaving: readonly Note[]): Promise<void> {
    const from = await this.#read({ entry, files });
    const notes = withDoubtfulNotes(leaving, from);
    if (isSameFile(this.index.personalFilesOf(entry), files)) return;
    const to = await this.#locate(this.#personalPlace(entry), idsOf(notes));
    if (notes.length > 0) await this.#writer.carryOut(planPersonalCopies(notes, from, to));
    for (const note of inOrderOfRemoval(notes)) {
      const removal = planRemovalOfCopied(note, await this.#read(from), await this.#read(to));
      await this.#removeFromCopies(from, note, to);
      await this.#writer.carryOut(removal);
    }
    await this.#writer.carryOut(planPictureWithdrawal(from, from.texts.markdown));
  }

  /** Brings the paper's details in the reader's own files up to date. */
  async updateDetails(entry: SessionEntry, tagChange?: TagChange): Promise<void> {
    for (const files of await this.index.filesOf(entry))
      if (files.author === undefined) await this.#writer.updateDetails(this.index.placeOf({ entry, files }), tagChange);
  }

  dispose(): void {
    vscode.Disposable.from(this.index, this.#pairs, this.troubles, this.history).dispose();
  }

  async #change(place: Place, wanted: NoteChange): Promise<Note | undefined> {
    const change = place.access === "personal" ? wanted : withoutPrivateContext(wanted, place.entry.session);
    const to = await this.#keepPrivate(place, change);
    const relinked = changeWithPictureLinks(change, this.index.relinking([place], to));
    const plan = planChange(relinked, to, this.#personalPlace(place.entry));
    // Only an edit or a deletion can leave something behind, and that matters only in a group's folder.
    if (to.access !== "shared" || change.kind === "add") return this.#writer.carryOut(plan);
    const before = await this.#read(to);
    const saved = await this.#writer.carryOut(plan);
    const deleted = change.kind === "delete" && before.notes.find(({ id }) => id === change.id);
    if (deleted) await this.#removeFromCopies(to, deleted);
    await this.#writer.carryOut(planDroppedPictures(before, change.id, saved));
    return saved;
  }

  /** Returns the place in which a change is saved, after moving its note there if the change makes it private. */
  async #keepPrivate(place: Place, change: NoteChange): Promise<Place> {
    if (place.access === "personal" || change.kind === "delete") return place;
    const { entry, files } = place;
    const file = (await this.index.filesOf(entry)).find((each) => isSameFile(each, files));
    // Another member's note is not the reader's to move.
    if (file?.author !== undefined) return place;
    const route = routeOf(change, file?.notes ?? [], entry.session);
    if (route.to === "same file") return place;
    const personal = await this.#locate(this.#personalPlace(entry), [changedNoteId(change)]);
    if (route.leaving.length > 0) await this.moveToPersonalFolder(entry, files, route.leaving);
    return personal;
  }

  async #append(
    requested: NotePlace,
    notes: readonly NewNote[],
    replaced: readonly RecordedPaper[] = [],
  ): Promise<void> {
    if (notes.length === 0) return;
    const place = await this.#locate(requested, idsOf(notes));
    await this.#writer.carryOut([{ kind: "append", place, notes, replaced }]);
  }

  /** Takes a note that leaves a group's file out of that file's conflict copies too. */
  async #removeFromCopies(original: Place, note: Note, destination?: Place): Promise<void> {
    if (original.access !== "shared") return;
    const { entry, files } = original;
    const { copies } = await this.index.troublesOf(entry);
    for (const { file, anchors } of copies.filter((copy) => isSameFile(copy.original, files))) {
      const place = this.index.placeOf({ entry, files: { markdown: file, anchors: anchors[0] ?? files.anchors } });
      const contents = /\.md$/i.test(file.path) ? await this.#read(place) : undefined;
      const copy = { original, place, contents, anchors };
      await this.#writer.carryOut(planRemovalFromCopy(note, copy, destination && (await this.#read(destination))));
    }
  }

  /**
   * Returns where a pair of files is now, and reads it there, so that a save fails if it moves again. `adding` are the
   * ids of the notes that are being saved.
   */
  async #locate({ entry, files }: NotePlace, adding: readonly string[]): Promise<Place> {
    const folder = this.index.folderOf(entry, files.markdown);
    const isAbsent = !this.#writer.isAddingTo(files) && (await this.#pairs.readBeforeSave(files.markdown)) === "";
    if (!folder || !isAbsent) return this.index.placeOf({ entry, files });
    await this.troubles.searchBeforeSaving({ entry, files }, folder, adding);
    const found = this.index.destinationIn(folder, entry);
    if (!isSameFile(found, files)) return this.#locate({ entry, files: found }, adding);
    // The file may have come back during the search.
    await this.#pairs.readBeforeSave(found.markdown);
    return this.index.placeOf({ entry, files: found });
  }

  #personalPlace(entry: SessionEntry): Place {
    return this.index.placeOf({ entry, files: this.index.personalFilesOf(entry) });
  }

  async #read(place: NotePlace): Promise<Snapshot> {
    const { texts, notes } = await this.index.readFile(place.files, place.entry);
    return { ...this.index.placeOf(place), texts, notes };
  }
}
