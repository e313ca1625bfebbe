// How a note records the version of the PDF on which it was made.
import { expect, it } from "vitest";
import type { Citation } from "#reading/model/note";
import { addNote, editNote, type NoteChangeResult } from "#reading/notes/notes";
import { parse, sessionText } from "../session/session-text";

const { session } = parse(sessionText());
const at = "2026-11-23T12:00:00Z";
const page = { reading: "one", page: "3", quotation: "" };
const passage = { ...page, quotation: "any two quorums", around: { prefix: "so ", suffix: " meet", start: 9 } };
const area = {
  ...page,
  area: { left: 1, bottom: 2, right: 30, top: 40 },
  picture: "../pictures/n-1.png",
  landmark: { text: "Figure 2: Latency", left: 1, top: 0 },
};

function changed(result: NoteChangeResult) {
  if (result.kind === "refused") throw new Error(result.reason);
  return result;
}

function add(citation: Citation) {
  const note = { id: "n-1", kind: "note", done: false, body: "Hm.", target: { session: "" }, citation } as const;
  return changed(addNote({ markdown: "", anchors: "" }, session, { ...note, at }));
}

it.each([page, passage, area])("keeps a citation's version, or its lack of one, through an edit (%#)", (citation) => {
  for (const stored of [citation, { ...citation, version: "12-ab" }]) {
    const { texts, note } = add(stored);
    expect(note.citation).toEqual(stored);
    expect(texts.markdown).not.toContain("12-ab");
    expect(changed(editNote(texts, session, { id: "n-1", at, body: "Yes." })).note.citation).toEqual(stored);
  }
});

it("replaces the picture of an area that is attached again on the same page", () => {
  const citation = { ...area, picture: "../pictures/n-1-2.png", version: "34-cd" };
  expect(changed(editNote(add(area).texts, session, { id: "n-1", at, citation })).note.citation).toEqual(citation);
});
