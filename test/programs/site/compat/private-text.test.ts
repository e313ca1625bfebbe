// What the migration takes out of a season's files, clause by clause. In the tables, "|" stands for a line break.
import { expect, it } from "vitest";
import { mayPublish } from "#reading/publishing/audience";
import { audienceChange } from "#reading/session/season-file";
import { opensMinutes } from "#reading/publishing/minutes-title";
import { hasPrivateTag, publicSession } from "#reading/publishing/privacy";
import { withoutPrivateFields } from "#programs/site/compat/private-fields";
import { isPrivateFile } from "#programs/site/compat/private-files";
import { withoutNames } from "#reading/publishing/names";
import { withoutPrivateText } from "#programs/site/compat/private-text";
import { withoutFrontMatter } from "#reading/markdown/front-matter";
import { parseSession } from "#reading/session/parse-session";
import { movedFiles } from "./moved-files";
import { withOldPublicVersion } from "#programs/site/compat/season-secrets";
import type { Audience, PrivateMaterial } from "#reading/model/session";
import { wordsKept } from "./public-words";

const lines = (text: string): string => text.replaceAll("|", "\n");
const withoutMinutes = (text: string): string => withoutPrivateText(text, { minutes: true });

it.each([
  "#private",
  "#PRIVATE",
  "(#private)",
  "Ill.#private",
  "`#private`",
  "_Ill #private_",
  "#privateです",
  "#privateNotes",
  "#privatenotes",
  "#PRIVATENOTES",
  "#work/privatenotes",
  "> [!privatenotes]",
  "#work/PrivateNotes",
])("%s is tagged as private", (text) => expect(hasPrivateTag(text)).toBe(true));

it.each(["private", "# private", "#privateer", "#PRIVATEER", "this.#privateField", "https://a.example/api#privateKey"])(
  "%s is not tagged as private",
  (text) => expect(hasPrivateTag(text)).toBe(false),
);

