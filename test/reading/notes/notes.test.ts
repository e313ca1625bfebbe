// A change to a notes file touches one note and nothing else, whatever the file contains.
import { describe, expect, it } from "vitest";
import type { NoteTarget } from "#reading/model/note";
import {
  addNote,
  addNotes,
  deleteNote,
  editNote,
  type NoteChangeResult,
  noteHeadingLine,
  readNotes,
  type NoteFileContents,
} from "#reading/notes/notes";
import { parse, sessionText } from "../session/session-text";

const { session } = parse(sessionText());
const at = "2026-11-23T12:00:00Z";
const later = "2026-11-24T12:00:00Z";
const point: NoteTarget = { session: "s9", point: "s9.first.1" };
const passage: NoteTarget = { session: "s9", quote: { exact: "It is.", prefix: "Is it?\n", suffix: "\n", start: 7 } };
const none: NoteFileContents = { markdown: "", anchors: "" };

function texts(change: NoteChangeResult): NoteFileContents {
  if (change.kind === "refused") throw new Error(change.reason);
  return change.texts;
}

function add(before: NoteFileContents, id: string, target: NoteTarget, body: string): NoteFileContents {
  return texts(addNote(before, session, { id, kind: "note", done: false, target, body, at }));
}

function bodies({ markdown, anchors }: NoteFileContents): readonly (readonly [string, string])[] {
  return readNotes(markdown, anchors, session).notes.map(({ id, body }) => [id, body]);
}

const mine = `---
tags: [paxos]
---

# My own page

Words that are nobody's note.

## Note on s9.first.1 ^n-one

First body.

### A part of it

More.

## Groceries

- context

## Note on a passage ^n-two

> It is.

> This quotation is mine.

Second body.   

## Something at the end
No newline`;

