// What makes a note private when its file is read, and the edits that must not change that.
import { expect, it } from "vitest";
import { addNote, changeSummary, deleteNote, editNote, readNotes, summaryIn } from "#reading/notes/notes";
import { parseNotesFile } from "#reading/notes/notes-file";
import { readSummary, withSummary } from "#reading/notes/summary";
import { answerNoteBody } from "#reading/path/answer-notes";
import { privacyOf } from "#reading/publishing/privacy";
import { parse, sessionText } from "../session/session-text";

const session = {
  ...parse(sessionText({}, "Leases expire.\n\n- Our cluster lost its ledger.\n")).session,
  publicVersion: parse(sessionText({}, "Leases expire.\n")).session,
};
/** "|" stands for a blank line, and "@1" for the first line of a note. */
const file = (text: string): string =>
  `${text.replaceAll("|", "\n\n").replaceAll(/@(\d)/g, "**Note** ^n-aaaaaaaaa$1")}\n`;
/** Each reading has a session of its own, because the last result is cached for each session. */
const causes = (markdown: string) => readNotes(markdown, "", { ...session }).notes.map(privacyOf);

function afterDeleting(markdown: string, id: string): string {
  const result = deleteNote({ markdown, anchors: "" }, session, id);
  return result.kind === "changed" ? result.texts.markdown : result.reason;
}

it.each([
  ["@1|a|## x #private|@2|b", ["other mark", "other mark"]],
  ["@1|a|#private/start|@2|b", ["tag", "other mark"]],
  ["@1|a|%%|@2|b", ["comment", "other mark"]],
  ["%% a %%|#private|@1|a", ["other mark"]],
  ["# x #private|# y|@1|a", ["file"]],
  ["---\ntags: [private]\n---|@1|a", ["file"]],
  ["**Note** %% x %% ^n-1|a|@2|b", ["comment", undefined]],
  ["@1|> a #private\n>\n> — one, p. 2|b", ["tag"]],
  ["@1|> a\n>\n> — one, p. 2 #private|b", ["tag"]],
  ["**Note** on a passage ^n-1|> lost its ledger|a|**Note** on a passage ^n-2|> Leases|b", ["passage", undefined]],
])("the notes in %j are private because of %j", (text, expected) => expect(causes(file(text))).toEqual(expected));

it.each([
  ["the start of a comment", "@1|a|<!--|@2|b"],
  ["the start of a range", "---\ntitle: T\n---|@1|a|#private/start|@2|b"],
  ["a tag for the heading below it", "@1|a|#private\n## x|@2|b"],
  ["a tag for the note nested in it", "- @1\n  a #private\n  - @2\n    b"],
])("deleting a note that holds %s leaves the next one held back, until its property is deleted", (_, text) => {
  const after = afterDeleting(file(text), "n-aaaaaaaaa1");
  expect(readNotes(after, "", session).notes).toMatchObject([{ body: "b", coveredBy: "other mark" }]);
  expect(causes(after.replace(/^held-back.*\n/m, ""))).toEqual([undefined]);
});

it("deleting the last note keeps a summary that its open comment may have hidden", () => {
  const markdown = afterDeleting(file("# T|@1|a|%%|## x|b"), "n-aaaaaaaaa1");
  expect(summaryIn({ markdown, anchors: "" }, session, "")?.coveredBy).toBe("other mark");
});

it("deleting a note whose tag is its own adds nothing to the file", () =>
  expect(afterDeleting(file("# T|@1|a #private|@2|b"), "n-aaaaaaaaa1")).toBe(file("# T|@2|b")));

it.each([
  ["## Reworded #private", "other mark"],
  ["Something else", "other mark"],
  ["## x", undefined],
])("when its heading in the summary becomes %j, a note is private because of %s", (body, cause) => {
  const texts = { markdown: file("# T|## Annotations|@1|a|## x #private|@2|b"), anchors: "" };
  const after = changeSummary(texts, session, { kind: "edit", id: "", fields: { body } }, "");
  expect("markdown" in after && causes(after.markdown)[1]).toBe(cause);
});

