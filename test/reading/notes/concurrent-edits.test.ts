// A note that changed in its file while it was being edited or deleted in a page.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { mergeNoteBodies } from "#reading/merge-bodies";
import { deleteNote, editNote, type NoteFileContents } from "#reading/notes/notes";
import { parse, sessionText } from "../session/session-text";

const { session } = parse(sessionText());
const file = (body: string, heading = "Note"): NoteFileContents => ({
  markdown: `## ${heading} ^n-1\n\n${body}\n`,
  anchors: "",
});
const edit = (base: string, body: string) =>
  ({ id: "n-1", at: "", kind: "note", citation: null, body, base: { kind: "note", body: base } }) as const;

it.each([
  ["nothing else changed", "A", "B ", "A", "B"],
  ["a paragraph was appended", "A", "A2", "A\n\nB", "A2\n\nB"],
  ["different paragraphs changed", "A\n\nB\n\nC", "A2\n\nB\n\nC", "A\n\nB\n\nC2", "A2\n\nB\n\nC2"],
  [
    "both ends of a list changed",
    "- a\n- b\n- c\n- d",
    "- A\n- b\n- c\n- d",
    "- a\n- b\n- c\n- D",
    "- A\n- b\n- c\n- D",
  ],
  ["neighbouring items changed", "- a\n- b", "- A\n- b", "- a\n- B", "- A\n- B"],
  ["a list grew at both ends", "- b\n- c", "- a\n- b\n- c", "- b\n- c\n- d", "- a\n- b\n- c\n- d"],
  ["the same item changed", "- a\n- b", "- a\n- ours", "- a\n- theirs", "- a\n- ours\n\n- a\n- theirs"],
  ["the same paragraph changed", "A", "Ours", "Theirs", "Ours\n\nTheirs"],
  ["one side deleted what the other changed", "A\n\nB", "A", "A\n\nB2", "A\n\nB2"],
  ["only the file changed", "A", "A", "B", "B"],
  ["the file closed an open code fence", "```\nA", "B", "```\nA\n```", "B"],
])("editNote merges concurrent edits when %s", (_, base, ours, theirs, body) => {
  expect(editNote(file(theirs), session, edit(base, ours))).toMatchObject({ note: { body } });
});

it("editNote keeps a kind and a citation that were changed in the file", () => {
  const changed = file("> Words\n>\n> — one, p. 2\n\nA", "[ ] Question");
  expect(editNote(changed, session, edit("A", "B"))).toMatchObject({
    note: { kind: "question", citation: { quotation: "Words" }, body: "B" },
  });
});

it("mergeNoteBodies keeps every paragraph that either side added, and is idempotent up to paragraph order", async () => {
  const paragraphs = fc.array(fc.constantFrom("A", "B", "C", "D", "E"), { maxLength: 5 });
  await fc.assert(
    fc.property(paragraphs, paragraphs, paragraphs, (base, ours, theirs) => {
      const merge = (current: string): string => mergeNoteBodies(base.join("\n\n"), ours.join("\n\n"), current);
      const merged = merge(theirs.join("\n\n"));
      for (const added of [...ours, ...theirs]) if (!base.includes(added)) expect(merged).toContain(added);
      expect(merge(merged).split("\n\n").toSorted()).toEqual(merged.split("\n\n").toSorted());
    }),
    { numRuns: 1000 },
  );
});

it("mergeNoteBodies keeps every line that either side added, and a retry changes no line's count", async () => {
  const text = fc.array(fc.constantFrom("- a", "- b", "- c", "- d", "- e", "- f\n"), { maxLength: 5 });
  const linesOf = (merged: string) => merged.split("\n").filter(Boolean).toSorted();
  await fc.assert(
    fc.property(fc.tuple(text, text, text), (sides) => {
      const [base = "", ours = "", theirs = ""] = sides.map((lines) => lines.join("\n").trim());
      const merged = mergeNoteBodies(base, ours, theirs);
      for (const added of linesOf(`${ours}\n${theirs}`)) if (!base.includes(added)) expect(merged).toContain(added);
      expect(linesOf(mergeNoteBodies(base, ours, merged))).toEqual(linesOf(merged));
    }),
    { numRuns: 1000 },
  );
});

it("deleteNote refuses if the note has changed since the user saw it", () => {
  expect(deleteNote(file("A\n\nLater"), session, "n-1", "A").kind).toBe("refused");
  expect(deleteNote(file("A"), session, "n-1", "A ").kind).toBe("changed");
});
