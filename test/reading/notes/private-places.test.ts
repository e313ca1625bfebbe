// Which notes a mark holds back in a notes file that was edited by hand.
import { describe, expect, it } from "vitest";
import { readNotes, summaryIn } from "#reading/notes/notes";
import { publicNotes } from "#reading/publishing/public-notes";
import { parse, sessionText } from "../session/session-text";

const idOf = (number: number | string): string => `n-aaaaaaaaa${number}`;

/** "|" stands for a blank line, "@1" for a note's label, and "~" for the attribution that ends a quotation. */
const markdownOf = (text: string): string =>
  `${text}\n`
    .replaceAll("|", "\n\n")
    .replaceAll("~", "\n>\n> — one, p. 2")
    .replaceAll(/@(\d)/g, `**Note** ^${idOf("$1")}`);

const { session } = parse(sessionText());

/** Returns the numbers of the notes that may be published. */
const published = (markdown: string): readonly number[] =>
  publicNotes(readNotes(markdown, "", session).notes).map(({ id }) => Number(id.at(-1)));

const withEitherEnding = (text: string): readonly string[] => [
  markdownOf(text),
  markdownOf(text).replaceAll("\n", "\r\n"),
];

it.each([
  ["a tagged heading", "@1|a|## x #private|@2|b|## y|@3|c"],
  ["a tag below a heading", "a|### x|#private|@1|b"],
  ["a tagged second title above our heading", "# T|a|# x #private|## Annotations|@1|b"],
  ["a tagged property below the title", "# T|Created: today\nTags: #private|a|## Annotations|@1|b"],
  ["a tag above the summary", "# T|![](a.png)|[[private]]|a|## Annotations|@1|b"],
  ["a tag directly above a heading", "@1|a|#private\n## x|@2|b"],
  ["a comment of tags above a heading", "@1|a|<!-- #private -->|## x|@2|b"],
  ["a tagged paragraph above a list", "a|x: #private|- @1\n- @2"],
  ["a tag below a rule", "@1|a|---|b #private|@2|c"],
  ["a tag in a note that holds others", "- @1\n  a #private\n  - @2\n- @3"],
  ["a tagged item around notes", "a|- x #private\n  - @1\n- @2"],
  ["a private callout", "a|> [!private] @1\n> b|@2|c"],
  ["a range of tags", "@1|#private/start|a|@2|b|@3|#private/end|@4|c"],
  ["a range that the summary opens", "# T|a|#private/start|## Annotations|@1|b"],
  ["a range of comments", "@1|a|<!-- private -->|@2|b|@3|<!-- /private -->"],
  ["a worded range", "@1|a|<!-- BEGIN PRIVATE NOTES -->|@2|b|@3|<!-- END -->"],
  ["an open comment", "@1|a %% b|@2|c|@3|d %% e|@4|f"],
  ["a comment that the summary opens", "# T|<!-- Not yet|## Annotations|@1|a"],
  ["a comment that the title opens", "# Notes on “a %% b”|## Annotations|@1|c"],
  ["a comment in an indented label", "a|- x\n    <!-- - @1|a|@2|b -->|@3|c"],
  ["a comment with an arrow", "@1|<!-- A --> B|@2|b|@3|c -->"],
  ["a comment between notes", "@1|a|## x|%% not these %%|@2|b"],
  ["a private file", "---\ndraft: true\n---|@1|a|@2|b"],
  ["the property that a mark left", "---\nheld-back: true\n---|@1|a"],
])("%s holds back every note", (_, text) => expect(withEitherEnding(text).map(published)).toEqual([[], []]));

it.each([
  ["a tag", "@1|a #private|@2|b"],
  ["a tag on its own line, above a heading", "@1|a|#private|## x|@2|b"],
  ["a tag in a to-do", "- [ ] @1|a #private|- [ ] @2|b"],
  ["a tag in a label that is a heading", `## Note #private ^${idOf(1)}|a|@2|b`],
  ["a closed comment", "@1|a %% b|c %%|@2|d --> e"],
  ["a comment in the attribution", "@1|> a~. %%b%%|c|@2|d"],
  ["a mark in code", "@1|Try `%%timeit`.|@2|b"],
  ["a tag, below a private summary", "# T|## Mine #private|a %% b %%|## Annotations|@1|a #private|@2|b"],
])("%s covers only its own note", (_, text) => expect(withEitherEnding(text).map(published)).toEqual([[2], [2]]));

it.each([
  ["is in a private file", "---\ndraft: true\n---|a|@1|b", "file"],
  ["may go on in a comment", "@1|a|%%|@2|b|## x|c", "other mark"],
  ["follows a tagged note", "@1|a #private|---|b", "note above"],
  ["follows a note with a comment", "@1|a %% b %%|## x|c", undefined],
  ["is above a tagged note", "a|@1|b #private", undefined],
])("a summary that %s is covered accordingly", (_, text, expected) =>
  expect(summaryIn({ markdown: markdownOf(text), anchors: "" }, session, "")?.coveredBy).toBe(expected),
);

describe("a note that runs into the next is withheld if it may have lost its tag in a merge", () => {
  it.each([
    ["two notes do so", "@1|a\n@2|b\n@3|c|#private", []],
    ["half of the notes do so", "@1|a\n@2|b\n@3|c\n@4|d|@5|e|@6|f|@7|g|#private", [4, 5, 6]],
    ["most notes do so, by habit", "@1|a\n@2|b\n@3|c\n@4|d|@5|e|@6|f|#private", [1, 2, 3, 4, 5]],
    [
      "most do so of those that a note follows",
      "a|@1|a\n@2|b\n@3|c\n@4|d|## x|@5|e|## y|@6|f|## z|@7|#private",
      [1, 2, 3, 4, 5, 6],
    ],
    ["it has several paragraphs", "@1|a|b\n@2|#private", []],
    ["it ends in its citation", "@1|> a~\n@2|#private", []],
    ["it ends in its passage", `**Note** on a passage ^${idOf(1)}|> a\n@2|#private`, []],
    ["the last tag is its own", "@1|#private\n@2|a", [2]],
    ["the last tag is above it", "@1|#private|@2|a\n@3|b", [2, 3]],
    ["the tag is in a sentence", "@1|a\n@2|b #private", [1]],
    ["it runs into a heading instead", "@1|a\n## x|@2|#private", [1]],
    ["its blank line has spaces", "@1|a\n \t\n@2|#private", [1]],
    ["its last line is a single word", "@1|a\nb\n@2|#private", []],
    ["it is only a label", "@1\n@2|#private", [1]],
  ])("when %s", (_, text, numbers) => {
    for (const markdown of [markdownOf(text), markdownOf(text).replaceAll("\n", "\r\n")])
      expect(published(markdown)).toEqual(numbers);
  });
});