it.each([
  ["c\n\n#private", ["tag", "other mark"]],
  ["a", [undefined, undefined]],
])("when a note whose tag also marks the heading below becomes %j, the causes are %j", (body, expected) => {
  const markdown = file("# T|sum|@1|a|#private\n## R|@2|b");
  const result = editNote({ markdown, anchors: "" }, session, { id: "n-aaaaaaaaa1", body, at: "" });
  expect(result.kind === "changed" && causes(result.texts.markdown)).toEqual(expected);
});

const fencedItem = "- ```sh\n  make\n  ```";

it("a note with a list item that starts with a fence ends at the next heading", () =>
  expect(afterDeleting(file(`# T|@1|${fencedItem}|## My essay|b`), "n-aaaaaaaaa1")).toBe(file("# T|## My essay|b")));

it("saving such a note adds no fence", () => {
  const edit = { id: "n-aaaaaaaaa1", body: fencedItem, at: "" };
  expect(editNote({ markdown: file("@1|a"), anchors: "" }, session, edit)).toMatchObject({
    texts: { markdown: file(`@1|${fencedItem}`) },
  });
});

it("the heading of the notes is no summary once the last of them has been deleted by hand", () => {
  expect(readSummary(parseNotesFile(file("# T|## Annotations"))).text).toBe("");
  expect(withSummary(parseNotesFile(file("# T|## Annotations")), "a", "T")).toBe(file("# T|a|## Annotations"));
});

it.each([
  ["a later tag has a line of its own", "@1|a\n@2|b|#private", ["tag", "tag"]],
  ["the later tag ends a sentence", "@1|a\n@2|b #private", [undefined, "tag"]],
  ["all the notes do", "@1|a\n@2|b\n@3|c\n@4|d|#private", [undefined, undefined, undefined, "tag"]],
])("whether a note that runs into the next has lost its tag, if %s", (_, text, expected) =>
  expect(causes(file(text))).toEqual(expected),
);

it.each([
  ['"Would we *ever* use it? #private"', false, "tag"],
  ["Would we *ever* use it?", true, "passage"],
  ["Would we *ever* use it?", false, undefined],
])("an answer that repeats the question %j (moved: %s) is private because of %s", (ask, isMoved, cause) => {
  const source = `---\nid: s1\ntitle: T\ncheck:\n  - ask: ${ask}\n    answer: Never.\n---\n`;
  const publicVersion = parse("---\nid: s1\ntitle: T\n---\n").session;
  const asking = { ...parse(source).session, ...(isMoved && { publicVersion }) };
  const body = answerNoteBody(asking.check?.[0]?.ask ?? "", "Perhaps.");
  const note = { id: "n-aaaaaaaaa1", kind: "note", done: false, answers: "check:1", body } as const;
  const result = addNote({ markdown: "", anchors: "" }, asking, {
    ...note,
    target: { session: "s1" },
    at: "2027-01-01T12:00:00Z",
  });
  const { markdown = "", anchors = "" } = result.kind === "changed" ? result.texts : {};
  expect(readNotes(markdown, anchors, asking).notes.map(privacyOf)).toEqual([cause]);
});

it.each([
  ["The %%timeit magic", "The %timeit magic"],
  ["Why <!-- breaks parsers", "Why !-- breaks parsers"],
  ["Costs %% of Ann %% in C# <b>", "Costs %% of Ann %% in C# <b>"],
])("a new file's title and label repeat %j as %j, which opens no comment", (title, written) => {
  const named = parse(sessionText({}, "## Magic\n\nText.\n")).session;
  const titled = { ...named, title, readings: [], sections: named.sections.map((each) => ({ ...each, title })) };
  const target = { session: titled.id, section: "section-magic" };
  const note = { id: "n-aaaaaaaaa1", kind: "note", done: false, target, body: "a", at: "" } as const;
  expect(addNote({ markdown: "", anchors: "" }, titled, note)).toMatchObject({
    texts: {
      markdown: file(`# Notes on “${written}”|## Annotations|**Note** on [${written}](#magic) ^n-aaaaaaaaa1|a`),
    },
  });
});
