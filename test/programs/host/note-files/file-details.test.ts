// Which details of its paper a notes file records when it is saved.
import { describe, expect, it } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { detailsFor, replacedPapersOf } from "#programs/host/notes/plans/file-details";
import { summaryStep } from "#reading/model/note";
import type { Reading } from "#reading/model/session";
import { addNotes, type NewNote, type NoteFileContents } from "#reading/notes/notes";
import { type DetailsOptions, withPaperDetails } from "#reading/notes/paper-details";
import { fake } from "#test/support/stand-in/fake";
import { harbourEntry } from "../fixtures/harbour-notes";

const noTexts = { markdown: "", anchors: "" };
const { publicVersion: _publicVersion, ...openSession } = harbourEntry.session;
const one = openSession.readings[0]!;
const two = { ...one, id: "two", title: "Two" };
const another = { ...one, title: "Another" };

const entryOn = (readings: readonly Reading[], fields: Partial<SessionEntry> = {}): SessionEntry => ({
  ...harbourEntry,
  session: { ...openSession, readings },
  ...fields,
});

const loose = {
  kind: "note",
  done: false,
  target: { session: "" },
  body: "Text",
  created: "1",
  modified: "1",
} as const;
const noteOn = (reading: string): NewNote => ({
  ...loose,
  id: `n-${reading}`,
  citation: { reading, page: "1", quotation: "Words" },
});
const notes = [noteOn("one"), noteOn("two"), { ...loose, id: "", answers: summaryStep }];

function savedIn({ session }: SessionEntry, options: Partial<DetailsOptions> = {}): NoteFileContents {
  return withPaperDetails(addNotes(noTexts, session, notes)!, session, { linkBase: "vscode://idsrg", ...options });
}

const detailsOf = (entry: SessionEntry, before: NoteFileContents = noTexts, hasOtherFile = false) =>
  detailsFor(fake({ entry, access: "personal" }), before, { linkBase: "vscode://idsrg", hasOtherFile }, {});

it.each([
  ["pdf", "ada1998one"],
  ["workspace", undefined],
] as const)("a paper of the origin %s gets the citation key %s in place of its id", (origin, citekey) => {
  expect(detailsOf(entryOn([one], { origin })).citekey).toBe(citekey);
});

it("a file keeps its properties only once its session has been removed", () => {
  const entries = [entryOn([one]), entryOn([one], { removed: { root: "" } })];
  expect(entries.map((entry) => detailsOf(entry).keepsProperties)).toEqual([false, true]);
});

it.each([
  ["is new, and the paper's first", noTexts, false, false],
  ["is new, beside another on the paper", noTexts, true, true],
  ["has had the key so far", savedIn(entryOn([one])), true, false],
  ["was started without it", savedIn(entryOn([one]), { isSecondary: true }), false, true],
  ["has no properties yet", { markdown: "# Notes\n", anchors: "" }, true, false],
])("only one file on a paper has its citation key: this one %s", (_, before, hasOtherFile, isSecondary) => {
  expect(detailsOf(entryOn([one]), before, hasOtherFile).isSecondary).toBe(isSecondary);
});

describe("a paper that the session no longer lists", () => {
  const before = savedIn(entryOn([one, two]));
  const replacement = entryOn([another, two]);

  it("stays on record, with the notes and the summary that are on it", () => {
    expect(detailsOf(entryOn([one, two]), before).replaced).toEqual([]);
    expect(detailsOf(replacement, before).replaced).toMatchObject([{ title: "One", notes: [summaryStep, "n-one"] }]);
  });

  it("stays on record at later saves, even if it is listed again", () => {
    const record = { ...one, notes: ["n-one"] };
    const anchors = JSON.stringify({ version: 1, papers: [record] });
    expect(detailsOf(entryOn([one]), { ...before, anchors }).replaced).toMatchObject([{ notes: record.notes }]);
  });

  it("goes with those of its notes that move to another file", () => {
    expect(replacedPapersOf([noteOn("one")], before, replacement)).toMatchObject([{ title: "One", notes: ["n-one"] }]);
    expect(replacedPapersOf([noteOn("two")], before, replacement)).toEqual([]);
  });

  it("is not recorded for a PDF, whose title has only been corrected", () => {
    expect(detailsOf({ ...replacement, origin: "pdf" }, before).replaced).toEqual([]);
  });
});