it.each([
  ["a wrapped paragraph", "a||x|y #private|z||b", ""],
  ["a paragraph whose lines end in lone carriage returns", "a\r\rx #private\r\rb", ""],
  ["the list that a paragraph introduces", "x: #private|- y|- z||a", ""],
  ["what is indented below a paragraph", "x #private||    y||a", ""],
  ["a callout", "> [!NOTE] x #private|> y|>|> - z||a", ""],
  ["a callout of that type", "> [!private]- x|> y||a", ""],
  ["a section whose line of tags has text below it", "### x|#private|y||z|## a", "a"],
  ["a section past a rule directly below its text", "### x #private||y|---||z|## a", "a"],
  ["a child that is indented too little", "1. a|2. x #private|  - y||b", "a"],
  ["a quotation that touches an item", "- x #private|> y||a", ""],
  ["a code block that touches an item", "- x #private|```|y|```||a", ""],
  ["a list that touches a quotation", "> x #private|- y||a", ""],
  ["a formula with a blank line in it", "a||$$|x||y|$$|#private||b", ""],
  ["an HTML disclosure", "<details><summary>x #private</summary>||y||</details>||a", ""],
  ["a point that touches a list", "- a|::: point p1 #private|x||y|:::", "a"],
  ["a point that touches a list, with a tagged question", "- a|::: point p1|x #private||y|:::", "a"],
  ["a folded part that touches a question", "::: point p1|a|::: more x #private||y|:::|:::", ""],
  ["a slightly indented point that touches a list", "- a| ::: point p1 #private|x||y|:::", "a"],
  ["a folded part that touches an item", "- x #private|::: more y|z|:::||a", ""],
  ["a folded part that touches a footnote", "[^1]: x #private|::: more y|z|:::||a", ""],
  ["a folded part that touches an answer", "::: point p1|a||x #private|::: more y|z|:::|:::", ""],
  ["a touching folded part that a heading cuts short", "a||x #private|::: more y|## y|z|:::", ""],
  ["a folded part that touches a paragraph's quotation", "x #private|> y|::: more y|z|:::||a", ""],
  ["a folded part that touches a paragraph's code", "x #private|```|y|```|::: more y|z|:::||a", ""],
  ["two folded parts that touch a paragraph", "x #private|::: more y|z|:::|::: more y|z|:::||a", ""],
  ["a folded part below a lone tag, past a heading", "## a||b||x||#private|::: more y|## y|z|:::", "a"],
  ["an indented folded part, past a heading", "a||x #private|  ::: more y|## y|z|:::", ""],
  ["a folded part that touches a paragraph's formula", "x #private|$$|y|$$|::: more y|z|:::||a", ""],
  ["a folded part below an item", "- x #private||::: more y|z|:::||a", ""],
  ["a quotation whose tagged line is indented", "> x|>|\t> y #private||a", ""],
  ["a comment in a list below a definition", "[r]: a|2. b||    c <!-- x -->", "a b c"],
  ["a quotation with its lazy line", "> x #private|y||a", ""],
  ["a list item whose second paragraph is tagged", "- x||  y #private|- a", "a"],
  ["a nested item, but not its parent", "- a|  - x #private|  - b", "a b"],
  ["a section below an item that starts with a fence", "- ```sh|  a|  ```||## x #private|y", "a"],
  ["a section below a fence that is never closed", "```|a||## x #private|y|## b", "a b"],
  ["a section below a fence that a later one closes", "```|## x #private|```sh|y|```|z|## b", "b"],
  ["a section whose heading is indented into a list", "- a||  ## x #private||y|## b", "b"],
  ["a section past a heading in a comment", "## x #private|y %%||## y|%%|z|## a", "a"],
  ["a section below a comment that ends at the start of a line", "a %% x|%% b||## y #private|%% z %%||w", "a b"],
  ["a section below a comment of several paragraphs", "a %% x||%% b||## y #private|%% z %%||w", "a b"],
  ["a section whose tag is in a comment", "## x %% #private %%|y|## a", "a"],
  ["a section that a lone tag opens", "## x||#work #private||y||z|## a", "a"],
  ["the blocks around a lone tag", "a||x||#private||y||b", ""],
  [
    "a section's former titles, but not the next one's",
    "<!-- formerly: x -->|## y #private|<!-- id: a -->|## a",
    "a a",
  ],
  ["a footnote that only private text cites", "x[^1] #private||a[^2]||[^1]: y||[^2]: b", ""],
  ["a link that only private text uses", "[x][y] #private||[Y]: https://z||[b]: /b", ""],
  ["a code block with a tag in it", "```|x|y #private|```|a", ""],
  ["one paragraph of an imported page", "```page|a|x #private|  y|b|```", "a b"],
  ["a list item's nested lines", "- x #private|  - y||  z||- a", "a"],
  ["lines that are nested with a tab", "  - x #private|\t- y|  - a", "a"],
  ["a section with its subsections", "## x #private|y|### z|## a", "a"],
  ["a section up to a higher heading", "### x #private|y|# a", "a"],
  ["a section up to the end of the file", "a|## x #private|y", "a"],
  ["a section with an underlined heading", "x #private|---|y|### z||a|---", "a"],
  ["the subsections of an underlined title", "x #private|===|## y||a|===", "a"],
  ["a section past a rule below a list", "## x #private|- y|---|z|## a", "a"],
  ["a section past a hash that is no heading", "## x #private|#1|    # y|z # z|## a", "a"],
  ["a section past a comment in its code", "## x #private|```|# y|```|z|## a", "a"],
  ["a section past a heading in a container", "## x #private|::: note|## y|:::|z|## a", "a"],
  ["a section up to the end of its container", "::: more|### x #private|y|:::|a", "a"],
  ["a container with those inside it", "::: point p #private|::: more|y|:::|z|:::|a", "a"],
  ["everything after a container that is not closed", "a|:::: note #private|::: tip|y|:::|z|::::", ""],
  ["a code block", "``` #private|x|```|a", ""],
  ["a code block past other fences", "~~~~ #private|~~~|````|~~~~ js|x|~~~~|a", ""],
  ["a code block that is never closed", "a|``` #private|x|y", ""],
  ["a paragraph that starts with inline code", "```x``` #private||a", ""],
  ["a whole comment", "<!-- #private|x|-->||a", ""],
  ["a paragraph that a comment splits", "x|<!-- y -->|z #private||a", ""],
  ["a point whose header is tagged", "::: point p #private|x?||y|:::|a", "a"],
  ["a point whose question is tagged", "::: point p||x|y? #private||z|:::|a", "a"],
  ["one paragraph of a point's answer", "::: point p|a?||x #private|:::", ""],
  ["one paragraph after a point", "::: point p|a?|:::|x #private", ""],
  ["one paragraph of another container", "::: note|x #private||a|:::", ""],
])("#private removes %s", (_, markdown, kept) => expect(wordsKept(markdown)).toBe(kept));

const cue = (headline: string): string => `> [${headline}](lab:paxos/one-leader#chosen)`;

