// Where a tag's reach ends, for each role that a block can have. `public-words.ts` has the notation.
import { describe, expect, it } from "vitest";
import { withoutComments } from "#reading/publishing/comments";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { isPrivateFile, withoutTaggedSeasonText } from "#programs/site/compat/private-files";
import { withheldLines, withoutPrivateText } from "#programs/site/compat/private-text";
import { cue, expectOnlyPublicWords, lines, wordsKept } from "./public-words";

const table = "¦ x ¦|¦---¦|¦ y ¦";

it.each([
  "#work/2026/private",
  "[!private-notes]",
  "[!private_1|wide]",
  "private:: true",
  "private::yes",
  "public:: false",
  "[[private|🔒]]",
  "tag:: private",
  "tags:: one, two, private",
  "tags:: [one, private]",
])("%s is a tag", (text) => expect(hasPrivateTag(text)).toBe(true));

it.each(["private:: false", "public:: true", "[[private keys|keys]]", "tags:: private-key", "tags:: private equity"])(
  "%s is no tag",
  (text) => expect(hasPrivateTag(text)).toBe(false),
);

it.each([
  ["a picture with its caption", "a||![x](long-name.png)||y #private||b", ""],
  ["a picture that is given by reference", "a||![x][long-name]||y #private||b", ""],
  ["a picture in HTML", 'a||<img src="x.png">||y #private||b', ""],
  ["two pictures on one line", "a||![x](1.png) ![y](2.png)||z #private||b", ""],
  ["a picture with a block's id", "a||![x](1.png) ^long-id||y #private||b", ""],
  ["a picture with another tag", "a||#draft ![x](1.png)||y #private||b", ""],
  ["a table with its caption in italics", `a||${table}||*z and more #private*||b`, ""],
  ["a table with a numbered caption", `${table}||**Table 2**: z #private||b`, ""],
  ["only the last of two figures", "```|a|```||```|x|```||Listing 1: y #private", ""],
  ["no figure, from a paragraph that only starts in italics", "```|a|```||*x* and y #private", ""],
  ["no figure, from a paragraph that only mentions one", "```|a|```||See table 1: x #private", ""],
  ["no quotation, from a paragraph with a dash in it", "> a||x — y #private", ""],
  ["a quotation with its source", "> x||— y #private||b", ""],
  ["the paragraph after a lead-in in bold", "**x and y #private**||z||b", ""],
  ["no paragraph after one that only starts in bold", "**x** and y #private||a", ""],
  ["a list past a block's id", "x: #private||^long-id||- y||b", ""],
  ["a list past a comment", "x: #private||<!-- y -->||- z||b", ""],
  ["no list past a paragraph that ends in a block's id", "x #private||a ^id||- b", ""],
  ["no list past a rule", "x #private||***||- a", ""],
  ["no heading that touches it", "x #private|# a||b", "a b"],
  ["no list past a rule that touches it", "x #private|***||- a", ""],
  ["a callout after a list that a callout introduces", "> x #private||- y||> z||b", ""],
  ["two quotations that a paragraph introduces", "x #private||> y||> z||b", ""],
  ["a folded part below a table", "¦ x #private ¦|¦---¦||::: more y|z|:::||b", ""],
  ["no folded part below another", "::: more x #private|y|:::||::: more a|b|:::", ""],
  ["a folded part that touches another", "::: more x #private|y|:::|::: more z|z|:::||b", ""],
  ["a point that touches a list", "- x #private|::: point p1|y|:::||b", ""],
  ["a point that touches a table", "¦ x #private ¦|¦---¦|::: point p1|y|:::||b", ""],
  ["no point that touches a paragraph", "x #private|::: point p1|a|:::", ""],
  ["no paragraph that is indented as far", "  x #private||  a", ""],
  ["both neighbours of a tag in a comment", "a||x||<!-- #private -->||y||b", ""],
  ["the neighbours of a lone tag past comments", "a||x||<!-- z -->||#private||<!-- z -->||y||b", ""],
  ["the neighbours of a lone tag with a block's id", "a||x||#private ^long-id||y||b", ""],
  ["a list whose tenth item is a tag", "a||9. x|10. #private||b", ""],
  ["an item that is two levels down", "- a|  - b|    - x #private|    - a", "a b a"],
  ["the blank lines and comments above what it introduces", "x: #private||<!-- key -->||- y||b", ""],
  ["the second of two formulas, from its first half", "$$|a||b|$$||$$|x #private||y|$$", ""],
  ["no outer item, from a nested one", "- a|  - x #private|  - b", "a b"],
  ["no item, from one that has a tag and a list", "- a|- #private|  - x|- b", "a b"],
  ["a point whose question follows a comment", "::: point p1|<!-- key -->||x #private||y|:::||b", "b"],
  ["a point whose last line is a tag", "::: point p1|x||y||z|#private|:::||b", "b"],
  ["a section that lists its properties", "## x||**Created:** 2026|**Tag:** #private||y||z||## b", "b"],
  ["a section whose properties are a spaced list", "## x||- Up: y||- Tags: #private||z||## b", "b"],
  ["no section, from a field other than its tags", "## a||Tags: one|Owner: x #private||b", "a"],
  ["no section, from tags below a sentence", "## a||2026 was x|Tags: #private one||b", "a"],
  ["the rest of a sentence that a comment splits", "a||x #private and||<!-- y --> z.||b", ""],
  ["the start of a sentence that a comment splits", "a||x and,||<!-- y --> z. #private||b", ""],
  ["the end of a sentence after a comment", "a.||<!-- y --> x and 2||z #private||b", ""],
  ["no finished sentence before a comment", "a.||<!-- y --> x #private", ""],
  ["no paragraph before one with a comment inside", "a and||x <!-- y --> z #private", ""],
  ["a paragraph that a comment's line interrupts", "a.||x.|<!-- y -->|z. #private||b", ""],
  ["both halves of a formula, from the first", "a||$$|x #private||y|$$||b", ""],
  ["the second of two formulas", "$$|a||b|$$||$$|x||y #private|$$", ""],
  ["the lines that are indented below an imported entry", "```page|  a|  x #private|    y||    z|  b|```", "a b"],
  ["a comment in imported prose", "```page|a %%x%%|```", "a"],
  ["a section up to a heading that is underlined twice", "## x #private||y||a|===||b", "a b"],
  ["a scene up to the end of the text", `a||${cue("x")} #private||y||z`, ""],
  ["a scene past its subheadings", `${cue("x")} #private||y||### Minutes||z||## z||z||## Minutes||b`, "b"],
  ["a scene up to a cue with a title", `${cue("x")} #private||y||> [a](lab:paxos/first "at: one")||b`, ""],
  ["a footnote that only it cites", "a[^1]||x[^2] #private||b||[^1]: b|[^2]: y", ""],
  ["a link's definition whose label is wrapped", "a||[x][long|  label] #private||b||[long label]: y", ""],
])("a tag covers %s, and whatever else is between its headings", (_, markdown, kept) =>
  expect(wordsKept(markdown)).toBe(kept),
);

