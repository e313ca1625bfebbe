// What a mark withholds inside lists, tables, questions, scenes and footnotes. `public-words.ts` has the notation.
import { describe, expect, it } from "vitest";
import { readBlocks, splitIntoLines } from "../../../../src/reading/markdown/block-model";
import {
  type Rules,
  withheldLines,
  withoutNewPrivateText,
  withoutPrivateText,
} from "../../../../src/reading/publishing/private-text";
import { linesNaming, linesQuoting } from "../../../../src/reading/publishing/repeated-questions";
import { cue, expectOnlyPublicWords, lines } from "./public-words";

it.each([
  ["a nested item, with its second line", "- a|  - x #private|    y|  - b"],
  ["an item that has only a number beside it", "- a|- 12 #private|- b"],
  ["an item whose numbered child is a tag", "- x|  1. #private|- a"],
  ["an item that has only tags, in a list of its own too", "- a|- #private|  - #work|- b"],
  ["the section of a table that a line of tags ends", "## a||x||¦ y ¦|¦-¦|¦ y #private ¦|¦ z ¦|#private||## b"],
  ["an entry of an imported page, past a line of spaces", "```page|  x #private| |    y|  b|```"],
  ["a heading's section up to the end of its folded part", "::: more a|### x #private|y|:::||b"],
  ["a heading's section, but not the items above it", "- a|- ## x #private||y||## b"],
  ["the section of an indented heading in HTML", " <h2>x #private</h2>||### y||z||## b"],
  ["no subsection, from HTML within a sentence", "x <h1> #private||### a"],
  ["no subsection, from HTML in a listing", "    <h1>x #private</h1>||### a"],
  ["an underlined section, up to the next one", "a||x #private|---||y||b|---||a"],
  ["the last section, with the comments that end the text", "a||## x #private||y||<!-- formerly: z -->"],
  ["its own comment, although that belongs to the heading below", "## a||<!-- formerly: x #private -->||## b"],
  ["the text up to the first heading, from the first line", "#private||x||## a"],
])("a tag withholds %s", (_, source) => expectOnlyPublicWords(source));

it("a tag in an imported page's last entry leaves the closing fence", () =>
  expect(withoutPrivateText(lines("```page|a|x #private| ```|| b"))).toBe(lines("```page|a| ```|| b")));

describe("a tagged last item", () => {
  it.each([
    ["a picture below a comment", "- x #private||<!-- key -->||![y](1.png)||z||## a"],
    ["a picture below a block's id", "- x #private||^long-id ||![y](1.png)||z||## a"],
    ["a picture, although an earlier item is tagged too", "- x #private|- a|- y #private||![z](1.png)||## b"],
    ["a definition that touches it", "- x #private|  ```|  ```|[r]: /y||z||## a"],
  ])("may go on in %s", (_, source) => expectOnlyPublicWords(source));

  it.each([
    ["a paragraph below a comment", "- x #private|<!-- key -->||a"],
    ["a paragraph below a definition", "- x #private||[r]: /a||b"],
    ["a paragraph that is indented as far", "  - x #private||  a"],
    ["a paragraph that only starts like a block's id", "- x #private||^2 a||![b](1.png)"],
    ["a rule", "- x #private||***||a"],
    ["an underlined heading", "- x #private||a|---||b"],
  ])("ends at %s", (_, source) => expectOnlyPublicWords(source));
});

describe("a tagged paragraph", () => {
  it.each([
    ["a heading that is indented further", "x #private||  ## y||z||## a"],
    ["a heading in a disclosure", "<details>||x #private||## y||z||</details>||## a"],
    ["a heading in a disclosure that a comment opens", "x #private||<!-- <details> -->||## y||</details>||## a"],
    ["the cues around it", `x||${cue("x")}||y #private||${cue("z")}||z||## a`],
  ])("reaches past %s", (_, source) => expectOnlyPublicWords(source));

  it.each([
    ["is indented as far", "## a||  x #private||  ## b"],
    ["follows a listing of HTML", "x #private||```|<details>|```||## a"],
    ["follows an earlier section's open disclosure", "<details>||## a||x #private||## b"],
    ["follows a fence that was never closed", "```|x||y #private||## a"],
  ])("stops at a heading that %s", (_, source) => expectOnlyPublicWords(source));
});

it("a tagged fence that is never closed withholds the rest of the text", () =>
  expectOnlyPublicWords("## a||``` #private|x||## y||z"));