// Each word of x, y and z is private, and each of a, b and c is public.
it.each([
  ["the list below a paragraph", "a||x #private||- y|- z||b", ""],
  ["the code and the quotation below a paragraph", "x #private||```|y|```||> z||a", ""],
  ["a list past a comment and a footnote", "a[^1]||x #private||[^1]: b||<!-- id: y -->||- z||c", ""],
  ["the paragraph after a colon", "x: #private||y||a", ""],
  ["the paragraph below a bold label", "**x** #private||y||a", ""],
  ["the pictures above a caption", "a||![y](y.png)||![[z.png]]||x #private||b", ""],
  ["the caption below a picture", "![x](x.png) #private||*y*||a", ""],
  ["the code above its caption", "a||```|y|```||Listing 1: x #private||b", ""],
  ["an embedded file below a paragraph", "x #private||![[y]]||a", ""],
  ["the list that has an item of tags", "a||- #private|- x||b", ""],
  ["the item whose child is a tag", "- x|  - y|  - #private|- a", "a"],
  ["the list above its id and a lone tag", "a||- x||^y||#private||## b", "b"],
  ["a paragraph with Dataview's field", "a||x [private:: true]||b", ""],
  ["a callout, but not the next one", "> [!private] x||> [!tip] a", ""],
  ["code, but not the list below it", "```|x #private|```||- a", ""],
  ["the list of a paragraph below a lone tag", "## a||b||x||#private ^z||y||- z||c", "a"],
  ["the section below a rule and a lone tag", "a||---||#private||## x||y||## b", "b"],
  ["a section whose line of tags follows a comment", "## x||%% y %%||#private||y||z||## a", "a"],
  ["a disclosure whose summary stands apart", "<details>||<summary>x #private</summary>||y||z||</details>||a", ""],
  ["a scene up to the next cue", `a||${cue("x #private")}||y||### z||z||${cue("b")}||c`, "b c"],
  ["a scene with its heading, up to the next one's", `a||## x||${cue("y")} #private||z||## b||${cue("c")}`, "a b c"],
  ["a scene past an ordinary quotation", `${cue("x #private")}||y||> [z](z.png)||z||## Discussion||a`, "a"],
  ["a paragraph, but not the scene below it", `x #private||${cue("a")}||b`, ""],
  [
    "a question's follow-ups, and theirs",
    "::: point p1|x #private|:::||::: point p2|a|:::||::: point p3 under=p1|y|:::||::: point p4 under=p3|z|:::",
    "a",
  ],
  ["a follow-up, but not its question", "::: point p1|a|:::||::: point p2 under=p1|x #private|:::", "a"],
])("#private covers %s", (_, markdown, kept) => expect(wordsKept(markdown)).toBe(kept));

it("#private on a group's title covers its questions", () => {
  const source = lines(
    "---|id: s|groups:|  - id: g|    title: x #private|  - id: h|---|::: point s.g.1|y?|:::|::: point s.h.1|a?|:::",
  );
  const [shown] = movedFiles({ fileName: "s.md", source });
  expect(withoutFrontMatter(shown!.source).trim()).toBe(lines("::: point s.h.1|a?|:::"));
});

it("#private removes a row of a table, or the table if its header is tagged", () => {
  expect(withoutPrivateText("| a |\n|-|\n| x #private |\n| b |")).toBe("| a |\n|-|\n| b |");
  expect(withoutPrivateText("| x |\n|-|\n| y |\n#private\n\n## a")).toBe("## a");
  expect(withoutPrivateText("| x #private |\n|-|\n| y |\n\na")).toBe("\na");
});

it.each([
  ["a <!-- x --> b %%y%%", "a b"],
  ["a %% x||y %% b", "a b"],
  ["a %% x||```|%% b||%%y%%", "a b||"],
  ["a|%% x||y", "a|"],
  ["a <!-- x||y", "a"],
  ["a||\t%%x%%", "a||\t"],
  ["`<!-- a -->` ``%%b%%`` \\%%", "`<!-- a -->` ``%%b%%`` \\%%"],
  ["` %%x%%||`", "`||`"],
  ["```|%%a%%|```||    <!-- b -->", "```|%%a%%|```||    <!-- b -->"],
  ["- [x] a <!-- shows: b -->|- [ ] c <!-- x -->", "- [x] a <!-- shows: b -->|- [ ] c"],
  ["<!-- key -->|<!-- id: a --> <!-- x -->", "<!-- key -->| "],
])("without comments, %j becomes %j", (markdown, kept) =>
  expect(withoutPrivateText(lines(markdown))).toBe(lines(kept)),
);

