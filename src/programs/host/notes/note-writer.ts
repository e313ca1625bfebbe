// Carries out the steps of a plan. The files are the source of truth: each step is applied to their contents on disk,
// so that no change made in another window or in an editor is lost, and the index follows.
import { isSummary, isSummaryId, type Note } from "#reading/model/note";
import { fingerprintOf } from "#reading/notes/merge-copy";
import type { AddedNote, NoteChange } from "#reading/notes/note-change";
import type { NoteFileContents } from "#reading/notes/notes";
import { reusingLast } from "#reading/notes/reuse-last";
import type { PastDeletion } from "#reading/notes/undo-deletion";
import type { NoteFiles } from "../library/note-locations";
import type { FileCache } from "../platform/file-cache";
import { parentOf } from "../platform/files";
import type { NoteIndex } from "./note-index";
import { copyPictures, withdrawUnusedPictures } from "./note-pictures";
import type { PairWriter } from "./pair-writer";
import { lookUpDetails, type PaperSources } from "./paper-facts";
import type { NewDetails, TagChange } from "./plans/file-details";
import {
  decideDeletion,
  type Deletion,
  editOfNote,
  type PairEdit,
  type TimedNote,
  withAdded,
  withAppended,
  withSummaryChanged,
} from "./plans/file-edits";
import { NoteNotSavedError, noteRemovedMessage, type Pictures, type Place, type Plan, type Step } from "./plans/plan";
import { planPictureWithdrawal } from "./plans/sharing";
import { warnOfConflictCopy, warnOfSharedPicture } from "./save-warnings";

/** A note that is waiting to be written. */
interface PendingAdd {
  readonly note: TimedNote;
  readonly resolve: (note: Note) => void;
  readonly reject: (error: unknown) => void;
}

const deletionsMax = 20;

const now = (): string => new Date().toISOString();

export class NoteWriter {
  /** Notes waiting for the current write to finish, by file. */
  readonly #pendingAdds = new Map<string, PendingAdd[]>();
  /** The latest deletions, oldest first. */
  #deletions: readonly PastDeletion[] = [];
  /** The pictures that have been copied ahead of a note that is still being saved. */
  readonly #arriving = new Set<Pictures>();
  readonly #pairs: PairWriter;
  readonly #files: FileCache;
  readonly #index: NoteIndex;
  readonly #sources: PaperSources;

  constructor(pairs: PairWriter, files: FileCache, sources: PaperSources) {
    this.#pairs = pairs;
    this.#files = files;
    this.#index = sources.index;
    this.#sources = sources;
  }

  /** Returns the last note that a step added or edited, as it was saved. */
  async carryOut(plan: Plan): Promise<Note | undefined> {
    let saved: Note | undefined;
    for (const step of plan) saved = (await this.#carryOutStep(step)) ?? saved;
    return saved;
  }

  /** Writes the paper's details, and changes no note. */
  updateDetails(place: Place, tagChange: TagChange | undefined): Promise<void> {
    return this.#write(place, (texts) => ({ ...texts }), { tagChange });
  }

  /** Whether a note that is added now would join a write that is under way. */
  isAddingTo({ markdown }: NoteFiles): boolean {
    return this.#pendingAdds.has(String(markdown));
  }

  async #carryOutStep(step: Step): Promise<Note | void> {
    switch (step.kind) {
      case "change":
        return this.#withPictures(step.place, step.pictures, () => this.#change(step.place, step.change));
      case "append": {
        const { place, notes, replaced, pictures } = step;
        const append: PairEdit = (texts) => withAppended(texts, place.entry.session, notes);
        return this.#withPictures(place, pictures, () => this.#write(place, append, { replaced }));
      }
      case "remove original":
        return this.#delete(step.place, { id: step.id, seenBody: step.seenBody, isMoved: true });
      case "remove anchor":
        return this.#pairs.removeAnchor(step.files, step.id);
      case "withdraw pictures":
        return this.#withdrawPictures(step.place, step.before);
      case "warn of conflict copy":
        return warnOfConflictCopy(step.file);
    }
  }

