// The line that starts a note, as users edit it and as earlier releases wrote it.
import { describe, expect, it } from "vitest";
import {
  addNote,
  deleteNote,
  editNote,
  type NoteChangeResult,
  type NoteFileContents,
  readNotes,
} from "#reading/notes/notes";
import { withPaperDetails } from "#reading/notes/paper-details";
import { publicNotes } from "#reading/publishing/public-notes";
import { parse, sessionText } from "../session/session-text";

const { session } = parse(sessionText());
const at = "2026-12-24T12:00:00Z";
const first = "n-6ye6x3gaon";
const second = "n-q2w3e4r5t6";
const quote = { exact: "A keeper lights the lamp", prefix: "before ", suffix: " after", start: 90 };

function texts(change: NoteChangeResult): NoteFileContents {
  if (change.kind === "refused") throw new Error(change.reason);
  return change.texts;
}

const read = ({ markdown, anchors }: NoteFileContents) => readNotes(markdown, anchors, session).notes;

const empty = { markdown: "", anchors: "" };
const content = { done: false, target: { session: "s9" }, at };
const withOne = texts(addNote(empty, session, { ...content, id: first, kind: "note", body: "A" }));
const withTwo = texts(addNote(withOne, session, { ...content, id: second, kind: "question", body: "Why?" }));

/** Rewrites the second note's first line, except for its id. */
const retitled = (words: string): NoteFileContents => ({
  ...withTwo,
  markdown: withTwo.markdown.replace("- [ ] **Question**", words),
});

describe("a first line that keeps its id", () => {
  it.each([
    "Ask Mei about this",
    "Question",
    "*Question*",
    "- Question",
    "  - [ ] **Question**",
    "\t- [ ] **Question**",
    "1. [ ] **Question**",
    "[ ] **Question**",
  ])("still starts its note as %j", (words) => {
    const file = retitled(words);
    const question = { id: second, kind: "question", body: "Why?" };
    expect(read(file)).toMatchObject([{ body: "A" }, question]);
    expect(read(texts(deleteNote(file, session, first)))).toMatchObject([question]);
    const ticked = texts(editNote(file, session, { id: second, done: true, at }));
    expect(read(ticked)).toMatchObject([{ body: "A" }, { ...question, done: true }]);
    expect(ticked.markdown).toMatch(/^\s*(-|1\.) \[x\] [^[\d-]+ \^n-q2w3e4r5t6$/m);
  });

  it("still starts its note when words are typed after the id, and keeps them", () => {
    const file = { ...withTwo, markdown: withTwo.markdown.replace(`^${second}`, "$& ask Mei") };
    const question = { id: second, kind: "question", body: "Why?" };
    expect(read(file)).toMatchObject([{ body: "A" }, question]);
    const ticked = texts(editNote(texts(deleteNote(file, session, first)), session, { id: second, done: true, at }));
    expect(read(ticked)).toMatchObject([{ ...question, done: true }]);
    expect(ticked.markdown).toContain(`- [x] Question ask Mei ^${second}\n`);
  });

  it.each([
    `Compare ^${second}`,
    `**Note** that ^${second} disagrees`,
    "**Compare** ^n-zzzzzzzzzz in the other file",
    "It takes 2 ^n-1",
    "**Note** on its cost:\nit takes 2 ^n-1",
    "```\nsee ^n-zzzzzzzzzz\n```",
    "> see ^n-zzzzzzzzzz",
  ])("is not confused with %j in the text of an earlier release's note", (body) => {
    const markdown = `## Note ^${first}\n\n${body}\n\n## Note ^${second}\n\nB\n`;
    expect(read({ markdown, anchors: "" })).toMatchObject([{ body }, { body: "B" }]);
  });

  it.each(["See ^n-zzzzzzzzzz", "  - [ ] See ^n-zzzzzzzzzz", "**Note** on this:\nsee ^n-zzzzzzzzzz"])(
    "is not confused with %j typed into a card",
    (body) => {
      const edited = texts(editNote(withTwo, session, { id: first, body, at }));
      expect(read(edited)).toMatchObject([{ body }, { body: "Why?" }]);
    },
  );
});

describe("#private", () => {
  const published = (file: NoteFileContents) => publicNotes(read(file)).map(({ id }) => id);

  it.each(["- [ ] **Question** #private", "## [ ] Question #private"])(
    "in %j keeps the note off the website",
    (words) => expect(published(retitled(words))).toEqual([first]),
  );

  it("in a first line is given to the note once, however often that is saved", () => {
    const ticked = texts(editNote(retitled("- [ ] **Question** #private"), session, { id: second, done: true, at }));
    expect(read(ticked)[1]?.body).toBe("Why?\n\n#private");
  });

  it("is not a link to a section of that name", () =>
    expect(published(retitled("- [ ] **Question** on [Private keys](#private-keys)"))).toEqual([first, second]));
});

it.each(["Note on a passage", "note on a passage", "Todo on a passage", "[ ] question on a passage"])(
  "converting the heading %j changes nothing about its note",
  (heading) => {
    const target = { session: "s9", quote };
    const { anchors } = texts(addNote(empty, session, { ...content, target, id: first, kind: "note", body: "A" }));
    const before = { markdown: `## ${heading} ^${first}\n\n> ${quote.exact}\n\nA\n`, anchors };
    const after = withPaperDetails(before, session, { linkBase: "vscode://idsrg.reading-group" });
    expect(after.markdown).toContain("## Annotations");
    expect(read(after)).toEqual(read(before));
  },
);
