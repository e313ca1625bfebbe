// How the status line reports a change to a note.
import { isOnAgenda } from "#reading/meeting/agenda-notes";
import { isSavedAs } from "#reading/notes/note-body";
import type { NoteChange } from "#reading/notes/note-change";
import { hasCommentMark } from "#reading/publishing/privacy";
import type { Note } from "#programs/wire/note";
import { noteKindLabels } from "./note-kinds";
import { isSummary } from "#reading/model/note";
import { firstAnswerIn } from "#reading/model/asked-question";

/** A change that has been saved, with its note before and after. */
export interface SavedChange {
  readonly change: NoteChange;
  readonly before: Note | undefined;
  readonly after: Note | undefined;
}

export interface ChangeWording {
  /** Names the action for undo and redo, such as "adding a note". */
  readonly name: string;
  /** Empty if the change is evident on the page. */
  readonly status: string;
}

const mergedMessage = "This note was changed elsewhere while you were editing it. Both changes have been kept.";

/** Names text that the reader may not expect to go with a note, since it may have been typed into the file. */
function deletedText(note: Note | undefined): string {
  if (note && hasCommentMark(note.body)) return " and its hidden comment";
  return note?.kind === "highlight" && note.body !== "" ? " and its text" : "";
}

export function describeChange({ change, before, after }: SavedChange): ChangeWording {
  const kind = (after ?? before)?.kind ?? "note";
  const label = noteKindLabels[kind];
  const wording = (verb: string, status: string): ChangeWording => ({
    name: `${verb} a ${label.toLowerCase()}`,
    status,
  });
  const saved = kind === "highlight" ? "Highlighted." : `${label} saved.`;
  const readers = after?.website ? `the group and its ${after.website} website` : "the group";
  const agenda = after && isOnAgenda(after) ? " It is on the agenda." : "";
  const subject = after && firstAnswerIn(after.body) ? `${label} and the model’s answer` : label;
  const shared = after?.audience === "group" ? `${subject} shared with ${readers}.${agenda}` : undefined;
  if (change.kind === "add") return wording("adding", shared ?? saved);
  if (change.kind === "delete") return wording("deleting", `${label}${deletedText(before)} deleted.`);
  const { body, done, colour } = change.fields;
  if (shared && before?.audience !== "group") {
    const isPart =
      after && isSummary(after) && !after.body.includes((body ?? before?.body ?? "").trim().split("\n").at(-1) ?? "");
    return wording("sharing", isPart ? "First section shared with the group. The others stay personal." : shared);
  }
  if (!shared && before?.audience === "group")
    return wording("unsharing", "Moved to your personal folder. Earlier commits or backups may still have it.");
  if (body !== undefined) return wording("editing", isSavedAs(body, after?.body ?? body) ? saved : mergedMessage);
  if (done !== undefined) return wording(done ? "ticking" : "unticking", "");
  return colour ? wording("recolouring", "Colour changed.") : wording("adjusting", `${label} adjusted.`);
}

export const describeAttaching = ({ kind }: Note): ChangeWording => ({
  name: `attaching a ${noteKindLabels[kind].toLowerCase()}`,
  status: "Attached.",
});

export const movedOut =
  "Moved this file's private notes to your own folder. Earlier commits or backups may still have them.";