  async #change(place: Place, change: NoteChange): Promise<Note | void> {
    const { session } = place.entry;
    const at = now();
    if (change.kind === "add" ? isSummary(change.note) : isSummaryId(change.id)) {
      await this.#write(place, (texts) => withSummaryChanged(texts, session, change, at));
      return (await this.#notesIn(place)).find(isSummary);
    }
    if (change.kind === "add") return this.#add(place, change.note, at);
    if (change.kind === "delete") return this.#delete(place, change);
    await this.#write(place, editOfNote(session, { ...change.fields, id: change.id, base: change.base, at }));
    const saved = (await this.#notesIn(place)).find(({ id }) => id === change.id);
    if (!saved) throw new NoteNotSavedError(noteRemovedMessage);
    return saved;
  }

  /** Notes that are added during a write are batched into the next write. */
  #add(place: Place, added: AddedNote, at: string): Promise<Note> {
    const note = { ...added, target: { ...added.target, session: place.entry.session.id }, at };
    return new Promise((resolve, reject) => {
      const pending = { note, resolve, reject };
      const waiting = this.#pendingAdds.get(String(place.files.markdown));
      if (waiting) waiting.push(pending);
      else void this.#addInBatches(place, pending);
    });
  }

  async #addInBatches(place: Place, first: PendingAdd): Promise<void> {
    const waiting = [first];
    this.#pendingAdds.set(String(place.files.markdown), waiting);
    while (waiting.length > 0) {
      const batch = waiting.splice(0);
      await this.#addTogether(place, batch).catch((error: unknown) => {
        for (const { reject } of batch) reject(error);
      });
    }
    this.#pendingAdds.delete(String(place.files.markdown));
  }

  async #addTogether(place: Place, batch: readonly PendingAdd[]): Promise<void> {
    const notes = batch.map(({ note }) => note);
    const refusals = new Map<string, string>();
    const addAll = reusingLast((texts) => {
      const added = withAdded(texts, place.entry.session, notes, this.#deletions);
      for (const [id, reason] of added.refusals) refusals.set(id, reason);
      return added.texts;
    });
    await this.#write(place, addAll);
    const saved = new Map((await this.#notesIn(place)).map((note) => [note.id, note]));
    for (const { note, resolve, reject } of batch) {
      const found = saved.get(note.id);
      if (found) resolve(found);
      else reject(new NoteNotSavedError(refusals.get(note.id) ?? noteRemovedMessage));
    }
  }

  #delete(place: Place, deletion: Deletion): Promise<void> {
    let fingerprint: string | undefined;
    const withoutNote = (texts: NoteFileContents): string => {
      const decided = decideDeletion(texts, place.entry.session, deletion);
      if (decided) this.#deletions = [...this.#deletions, decided].slice(-deletionsMax);
      if (decided && !deletion.isMoved) fingerprint = fingerprintOf(decided.note);
      return decided?.after ?? texts.markdown;
    };
    return this.#pairs.delete(place, deletion.id, withoutNote, () => fingerprint);
  }

  #write(place: Place, edit: PairEdit, details: NewDetails = {}): Promise<void> {
    const mayBeNewFile = !this.#pairs.wasPresent(place.files.markdown);
    return this.#pairs.write(place, edit, lookUpDetails(this.#sources, place, { ...details, mayBeNewFile }));
  }

  async #notesIn({ entry, files }: Place): Promise<readonly Note[]> {
    return (await this.#index.readFile(files, entry)).notes;
  }

  /** Copies the pictures, and then saves. If either fails, the pictures leave a group's folder again. */
  async #withPictures<T>(place: Place, pictures: Pictures | undefined, save: () => Promise<T>): Promise<T> {
    if (!pictures || pictures.names.length === 0) return save();
    const { from, names } = pictures;
    const source = this.#index.pictureFolderOf(from.entry, from.files.markdown);
    const target = this.#index.pictureFolderOf(place.entry, place.files.markdown);
    this.#arriving.add(pictures);
    try {
      return await this.#pairs
        .guard(place.files.markdown, () => copyPictures(names, source, target))
        .then(save)
        .finally(() => this.#arriving.delete(pictures));
    } catch (error) {
      await this.carryOut(planPictureWithdrawal(place, ""));
      throw error;
    }
  }

  /** Never rejects, because the change to the note stands. */
  async #withdrawPictures({ entry, files }: Place, before: string): Promise<void> {
    const index = this.#index;
    const shared = index.pictureFolderOf(entry, files.markdown);
    const personal = index.pictureFolderOf(entry, index.personalFilesOf(entry).markdown);
    const known = async (): Promise<readonly string[]> => {
      const inGroup = (await index.allFiles()).filter(({ root }) => String(root) === String(parentOf(shared)));
      const texts = await Promise.all(inGroup.map(({ markdown }) => this.#files.read(markdown)));
      return [...texts, ...entry.season.sessions.map(({ body }) => body)];
    };
    const isAwaited = (name: string): boolean => [...this.#arriving].some(({ names }) => names.includes(name));
    await withdrawUnusedPictures({ shared, personal, before, known, isAwaited }).catch((error: unknown) =>
      warnOfSharedPicture(shared, error),
    );
  }
}
