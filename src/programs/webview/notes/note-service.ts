// Holds a page's notes and saves the changes to them. It uses no DOM. A change shows at once and remains a draft until
// the host confirms it; if it fails, its editor reopens with the text and the reason.
import { errorMessage } from "#base/errors";
import { changedNoteId, type NoteChange } from "#reading/notes/note-change";
import type { DraftOf } from "#programs/wire/drafts/draft";
import type { DraftStore } from "#programs/wire/drafts/draft-store";
import type { Note, NoteDraft } from "#programs/wire/note";
import type { readerCoreContract } from "#programs/wire/reader";
import type { RpcParams, RpcResult } from "#programs/wire/rpc";
import { KeyedQueue } from "#programs/wire/queue";
import { createStore } from "../platform/store";
import type { announce } from "../ui/status";
import { type ChangeWording, describeChange, type SavedChange } from "./change-messages";
import {
  changeFromDraft,
  draftFromNote,
  hasUnsavedChanges,
  isAlreadySaved,
  isEmptyDraft,
  needsSaving,
  newNoteId,
} from "./note-drafts";
import { guideLocator, type NoteLocator } from "./note-location";
import { NoteUndo } from "./note-undo";
import { isChangedBy, noNotes, type NotesState, type OpenEditor, updateNotes, visibleNotes } from "./notes-state";
import type { NoteAudience } from "#reading/model/note";

interface Dependencies {
  readonly drafts: DraftStore;
  readonly send: (
    request: RpcParams<typeof readerCoreContract, "changeNote">,
  ) => Promise<RpcResult<typeof readerCoreContract, "changeNote">>;
  readonly announce: typeof announce;
  /** False while the reader cannot see the editors. */
  readonly isShown?: () => boolean;
  /** The default is a guide's. */
  readonly locator?: NoteLocator;
}

type PendingChange = DraftOf<"change">;

/** A note that is a by-product, such as the record of a question that was asked, has shown no audience. */
const withAudience = (change: NoteChange): NoteChange =>
  change.kind === "add" && !change.note.audience
    ? { ...change, note: { ...change.note, audience: "personal" } }
    : change;