describe("a question", () => {
  it.each([
    ["its words are a list with a tagged item", "::: point p1|- x #private|- y|:::||b"],
    ["that list follows a comment", "::: point p1|<!-- key -->|- x #private|- y|:::||b"],
    ["that list follows a definition", "::: point p1|[r]: /x||- x #private|- y|:::||b"],
    ["a line of tags ends its last list, above a comment", "::: point p1|x||- y|#private||<!-- key -->|:::||b"],
    ["its header is tagged, and it is empty", "::: point p1 #private|:::||b"],
    ["its header is tagged, and it holds only a definition", "::: point p1 #private|[r]: /x|:::||b"],
    ["a range encloses its words", "::: point p1|#private/start|x|#private/end||y|:::||b"],
  ])("is withheld whole if %s", (_, source) => expectOnlyPublicWords(source));

  it("takes no folded part whose title happens to be its id", () =>
    expectOnlyPublicWords("::: point costs|x #private|:::||## a||::: more costs|b|:::"));

  it("keeps its follow-ups if it is public", () =>
    expectOnlyPublicWords("::: point p1|a|:::||::: point p2 under=p1|b %%x%%|:::"));

  it("loses its minutes past a listing of another question's comment", () =>
    expectOnlyPublicWords("<!-- point: p1 -->||x||    <!-- point: p2 -->||y||### a", {
      points: [{ id: "p1", text: "Who left?" }],
    }));

  it("loses its minutes, with their subsections, if their comment is tagged", () =>
    expectOnlyPublicWords("## a||<!-- point: p1 #private -->|### x|y|#### z|z||### b"));

  it.each(["a||<!-- point: s1.2 -->", "a||<!-- see s1.2 -->||- b"])("takes only the comment from %j", (source) =>
    expectOnlyPublicWords(source, { points: [{ id: "s1.2", text: "Who left?" }] }),
  );
});

describe("a scene", () => {
  it.each([
    ["below", `## a||x||${cue("x")}||#private||y||### z||z||${cue("b")}`],
    ["above", `## a||x||#private||${cue("y")}||y||### z||z||${cue("b")}`],
  ])("is withheld past its subheadings if a lone tag is %s its cue", (_, source) => expectOnlyPublicWords(source));

  it.each([
    `${cue("a")}||a||${cue("x")}||y #private||z||${cue("b")}||b`,
    `${cue("x")} #private||y||### z||z||## a||${cue("b")}`,
    `${cue("x")} #private||y||::: point p1|z|:::||z||${cue("b")}`,
  ])("that is a remark is withheld from its cue to the next: %j", (source) =>
    expectOnlyPublicWords(source, { isRemarks: true }),
  );
});

it.each([
  ["nothing else of a folded part", "::: more a|#private/start|x|#private/end||b|:::"],
  ["nothing else of a question's answer", "::: point p1|a||#private/start|x|#private/end||b|:::"],
  ["all of a folded part whose title it encloses", "#private/start||::: more x|y||#private/end||z|:::||b"],
  ["no other row of a table", "¦ a ¦|¦-¦|#private/start|¦ x ¦|#private/end|¦ b ¦"],
  ["all of a table whose header it encloses", "#private/start||¦ x ¦|¦-¦|#private/end|¦ y ¦||b"],
  ["the paragraph whose words precede its mark", "a||x|y, #private/start||z||#private/end||b"],
  ["no line above a mark in bold", "a|**#private/start**|x|#private/end||b"],
  ["no earlier paragraph of a quotation", "> a|>|> x #private/start|> y|> #private/end||b"],
  [
    "no tag from a later comment that runs on",
    "<!-- private -->|x|<!-- /private -->||## a||x <!-- #private||y --> z||## b",
  ],
  [
    "no tag from a comment that runs on between two ranges",
    "<!-- private -->|x|<!-- /private -->||## a||x <!-- #private||y --> z||## b||<!-- private -->|x|<!-- /private -->",
  ],
  [
    "no tag from a later range that starts within a line",
    "|<!-- private -->|x|<!-- /private -->||## a||x <!-- private --> #private||y|<!-- /private -->||z||## b",
  ],
  ["its heading's section, to the end of a quotation", "> #private/start|> ## x|> #private/end|>|> y||b"],
  ["its heading's section, to the end of an open folded part", "::: more a|#private/start|### x|#private/end||y"],
])("a range takes %s", (_, source) => expectOnlyPublicWords(source));

it("a range that takes a heading's section leaves the closing line of its folded part", () =>
  expect(withoutPrivateText(lines("::: more a|#private/start|### x|#private/end|y|:::||b"))).toBe(
    lines("::: more a|:::||b"),
  ));

it("a private reading goes on past a subheading, whatever that is called or assigned to", () =>
  expectOnlyPublicWords("## a||<!-- reading: r1 -->|## x||<!-- reading: r2 -->|### y||### Discussion||## z", {
    readings: ["r1"],
  }));

it.each([
  "a||<h2>Minutes</h2>||x||## b",
  'a||<details><summary class="wide">Minutes</summary>||x||</details>||## b',
  "a||<details><summary><strong>Minutes</strong></summary>||x||</details>||## b",
  "a||```|minutes|```||```|<summary>Minutes</summary>|```||b",
])("a title in HTML opens minutes, but a listing does not: %j", (source) =>
  expectOnlyPublicWords(source, { minutes: true }),
);

it.each<[string, Rules]>([
  ["a||  <!-- reading: r1 -->|## x||y", { readings: ["r1"] }],
  ["%% <!-- reading: r1 --> %%|## a||b", { readings: ["r1"] }],
  ["> a [!minutes]||b||> [!minutes]  |> x||## b", { minutes: true }],
])("the mark of a reading or of minutes counts only at the start of its line: %j", (source, rules) =>
  expectOnlyPublicWords(source, rules),
);

