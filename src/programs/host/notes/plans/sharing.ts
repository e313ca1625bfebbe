// What a group may get of a note: whether it may have the note at all, and which of its context.
import type { Session } from "#reading/model/session";
import type { AddedNote, NoteChange, NoteFields } from "#reading/notes/note-change";
import { isOnPrivatePassage, type NewNote } from "#reading/notes/notes";
import { hasPrivateTag, isMarkedPrivate } from "#reading/publishing/privacy";
import { withheldIn, withoutWithheldContext } from "#reading/publishing/withheld-passages";
import type { Place, Plan } from "./plan";

/** A note's anchor repeats the text around its passage, so the tag counts there too. */
export const mustStayPersonal = (note: AddedNote, session: Session): boolean =>
  isMarkedPrivate(note) ||
  hasPrivateTag(JSON.stringify([note.target, note.citation])) ||
  isOnPrivatePassage(note, session);

const withPublicContext = <N extends NoteFields>(note: N, session: Session): N =>
  withoutWithheldContext(note, { isWithheld: withheldIn(session) });

/** A note on public words is shared without the private text beside them. One on private words keeps its context. */
export function withoutPrivateContext(change: NoteChange, session: Session): NoteChange {
  if (change.kind === "delete") return change;
  if (change.kind === "add") {
    const isPersonal = isMarkedPrivate(change.note) || isOnPrivatePassage(change.note, session);
    return isPersonal ? change : { ...change, note: withPublicContext(change.note, session) };
  }
  const { target } = change.fields;
  const isPersonal = target !== undefined && isOnPrivatePassage({ body: "", target }, session);
  return isPersonal ? change : { ...change, fields: withPublicContext(change.fields, session) };
}

interface DividedNotes {
  readonly personal: readonly NewNote[];
  readonly shared: readonly NewNote[];
}

/** Divides the notes that are meant for a group's file into those that must stay out of it, and the others. */
export function divideNotes(notes: readonly NewNote[], session: Session): DividedNotes {
  const personal = notes.filter((note) => mustStayPersonal(note, session));
  const shared = notes.filter((note) => !personal.includes(note)).map((note) => withPublicContext(note, session));
  return { personal, shared };
}

/** Plans the withdrawal of the pictures that text has left behind in a group's folder. */
export const planPictureWithdrawal = (place: Place, before: string): Plan =>
  place.access === "shared" ? [{ kind: "withdraw pictures", place, before }] : [];
