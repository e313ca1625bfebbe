// What makes a note private when its file is read, and the edits that must not change that.
import { expect, it } from "vitest";
import {
  addNote,
  changeSummary,
  deleteNote,
  editNote,
  readNotes,
  summaryIn,
} from "../../../../src/reading/notes/notes";
import { parseNotesFile } from "../../../../src/reading/notes/notes-file";
import { readSummary, withSummary } from "../../../../src/reading/notes/summary";
import { answerNoteBody } from "../../../../src/reading/path/answer-notes";
import { privacyOf } from "../../../../src/reading/publishing/privacy";
import { parse, sessionText } from "../session/session-text";

const { session } = parse(sessionText({}, "Leases expire.\n\n- Our cluster lost its ledger. #private\n"));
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
  ["@1|a|## x #private|@2|b|## y|@3|c", [undefined, "section", undefined]],
  ["@1|a|### x #private|@2|b|### y|@3|c", ["text below", "section", undefined]],
  ["## x|#private|@1|a|```\n## y\n```|@2|b", ["section", "section"]],
  ["## x #private|## Note ^n-1|a", ["section"]],
  ["a|x: #private|- @1|- @2|@3|b", ["section", "section", undefined]],
  ["## Note #private ^n-1|a|@2|b", ["tag", undefined]],
  ["## x\n#private\ny|@1|a", ["section"]],
  ["## x #private|y\n---|@1|a", ["section"]],
  ["%% a %%|#private|@1|a", ["file"]],
  ["# x #private|# y|@1|a", ["file"]],
  ["---\ntags: [private]\n---|@1|a", ["file"]],
  ["@1|a|%%|@2|b|%%|@3|c", [undefined, "comment", undefined]],
  ["## x #private|### y #private|@1|a|### z|@2|b|## w|@3|c", ["section", "section", undefined]],
  ["@1|a|#private/start|```\nx\n```|@2|b", ["tag", "section"]],
  ["a|%% x %% <!-- @1|b -->|@2|c", ["comment", undefined]],
  ["a|## x|y: #private|  - @1|@2|b", ["section", undefined]],
  ["## x #private|- a\n  @1\n  b|  ## y|  c|@2|d", ["section", "section"]],
  ["# T|%%|@1|a|@2|b|@3|c", ["comment", "comment", "comment"]],
  ["# T|<!-- Not yet:|@1|a|## x|@2|b", ["comment", "comment"]],
  ["@1|a|%%|@2|b|@3|c", [undefined, "comment", "comment"]],
  ["# T|<!--|@1|a --> 5%% b|@2|c", ["comment", undefined]],
  ["@1|> a %%b\n>\n> — one, p. 2|c%% d|@2|e", ["comment", undefined]],
  ["@1|> a <!-- b\n>\n> — one, p. 2|c|@2|d", ["comment", undefined]],
  ["@1|> [!quote] %%a\n> b%%\n>\n> — one, p. 2|c", ["comment"]],
  ["@1|> a\n>\n> — one, p. 2. %%b%%|c", ["comment"]],
  ["@1|> a %%b%%\n>\n> — one, p. 2|%%c\nd%% e", [undefined]],
  ["@1|> 5\\%% a \\<!-- b\n>\n> — one, p. 2|b", [undefined]],
  ["@1|> 5%\\% a\n>\n> — one, p. 2|b", [undefined]],
  ["@1|> ```\n> 5%% a\n> ```\n>\n> — one, p. 2|b", [undefined]],
  ["# T|Mine.|#private/start|@1|a|@2|b|#private/end|@3|c", ["section", "tag", undefined]],
  ["@1|a|#private/start|@2|b|## y|@3|c|@4|d|#private/end|@5|e", ["tag", "section", "section", "tag", undefined]],
  ["@1|a|<!-- private -->|@2|b|@3|c|<!-- /private -->|@4|d", ["tag", "section", "tag", undefined]],
  ["@1|a|#private/start|@2|#private/start|b|#private/end|@3|c|#private/end|@4|d", ["tag", "tag", "tag", undefined]],
  [
    "#private/start|#private/start|@1|a|## x|t|#private/end|@2|b|## y|t|#private/end|@3|c",
    ["section", "section", undefined],
  ],
  ["@1|a|#private/start|@2|b|@3|c", ["tag", "section", "section"]],
  ["@1|#private/start|a|@2|b", ["tag", undefined]],
  ["@1|a|<!-- private -->|b|@2|c <!-- private -->|@3|d", ["tag", "tag", undefined]],
  ["@1|a|<!-- private -->|b|<!-- /private -->|@2|c", [undefined, undefined]],
  ["# T|<!-- @1|a -->|@2|b", ["comment", undefined]],
  ["@1|a|%% @2|b|@3|c %%|@4|d", [undefined, "comment", "comment", undefined]],
  ...["\t<!-- - [ ] @1|a|@2|b|@3|c -->", "    <!-- - [ ] @1|a|@2|b|@3|c -->", "\t- %% @1|a|@2|b|@3|c %%"].map(
    (text): [string, (string | undefined)[]] => [
      `# T|sum|- it\n${text}|@4|d`,
      ["comment", "comment", "comment", undefined],
    ],
  ),
  ["# T|**Note** %% ^n-1|a|@2|b", ["comment", undefined]],
  ["# T|**Note** %% x %% ^n-1|%% a\nb %% c", [undefined]],
  ["# T|@1\n%% a\nb %% c", [undefined]],
  ["# T|> [!note]\n> %%\n> @1\n> a\n> %%|@2|b", ["comment", undefined]],
  ["# T|- x\n  <!--\n  - @1\n    a\n  - @2\n    b\n  -->|@3|c", ["comment", "comment", undefined]],
  [
    "# T|- x\n  <!-- private -->\n  - @1\n    a\n  - @2\n    b\n  <!-- /private -->|@3|c",
    ["section", "section", undefined],
  ],
  [
    "- @1\n\t- @2\n\t  a %%\n\t- @3\n\t  b\n\t- @4\n\t  %% c|@5|d",
    [undefined, undefined, "comment", "comment", undefined],
  ],
  ["@1\n<!-- private -->|> a\n>\n> — one, p. 2|b|@2|c|@3|<!-- /private -->|@4|d", ["tag", "section", "tag", undefined]],
  ["@1|> a\n>\n> — one, p. 2\n>\n> #private/start|b|@2|c|@3|#private/end|@4|d", ["tag", "section", "tag", undefined]],
  ["# T|Mine.|#private\n## x|@1|a|## y|@2|b", ["section", undefined]],
  ["# T|Mine.|#private\n### x|@1|a|### y|@2|b", ["section", undefined]],
  ["@1|a|#private\n## x|@2|b", ["tag", "section"]],
  ["@1|a|#private|## x|@2|b", ["tag", undefined]],
  ["# T|#private/start|@1|a|#private/end\n## x|@2|b", ["tag", undefined]],
  ["# T|a|### x #private|y #private\n---|@1|b|### z|@2|c|## w|@3|d", ["section", "section", undefined]],
  ["@1|> a #private\n>\n> — one, p. 2|b", ["tag"]],
  ["@1|> a\n>\n> — one, p. 2 #private|b", ["tag"]],
  ["**Note** on a passage ^n-1|> lost its ledger|a|**Note** on a passage ^n-2|> Leases|b", ["passage", undefined]],
])("the notes in %j are private because of %j", (text, expected) => expect(causes(file(text))).toEqual(expected));

