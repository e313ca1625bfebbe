// What Create Session from Paper copies out of the reader's notes.
import { expect, it } from "vitest";
import type { Note } from "#reading/model/note";
import { textFromNotes } from "#programs/host/notes/text-from-notes";

const blank = { kind: "note", done: false, target: { session: "p" }, created: "", modified: "" } as const;
const note = (body: string, fields: Partial<Note> = {}): Note => ({ ...blank, id: body, body, ...fields });

const offered = [note("It orders writes.", { answers: "check:idea" }), note("Why two rounds?", { kind: "question" })];

it("includes answers and open questions only if the reader agrees", async () => {
  expect(await textFromNotes(offered, async () => true)).toEqual({
    summary: ["It orders writes."],
    questions: ["Why two rounds?"],
  });
  expect(await textFromNotes(offered, async () => false)).toEqual({});
  expect(await textFromNotes(offered, async () => undefined)).toBeUndefined();
});

it.each([
  note("a plain note"),
  note("a to-do", { kind: "todo" }),
  note("\u00a0", { kind: "question" }),
  note("a settled question", { kind: "question", done: true }),
  note("another member’s question", { kind: "question", author: "member" }),
  note("a #private question", { kind: "question" }),
  note("a #private answer", { answers: "check:idea" }),
])("never offers $body", async (withheld) => {
  expect(await textFromNotes([withheld], () => expect.fail("There is nothing to ask about."))).toEqual({});
  expect(JSON.stringify(await textFromNotes([...offered, withheld], async () => true))).not.toContain(withheld.body);
});
