// The minutes of a question that was shared as a note leave the group only for as long as that note is shared.
import type { Note } from "../model/note";
import { isSharedQuestionId, sharedQuestionId } from "../model/point-header";
import type { Session } from "../model/session";
import { isPrivateNote } from "../publishing/privacy";
import { type MinutedQuestion, minutedQuestions } from "./minutes";

/**
 * Returns the minuted questions whose notes are no longer shared, and which therefore count as private. A note that is
 * made private may leave the group's folder, so its absence counts too. Its words are then unknown.
 */
export function withdrawnQuestions({ body }: Session, notes: readonly Note[]): readonly MinutedQuestion[] {
  const shared = notes.filter((note) => note.audience !== "personal" && !isPrivateNote(note));
  return minutedQuestions(body)
    .filter(({ id }) => isSharedQuestionId(id) && !shared.some((note) => sharedQuestionId(note.id) === id))
    .map(({ id }) => ({ id, text: id }));
}