it.each([
  ["# T|@1|a #private|## Draft|b", "note above"],
  ["# T|@1|a|<!-- private -->|@2|b|## Draft|c|<!-- /private -->", "note above"],
  ["# T|b|## Annotations|@1|a #private", undefined],
])("the summary in %j is private because of %s", (text, cause) =>
  expect(summaryIn({ markdown: file(text), anchors: "" }, { ...session }, "")?.coveredBy).toBe(cause),
);

it.each([
  ["a private heading", "@1|a|### x #private|@2|b", ["section"]],
  ["the start of a comment", "@1|a|<!--|@2|b|-->", ["comment"]],
  ["the start of a range", "@1|a|#private/start|@2|b|@3|c|#private/end", ["tag", "tag"]],
  ["the start of a range of comments", "@1|a|<!-- private -->|@2|b|<!-- /private -->|@3|c", ["tag", undefined]],
  ["the end of a range", "# T|Mine.|#private/start|@1|a|#private/end|@2|b", [undefined]],
  ["the end of a comment", "<!--|@1|a|-->|@2|b", [undefined]],
  ["no mark, in an item that starts a comment", "# T|- x %%\n  - @1\n  - @2\n    b %%", ["comment"]],
])("deleting a note that holds %s leaves the next one as private as it was", (_, text, expected) =>
  expect(causes(afterDeleting(file(text), "n-aaaaaaaaa1"))).toEqual(expected),
);