it.each([
  ["a paragraph", "a||## a||x||y #private||z||### b||b"],
  ["a text without headings", "x||y #private||z"],
  ["a picture with a caption", "## a||x #private||![y](1.png)|*z*||## b"],
  ["a callout", "## a||x||> [!note] y|> - z #private||z||## b"],
  ["a listing", "## a||x||```|y #private|```||z||## b"],
  ["a folded part", "## a||x||::: more y|z #private|:::||z||## b"],
  ["HTML", "## a||<aside>|x #private||y|</aside>||## b"],
  ["a disclosure with headings in it", "## a||<details>||x #private||### y||z||</details>||## b"],
  ["a heading in HTML", "## a||<h2>x #private</h2>||### y||z||## b"],
  ["a paragraph above a rule that makes a heading", "## a||x #private||y|---||z||## b"],
  ["a comment that runs on", "## a||x. <!-- #private||y --> z.||## b"],
  ["an item", "a||- a|- x #private|  - y||b"],
  ["a last item, above a paragraph that is indented too little", "a||1. a|2. x #private|| y||## b"],
  ["a last item, above a picture", "a||- a|- x #private||![y](1.png)||z||## b"],
  ["an item that is not the last", "- x #private|- a||![b](1.png)"],
  ["a row", "a||¦ a ¦|¦-¦|¦ x #private ¦||b"],
  ["a last row, above a caption", "a||¦ a ¦|¦-¦|¦ x #private ¦||*y*||z||## b"],
  ["an answer", "a||::: point p1|x||y #private|:::||::: point p2|b|:::"],
  ["an item of an answer", "::: point p1|a||- x #private|- b|:::"],
  ["a range", "a||#private/start||x #private||y||#private/end||b"],
  ["a range of comments", "a||<!-- private -->|x #private|<!-- /private -->||b"],
])("a tag in %s follows the rule", (_, source) => expectOnlyPublicWords(source));

