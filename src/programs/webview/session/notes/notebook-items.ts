// Where the Notes screen lists each item, and what it quotes when the item is sent to the group.
import { fenceCode } from "#reading/markdown/code-quotation";
import { type NotebookItem, questionOf } from "#reading/export/notebook";
import type { Note } from "#programs/wire/note";

export const subjects = ["reading", "guide", "discussion", "session"] as const;

export function subjectOf({ note, prompt, passage }: NotebookItem): (typeof subjects)[number] {
  if (note?.citation || prompt?.part === "read") return "reading";
  if (prompt || note?.target.point !== undefined) return "discussion";
  return passage ? "guide" : "session";
}

/** An answer quotes its question, and a note its passage, unless that has left the session's text. */
export function quotationFor({ note, prompt, passage, text }: NotebookItem<Note>): string {
  if (prompt && text && prompt.part !== "read") return questionOf(prompt);
  return note?.isOnGoneText ? "" : note?.citation?.isCode ? fenceCode(passage) : passage;
}
