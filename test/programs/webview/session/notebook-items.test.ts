// How Notes groups its items, and what they quote.
import { expect, it } from "vitest";
import type { NotebookItem } from "#reading/export/notebook";
import { quotationFor, subjectOf } from "#programs/webview/session/notes/notebook-items";
import type { Note } from "#programs/wire/note";

it.each([
  ["a note on the guide", {}, "guide", "a vote"],
  ["a note on text that has gone", { note: { target: {}, isOnGoneText: true } }, "guide", ""],
  ["a note on nothing", { passage: "" }, "session", ""],
  ["a note on a point", { note: { target: { point: "p" } } }, "discussion", "a vote"],
  ["a note on a listing", { note: { citation: { isCode: true } } }, "reading", "```\na vote\n```"],
  ["a note on a section", { prompt: { part: "read" } }, "reading", "a vote"],
  ["an answer", { prompt: { part: "check", ask: "Why?" } }, "discussion", "Why?"],
  ["a flagged question", { prompt: { part: "check", ask: "Why?" }, text: "", passage: "" }, "discussion", ""],
])("lists and quotes %s", (_, fields, subject, quotation) => {
  const item = { passage: "a vote", text: "Mine", ...fields } as unknown as NotebookItem<Note>;
  expect([subjectOf(item), quotationFor(item)]).toEqual([subject, quotation]);
});