it.each([
  "a||#private/start||x||#private/start||y||#private/end||z||#private/end||b",
  "a||<!-- private -->||x||<!-- private -->||y||<!-- /private -->||z||<!-- /private -->||b",
  "a||#private/start||x||%% private %% y %% /private %%||z||#private/end||b",
  "a||<!-- private -->||x||<!-- private -->||y||<!-- /private -->||z||## z",
  "a||x <!-- private -->y<!-- /private --> z||b",
  "## a||#private/start||x||#private/end||b",
  "a|#private/start|x|#private/end||b",
  "> a||#private/start||> x||#private/end||- b",
  "- a|#private/start|- x|#private/end|- b",
  "a||x|y #private/start||z||#private/end||b",
  "a||#private/start||## x||#private/end||y||## b",
  "a||#private/start||::: point p1|x||#private/end||y|:::||b",
  "## a||x||y <!-- private -->y<!-- /private --> y. #private||z||## b",
  "a||<!-- private -->||x||<!-- /private -->||b||<!-- private -->|y #private|<!-- /private -->||a",
  "## a||x||#private/end||## b",
  "## a||x||<!-- /private -->||y||## b",
])("a range covers what it encloses, and a stray end counts as a tag: %s", (source) => expectOnlyPublicWords(source));

it.each([
  "a https://docs.example/net#private-endpoints b",
  "[a](net.md#private-endpoints)",
  "Write `#private` for a, or `#private/start` for b.",
  "```js|class a { #privateKey = b; }|```",
  "```sh|#private key for a|b|```",
])("%s only mentions the tag", (source) => expectOnlyPublicWords(source));

it.each(["x `#private`", "```|x=y #private for z|```", "https://x.example/y#private", "`x`#private `y` z"])(
  "%s has the tag",
  (source) => expectOnlyPublicWords(source),
);

it.each([
  "- x[^1] #private||## a||b||[^1]: y||  z",
  "- x[^1] #private||## a||[^1]: y:||- z||## b",
  "- x[^y y] #private||## a||[^y y]: z is z.|[^2]: b||## a||b[^2]",
])("a private footnote lasts until the next definition or heading: %s", (source) => expectOnlyPublicWords(source));

it.each([
  ...["", "+", "-"].flatMap((fold) =>
    [`[!note]${fold} Minutes`, `[!note]${fold}Minutes`, `[!minutes]${fold}`].map(
      (title) => `a||> ${title}|> x||y||## b`,
    ),
  ),
  "a||<details><summary>Minutes</summary>||x||</details>||## b",
  "a||::: more Minutes|x|:::||## b",
  "a||::: more Minutes|x||## y||z",
  "a||> [!note] Minutes|> x||```|y||## z",
])("minutes without a heading are withheld: %s", (source) => expectOnlyPublicWords(source, { minutes: true }));

it.each([
  '[x y](#z)||## <a name="z"></a>x y #private||## a',
  "[x y](#z)||## x y #private {#z}||## a",
  "[x y\t2](#x-y)||## x y \\#private {#x-y}||## a",
  "[x y](#x-y-1)||## z #private||### x y||### x y||## a",
  "[a](https://git.example/club/blob/main/1-s.md#x-y)||## x y #private",
  '<a href="#x-y">x y</a> [b](#b)||## x y #private||## b',
  "[a](#x-in-any-spelling)||## y #private",
])("a link keeps only an anchor that is published: %s", (source) =>
  expect(withoutPrivateText(lines(source))).not.toMatch(/\b[xyz]\b/),
);

it.each([
  ["its comment", "<!-- point: p1 -->||x||#### y||z||### a"],
  ["a comment without spaces", "<!--point:p1-->||x||<!-- point: p2 -->||a"],
  ["a comment that marks it as answered", "a||<!-- point: p1 answered -->  ||x||y"],
  ["a folded part's title", "## a||::: more Who left?|x|:::||## b"],
])("a private point's minutes are found by %s", (_, source) =>
  expectOnlyPublicWords(source, { points: [{ id: "p1", text: "Who left? #private" }] }),
);