it.each([
  ["---|tags: [a, private]|---", true],
  ['---|Tags:|  - a|  - "#Private/work"|---', true],
  ["---|tags: [private/x]|---", true],
  ["---|tags: [private-notes]|---", true],
  ["---|tags: [x/private]|---", true],
  ['---|tags: ["#private-notes"]|---', true],
  ["---|tags: [privateNotes]|---", true],
  ["---|tags: [privateKey]|---", false],
  ['---|tags: ["private-information-retrieval", private_key]|---', false],
  ["---|title: x #private|---", true],
  ["---|private: true|---", true],
  ["---|publish: false|---", true],
  ["---|visibility: private|---", true],
  ["---|dg-publish: false|---", true],
  ["private:: true||y", true],
  ["---|publish: true|---", false],
  ["---|private: false|---", false],
  ["---|a: 1|---||# x #private", true],
  ["# x||#private||y", true],
  ["#private||y", true],
  ["#private|y", true],
  ["%% a %%||#private||y", true],
  ["![[banner]]||# x||![](b.png)||#private||y", true],
  ["a||#private||y", false],
  ["a||b||---|#private", true],
  ["a||b||***||Tags: #x #private||[^1]: c|", true],
  ["a||b||---|#private||---", true],
  ["a||b||---|Related: [[c]]|Tags: #private", true],
  ["202701011200|Status: #draft|Tags: #private||# a||b", true],
  ["# a|Created: 2027-01-01|**Tags:** #private||b", true],
  ["# a||- Up: [[c]]|- Status: #private||b", true],
  ["# a||tags:: work, [[private]]||b", true],
  ["# a||tags:: private keys, private-set-intersection||b", false],
  ["# a||Room: 4|Code: 12 #private||b", false],
  ["a||b||#private", false],
  ["a||---||#private||b", false],
  ["a||---||b #private", false],
  ["---|tags: [non-private]|title: Private keys|note: private|---|# a|## x #private", false],
])("whether %j is private as a whole: %s", (source, isPrivate) => expect(isPrivateFile(lines(source))).toBe(isPrivate));

it.each([
  ["its header is tagged", "::: point p #private|x?|:::"],
  ["its question is tagged", "::: point p|x? #private|:::"],
  ["its section is tagged", "## x #private|::: point p|x?|:::|## a"],
  ["a lone tag follows its question", "::: point p|x?||#private||y|:::"],
])("a point is private if %s", (_, markdown) => {
  const source = lines(
    `---|id: s|---|${markdown}|::: point s.g.2|a?||- x #private|:::`.replace("point p", "point s.g.1"),
  );
  const session = withOldPublicVersion({ fileName: "s.md", source }, { lab: () => undefined, ids: [] });
  expect(session.points).toHaveLength(2);
  expect(publicSession(session).points.map(({ id }) => id)).toEqual(["s.g.2"]);
});

it.each([
  ["a comment", "<!-- point: p answered -->|### Reworded|y|#### z"],
  ["a comment that a formatter has set apart", "<!--point:p-->||### Reworded|y"],
  ["a comment without a heading", "<!-- point: p -->|y||z"],
  ["a heading that repeats the question", "### is ann *ill*|y"],
])("a private point's minutes are removed if they are linked by %s", (_, minutes) => {
  const others = "<!-- point: q -->|### Is Ann well?|a";
  for (const text of ["Is Ann ill?", "Is Ann ill? #private"])
    expect(withoutPrivateText(lines(`## Minutes|${minutes}|${others}`), { points: [{ id: "p", text }] })).toBe(
      lines(`## Minutes|${others}`),
    );
});

it("a session's tags are not taken for a misspelt field", () =>
  expect(
    parseSession(lines("---|id: s|tags: [private]|---"), "s.md", { lab: () => undefined, ids: [] })
      .problems.map(({ message }) => message)
      .join(),
  ).not.toContain("Unknown field"));

it("a private point's minutes without a heading end at the next question's", () =>
  expect(withoutPrivateText(lines("<!-- point: p -->|x|#### y|### a"), { points: [{ id: "p", text: "x?" }] })).toBe(
    "### a",
  ));