it.each([
  ["## Reworded #private", "section"],
  ["Something else", "tag"],
  ["## x", undefined],
])("when its heading in the summary becomes %j, a note is private because of %s", (body, cause) => {
  const texts = { markdown: file("# T|## Annotations|@1|a|## x #private|@2|b"), anchors: "" };
  const after = changeSummary(texts, session, { kind: "edit", id: "", fields: { body } }, "");
  expect("markdown" in after && causes(after.markdown)[1]).toBe(cause);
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
  ['"Would we *ever* use it? #private"', "tag"],
  ["Would we *ever* use it? #private", "passage"],
  ["Would we *ever* use it?\n    tags: [private]", "passage"],
  ["Would we *ever* use it?", undefined],
])("an answer that repeats the question %j is private because of %s", (ask, cause) => {
  const source = `---\nid: s1\ntitle: T\ncheck:\n  - ask: ${ask}\n    answer: Never.\n---\n`;
  const { session: asking } = parse(source);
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
  ["- it|  @1|  a", "### Details"],
  ["- it|\t@1|\ta", "### Details"],
  ["- it|  @1|  a", "Details\n==="],
  ["- it|\t@3|\tc|\t@1|\ta", "### Details"],
])("in the list item %j, a note's heading %j ends no private section", (item, heading) => {
  const markdown = file(`# T|sum|### Mine #private|${item}|@2|b`);
  const edit = { id: "n-aaaaaaaaa1", body: `a\n\n${heading}\n\nmore`, at: "" };
  const result = editNote({ markdown, anchors: "" }, session, edit);
  const notes = result.kind === "changed" ? readNotes(result.texts.markdown, result.texts.anchors, session).notes : [];
  expect(notes.map(privacyOf).at(-1)).toBe("section");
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

/** "&1" stands for a label whose link repeats a heading with this mark. */
const linked = (text: string, mark: string): string =>
  file(text.replaceAll(/&(\d)/g, `**Note** on [The ${mark}timeit magic](#magic) ^n-aaaaaaaaa$1`));

it.each([
  ["# T|&1|a|@2|b|&3|c|@4|d", "%%", [undefined, undefined, undefined, undefined]],
  ["# T|&1|a <!-- b -->|@2|c", "<!--", [undefined, undefined]],
  ["# T|&1|Try `%%timeit`.|@2|b", "%%", [undefined, undefined]],
  ["# Notes on “The %%timeit magic”|sum|@1|a|&2|b", "%%", [undefined, undefined]],
  ["---\na: b\n---|# Notes on “Why <!-- breaks”|@1|a", "", [undefined]],
  ["# Notes on “T” %% see “U”|@1|a", "", ["comment"]],
  ["# T|sum|# Notes on “%% T”|@1|a", "", ["comment"]],
  ["# Notes on “%% T”|@1|a|@2|b %%|@3|c", "", ["comment", "comment", undefined]],
  ["# T|&1|a --> b|@2|c|&3|d", "%%", [undefined, undefined, undefined]],
  ["# T|&1|a|@2|b -->|@3|c", "<!--", ["comment", "comment", undefined]],
  ["# Notes on “Why <!-- breaks”|&1|a|@2|b %%|@3|c", "%%", ["comment", "comment", "comment"]],
  ["# T|&1|a|@2|%%timeit is a magic.", "%%", [undefined, undefined]],
  ["# T|&1|a %% b|@2|c", "%%", ["comment", undefined]],
  ["# T|%% &1|a|@2|b %%|@3|c", "%%", ["comment", "comment", undefined]],
  ["# T|%%|&1|a|@2|b|@3|c", "%%", ["comment", "comment", "comment"]],
])("in %j, a mark %j that came with a title opens only a comment that may be the reader's", (text, mark, expected) =>
  expect(causes(linked(text, mark))).toEqual(expected),
);

it.each([
  ["# T|&1|a|@2|b|&3|c", "# T|@2|b|&3|c"],
  ["# T|&1|a|@2|b|@3|c %%", "# T|%%|@2|b|@3|c %%"],
])("deleting the first note of %j keeps its link's mark only if the reader has closed it", (text, expected) =>
  expect(afterDeleting(linked(text, "%%"), "n-aaaaaaaaa1")).toBe(linked(expected, "%%")),
);

it("editing a note whose tag also marks the heading below keeps that section's notes private", () => {
  const markdown = file("# T|sum|@1|a|#private\n## R|@2|b");
  const result = editNote({ markdown, anchors: "" }, session, { id: "n-aaaaaaaaa1", body: "c\n\n#private", at: "" });
  expect(result.kind === "changed" && causes(result.texts.markdown)).toEqual(["tag", "tag"]);
});

it("a heading typed into a note does not publish the rest of the private section around it", () => {
  const markdown = file("# T|Mine.|### M #private|@1|a|@2|b");
  const edit = { id: "n-aaaaaaaaa1", body: "c\n\n### D\n\nd", at: "2030-01-01T00:00:00.000Z" };
  const result = editNote({ markdown, anchors: "" }, session, edit);
  const written = result.kind === "changed" ? result.texts.markdown : result.reason;
  expect(causes(written)).toEqual(["section", "tag"]);
  expect(written).toContain(edit.body);
});

it("a summary is withheld if the reader may have opened a comment around it in a note's link", () => {
  const markdown = linked("# T|&1|a|## Summary|Mine. %%", "%%");
  expect(summaryIn({ markdown, anchors: "" }, session, "")?.coveredBy).toBe("comment");
});

it("a note that an edit both tags and parts from a private heading gets one tag", () => {
  const markdown = file("# T|Mine.|@1|a|### M #private|@2|b");
  const result = editNote({ markdown, anchors: "" }, session, { id: "n-aaaaaaaaa1", body: "a\n\n#private", at: "" });
  expect(result.kind === "changed" && result.texts.markdown.match(/^#private$/gm)).toEqual(["#private"]);
});