it("a private point's id counts in a comment that touches its heading's words", () =>
  expectOnlyPublicWords("### x<!--s1.2-->||y||### a", { points: [{ id: "s1.2", text: "Who left? #private" }] }));

it.each([
  "## a||<!-- reading: r1 -->|## x||y||### z||<!-- reading: r2 -->|## b",
  "## a||<!--reading:r1-->|## x||y",
  "<!-- reading: r1 -->|### a||b",
])("a private reading takes only its main sections with it: %s", (source) =>
  expectOnlyPublicWords(source, { readings: ["r1"] }),
);

it("reads a carriage return as a line break", () => expectOnlyPublicWords("## a\r\n\r\nx #private\r\n\r\n## b"));

describe("comments", () => {
  it.each([
    "<!-- id: long-id -->",
    "<!--key-->",
    "<!-- point:long.id answered -->  ",
    "- [x] Yes <!-- shows: chosen -->",
  ])("that are syntax stay: %s", (line) => expect(withoutPrivateText(`${line}\n\n%%x%%`)).toBe(`${line}\n\n`));

  it.each([
    "a <!-- id: x -->",
    "<!-- id: x --> a",
    "- [ ] a <!-- shows: x --> b",
    "a <!-- x||```|y --> b %%z%%",
    "a ` %%x%%||b `",
    "a \\% %%x%% \\%",
    "a||    %%x and y%%||b",
    "> ```|> a %%b%%|> ```",
  ])("are removed from prose, and only there: %s", (source) => expectOnlyPublicWords(source));

  it("are removed even if one hides a fence from the parser", () =>
    expect(withoutComments("a <!-- x\r\n\r\n```\r\ny --> b %%z%%\r\nb")).toBe("a b\nb"));
});

it("reports the lines that are withheld, but no blank one", () => {
  expect([...withheldLines(lines("# a %%x%%||x #private||- y||# b"))]).toEqual([2, 4]);
});

describe("a whole file", () => {
  it.each([
    "private: 'yes'",
    "visibility: private",
    "access:   private",
    "public: false",
    'share: "no"',
    "publish:false",
  ])("is private with the property %s", (field) => expect(isPrivateFile(lines(`---|${field}|---|x`))).toBe(true));

  it("is private by front matter below a linter's comment", () =>
    expect(isPrivateFile(lines("<!-- lint-disable -->|---|private: true|---|x"))).toBe(true));

  it.each([
    ["# a||#private/start||x||#private/end||b", false],
    ["# x||#private/start||y", true],
    ["---|tags: [ml, private-inference]|---|a", false],
  ])("as %s is private: %s", (source, isPrivate) => expect(isPrivateFile(lines(source))).toBe(isPrivate));

  it("is private by a tag at its top, below any number of blank lines", () =>
    expect(isPrivateFile(`${"\n".repeat(50)}#private\n\nx`)).toBe(true));

  it.each(["---|access: private beta|---|a", "---|private: untrue|---|a", "## a||Tags: #private||b"])(
    "is not private as %s",
    (source) => expect(isPrivateFile(lines(source))).toBe(false),
  );

  it.each([
    "# x||Tags: #private||y",
    "![](banner.png)||<!-- y -->||# x||Tags: #private",
    "---|id: x|---|x||y||z||***||#private",
  ])("is private by the outlying tag of %s", (source) => expect(isPrivateFile(lines(source))).toBe(true));

  it("keeps a season's settings, but not its text, if it has an outlying tag", () => {
    expect(withoutTaggedSeasonText(lines("---|id: a|---|x||***||#private"))).toBe(lines("---|id: a|---|"));
    expect(withoutTaggedSeasonText(lines("---|id: a|---|b"))).toBe(lines("---|id: a|---|b"));
  });
});

it.each([
  "y|#private|## x||z||## a||b",
  "- y|#private|## x||z||## a||b",
  "y|#private||## a||b",
  "y||#private|#x|## x||z",
  "## #private|## a||b",
])("a line of tags below other text belongs to a heading only if it touches it: %j", (source) =>
  expectOnlyPublicWords(`# a||b||## b||${source}`),
);
