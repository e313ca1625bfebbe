// What each kind of step does to the contents of a pair of files. Another program may change the files during a save,
// so an edit can be applied several times, each time to the latest contents. It throws if the change is refused.
import type { Note } from "#reading/model/note";
import type { Session } from "#reading/model/session";
import type { AddedNote, NoteChange } from "#reading/notes/note-change";
import {
  addNote,
  addNotes,
  changeSummary,
  deleteNote,
  editNote,
  type NewNote,
  type NoteEdit,
  type NoteFileContents,
  noteHeadingLine,
  readNotes,
  reasonNotToWrite,
} from "#reading/notes/notes";
import { type PastDeletion, undoDeletion } from "#reading/notes/undo-deletion";
import { NoteNotSavedError } from "./plan";

/** `file` names the one of the two files that is about to be written. Returning `texts` itself writes nothing. */
export type PairEdit = (texts: NoteFileContents, file: keyof NoteFileContents) => NoteFileContents;

export type TimedNote = AddedNote & { readonly at: string };

export function withAppended(texts: NoteFileContents, session: Session, notes: readonly NewNote[]): NoteFileContents {
  const after = addNotes(texts, session, notes);
  if (after === undefined) throw new NoteNotSavedError(reasonNotToWrite(texts) ?? "");
  return after;
}

export function withSummaryChanged(
  texts: NoteFileContents,
  session: Session,
  change: NoteChange,
  at: string,
): NoteFileContents {
  const after = changeSummary(texts, session, change, at);
  if ("reason" in after) throw new NoteNotSavedError(after.reason);
  return after;
}

interface Additions {
  readonly texts: NoteFileContents;
  /** Why notes were left out, by id. One such note does not hold up the others. */
  readonly refusals: ReadonlyMap<string, string>;
}

/** Adding a note that is among the `deletions` puts it back as it was. */
export function withAdded(
  before: NoteFileContents,
  session: Session,
  notes: readonly TimedNote[],
  deletions: readonly PastDeletion[],
): Additions {
  const refusals = new Map<string, string>();
  const add = (texts: NoteFileContents, note: TimedNote): NoteFileContents => {
    // Skip notes that are already in the file, so that retries are idempotent.
    if (noteHeadingLine(texts.markdown, note.id) !== undefined) return texts;
    const deletion = deletions.findLast((each) => each.note.id === note.id);
    const restored = deletion && undoDeletion(texts, note, deletion);
    if (restored) return restored;
    const change = addNote(texts, session, note);
    if (change.kind === "changed") return change.texts;
    refusals.set(note.id, change.reason);
    return texts;
  };
  return { texts: notes.reduce(add, before), refusals };
}

/** Returns the edit for one save. It remembers its earlier attempts, so that a retry overwrites no later writer. */
export function editOfNote(session: Session, edit: NoteEdit): PairEdit {
  // For each file, the values of the edited fields that our first attempt found, and those that we have written.
  const known = { anchors: new Set<string>(), markdown: new Set<string>() };
  return (texts, file) => {
    const note = readNotes(texts.markdown, texts.anchors, session).notes.find(({ id }) => id === edit.id);
    const values = known[file];
    // On a retry, any other values are a later writer's, and are kept. An edit with a base is merged instead.
    if (!edit.base && note && values.size > 0 && !values.has(editedValues(note, edit))) return texts;
    const change = editNote(texts, session, edit);
    if (change.kind === "refused") throw new NoteNotSavedError(change.reason);
    for (const version of [note, change.note]) if (version) values.add(editedValues(version, edit));
    return change.texts;
  };
}

/** Serialises those of a note's fields that an edit sets, for comparison. */
function editedValues(note: Note, edit: NoteEdit): string {
  const fields = ["kind", "done", "colour", "body", "citation", "target"] as const;
  return JSON.stringify(fields.map((field) => (edit[field] === undefined ? null : note[field])));
}

export interface Deletion {
  readonly id: string;
  readonly seenBody?: string | undefined;
  /** Set if the note has been copied to another file. */
  readonly isMoved?: boolean;
}

/** Returns undefined if the note no longer exists, and throws if its text is no longer `seenBody`. */
export function decideDeletion(
  texts: NoteFileContents,
  session: Session,
  { id, seenBody, isMoved }: Deletion,
): PastDeletion | undefined {
  const change = deleteNote(texts, session, id, seenBody, isMoved);
  if (change.kind === "changed") return { note: change.note, before: texts, after: change.texts.markdown };
  if (noteHeadingLine(texts.markdown, id) === undefined) return undefined;
  throw new NoteNotSavedError(change.reason);
}
