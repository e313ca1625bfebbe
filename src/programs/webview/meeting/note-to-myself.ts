// Turns what the leader types for nobody else into a personal note.
import { actionPrefix } from "#reading/meeting/typed-line";
import type { MinutedQuestion } from "#reading/minutes/minutes";
import type { NoteContent } from "#reading/model/note";
import { hasPrivateTag, tagged } from "#reading/publishing/privacy";

/** The tag keeps the note out of exports too. */
export function noteToMyself(typed: string, stop: MinutedQuestion): NoteContent {
  const text = typed.trim();
  const body = `${text.replace(actionPrefix, "")}\n\nFrom the meeting, on “${stop.text}”`;
  return {
    kind: actionPrefix.test(text) ? "todo" : "note",
    done: false,
    body: hasPrivateTag(body) ? body : tagged(body),
  };
}