describe("notes file", () => {
  it("writes a title and the notes in text order, and reads them back", () => {
    const both = add(add(none, "n-one", point, "On the point."), "n-two", passage, "On the passage.");
    expect(both.markdown).toBe(`# Notes on “One”

## Annotations

**Note** on a passage ^n-two

> It is.

On the passage.

**Note** on [Is it?](point:s9.first.1) ^n-one

On the point.
`);
    expect(readNotes(both.markdown, both.anchors, session)).toEqual({
      problems: [],
      notes: [
        { id: "n-two", kind: "note", done: false, target: passage, body: "On the passage.", created: at, modified: at },
        { id: "n-one", kind: "note", done: false, target: point, body: "On the point.", created: at, modified: at },
      ],
    });
  });

  it("remembers who wrote an imported note, also after an edit", () => {
    const note = { id: "n-one", kind: "note", done: false, target: point, body: "Why?", creator: "Member 2" } as const;
    const imported = addNotes(none, session, [{ ...note, created: at, modified: at }]) ?? none;
    const { markdown, anchors } = texts(editNote(imported, session, { id: note.id, body: "Why not?", at: later }));
    expect(readNotes(markdown, anchors, session).notes).toMatchObject([{ body: "Why not?", creator: "Member 2" }]);
  });

  it("parses the notes and ignores other content", () => {
    expect(bodies({ markdown: mine, anchors: "" })).toEqual([
      ["n-one", "First body.\n\n### A part of it\n\nMore."],
      ["n-two", "> This quotation is mine.\n\nSecond body."],
    ]);
    expect(noteHeadingLine(mine, "n-two")).toBe(20);
  });

  it("changes only the lines of the edited note", () => {
    const edited = texts(
      editNote({ markdown: mine, anchors: "" }, session, { id: "n-one", body: "Another.\n", at: later }),
    );
    expect(edited.markdown).toBe(mine.replace("First body.\n\n### A part of it\n\nMore.", "Another."));
    const second = texts(editNote({ markdown: mine, anchors: "" }, session, { id: "n-two", body: "Other", at: later }));
    expect(second.markdown).toBe(mine.replace("> This quotation is mine.\n\nSecond body.   ", "Other"));
  });

  it("removes only the deleted note", () => {
    const rest = texts(deleteNote({ markdown: mine, anchors: "" }, session, "n-two"));
    expect(rest.markdown).toBe(mine.replace(/## Note on a passage[\s\S]*?(?=## Something)/, ""));
    expect(bodies(rest).map(([id]) => id)).toEqual(["n-one"]);
  });

  it("preserves CRLF line endings, and uses them for added text", () => {
    const windows = mine.replaceAll("\n", "\r\n");
    const edited = texts(editNote({ markdown: windows, anchors: "" }, session, { id: "n-one", body: "One\nTwo", at }));
    expect(edited.markdown).toBe(windows.replace("First body.\r\n\r\n### A part of it\r\n\r\nMore.", "One\r\nTwo"));
    const added = add({ markdown: windows, anchors: "" }, "n-three", passage, "Three\nFour").markdown;
    expect(added.replace(/\*\*Note\*\* on a passage \^n-three[\s\S]*?Four\r\n\r\n/, "")).toBe(windows);
    expect(added.replaceAll("\r\n", "")).not.toContain("\n");
    expect(bodies({ markdown: added, anchors: "" })[0]).toEqual(["n-three", "Three\nFour"]);
  });

  it("round-trips any body, even one that looks like the file's own structure", () => {
    const tricky = [
      "# A heading\n\ntext",
      "## Note on s9.first.1 ^n-one\n\nnot a note",
      "```sh\n# a comment\n```\nafter",
      "```\nleft open",
      "> quoted first",
      "\\# already escaped",
      "\\\\## twice",
      "~~~\n## Note ^n-x1\n~~~",
      "a\r\nb",
      "**Note** on p. 3 ^n-x2\n\n- [ ] Ask ^n-x3",
      "2 ^n-1",
      "    indented code\n\nand words",
    ];
    let file = none;
    tricky.forEach((body, index) => {
      file = add(file, `n-${index}`, index % 2 === 0 ? point : passage, body);
    });
    const expected = tricky.map((body) => body.replace("\r\n", "\n").replace("```\nleft open", "```\nleft open\n```"));
    const found = new Map(bodies(file));
    expect(expected.map((_, index) => found.get(`n-${index}`))).toEqual(expected);
    tricky.forEach((_, index) => {
      const kept = texts(editNote(file, session, { id: `n-${index}`, body: expected[index] ?? "", at }));
      expect(kept.markdown).toBe(file.markdown);
    });
  });

  it("keeps the notes that follow an unclosed code block", () => {
    const markdown = "## Note on s9.first.1 ^n-one\n\n```\nopen\n\n## Note ^n-two\n\nTwo.\n\n## Mine\n\nNo note.\n";
    expect(bodies({ markdown, anchors: "" })).toEqual([
      ["n-one", "```\nopen"],
      ["n-two", "Two."],
    ]);
  });

  it("reports a duplicate id, and reads and edits only the first note", () => {
    const markdown = "## Note ^n-one\n\nA\n\n## Note ^n-one\n\nB\n";
    const { notes, problems } = readNotes(markdown, "", session);
    expect(notes.map(({ body }) => body)).toEqual(["A"]);
    expect(problems).toMatchObject([{ line: 4, message: expect.stringContaining("^n-one") }]);
    expect(texts(editNote({ markdown, anchors: "" }, session, { id: "n-one", body: "C", at })).markdown).toBe(
      markdown.replace("A", "C"),
    );
  });
});

describe("note targets", () => {
  it("updates the target on reattachment, even if the page omits the session id", () => {
    const before = add(none, "n-1", passage, "Words.");
    const quote = { exact: "Is it?", prefix: "", suffix: "\nIt is.", start: 0 };
    const change = editNote(before, session, {
      id: "n-1",
      target: { session: "", section: "section-x", quote },
      at: later,
    });
    expect(change).toMatchObject({ kind: "changed", note: { target: { session: "s9", section: "section-x", quote } } });
  });

  it("stores the target as W3C selectors, preserving unknown fields", () => {
    const one = add(none, "n-two", passage, "Body");
    const anchors = JSON.parse(one.anchors) as Record<string, Record<string, Record<string, unknown>>>;
    expect(anchors).toEqual({
      version: 1,
      notes: {
        "n-two": {
          target: {
            source: "s9",
            selector: [
              { type: "TextQuoteSelector", exact: "It is.", prefix: "Is it?\n", suffix: "\n" },
              { type: "TextPositionSelector", start: 7, end: 13 },
            ],
          },
          motivation: "commenting",
          ownBlocks: [],
          created: at,
          modified: at,
        },
        end: null,
      },
    });
    const foreign = {
      ...anchors,
      theirs: [1],
      notes: { ...anchors["notes"], "n-two": { ...anchors["notes"]?.["n-two"], colour: "red" }, "n-else": { x: 1 } },
    };
    const edited = texts(
      editNote({ ...one, anchors: JSON.stringify(foreign) }, session, { id: "n-two", body: "New", at: later }),
    );
    expect(JSON.parse(edited.anchors)).toMatchObject({
      theirs: [1],
      notes: { "n-two": { colour: "red", created: at, modified: later }, "n-else": { x: 1 } },
    });
    const deleted = texts(deleteNote(edited, session, "n-two"));
    expect(JSON.parse(deleted.anchors)).toMatchObject({ theirs: [1], notes: { "n-else": { x: 1 } } });
    expect(deleted.anchors).not.toContain("n-two");
  });

  it("recovers the target from the Markdown if the anchors file is missing", () => {
    const file = add(add(add(none, "n-1", point, "A"), "n-2", passage, "B"), "n-3", { session: "s9" }, "C");
    expect(readNotes(file.markdown, "", session).notes.map(({ target, created }) => [target, created])).toEqual([
      [{ session: "s9", quote: { exact: "It is.", prefix: "", suffix: "", start: 0 } }, ""],
      [{ session: "s9", point: "s9.first.1" }, ""],
      [{ session: "s9" }, ""],
    ]);
  });

  it("falls back to the session when the note's point is removed", () => {
    const file = { markdown: "## Note on s9.gone.4 ^n-1\n\nStill here.\n", anchors: "" };
    expect(readNotes(file.markdown, file.anchors, session).notes).toMatchObject([
      { id: "n-1", target: { session: "s9" }, body: "Still here." },
    ]);
    expect(readNotes(file.markdown, file.anchors, session).notes[0]?.target).toEqual({ session: "s9" });
  });

  it.each(["{", "[]", '{"version":2}', '{"version":1,"notes":[]}'])(
    "refuses to overwrite an unreadable anchors file: %s",
    (anchors) => {
      const file = { markdown: "## Note ^n-1\n\nA\n", anchors };
      expect(readNotes(file.markdown, anchors, session)).toMatchObject({
        notes: [{ id: "n-1", body: "A" }],
        problems: [{ severity: "warning" }],
      });
      for (const change of [
        addNote(file, session, { id: "n-2", kind: "note", done: false, target: point, body: "B", at }),
        editNote(file, session, { id: "n-1", body: "B", at }),
        deleteNote(file, session, "n-1"),
      ])
        expect(change).toMatchObject({
          kind: "refused",
          reason: expect.stringContaining("Could not read the anchors file"),
        });
    },
  );

  it("tolerates a null anchor and an id that contains __proto__", () => {
    const markdown = "## Note ^n-1\n\nA\n\n## Note ^n-__proto__\n\nB\n";
    expect(readNotes(markdown, '{"version":1,"notes":{"n-1":null}}', session).notes.map(({ body }) => body)).toEqual([
      "A",
      "B",
    ]);
  });
});

describe("invalid note changes", () => {
  it("refuses to edit or delete a missing note, or to add an empty one", () => {
    expect(editNote(none, session, { id: "n-1", body: "A", at })).toEqual({
      kind: "refused",
      reason: "This note no longer exists in the notes file.",
    });
    expect(deleteNote(none, session, "n-1")).toEqual({
      kind: "refused",
      reason: "This note no longer exists in the notes file.",
    });
    expect(
      addNote(none, session, { id: "n-1", kind: "note", done: false, target: point, body: " \n", at }),
    ).toMatchObject({ kind: "refused" });
  });
});