export class NoteService {
  readonly #dependencies: Dependencies;
  readonly #store = createStore(noNotes, updateNotes);
  /** Changes to the same note are written in turn. */
  readonly #writes = new KeyedQueue();
  readonly subscribe = this.#store.subscribe;
  readonly undo: NoteUndo;
  readonly locator: NoteLocator;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.locator = dependencies.locator ?? guideLocator;
    this.undo = new NoteUndo((change) => this.write(change), dependencies.announce);
  }

  get state(): NotesState {
    return this.#store.state;
  }

  /** Reopens the stored editors and resends unconfirmed changes. The draft store must be open. */
  start(notes: readonly Note[]): void {
    const { drafts } = this.#dependencies;
    this.receive(notes);
    for (const draft of drafts.all("note"))
      if (isAlreadySaved(draft, notes)) drafts.discard(draft);
      else this.#store.dispatch({ kind: "edited", editor: { draft, isRestored: true } });
    for (const pending of drafts.all("change"))
      if (!this.state.pending.includes(pending.change)) void this.#perform(pending);
  }

  receive(notes: readonly Note[]): void {
    this.#store.dispatch({ kind: "received", notes });
  }

  /** Opens an editor, in a list or else at its passage. One with the same key moves there, with its text. */
  open(draft: NoteDraft, list?: string): void {
    const editor = this.#editor(draft.key);
    if (!editor || editor.list !== list) this.#store.dispatch({ kind: "edited", editor: { draft, ...editor, list } });
  }

  /** Saves an editor that a list no longer shows. */
  leaveList(list: string, key: string): void {
    if (this.#editor(key)?.list === list) this.finish(key);
  }

  edit(key: string, fields: Partial<Pick<NoteDraft, "text" | "kind" | "citation" | "audience">>): void {
    const editor = this.#editor(key);
    if (!editor) return;
    const draft = { ...editor.draft, ...fields, type: "note" } as const;
    if (hasUnsavedChanges(draft)) void this.#dependencies.drafts.put(draft);
    else this.#dependencies.drafts.discard(draft);
    this.#store.dispatch({ kind: "edited", editor: { ...editor, draft } });
  }

  cancel(key: string): void {
    this.#dependencies.drafts.discard({ type: "note", key });
    this.#store.dispatch({ kind: "closed", key });
  }

  /** Closes an editor and saves its content. Returns the note's id, or undefined if the editor stays open. */
  save(key: string): string | undefined {
    const editor = this.#editor(key);
    if (!editor || isEmptyDraft(editor.draft)) return undefined;
    const { draft } = editor;
    if (draft.citation?.page.trim() === "") {
      const problem = "Enter the page of the quotation, or remove the quotation.";
      this.#store.dispatch({ kind: "edited", editor: { ...editor, problem, failure: undefined } });
      return undefined;
    }
    const change = changeFromDraft(draft, visibleNotes(this.state), this.locator);
    void this.#perform(this.#journal(change, draft));
    this.#store.dispatch({ kind: "closed", key });
    return changedNoteId(change);
  }

  /** Saves an editor, or just closes it if it is empty or unchanged. Returns the id of its note, if there is one. */
  finish(key: string): string | undefined {
    const draft = this.#editor(key)?.draft;
    if (!draft) return undefined;
    if (needsSaving(draft)) return this.save(key);
    this.cancel(key);
    return draft.id;
  }

  saveAll(): void {
    for (const { draft } of this.state.editors) this.finish(draft.key);
  }

  /** Saves a change, announces the outcome and offers to undo it. New text that fails is kept in an editor. */
  submit(change: NoteChange, wording?: ChangeWording): Promise<void> {
    return this.#perform(this.#journal(change, this.#draftOf(change)), wording);
  }

  #draftOf(change: NoteChange): NoteDraft | undefined {
    if (change.kind === "add") return { ...draftFromNote(change.note, this.locator), id: undefined, base: undefined };
    const text = change.kind === "edit" ? change.fields.body : undefined;
    const note = visibleNotes(this.state).find(isChangedBy(change));
    return note && text !== undefined ? { ...draftFromNote(note, this.locator), text } : undefined;
  }

  /** Saves a change without announcing it or offering to undo it. Rejects if it fails. */
  write(change: NoteChange): Promise<SavedChange> {
    return this.#send(this.#journal(change));
  }

  setAudience({ id, kind, body }: Note, audience: NoteAudience): void {
    void this.submit({ kind: "edit", id, fields: { audience }, base: { kind, body } });
  }

  #journal(requested: NoteChange, editor?: NoteDraft): PendingChange {
    const change = withAudience(requested);
    const pending: PendingChange = { type: "change", key: newNoteId(), change, editor };
    void this.#dependencies.drafts.put(pending, editor && { type: "note", key: editor.key });
    return pending;
  }

  async #perform(pending: PendingChange, wording?: ChangeWording): Promise<void> {
    let failure: string | undefined;
    await this.undo.add(
      this.#send(pending).then(
        (saved) => ({ saved, ...(wording ?? describeChange(saved)) }),
        (error: unknown) => void (failure = errorMessage(error)),
      ),
    );
    const { announce: say, isShown = () => true } = this.#dependencies;
    // An editor that reopens shows the reason itself.
    if (failure !== undefined) say(pending.editor && isShown() ? "Not saved." : failure);
  }

  #send(pending: PendingChange): Promise<SavedChange> {
    const { drafts, send } = this.#dependencies;
    const { change } = pending;
    const write = async (): Promise<SavedChange> => {
      const before = this.state.notes.find(isChangedBy(change));
      const { note } = await send({ change, records: drafts.recordsOf(pending) }).catch((error: unknown) => {
        this.#fail(pending, errorMessage(error));
        throw error;
      });
      drafts.discard(pending);
      this.#store.dispatch({ kind: "saved", change, note });
      return { change, before, after: note };
    };
    const written = this.#writes.run(changedNoteId(change), write);
    this.#store.dispatch({ kind: "submitted", change });
    return written;
  }

  #fail(pending: PendingChange, failure: string): void {
    const { drafts } = this.#dependencies;
    const { change, editor } = pending;
    this.#store.dispatch({ kind: "failed", change });
    if (!editor) return drafts.discard(pending);
    // If another editor has since been opened in the same place, both stay.
    const draft = { ...editor, key: this.#editor(editor.key) ? pending.key : editor.key };
    void drafts.put({ ...draft, type: "note" }, pending);
    this.#store.dispatch({ kind: "edited", editor: { draft, failure } });
  }

  #editor(key: string): OpenEditor | undefined {
    return this.state.editors.find(({ draft }) => draft.key === key);
  }
}
