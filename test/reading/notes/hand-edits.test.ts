// Notes files that users or formatters have edited: a quotation from a paper stays a citation, and text that was
// typed beside it becomes part of the note.
import { describe, expect, it } from "vitest";
import { parseAnchorsFile, sessionIdInAnchors } from "#reading/notes/anchors-file";
import type { Note } from "#reading/model/note";
import {
  addNote,
  editNote,
  type NoteChangeResult,
  type NoteFileContents,
  noteHeadingLine,
  readNotes,
} from "#reading/notes/notes";
import { publicNotes } from "#reading/publishing/public-notes";
import { parse, sessionText } from "../session/session-text";

const { session } = parse(sessionText());
const at = "2026-12-24T12:00:00Z";
const quotation = "Every entry names the keeper who made it, and two entries of one hour contradict each other.";
const around = { prefix: "of the hour. ", suffix: " Nothing that", start: 140 };
const citation = { reading: "one", page: "2", quotation, around };

function texts(change: NoteChangeResult): NoteFileContents {
  if (change.kind === "refused") throw new Error(change.reason);
  return change.texts;
}

const written = texts(
  addNote({ markdown: "", anchors: "" }, session, {
    id: "n-lamp000001",
    kind: "highlight",
    done: false,
    target: { session: "s9" },
    citation,
    body: "",
    at,
  }),
);

const read = (markdown: string, anchors = written.anchors): Note | undefined =>
  readNotes(markdown, anchors, session).notes[0];

const file = (...lines: readonly string[]): string =>
  ["# Notes", "", "## Highlight ^n-lamp000001", "", ...lines, ""].join("\n");
const words = `> ${quotation}`;

describe("citations in a notes file", () => {
  it("writes a blank line before the attribution, so that formatters keep it separate from the quotation", () => {
    expect(written.markdown).toContain(`${words}\n>\n> — one, p. 2\n`);
    expect(read(written.markdown)).toMatchObject({ citation, body: "" });
  });

  it.each([
    ["in the earlier format", [words, "> — one, p. 2"], ""],
    [
      "after Prettier has wrapped the prose",
      [`> ${quotation.slice(0, 60)}`, `> ${quotation.slice(61)} — one, p. 2`],
      "",
    ],
    ["wrapped between the dash and the page", [`${words} —`, "> one, p.", "> 2"], ""],
    [
      "with words typed right below",
      [words, "> — one, p. 2", "I typed this right below."],
      "I typed this right below.",
    ],
    ["with words typed among the quoted lines", [words, "> — one, p. 2", "> I typed this."], "I typed this."],
    ["with words typed below and then rewrapped", [`${words} — one, p. 2 I typed`, "> this."], "I typed\nthis."],
    [
      "with words typed below and after a blank line",
      [words, "> — one, p. 2", "> Here.", "", "There."],
      "Here.\n\nThere.",
    ],
    ["with two hyphens for the dash", [words, "> -- one, p. 2"], ""],
    ["with an en dash", [words, "> – one, p. 2"], ""],
    ["without its attribution", [words], ""],
    ["with a comment but no attribution", [words, "", "Mine."], "Mine."],
  ])("still parses a citation %s", (_, lines, body) => {
    const note = read(file(...lines));
    expect(note?.citation?.quotation.replaceAll(/\s+/g, " ")).toBe(quotation);
    expect(note).toMatchObject({ citation: { reading: "one", page: "2", around }, body });
    // Editing the note from the page must preserve the citation and the typed text.
    const ticked = texts(
      editNote({ markdown: file(...lines), anchors: written.anchors }, session, {
        id: "n-lamp000001",
        kind: "question",
        at,
      }),
    );
    expect(read(ticked.markdown, ticked.anchors)).toEqual({ ...note, kind: "question", modified: at });
    const said = texts(editNote(ticked, session, { id: "n-lamp000001", body: "New.", at }));
    expect(read(said.markdown, said.anchors)).toEqual({ ...note, kind: "question", body: "New.", modified: at });
  });

  it("treats a block quote that names no reading as body text", () => {
    const lines = ["> Order is a habit.", "> — somebody, p. 7", "So it is said."];
    expect(read(file(...lines), "")).toMatchObject({ body: lines.join("\n") });
    expect(read(file("> See the note — one of many, p. 7"), "")?.citation).toBeUndefined();
  });

  it("reports a missing attribution on its line when the anchors come from an earlier release", () => {
    const older = written.anchors.replace(/"source":"one","exact":"[^"]*",/, "").replace(',"page":"2"', "");
    const { problems } = readNotes(file(words), older, session);
    expect(problems).toMatchObject([{ line: 2, message: expect.stringContaining("no longer names its paper") }]);
  });
});

