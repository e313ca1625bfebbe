// Undoes a note's deletion byte for byte. Adding the note again would lose its place and the reader's own markup.
import { mergeMissingAnchors, withRestorationsCounted } from "./anchors-file";
import { type Note, sameCitation } from "../model/note";
import type { AddedNote } from "./note-change";
import type { NoteFileContents } from "./notes";

export interface PastDeletion {
  readonly note: Note;
  readonly before: NoteFileContents;
  /** The Markdown that the deletion left. */
  readonly after: string;
}

/** Returns undefined unless `added` is the deleted note unchanged, and the Markdown is as the deletion left it. */
export function undoDeletion(
  texts: NoteFileContents,
  added: AddedNote,
  { note, before, after }: PastDeletion,
): NoteFileContents | undefined {
  const isSame =
    (["id", "kind", "done", "colour", "body"] as const).every((field) => added[field] === note[field]) &&
    sameCitation(added.citation, note.citation);
  if (!isSame || texts.markdown !== after) return undefined;
  const anchors = withRestorationsCounted(mergeMissingAnchors(texts.anchors, before.anchors), texts.anchors);
  return { markdown: before.markdown, anchors };
}
