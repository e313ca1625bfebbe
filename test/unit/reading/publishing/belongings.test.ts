// What names or serves something private is withheld with it. Words that start with "qq" are private.
import { describe, expect, it } from "vitest";
import { renderMarkdownExport } from "../../../../src/reading/export/export-markdown";
import { publicSeason, publicSession } from "../../../../src/reading/publishing/privacy";
import { withoutPrivateParts } from "../../../../src/reading/publishing/private-fields";
import { isDeclaredPrivate } from "../../../../src/reading/publishing/private-files";
import { withoutPrivateText } from "../../../../src/reading/publishing/private-text";
import { publicBrief } from "../../../../src/reading/export/public-brief";
import { parseSession } from "../../../../src/reading/session/parse-session";
import { readSeason } from "../../../../src/reading/season/read-season";

const registry = { lab: () => undefined, ids: [] };
const sessionOf = (body: string, fields = "") =>
  parseSession(`---\nid: s1\nnumber: 1\ntitle: Boats\nwhen: soon\n${fields}---\n\n${body}`, "1-a.md", registry).session;

describe("a link to a heading", () => {
  const sections = "\n\n## Open sea\n\n## qq plans #private\n\n### qq more\n";

  it.each([
    ["[[#qq plans]]", "[[section]]"],
    ["![[#qq plans private]]", "![[section]]"],
    ["[[#Open sea#qq more]]", "[[section]]"],
    ["[[#qq plans|later]]", "[[later]]"],
    ["[[#qq plans|QQ plans]]", "[[section]]"],
    ["[[Diary#qq elsewhere]]", "[[Diary]]"],
    [String.raw`[[Diary#qq elsewhere\|there]]`, String.raw`[[Diary\|there]]`],
    ["[later](#qq-plans-private)", "later"],
    ['[later](#qq%20plans "a title")', "later"],
    ["[qq more](#qq-more)", "section"],
    ["[later](session:s1#qq-plans)", "[later](session:s1)"],
    ["https://a.example/sessions/club/s1.html#section-qq-plans", "https://a.example/sessions/club/s1.html"],
  ])("%s is published as %s", (link, shown) =>
    expect(withoutPrivateText(`See ${link}.${sections}`).split("\n")[0]).toBe(`See ${shown}.`),
  );

  it.each([
    "[[#Open sea]] [here](#open-sea) [[#^block]] [[paper.pdf#page=3]] [web](https://example.org/#qq-more) ^block",
    "`list[[#x]]` and [[ $# -gt 0 ]]",
    "```\nlist[[#x]]\n```",
  ])("%j stays", (text) => expect(withoutPrivateText(text + sections)).toContain(text));

  it.each([
    ["[qq plans][1]", "[1]: #qq-plans", "section"],
    ["[later][One]", '[one]: <#qq-plans> "qq"', "later"],
    ["[qq plans][]", "[qq plans]: session:s1#qq-plans", "[section](session:s1)"],
    ["[QQ plans]", "> [qq plans]: #qq-plans-private", "section"],
  ])("%s, with %s, is published as an inline link is", (link, definition, shown) => {
    for (const text of [`${link}\n\n${definition}${sections}`, `${link}${sections}\n${definition}\n`]) {
      expect(withoutPrivateText(text).split("\n")[0]).toBe(shown);
      expect(withoutPrivateText(text)).not.toMatch(/qq/i);
    }
  });

  it.each([
    ["qq (old) #private", "[qq (old)](#qq%20(old))"],
    ["qq #private", "[later](#qq 'a title')"],
    ["qq #private-notes", "[qq](#qq-private-notes)"],
    ["qq #privateNotes", "[qq](#qq)"],
    ["qq #work/private", "[qq](#qq-work-private)"],
    ["Section qq #private", "[later](#section-qq)"],
  ])("“%s” is not named by %s", (heading, link) =>
    expect(withoutPrivateText(`${link}\n\n## ${heading}\n`)).not.toContain("qq"),
  );

  it("loses the heading in a file without tags, and in a field", () => {
    const body = "See [[Diary#qq]].";
    expect(withoutPrivateParts(`---\nrecap: ["${body}"]\n---\n${body}`)).not.toContain("qq");
  });
});

it.each(["#privatenotes", "#private-notes", "#private/hr"])("%s covers a question's minutes", (tag) => {
  const body = `::: point s1.members.1\nqq? ${tag}\n:::\n\n## Minutes\n\n### qq?\n\n- qq\n`;
  expect(publicSession(sessionOf(body, "groups: [{ id: members, title: Ours }]\n")).body).not.toContain("qq");
});

it("a tag among a file's properties counts in any case", () =>
  expect(withoutPrivateParts("---\ntags: [privatenotes]\n---\nqq")).toBe(""));

it.each([
  ["properties below a linter's comments", "<!-- a -->\n<!-- b -->\n\n---\nprivate: true\n---\nqq"],
  ["an indented tag at its top", "    #private\n\nqq\n\n## qq\n\nqq"],
  ["a tagged title below comments", "%% a %% %% b %%\n\n# qq #private\n\n# qq\n\nqq"],
])("a whole file is withheld for %s", (_, source) => expect(withoutPrivateParts(source)).toBe(""));

it.each(["private:  true", "visibility:  private", 'access: "private"', "visibility: private  "])(
  "the property %j declares a file private, even if it holds a season's settings",
  (field) => expect(isDeclaredPrivate(`---\n${field}\n---\nqq`)).toBe(true),
);

