// Where a saved note goes, and what a save must preserve: privacy, the summary and the words that a note cites.
import { describe, expect, it } from "vitest";
import { anchorOf, type NoteAnchor, parseAnchorsFile, serializeAnchorsFile } from "#reading/notes/anchors-file";
import { type Citation, summaryStep } from "#reading/model/note";
import {
  addNotes,
  changeSummary,
  completedAnchors,
  deleteNote,
  editNote,
  gitConflictMessage,
  type NewNote,
  type NoteChangeResult,
  type NoteFileContents,
  noteHeadingLine,
  readNotes,
  summaryIn,
  titleOf,
} from "#reading/notes/notes";
import type { Session } from "#reading/model/session";
import { textsAfterMove } from "#reading/season/moved-text";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";
import { parse, sessionText } from "../session/session-text";

const reading = (id: string, title: string, role = "primary"): string =>
  `\n  - { id: ${id}, role: ${role}, kind: paper, title: "${title}", authors: [Ada], year: 1998 }`;
const body = `## Leases\n\nThey expire.\n\n## Clocks\n\nThey drift.

::: point s9.first.1\nIs it?\n:::\n\n::: point s9.first.2\nWho is leaving? #private\n:::\n`;
const sessionOn = (...readings: string[]): Session => parse(sessionText({ readings: readings.join("") }, body)).session;
const session = sessionOn(reading("one", "One"), reading("two", "Two"), reading("own", "Our draft #private"));

const at = "2026-11-23T12:00:00Z";
const none: NoteFileContents = { markdown: "", anchors: "" };
const note = (name: string, fields: Partial<NewNote> = {}): NewNote => ({
  id: `n-${name}`,
  kind: "note",
  done: false,
  target: { session: "s9" },
  body: `About ${name}`,
  created: at,
  modified: at,
  ...fields,
});
const on = (place: Omit<NewNote["target"], "session">): Partial<NewNote> => ({ target: { session: "s9", ...place } });
const quoting = (start: number): Partial<NewNote> => on({ quote: { exact: "They", prefix: "", suffix: "", start } });
const citing = (paper: string, page: string, start?: number): { readonly citation: Citation } => ({
  citation: {
    reading: paper,
    page,
    quotation: "Cited words",
    ...(start !== undefined && { around: { prefix: "", suffix: "", start } }),
  },
});

const filesWith = (...notes: NewNote[]): NoteFileContents => addNotes(none, session, notes)!;
const read = ({ markdown, anchors }: NoteFileContents) => readNotes(markdown, anchors, session);
const idsIn = (files: NoteFileContents): readonly string[] => read(files).notes.map(({ id }) => id);
const retyped = (files: NoteFileContents, before: string, after: string): NoteFileContents => ({
  ...files,
  markdown: files.markdown.replace(before, after),
});
const anchorIn = (anchors: string, id: string): NoteAnchor | undefined => anchorOf(parseAnchorsFile(anchors)!, id);

function textsOf(result: NoteChangeResult): NoteFileContents {
  if (result.kind === "refused") throw new Error(result.reason);
  return result.texts;
}

it("files notes in the order of the guide, the points, the papers and the session, however they arrive", () => {
  const ordered = [
    note("early", quoting(2)),
    note("late", quoting(20)),
    note("point1", on({ point: "s9.first.1" })),
    note("point2", on({ point: "s9.first.2" })),
    note("preface", citing("one", "iv", 900)),
    note("top", citing("one", "2", 5)),
    note("bottom", citing("one", "2", 500)),
    note("unplaced", citing("one", "2")),
    note("page3", citing("one", "3", 0)),
    note("page10", citing("one", "10", 1)),
    note("second", citing("two", "1", 1)),
    note("general"),
  ];
  const shuffled = [5, 11, 2, 8, 0, 10, 7, 3, 9, 1, 6, 4].map((index) => ordered[index]!);
  const oneByOne = ordered.toReversed().reduce((files, each) => addNotes(files, session, [each])!, none);
  for (const files of [filesWith(...shuffled), oneByOne]) expect(idsIn(files)).toEqual(ordered.map(({ id }) => id));
});

it("names a file after its only paper, and a note after its section or point", () => {
  const one = reading("one", "Leases");
  expect(titleOf(sessionOn(one, reading("two", "Two", "related")))).toContain("Leases");
  expect(titleOf(sessionOn(one, reading("two", "Two")))).toContain(session.title);
  expect(filesWith(note("a", on({ section: "section-clocks" }))).markdown).toContain("[Clocks]");
  expect(filesWith(note("a", on({ point: "s9.first.1" }))).markdown).toContain("Is it?");
});

it("edits, deletes and finds the note that is named, wherever it stands", () => {
  const files = filesWith(note("a"), note("b", { body: "See n-c" }));
  expect(editNote(files, session, { id: "n-b", body: "New", at })).toMatchObject({ note: { id: "n-b", body: "New" } });
  expect(deleteNote(files, session, "n-b", "See n-c")).toMatchObject({ note: { id: "n-b" } });
  expect(editNote(files, session, { id: "n-b", body: " ", at }).kind).toBe("refused");
  expect(noteHeadingLine(files.markdown, "n-c")).toBeUndefined();
});