describe("note heading without an id", () => {
  it("reports the heading, with a fix that restores the id", () => {
    const both = texts(
      addNote(written, session, { id: "n-two", kind: "note", done: false, target: { session: "s9" }, body: "B", at }),
    );
    const damaged = both.markdown.replaceAll(/ \^n-[\w-]+/g, "");
    const { notes, problems } = readNotes(damaged, both.anchors, session);
    expect(notes).toEqual([]);
    const lines = damaged.split("\n");
    for (const { fixes = [] } of problems)
      for (const { line, from, to, text } of fixes[0]?.edits ?? [])
        lines[line] = (lines[line] ?? "").slice(0, from) + text + (lines[line] ?? "").slice(to);
    expect(lines.join("\n")).toBe(both.markdown);
  });

  it("ignores the heading if the anchors file has no unused id", () => {
    expect(
      readNotes(`${written.markdown}\n## Question on trust\n\nMine.\n`, written.anchors, session).problems,
    ).toEqual([]);
  });
});

it("readNotes prefers the quotation in the Markdown to an outdated anchor, but tolerates rewrapping", () => {
  const quote = (exact: string) => ({ exact, prefix: "before ", suffix: " after", start: 90 });
  const target = { session: "s9", quote: quote("日本語の長い文章がここにあります。 A keeper lights the lamp") };
  const note = { id: "n-lamp000002", kind: "note" as const, done: false, body: "Why?", target, at };
  const before = texts(addNote({ markdown: "", anchors: "" }, session, note));
  const to = { session: "s9", quote: quote("the next keeper finds a dark tower") };
  const { markdown } = texts(editNote(before, session, { id: note.id, at, target: to }));
  const guide = { ...session, body: `At dusk *${to.quote.exact}*.` };
  expect(readNotes(markdown, before.anchors, guide).notes[0]?.target.quote).toEqual({
    exact: to.quote.exact,
    prefix: "",
    suffix: "",
    start: 0,
  });
  expect(read(markdown, before.anchors)?.target, "words that the guide lacks are an edit").toEqual(target);
  const wrapped = before.markdown.replace("長い文", "長\n> い文").replace("the lamp", "the \\*lamp");
  expect(read(wrapped, before.anchors)?.target).toEqual(target);
});

describe("text typed into a passage's quotation", () => {
  const quote = { exact: "A keeper lights the lamp", prefix: "before ", suffix: " after", start: 90 };
  const target = { session: "s9", quote };
  const note = { id: "n-lamp000003", kind: "note" as const, done: false, body: "Why?", target, at };
  const before = texts(addNote({ markdown: "", anchors: "" }, session, note));
  const typed = (words: string): NoteFileContents => ({
    ...before,
    markdown: before.markdown.replace("> A keeper lights the lamp\n", `${words}\n`),
  });
  const body = "And who pays for all the oil that it burns?\n\nWhy?";

  it.each([
    ["on a new line of the quotation", "> A keeper lights the lamp\n> And who pays for all the oil that it burns?"],
    [
      "in a quotation that is then rewrapped",
      "> A keeper lights\n> the lamp And who pays for all the oil that it burns?",
    ],
  ])("moves words typed %s into the body, and keeps the note attached", (_, words) => {
    const { markdown, anchors } = typed(words);
    expect(read(markdown, anchors)).toMatchObject({ target, body });
  });

  it.each([
    ["is attached elsewhere", { target: { session: "s9", quote: { ...quote, exact: "a dark tower" } } }],
    ["is saved unchanged", { body }],
    ["becomes a question", { kind: "question" as const }],
  ])("keeps the typed text exactly once when the note %s", (_, edit) => {
    const from = typed("> A keeper lights the lamp\n> And who pays for all the oil that it burns?");
    const { markdown, anchors } = texts(editNote(from, session, { id: note.id, at, ...edit }));
    expect(markdown.match(/who pays/g)).toHaveLength(1);
    expect(read(markdown, anchors)?.body).toBe(body);
  });
});

