// A session's two notes files in memory, changed with the same functions that the extension uses.
import type { Note } from "#reading/model/note";
import type { NoteChange } from "#reading/notes/note-change";
import {
  addNote,
  deleteNote,
  editNote,
  type NoteChangeResult,
  type NoteFileContents,
  readNotes,
} from "#reading/notes/notes";
import type { Session } from "#reading/model/session";

export class NotesFiles {
  texts: NoteFileContents = { markdown: "", anchors: "" };
  isFull = false;

  constructor(readonly session: Session) {}

  all(): readonly Note[] {
    return readNotes(this.texts.markdown, this.texts.anchors, this.session).notes;
  }

  async change(_entry: unknown, change: NoteChange): Promise<Note | undefined> {
    const { texts, session } = this;
    if (change.kind === "add") return this.#write(addNote(texts, session, { ...change.note, at: "" }));
    const { id } = change;
    if (change.kind === "edit")
      return this.#write(editNote(texts, session, { ...change.fields, id, base: change.base, at: "" }));
    if (this.all().some((note) => note.id === id)) this.#write(deleteNote(texts, session, id, change.seenBody));
    return undefined;
  }

  #write(result: NoteChangeResult): Note {
    if (this.isFull) throw new Error("The disk is full.");
    if (result.kind === "refused") throw new Error(result.reason);
    this.texts = result.texts;
    return result.note;
  }
}