describe("a note is private", () => {
  const whole = sessionText({ readings: reading("one", "One") + reading("own", "Our draft #private") }, body);
  const shown = sessionText({ readings: reading("one", "One") }, body.slice(0, body.indexOf("\n::: point s9.first.2")));
  const afterMove = (text: string) => textsAfterMove("9-test.md", { text, moved: "" }, shown);

  it.each([
    ["have moved", afterMove(whole), ["n-point", "n-draft"]],
    ["have moved without a tag", afterMove(whole.replaceAll(" #private", "")), ["n-point", "n-draft"]],
    [
      "are still tagged, which withholds the others too",
      new Map([["9-test.md", whole]]),
      ["n-open", "n-point", "n-public", "n-draft"],
    ],
  ])("if it is on a point or a reading that is not published, when the private ones %s", (_, texts, expected) => {
    const files = [...texts].map(([fileName, source]) => ({ fileName, source }));
    const written = readSeason(undefined, "club", files, known).season.sessions[0]!;
    const notes = [
      note("open", on({ point: "s9.first.1" })),
      note("point", on({ point: "s9.first.2" })),
      note("public", citing("one", "1")),
      note("draft", citing("own", "1")),
    ];
    const { markdown, anchors } = addNotes(none, written, notes)!;
    const covered = readNotes(markdown, anchors, written).notes.filter(({ coveredBy }) => coveredBy === "passage");
    expect(covered.map(({ id }) => id).toSorted()).toEqual(expected.toSorted());
  });

  it("if its tag has left the file, to which the next save restores it", () => {
    const stripped = retyped(filesWith(note("a", { body: "Mine\n\n#private" })), "#private", "");
    expect(read(stripped)).toMatchObject({ notes: [{ body: "Mine\n\n#private" }], problems: [] });
    expect(addNotes(stripped, session, [note("b")])?.markdown).toContain("Mine\n\n#private");
  });

  it("once a tag that was typed into the file has been recorded in its anchor", () => {
    const files = filesWith(note("a"), note("b"));
    const anchors = completedAnchors(retyped(files, "About a", "About a #private"), session);
    expect(["n-a", "n-b"].map((id) => anchorIn(anchors, id)?.isPrivate)).toEqual([true, undefined]);
    const spaced = { ...files, anchors: `${files.anchors}\n` };
    expect(completedAnchors(spaced, session)).toBe(spaced.anchors);
  });
});

describe("an earlier release's anchor", () => {
  function completed(quotation: string, exact?: string): string | undefined {
    const { markdown } = filesWith(note("a", { citation: { reading: "one", page: "1", quotation } }));
    const entry = { target: { source: "s9" }, cited: { prefix: "", suffix: "", start: 4, exact } };
    const anchors = serializeAnchorsFile({ version: 1, notes: { "n-a": entry } });
    return anchorIn(completedAnchors({ markdown, anchors }, session), "n-a")?.cited?.exact;
  }

  it("gains the words that its note quotes, unless it has some or they are marked", () => {
    expect(completed("Cited words")).toBe("Cited words");
    expect(completed("Cited words", "Selected words")).toBe("Selected words");
    expect([completed("Cited %%and my own%% words"), completed("")]).toEqual([undefined, undefined]);
  });
});

describe("the summary", () => {
  const summary = (text: string): NewNote => note("summary", { answers: summaryStep, body: text });
  const summarise = (files: NoteFileContents, text: string) =>
    changeSummary(files, session, { kind: "add", note: summary(text) }, at);
  const summaryOf = (files: NoteFileContents) => summaryIn(files, session, "n-summary");

  it("is stored apart from the notes that are added with it, and dated", () => {
    const files = filesWith(note("a"), summary("In short"), note("b"));
    expect(idsIn(files)).toEqual(["n-a", "n-b"]);
    expect(summaryOf(files)).toMatchObject({ body: "In short", modified: at, done: false, target: { session: "s9" } });
  });

  it("gains one that is added, once, and can be deleted", () => {
    const files = addNotes(filesWith(summary("Mine")), session, [summary("Imported")])!;
    expect(summaryOf(files)?.body.split("\n\n").toSorted()).toEqual(["Imported", "Mine"]);
    expect(summarise(files, "Imported")).toEqual(files);
    const deleted = changeSummary(files, session, { kind: "delete", id: "n-summary" }, at);
    expect("markdown" in deleted && summaryOf(deleted)).toBeUndefined();
  });

  it("is not written over a Git conflict or damaged anchors", () => {
    const conflicted = { ...none, markdown: "<<<<<<< ours\nOne\n=======\nTwo\n>>>>>>> theirs\n" };
    expect(summarise(conflicted, "Mine")).toEqual({ reason: gitConflictMessage });
    expect(summarise({ ...none, anchors: "{" }, "Mine")).toEqual({ reason: expect.stringContaining("anchors") });
    expect(addNotes(conflicted, session, [summary("Mine")])).toBeUndefined();
  });
});

it("keeps a citation as it was typed when only the note's text is edited", () => {
  const typed = retyped(filesWith(note("a", citing("one", "1", 4))), "Cited words", "Cited *words*");
  const edited = textsOf(editNote(typed, session, { id: "n-a", body: "New", at }));
  expect(edited.markdown).toBe(typed.markdown.replace("About a", "New"));
});

it("stores a change of kind that comes without any other", () => {
  const edited = editNote(filesWith(note("a")), session, { id: "n-a", kind: "question", at });
  expect(read({ ...textsOf(edited), anchors: "" }).notes).toMatchObject([{ kind: "question" }]);
});