it.each([
  ["wrapped by a formatter", "- [x] **Question** on p. 2: “Every entry\n      names…” (green)\n      ^n-q"],
  ["with other list and bold marks", "* [x] __Question__ on p. 2 (green) ^n-q"],
  ["made a heading", "### [x] Question on p. 2 (green) ^n-q"],
])("a note's first line is read and ticked when %s", (_, line) => {
  const markdown = `**Note** ^n-a\n\nA\n\n${line}\n\nWhy?\n\n**Note** ^n-b\n\nB\n`;
  const question = { kind: "question", colour: "green", body: "Why?" };
  expect(readNotes(markdown, "", session).notes).toMatchObject([
    { body: "A" },
    { ...question, done: true },
    { body: "B" },
  ]);
  expect(noteHeadingLine(markdown, "n-b")).toBe(markdown.split("\n").indexOf("**Note** ^n-b"));
  const change = { id: "n-q", done: false, colour: "green", at } as const;
  const after = texts(editNote({ markdown, anchors: "" }, session, change)).markdown;
  expect(readNotes(after, "", session).notes[1]).toMatchObject({ ...question, done: false });
});

it("editing a note's text leaves its heading as the user wrote it", () => {
  const markdown = "##   question:  why? ^n-1\n\nOld.\n";
  const change = editNote({ markdown, anchors: "" }, session, { id: "n-1", body: "New.", at });
  expect(texts(change).markdown).toBe(markdown.replace("Old", "New"));
});

it("a note on a retired point keeps that point's question as its passage", () => {
  const target = { session: "s9", point: "s9.first.1" };
  const note = { id: "n-1", kind: "note", done: false, target, body: "Surely.", at } as const;
  const { markdown, anchors } = texts(addNote({ markdown: "", anchors: "" }, session, note));
  const retired = parse(sessionText({ retired: "[{ id: s9.first.1, text: Was it? }]" }, "")).session;
  expect(readNotes(markdown, anchors, retired).notes[0]?.target.quote).toMatchObject({ exact: "Was it?", gone: true });
  expect([anchors, ""].map((text) => sessionIdInAnchors(parseAnchorsFile(text)!))).toEqual(["s9", undefined]);
});

it.each(["", "\n", "\n\n"])("a new note follows one blank line in a file that ends in %j", (ending) => {
  const note = { id: "n-2", kind: "note", done: false, target: { session: "s9" }, body: "New.", at } as const;
  const markdown = `# Notes\n\n## Note ^n-0\n\nFirst.\n\n## Note ^n-1\n\nOld.${ending}`;
  expect(texts(addNote({ markdown, anchors: "" }, session, note)).markdown).toContain("Old.\n\n**Note**");
});

it.each([
  ["![sketch](../pictures/n-a.png)", ["../pictures/n-a.png"]],
  ["%%mine ![sketch](../pictures/n-a.png)%%", []],
  ["<!-- ![[n-a.png]] -->", []],
  ["![#private sketch](../pictures/n-a.png)", []],
])("a picture in a quotation leaves the computer only if it is unmarked: %s", (picture, expected) => {
  const markdown = written.markdown.replace(quotation, `${quotation} ${picture}`);
  const { notes } = readNotes(markdown, written.anchors, session);
  expect(notes.map((note) => note.citation?.picture)).toEqual(["../pictures/n-a.png"]);
  expect(publicNotes(notes).map((note) => note.citation?.picture)).toEqual(expected);
});
