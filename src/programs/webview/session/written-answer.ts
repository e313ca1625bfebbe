// The reader's written answer at one step of the guided path. It is a draft until it has been saved as a note.
import { getOrInsert } from "#base/maps";
import type { NoteFields } from "#reading/notes/note-change";
import { answerIn, answerNoteBody, answerNoteOf } from "#reading/path/answer-notes";
import type { DraftStore } from "#programs/wire/drafts/draft-store";
import type { Note } from "#programs/wire/note";
import { KeyedQueue } from "#programs/wire/queue";
import { audienceField, audienceOfDraft, newNoteId } from "../notes/note-drafts";
import type { NoteService } from "../notes/note-service";
import type { NoteAudience } from "#reading/model/note";
import { type PrivacyCause, privacyOfText } from "#reading/publishing/privacy";
import { defaultAudience } from "../notes/page-group";

export interface Question {
  readonly session: string;
  readonly step: string;
  readonly ask: string;
  /** The discussion point to which a new note is attached. */
  readonly point?: string | undefined;
  /** The id of the answer's note, if that note does not name its step. */
  readonly linkedNote?: string | undefined;
}

/** The saves of each step's answer run in turn, so that the second finds the note that the first made. */
const saveQueues = new WeakMap<NoteService, KeyedQueue>();

export class WrittenAnswer {
  readonly #notes: NoteService;
  readonly #drafts: DraftStore;
  readonly #question: Question;
  #isTyped = false;
  /** Outlasts the draft of an answer that is still empty. */
  #chosenAudience: NoteAudience | undefined;

  constructor(notes: NoteService, drafts: DraftStore, question: Question) {
    this.#notes = notes;
    this.#drafts = drafts;
    this.#question = question;
  }

  get note(): Note | undefined {
    return answerNoteOf(this.#notes.state.notes, this.#question.step, this.#question.linkedNote);
  }

  get isDraft(): boolean {
    return this.#draft !== undefined;
  }

  get text(): string {
    return this.#draft?.text ?? answerIn(this.note?.body ?? "", this.#question.ask);
  }

  get audience(): NoteAudience {
    const draft = this.#draft;
    return draft
      ? audienceOfDraft(draft, this.note)
      : (this.note?.audience ?? this.#chosenAudience ?? defaultAudience());
  }

  /** What makes the text private, whatever its audience. */
  get privacy(): PrivacyCause | undefined {
    return privacyOfText(this.text) ?? this.note?.coveredBy;
  }

  /** An answer leaves the group's folder immediately, but enters it only when it is saved. */
  async setAudience(audience: NoteAudience): Promise<void> {
    this.#chosenAudience = audience;
    void this.edit(this.text, audience);
    if (audience === "personal" && this.note?.audience === "group") await this.save();
  }

  /** Resolves to whether the draft was stored. */
  edit(text: string, audience = this.audience): Promise<boolean> {
    this.#isTyped = true;
    const base = this.#draft?.base ?? this.note?.body ?? "";
    const baseAudience = this.note?.audience;
    return this.#drafts.put({ type: "answer", key: this.#question.step, text, base, audience, baseAudience });
  }

  /** A draft that was merely restored stays a draft, so that looking at a question changes no file. */
  async saveIfTyped(): Promise<void> {
    if (this.#isTyped) await this.save();
  }

  /** Saves the draft. If that fails, it rejects and the draft stays, as does anything typed during the save. */
  save(): Promise<void> {
    return this.#inTurn(async () => {
      const sent = this.#draft;
      if (!sent) return;
      const body = answerNoteBody(this.#question.ask, sent.text, sent.base);
      const { note } = this;
      // Only a summary has no question, and so can be left empty.
      if (note && body === "") await this.#notes.write({ kind: "delete", id: note.id, seenBody: sent.base });
      else if (note || sent.text.trim() !== "") await this.#write({ body }, sent.base);
      if (this.#draft?.audience === sent.audience) this.#drafts.discardIfUnchanged(sent);
      const draft = this.#draft;
      if (draft?.base === sent.base) void this.#drafts.put({ ...draft, base: body });
    });
  }

  /** Turns the note into an open question, or back. A note that held nothing but that mark is deleted. */
  markUnsure(isUnsure: boolean): Promise<void> {
    return this.#inTurn(async () => {
      const { note } = this;
      if (!isUnsure && note?.body === answerNoteBody(this.#question.ask, "") && !this.isDraft)
        await this.#notes.write({ kind: "delete", id: note.id, seenBody: note.body });
      else await this.#write({ kind: isUnsure ? "question" : "note", done: false }, "");
    });
  }

  get #draft() {
    return this.#drafts.get("answer", this.#question.step);
  }

  async #write(fields: Pick<NoteFields, "kind" | "done" | "body">, base: string): Promise<void> {
    const { session, point, step: answers, ask } = this.#question;
    const { kind = "note", body = answerNoteBody(ask, "") } = fields;
    const { note } = this;
    const audience = this.privacy ? "personal" : this.audience;
    // Sharing waits for the text that it was chosen for.
    const move = note && fields.body !== undefined && audienceField(audience, note);
    await this.#notes.write(
      note
        ? { kind: "edit", id: note.id, fields: { ...fields, answers, ...move }, base: { kind: note.kind, body: base } }
        : {
            kind: "add",
            note: {
              id: newNoteId(),
              kind,
              done: false,
              target: { session, ...(point && { point }) },
              body,
              answers,
              audience,
            },
          },
    );
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    return getOrInsert(saveQueues, this.#notes, () => new KeyedQueue()).run(this.#question.step, work);
  }
}
