// The note under which a question's answers are saved. It is always personal: a question that the group can read gets
// a personal copy, so that an answer reaches the group only when the reader shares it.
import { firstAnswerIn, turnsIn } from "#reading/model/asked-question";
import type { Note } from "#programs/wire/note";
import { newNoteId } from "../../notes/note-drafts";
import type { NoteService } from "../../notes/note-service";
import { visibleNotes } from "../../notes/notes-state";

const isPersonal = ({ author, audience }: Note): boolean => author === undefined && audience !== "group";

const identityOf = ({ body, citation, target }: Note): string =>
  JSON.stringify([
    turnsIn(body)[0].question,
    citation?.reading,
    citation?.page,
    citation?.quotation,
    citation?.area && [citation.area.left, citation.area.top].map(Math.round),
    target.point,
    target.quote?.exact,
  ]);

export class QuestionNote {
  readonly service: NoteService;
  #note: Note;
  #wasSaved: boolean;
  #copyId = newNoteId();

  constructor(service: NoteService, asked: Note) {
    this.service = service;
    const notes = visibleNotes(service.state);
    const isCopy = (note: Note): boolean =>
      isPersonal(note) && firstAnswerIn(note.body) !== undefined && identityOf(note) === identityOf(asked);
    this.#wasSaved = notes.some(({ id }) => id === asked.id);
    // Asking again about the same passage reopens the answer that it has.
    const isShownAsItIs = asked.author !== undefined || (this.#wasSaved && isPersonal(asked));
    this.#note = (isShownAsItIs ? undefined : notes.findLast(isCopy)) ?? asked;
    this.#wasSaved ||= this.#note !== asked;
  }

  get #saved(): Note | undefined {
    return visibleNotes(this.service.state).find(({ id }) => id === this.#note.id);
  }

  /** The text of a save that has failed, which waits in an editor. */
  get #unsaved(): string | undefined {
    return this.service.state.editors.find(({ draft, failure }) => failure && draft.key === this.#note.id)?.draft.text;
  }

  /** The id under which answers are saved, even before a shared question has its personal copy. */
  get id(): string {
    const saved = this.#saved;
    return saved && !isPersonal(saved) ? this.#copyId : this.#note.id;
  }

  get current(): Note {
    const note = this.#saved ?? this.#note;
    return { ...note, body: this.#unsaved ?? note.body };
  }

  /** Another member's note can only be read, because a follow-up would send their words to a model. */
  get isOwn(): boolean {
    return this.#note.author === undefined;
  }

  get isSaved(): boolean {
    return this.#saved !== undefined;
  }

  get isDeleted(): boolean {
    return this.#wasSaved && !this.#saved && this.#unsaved === undefined;
  }

  /** Replaces the note's text. `name` is what Undo calls the change. */
  write(body: string, name: string): void {
    const saved = this.#saved;
    const wording = { name, status: "" };
    if (this.#unsaved !== undefined) this.service.cancel(this.#note.id);
    this.#wasSaved = true;
    if (saved && isPersonal(saved)) {
      // Another window may have shared the note since, in which case this takes it back.
      const fields = { body, audience: "personal" } as const;
      const base = { kind: saved.kind, body: saved.body };
      return void this.service.submit({ kind: "edit", id: saved.id, fields, base }, wording);
    }
    const { target, citation } = saved ?? this.#note;
    const copy = {
      id: this.id,
      kind: saved ? "note" : this.#note.kind,
      done: false,
      body,
      target,
      // A picture's path is relative to the file of the note that had it.
      citation: citation && { ...citation, picture: undefined },
      audience: "personal",
    } as const;
    this.#note = { ...copy, created: "", modified: "" };
    this.#copyId = newNoteId();
    void this.service.submit(
      { kind: "add", note: copy },
      saved ? { name, status: "Saved in a personal note." } : wording,
    );
  }
}