describe("a footnote that private text cites", () => {
  const citing = "- x[^1] [^my note] [] #private||## a||";

  it.each([
    ["the next heading", "[^1]: y||z||## b"],
    ["the next heading, if it is indented", "  [^1]: y||z||## b"],
    ["the next heading, past a mark in a sentence", "[^1]: y||z `[^2]:` z||## b"],
    ["the next heading, past the start of a folded part", "[^1]: y||::: more z|z|:::||## b"],
    ["the next heading, although code mentions it", "`[^1]` b||[^1]: y||z||## b"],
    ["a footnote whose label has a space", "[^1]: y||[^our note]: b is b"],
    ["the end of its folded part", "::: more a|[^1]: y|:::|b"],
    ["a longer closing line, with spaces after it", ":::: more a|[^1]: y||::::  |b"],
  ])("is withheld up to %s", (_, rest) => expectOnlyPublicWords(citing + rest));

  it.each([
    ["public text cites it too", "a[^my note]||[^my note]: b is b"],
    ["it is only mentioned", "Write `[^1]:` for b"],
  ])("takes nothing with it if %s", (_, rest) => expectOnlyPublicWords(citing + rest));
});

it("the lines below a tagged comment that runs on are traced to the original", () =>
  expect([...withheldLines(lines("## a||x <!-- #private||y --> z||## b||b")).whole]).toEqual([2, 4]));

it.each([
  ["a tagged paragraph is added", "a", "a||x #private", "a"],
  ["a tagged paragraph is added after its final line break", "a|", "a||x #private", "a"],
  ["a tagged item replaces it", "a", "- x #private||b", "b"],
  [
    "it has a range",
    "a||#private/start|b|#private/end",
    "a %%x%%||#private/start|b|#private/end",
    "a||#private/start|b|#private/end",
  ],
  ["a lone tag is added, which is about the text above", "x", "x||#private", ""],
  ["a tagged paragraph is added to its last item", "- a|- x", "- a|- x||  y #private", "- a"],
  ["it has a comment of several paragraphs", "a %% b||b %%", "a %% b||b %%||a %%x%%", "a %% b||b %%||a"],
  ["a tag is added where its comment starts", "- x %% y|- z %%|- b", "- x #private %% y|- z %%|- b", "- b"],
])("an edit of shared text loses only what has become private, if %s", (_, known, edited, kept) =>
  expect(withoutNewPrivateText(lines(edited), lines(known)).trim()).toBe(lines(kept)),
);

describe("a private question", () => {
  const quoting = (question: string, source: string): readonly number[] =>
    linesQuoting([question], splitIntoLines(lines(source)), readBlocks(lines(source)));
  const long = "We lost the grant last spring. Did Anna leave the group?";

  it.each([
    ["Who left?", "### Jo asked: Who left?"],
    ["Who left?", "- Q2 Who left?"],
    ["Who left?", "### Who left? Still open"],
    ["Who? Why?", "### Who? Why? (Jo)"],
    ["Our (old) rent", "**Our (old) rent (Jo)**"],
    ["Did Anna leave the group?", "Jo wondered: did *Anna* leave the group, or not?"],
    [long, "Jo wondered: did Anna leave the group?"],
  ])("%j is repeated by %j", (question, source) => expect(new Set(quoting(question, source))).toEqual(new Set([0])));

  it.each([
    ["Who left?", "Nobody knows who left."],
    ["Who left?", "### Who 2 left?"],
    ["Did Ann leave the group?", "Jo wondered: did Ann leave the group?"],
    [long, "We lost the grant last spring."],
    [long, "<!-- Did Anna leave the group? -->"],
    ["%% Who left? %%", "### Agenda:"],
  ])("%j is not repeated by %j", (question, source) => expect(quoting(question, source)).toEqual([]));

  it.each([
    ["```page|Welcome|Did Anna leave the group?|```", 2],
    ["> Welcome|>|> Did Anna leave the group?", 2],
    ["::: more Did Anna leave the group?|Yes.|:::", 0],
  ])("is repeated in %j by line %i alone", (source, line) => expect(quoting(long, source)).toEqual([line]));

  it.each([
    ["### [Costs](#rent)", [0]],
    ["### [Costs](vscode://idsrg.reading-group/point?id=rent)", [0]],
    ["### s1.2|### Next", [0]],
    ["::: more s1.2|Agreed.|:::", [0]],
    ["<!-- see s1.2 -->|### Costs", [0, 1]],
    ["<!-- see s1.2 -->", [0]],
    ["### Our rent", []],
    ["### [Costs](https://a.example/b#rent)", []],
    ["As in s1.2, we agreed.", []],
    ["::: point s1.2|Why?|:::", []],
  ])("is named by its id in %j, on the lines %j", (source, named) =>
    expect(linesNaming(new Set(["rent", "s1.2"]), splitIntoLines(lines(source)), readBlocks(lines(source)))).toEqual(
      named,
    ),
  );
});
