// The state of a page's notes, and its pure updates.
import { applyNoteChange, changedNoteId, type NoteChange } from "#reading/notes/note-change";
import type { Note, NoteDraft } from "#programs/wire/note";
import { withoutAnswers } from "#reading/model/asked-question";

export interface OpenEditor {
  readonly draft: NoteDraft;
  /** What the reader must correct before the draft can be saved. */
  readonly problem?: string | undefined;
  /** Why the host could not save the draft. */
  readonly failure?: string | undefined;
  /** The list in which the editor was opened. Without one, it stands at its passage. */
  readonly list?: string | undefined;
  /** Set if an earlier page left the draft, so that the reader may not know where it is. */
  readonly isRestored?: boolean;
}

export interface NotesState {
  /** The notes that the host has confirmed. */
  readonly notes: readonly Note[];
  /** The changes that await confirmation, in order. */
  readonly pending: readonly NoteChange[];
  readonly editors: readonly OpenEditor[];
  /** The notes that were changed on this page. Their cards are always shown. */
  readonly changedIds: ReadonlySet<string>;
}

type NotesEvent =
  | { readonly kind: "received"; readonly notes: readonly Note[] }
  | { readonly kind: "edited"; readonly editor: OpenEditor }
  | { readonly kind: "closed"; readonly key: string }
  | { readonly kind: "submitted"; readonly change: NoteChange }
  | { readonly kind: "saved"; readonly change: NoteChange; readonly note: Note | undefined }
  | { readonly kind: "failed"; readonly change: NoteChange };

export const noNotes: NotesState = { notes: [], pending: [], editors: [], changedIds: new Set() };

export function updateNotes(state: NotesState, event: NotesEvent): NotesState {
  const { notes, pending, editors, changedIds } = state;
  switch (event.kind) {
    case "received":
      return { ...state, notes: event.notes };
    case "edited":
      return { ...state, editors: replace(editors, ({ draft }) => draft.key === event.editor.draft.key, event.editor) };
    case "closed":
      return { ...state, editors: editors.filter(({ draft }) => draft.key !== event.key) };
    case "submitted":
      return {
        ...state,
        pending: [...pending, event.change],
        changedIds: new Set(changedIds).add(changedNoteId(event.change)),
      };
    case "saved":
      return {
        ...state,
        // The host chooses a summary's id, and may already have sent the summary under it.
        notes: replace(notes, (note) => isChangedBy(event.change)(note) || note.id === event.note?.id, event.note),
        pending: pending.filter((change) => change !== event.change),
      };
    case "failed":
      return { ...state, pending: pending.filter((change) => change !== event.change) };
  }
}

/** Returns the notes as they will be once the pending changes have been saved. */
export const visibleNotes = ({ notes, pending }: NotesState): readonly Note[] => pending.reduce(withChange, notes);

function withChange(notes: readonly Note[], change: NoteChange): readonly Note[] {
  const before = notes.find(isChangedBy(change));
  const outcome = applyNoteChange(before, change, before?.modified ?? "");
  if (outcome.kind === "refused") return notes;
  const { note } = outcome;
  return replace(notes, isChangedBy(change), note && note.body !== before?.body ? asTyped(note) : note);
}

/** Shows a note's body as plain text, for want of a host that renders it. */
export function asTyped(note: Note): Note {
  const escaped = withoutAnswers(note.body).replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return { ...note, html: note.body.trim() === "" ? undefined : `<p class="as-typed">${escaped}</p>` };
}

export const isChangedBy =
  (change: NoteChange) =>
  (note: Note): boolean =>
    note.id === changedNoteId(change);

/** Replaces the matching item, appending if there is none. An undefined `item` removes the match. */
function replace<T>(items: readonly T[], matches: (item: T) => boolean, item: T | undefined): readonly T[] {
  const index = items.findIndex(matches);
  return items.toSpliced(index < 0 ? items.length : index, 1, ...(item === undefined ? [] : [item]));
}
