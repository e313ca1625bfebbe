// Decides where an addition, an edit or a deletion is saved, and which pictures follow it.
import type { Note } from "#reading/model/note";
import type { Session } from "#reading/model/session";
import { applyNoteChange, changedNoteId, type NoteChange } from "#reading/notes/note-change";
import { picturesIn } from "./picture-links";
import type { Place, Plan, Snapshot } from "./plan";
import { mustStayPersonal, planPictureWithdrawal } from "./sharing";

type Route =
  | { readonly to: "same file" }
  /** The notes in `leaving` move there before the change is saved. */
  | { readonly to: "personal file"; readonly leaving: readonly Note[] };

/**
 * Decides whether a change may be saved in a file that is not personal, and that has these notes. A note that becomes
 * private leaves together with the other private ones.
 */
export function routeOf(change: NoteChange, notes: readonly Note[], session: Session): Route {
  const current = notes.find(({ id }) => id === changedNoteId(change));
  const outcome = applyNoteChange(current, change, "");
  if (outcome.kind === "refused" || !outcome.note || !mustStayPersonal(outcome.note, session))
    return { to: "same file" };
  return { to: "personal file", leaving: current ? notes.filter((note) => note === current || note.isExposed) : [] };
}

/** Every picture starts in the `personal` place, and is copied to another only with a note that shows it. */
export function planChange(change: NoteChange, place: Place, personal: Place): Plan {
  if (place.access === "personal" || change.kind === "delete") return [{ kind: "change", place, change }];
  const names = picturesIn(change.kind === "add" ? change.note : change.fields);
  return [{ kind: "change", place, change, pictures: { from: personal, names } }];
}

/**
 * Plans what becomes of the pictures of a note that has been `saved` or, without that, deleted. Another window's
 * picture arrives ahead of its note, so an edit that drops no picture leaves the folder alone.
 */
export function planDroppedPictures(before: Snapshot, id: string, saved: Note | undefined): Plan {
  const former = before.notes.filter((note) => note.id === id).flatMap(picturesIn);
  const kept = saved && picturesIn(saved);
  return kept && former.every((name) => kept.includes(name))
    ? []
    : planPictureWithdrawal(before, before.texts.markdown);
}