it.each(["#private", "public:: false"])("a reading marked %s takes its sections, questions and groups", (tag) => {
  const fields = `readings:
  - { id: open, role: primary, kind: paper, title: Tides, authors: [] }
  - { id: draft, role: primary, kind: paper, title: "qq ${tag}", authors: [] }
groups:
  - { id: g, title: qq, reading: draft }
check:
  - ask: qq?
    answer: qq
    reading: draft
  - { ask: zz1?, answer: Yes, reading: open }
`;
  const body = [
    "<!-- reading: draft -->\n## qq #private\n\nqq\n\n## qq too\n\nqq",
    "<!-- reading: all -->\n\n## zz2",
    "<!-- reading: draft -->\n\n## qq again\n\nqq",
    "## Discussion\n\nzz3\n\n::: point s1.g.1\nqq?\n:::",
  ].join("\n\n");
  const shown = JSON.stringify(publicSession(sessionOf(body, fields)));
  expect([...new Set(shown.match(/qq|zz\d/g))].toSorted()).toEqual(["zz1", "zz2", "zz3"]);
});

describe("the brief", () => {
  const session = sessionOf(`## Open

Is the tide *high* today?

- [ ] Low.
  It is not.
- [x] High.
  It is.
- [ ] Neap. #private
  The moon says no.

## Mine #private

Would [Bo](https://example.org/bo) *quit*?

- [ ] No.
  Think again.
- [x] Yes.
  Soon.

The harbour master is leaving us.

> [A hidden headline](map.svg "alt: A map")

His deputy knows nothing yet.
`);
  const keeps = (context: string, text: string): boolean =>
    publicBrief({ title: "", subtitle: "", lists: [{ title: "", items: [{ context, text }] }] }, session).lists[0]!
      .items.length > 0;

  it("omits a wrong guess at a private prediction", () => {
    expect(keeps("Would Bo quit?", "I said “No.” The answer is “Yes.” Think again.")).toBe(false);
    expect(keeps("Is the tide high today?", "I said “Low.” The answer is “High.” It is not.")).toBe(true);
  });

  it("omits a quotation of private text that skips a headline, but not a paper's similar words", () => {
    expect(keeps("“master is leaving us. His deputy knows” · in the guide", "Oh")).toBe(false);
    expect(keeps("“The harbour master rings a bell” · p. 3", "Oh")).toBe(true);
  });
});

it.each([
  ["a point whose last line is a tag", "::: point s1.g.1\nqq?\n\nqq\n\nqq\n\n#private\n:::"],
  ["a point whose last line lists tags", "::: point s1.g.1\nqq?\n\nqq\nTags: #private\n:::"],
  ["the quotation above a tagged attribution", "> qq\n\n— qq, in confidence #private"],
  ["the attribution below a tagged quotation", "> qq #private\n\n-- qq"],
  ["the answer to a tagged callout", "> [!question] qq? #private\n\n> [!answer]- qq\n> qq"],
])("withholds %s", (_, text) =>
  expect(withoutPrivateText(`## Before\n\n${text}\n\n## After`).split(/\n+/)).toEqual(["## Before", "## After"]),
);

it.each([
  ["caption", 'table: ["qq | qq", "qq | qq"]\n    caption: "qq #private"'],
  ["caption of a figure", "figure: Figure 77\n    caption: qq #private"],
  ["figure", 'figure: "qq #private"\n    caption: qq'],
  ["caption of a simulation", 'caption: "qq #private"\n    lab: qq\n    play: qq'],
  ["header", 'table:\n      - "qq | qq #private"\n      - qq | qq\n      - qq | qq\n    caption: qq'],
])("a tagged %s covers a question's evidence", (_, evidence) => {
  const head = "---\ncheck:\n  - ask: Why?\n    answer: So.\n";
  expect(withoutPrivateParts(`${head}    ${evidence}\n---\n`)).toBe(`${head}---\n`);
});

it.each(["[private]", "private", "\n      - work/private"])("withholds a reading whose tags are %j", (tags) => {
  const readings = `readings:\n  - id: a\n    title: qq\n    tags: ${tags}\n  - id: b\n    tags: [private-key]\n`;
  const shown = publicSession(sessionOf("<!-- reading: a -->\n## qq\n", readings));
  expect(shown.readings.map(({ id }) => id)).toEqual(["b"]);
  expect(shown.body).not.toContain("qq");
});

it("warns about a point's unknown attribute", () => {
  const source = '---\ngroups: [{ id: g }]\n---\n::: point s1.g.1 by="A b=c" reading=memo\nWhy?\n:::\n';
  expect(parseSession(source, "1-a.md", registry).problems.filter(({ line }) => line === 3)).toMatchObject([
    { severity: "warning", message: expect.stringContaining('"reading"') },
  ]);
});

it("exports no heading of another file", () => {
  const source =
    "---\nid: s1\n---\n[there](1-own.md#Our%20qq), [qq](handbook.md#qq) and [web](https://a.example/b.md#c)";
  const season = publicSeason(readSeason(undefined, "club", [{ fileName: "2-b.md", source }], registry).season);
  const content = { session: "s1", readings: [], pictures: [], notes: [], linksOf: () => ({}) };
  const options = { content, locale: "en", pictureFile: () => undefined, drawingFile: () => undefined };
  expect(renderMarkdownExport(season, season.sessions[0]!, registry, options)).toContain(
    "[there](1-own.md), [section](handbook.md) and [web](https://a.example/b.md#c)",
  );
});
