// A comment may span paragraphs and hold headings. Splitting it would expose a part.
import { expect, it } from "vitest";
import type { Note } from "../../../../src/reading/model/note";
import { changesFromCopy } from "../../../../src/reading/notes/merge-copy";
import { boundariesIn } from "../../../../src/reading/notes/note-extent";
import { parseNotesFile } from "../../../../src/reading/notes/notes-file";
import { splitSummary } from "../../../../src/reading/notes/summary";
import {
  citationBeforeComment,
  findComments,
  outsideComments,
  withoutComments,
} from "../../../../src/reading/publishing/comments";
import { makesNotePrivate } from "../../../../src/reading/publishing/privacy";
import { endsInMarkingComment, findRanges } from "../../../../src/reading/publishing/private-ranges";
import { lines } from "./public-words";

const marks = [
  ["%%", "%%"],
  ["<!-- private -->\n", "\n<!-- /private -->"],
] as const;

const noteSaying = (body: string): Note => ({
  id: "n-1",
  kind: "note",
  done: false,
  body,
  target: { session: "s" },
  created: "",
  modified: "",
});

it.each(marks)("merging a conflict copy exposes nothing between %j and %j", (opening, closing) => {
  const [own, copy] = ["one", "two"].map((word) =>
    noteSaying(`${opening}SECRET\n\nSECRET ${word}${closing}\n\nOpen ${word}`),
  );
  const { body = "" } = changesFromCopy([own!], [copy!]).edits[0]!.fields;
  expect(
    withoutComments(body)
      .match(/SECRET|Open \w+/g)
      ?.toSorted(),
  ).toEqual(["Open one", "Open two"]);
});

it.each(marks)("a heading between %j and %j ends neither a note nor a summary's first section", (opening, closing) => {
  const first = `Open\n\n${opening}SECRET\n\n## SECRET\n\n---\n\nSECRET${closing}`;
  const text = `${first}\n\n## Later`;
  const split = text.split("\n");
  expect(boundariesIn(split).map(({ line }) => split[line])).toEqual(["## Later"]);
  expect(splitSummary(parseNotesFile(`# Boats\n\n${text}\n`))).toEqual({ first, rest: "## Later" });
});

it.each([
  ["the space before it, if a word touches it", "a %%x%%b", "a b"],
  ["the listing below its folded part's title", "::: more a %%x%%|```|b|```|:::", "::: more a|```|b|```|:::"],
  ["an empty folded part", "::: more a %%x%%|:::", "::: more a|:::"],
  ["the label of an empty footnote", "a||[^1%%x%%]:", "a||[^1]:"],
  ["the backticks in an imported page", "```page|`%%x%%`|```", "```page|``|```"],
  ["the listing below a fence that it hides", "a <!-- x||```|y --> b %%z%%||```|b|```", "a b||```|b|```"],
  ["a line break that was a carriage return", "a %%x%%\rb", "a|b"],
])("a comment is removed, but not %s", (_, source, kept) => expect(withoutComments(lines(source))).toBe(lines(kept)));

it("every comment of a paragraph is removed, even if the first leaves what looks like code", () =>
  expect(withoutComments("%%x%%    a %%y%%")).toBe("    a"));

it("a diagram's comment ends with its line", () =>
  expect(findComments(lines("```mermaid|%% x|graph TD|```"))).toMatchObject([{ from: 11, to: 15, isClosed: true }]));

it.each(["    a %%b%%", "    %%a%% b", "`%%a%%`\r\nb"])("the code %j has no comment", (code) =>
  expect(withoutComments(code)).toBe(code),
);

it.each([
  ["a|%% x|y|z %%|b", [2, 3]],
  ["a|%% never closed|b", []],
])("in %j, the lines %j start inside a comment", (source, inside) => {
  const split = source.split("|");
  const isOutside = outsideComments(split);
  expect([...split.keys()].filter((line) => !isOutside(line))).toEqual(inside);
});

it("a citation ends at a comment, and then loses its picture, which may have been inside", () => {
  const plain = { reading: "r", page: "1", quotation: "a" };
  const around = (printed: string) => ({ around: { prefix: "", suffix: "", start: 0, printed } });
  const picture = "1.png";
  const citations = [
    { ...plain, picture },
    { ...plain, picture, quotation: "a %% x", ...around("a %% x") },
    { ...plain, picture, quotation: "%% x" },
  ];
  expect(citations.map(citationBeforeComment)).toEqual([
    { ...plain, picture },
    { ...plain, ...around("a") },
    { ...plain, quotation: "" },
  ]);
});

it.each([
  ["a (x) b", false],
  ["a (x (y) z)", false],
  ["a (x)(y)", false],
  ["a (x)", false],
  [" (x) (y) ", true],
  ["a (x (y) z", true],
  ["x) a (y)", true],
])("a note whose ranges nest as in %j is private as a whole: %s", (pattern, isPrivate) => {
  const body = pattern.replaceAll("(", "<!-- private -->").replaceAll(")", "<!-- /private -->");
  expect(makesNotePrivate(body)).toBe(isPrivate);
});

it.each([
  ["x|#private/end|a", [1]],
  ["x|#private/end #private/start", [1]],
  ["#private/start|x|#private/end", []],
])("in %j, the lines %j end a range that never started", (source, strays) =>
  expect(findRanges(source.split("|")).strayEnds).toEqual(strays),
);

it("a range with too few closing comments hides the rest of the text", () =>
  expect(withoutComments("a <!-- private -->x<!-- private -->y<!-- /private --> z")).toBe("a"));

it.each([
  ["x <!-- private -->", true],
  ["<!-- private -->", false],
  ["a <!-- private -->x<!-- /private -->", false],
])("the opening comment in %j counts as a tag: %s", (line, isTag) => expect(endsInMarkingComment(line)).toBe(isTag));
