// The labels for each kind of note.
import { isSummary } from "#reading/model/note";
import type { Note } from "#programs/wire/reader";
import type { NoteLocation } from "./note-location";

type Kind = Note["kind"];

export const noteKindLabels: Readonly<Record<Kind, string>> = {
  highlight: "Highlight",
  note: "Note",
  question: "Question",
  todo: "To-do",
};

/** In display order. */
export const noteKindOrder: readonly Kind[] = ["highlight", "note", "question", "todo"];

/** Returns a note's accessible name, such as "Your question on a passage". */
export function accessibleName(note: Note, location: NoteLocation): string {
  const owner = note.author === undefined ? "Your" : `${note.author}’s`;
  const noun = isSummary(note) ? "summary" : noteKindLabels[note.kind].toLowerCase();
  return `${owner} ${noun}${location.kind === "passage" ? " on a passage" : ""}`;
}

/** Returns the label of a note's checkbox, or undefined if its kind has none. */
export function checkboxLabel(kind: Kind): "Done" | "Answered" | undefined {
  return kind === "todo" ? "Done" : kind === "question" ? "Answered" : undefined;
}

export const editorLabel = (kind: Kind, location: NoteLocation): string =>
  `${noteKindLabels[kind]} on this ${location.kind}`;