it.each([
  ["a field", "a: 1|x: 2 #private|b: 3", "a: 1|b: 3"],
  ["the field below it", "a: 1|#private|x: 2|b: 3", "a: 1|b: 3"],
  ["a field's nested lines, past a blank one", "a:|  x: > #private|    y||    z|  b: 1", "a:|  b: 1"],
  ["a field's nested lines, past a second tag", "x: #private|  y: 1 #private|  z: 2|a: 1", "a: 1"],
  ["a field's list that is not indented", "a:|- 1|x: #private|- y|- z: 1|  w: 2|b:|- 3", "a:|- 1|b:|- 3"],
  ["a text whose last line is tagged", "x: >|  y|  z: z #private|a: 1", "a: 1"],
  ["nothing else, while comments in a text go", "a: >|  b %%x%% c|d: 1|x: 2 #private|", 'a: "b c"|d: 1|'],
  ["one entry of a list", "a:|- x: 1 #private|  y: 2|- b: 3", "a:|- b: 3"],
  ["the entry that a title names", "a:|- id: x|  title: y #private|  link: z|- id: b", "a:|- id: b"],
  ["an entry whose switch is on", "a:|- id: x|  private: true|- id: b|  private: false", "a:|- id: b|  private: false"],
  ["only a field that names nothing", "a:|- id: b|  why: x #private|  link: c", "a:|- id: b|  link: c"],
  ["the last field, but not the closing line", "---|x: 1 #private|---|", "---|---|"],
])("in front matter, #private removes %s", (_, yaml, kept) =>
  expect(withoutPrivateFields(lines(yaml))).toBe(lines(kept)),
);

it.each([
  "Minutes",
  "MINUTES 2027-01-19",
  "**Meeting minutes**",
  "Minutes: Raft",
  "Minutes of the meeting",
  "Minutes (8 October)",
  "Minutes – October",
  "Minutes October 8",
  "8 October minutes",
  "Session 3 minutes",
  "📝 _Minutes_",
])("a section called “%s” is minutes", (title) =>
  expect(withoutMinutes(lines(`a|## ${title}|x|### y|## b`))).toBe(lines("a|## b")),
);

it.each(["Raft in ten minutes", "Minutes matter", "Minutes offline", "Raft in 10 minutes", "The last five minutes"])(
  "a section called “%s” is not minutes",
  (title) => expect(withoutMinutes(`## ${title}\na`)).toBe(`## ${title}\na`),
);

it.each([
  ["Minutes: Raft", true],
  ["Failover: minutes, not hours", false],
  ["Minutes #private", false],
])("minutes may be written under “%s”: %s", (title, mayBe) => expect(opensMinutes(title)).toBe(mayBe));

it.each([
  ['::: point p by="Member A" under=q', "::: point p under=q"],
  ["a|> :::: point p by=member|b", "a|> :::: point p|b"],
  ['::: point p by="guide dog"', "::: point p"],
  ['::: point p by="guide"', '::: point p by="guide"'],
  ["::: point p by=guide", "::: point p by=guide"],
  [":::point p by=member", ":::point p"],
  ["Sort by=date", "Sort by=date"],
  ["Write `::: point p by=you`", "Write `::: point p by=you`"],
])("without names, %j becomes %j", (markdown, kept) => expect(withoutNames(lines(markdown))).toBe(lines(kept)));

it.each<[Audience | undefined, PrivateMaterial[], PrivateMaterial[]]>([
  ["public", [], []],
  ["public", ["names"], ["names"]],
  ["public", ["notes", "minutes"], ["minutes", "notes"]],
  ["internal", [], ["minutes", "names"]],
  ["internal", ["answers"], ["answers", "minutes", "names"]],
  [undefined, [], []],
])("a site whose audience is %s and that opts in to %j publishes %j", (audience, publish, published) => {
  const materials = ["answers", "minutes", "names", "notes"] as const;
  expect(materials.filter((each) => mayPublish({ ...(audience && { audience }), publish }, each))).toEqual(published);
});

it("the audience is recorded in a season that has no front matter, and its text is kept", () => {
  const { change } = audienceChange({ id: "club", title: "Club" }, "public");
  expect(change("Welcome.\n\n---\n")).toMatch(/^---\nid: "?club"?\n.*\naudience: public\n---\nWelcome.\n\n---\n$/);
});

it("withholds a private callout that has metadata", () => {
  expect(withoutPrivateText("> [!private|red] Mine\n\n## Ours\n")).toBe("## Ours\n");
});

it.each([
  "## x|Created: today|Tags: #private||y||z",
  "## x||- Up: [[y]]|- tags:: private||y||z",
  "```ad-private|x|```",
  "> [!private-note] x",
])("withholds all of %j", (text) => expect(withoutPrivateText(lines(`## a||${text}||## b`))).toMatch(/^## a\s+## b$/));

it.each(["id", "title", "ask"])("a tagged %s takes its whole entry from a list, and elsewhere only itself", (key) => {
  const fields = [`${key}: "SECRET #private"`, "year: 1998"];
  const texts = [fields.join("\n"), `list:\n  - ${fields.join("\n    ")}`].map((yaml) => withoutPrivateFields(yaml));
  expect(texts.map((text) => text.trim())).toEqual(["year: 1998", "list:"]);
});
