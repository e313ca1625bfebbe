// How each field of an edit is merged with changes made elsewhere, and how it is undone.
import { expect, it } from "vitest";
import type { Note } from "#reading/model/note";
import { applyNoteChange, inverseChange, type NoteChange, type NoteFields } from "#reading/notes/note-change";

const [first, second] = ["1", "2"].map((page) => ({ reading: "r", page, quotation: "" }));
const note: Note = {
  id: "n-1",
  kind: "note",
  done: false,
  body: "A",
  citation: first,
  target: { session: "s" },
  created: "",
  modified: "",
};
const quoted = { session: "s", quote: { exact: "Words", prefix: "", suffix: "", start: 0 } };

/** An edit by somebody who saw `base`. */
const edit = (fields: NoteFields, { kind, body, citation }: Note = note): NoteChange => ({
  kind: "edit",
  id: note.id,
  fields,
  base: { kind, body, citation },
});

function applied(current: Note | undefined, change: NoteChange): Note | undefined {
  const outcome = applyNoteChange(current, change, "");
  if (outcome.kind === "refused") throw new Error(outcome.reason);
  return outcome.note;
}

it.each<[string, NoteFields, Partial<Note>, Partial<Note>]>([
  // The edit, the change made elsewhere, and the result.
  ["a new kind applies", { kind: "todo" }, { kind: "question" }, { kind: "todo" }],
  ["an unchanged kind yields", { kind: "note" }, { kind: "question" }, { kind: "question" }],
  ["a new citation applies", { citation: second }, { citation: undefined }, { citation: second }],
  ["an unchanged citation yields", { citation: first }, { citation: second }, { citation: second }],
  ["a removed citation goes", { citation: null }, { body: "B" }, { citation: undefined, body: "B" }],
  ["a tick leaves the text alone", { done: true }, { body: "B" }, { done: true, body: "B" }],
])("when a note has changed elsewhere, %s", (_, fields, elsewhere, result) =>
  expect(applied({ ...note, ...elsewhere }, edit(fields))).toEqual({ ...note, ...result }),
);

it.each<[string, Partial<Note>, NoteFields, Partial<Note>]>([
  // The note before, the edit, and a later change elsewhere.
  ["a kind", {}, { kind: "todo" }, { body: "B", done: true, colour: "pink", citation: second, target: quoted }],
  ["a changed citation", {}, { citation: second }, { kind: "todo" }],
  ["an added citation", { citation: undefined }, { citation: second }, { kind: "todo" }],
  ["a removed citation", {}, { citation: null }, { kind: "todo" }],
])("undoing %s leaves later changes to the other fields", (_, fieldsBefore, fields, later) => {
  const before = { ...note, ...fieldsBefore };
  const change = edit(fields, before);
  const current = { ...applied(before, change)!, ...later };
  expect(applied(current, inverseChange(change, before))).toEqual({ ...before, ...later });
});

it("undoing a rewording leaves a later paragraph", () =>
  expect(applied({ ...note, body: "B\n\nC" }, inverseChange(edit({ body: "B" }), note))?.body).toBe("A\n\nC"));

it("a deletion that names no text is unconditional", () =>
  expect(applied(note, { kind: "delete", id: note.id })).toBeUndefined());

it.each<[string, Partial<Note>, string]>([
  ["a citation", {}, "changed"],
  ["a highlight of a passage", { citation: undefined, kind: "highlight", target: quoted }, "changed"],
  ["a highlight of nothing", { citation: undefined, kind: "highlight" }, "refused"],
  ["a note on a passage", { citation: undefined, target: quoted }, "refused"],
])("%s is added without text: $2", (_, fields, outcome) =>
  expect(applyNoteChange(undefined, { kind: "add", note: { ...note, body: " ", ...fields } }, "").kind).toBe(outcome),
);
