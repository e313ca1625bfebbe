// A note on a saved article is placed by its heading, and keeps its page only to find the passage again.
import { expect, it } from "vitest";
import { type Citation, placeName } from "#reading/model/note";
import { addNote, editNote, type NoteChangeResult, readNotes } from "#reading/notes/notes";
import { withPaperDetails } from "#reading/notes/paper-details";
import { isPrivateNote } from "#reading/publishing/privacy";
import { parse, sessionText } from "../session/session-text";

const { session } = parse(sessionText());
const at = "2026-11-23T12:00:00Z";
const details = { linkBase: "vscode://idsrg.reader" };
const citation = {
  reading: "one",
  page: "3",
  heading: "Quorums, p. 2 of the story",
  quotation: "any two quorums share at least one member",
  around: { prefix: "so ", suffix: ".", start: 9 },
};

function described(result: NoteChangeResult) {
  if (result.kind === "refused") throw new Error(result.reason);
  return withPaperDetails(result.texts, session, details);
}

function add(cited: Citation) {
  const note = { id: "n-1", kind: "question", done: false, body: "Why?", target: { session: "" }, at } as const;
  return described(addNote({ markdown: "", anchors: "" }, session, { ...note, citation: cited }));
}

it("is written with its heading, and read back with or without its anchor", () => {
  const texts = add(citation);
  expect(texts.markdown).toContain(`**Question** on section “${citation.heading}”: “any two quorums share at…” ^n-1`);
  expect(texts.markdown).toContain(`, § ${citation.heading}](`);
  expect(texts.markdown).not.toContain("p. 3");
  expect(withPaperDetails(texts, session, details)).toEqual(texts);
  expect(readNotes(texts.markdown, texts.anchors, session).notes).toMatchObject([{ body: "Why?", citation }]);
  const [bare] = readNotes(texts.markdown, "", session).notes;
  expect([bare?.kind, bare?.citation?.page, placeName(bare!.citation!)]).toEqual([
    "question",
    "3",
    `§ ${citation.heading}`,
  ]);
});

it("takes the new heading when it is attached to another passage", () => {
  const moved = { ...citation, page: "4", heading: "Ballots", quotation: "a ballot" };
  const { markdown } = described(editNote(add(citation), session, { id: "n-1", at, citation: moved }));
  expect(markdown).toContain("**Question** on section “Ballots” ^n-1");
  expect(markdown).not.toContain("Quorums");
});

it.each(["The #private keyword", "100%% <!-- sure", "“Odd” [links](x) ^n-2 \\"])(
  "survives the heading %s",
  (heading) => {
    const texts = add({ ...citation, heading });
    const { notes } = readNotes(texts.markdown, texts.anchors, session);
    expect(notes).toMatchObject([{ body: "Why?", citation: { ...citation, heading } }]);
    expect([isPrivateNote(notes[0]!), /#private|%%|<!--/.test(texts.markdown)]).toEqual([false, false]);
  },
);
