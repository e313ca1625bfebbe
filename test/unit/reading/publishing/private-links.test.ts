// Which links spell out private words, and what remains of them. "qq" is a private word.
import { describe, expect, it } from "vitest";
import {
  headingKeys,
  linkedPlaces,
  unpublishedAnchorTest,
  withheldLinks,
  withoutHeadingNames,
  withoutHeadingsInNote,
  withoutOtherFilesHeadings,
} from "../../../../src/reading/publishing/heading-links";
import { withoutCopiedLabels } from "../../../../src/reading/publishing/note-link-labels";
import { privateLinkKeys } from "../../../../src/reading/publishing/private-links";
import { withoutPrivateText } from "../../../../src/reading/publishing/private-text";
import { allPublished } from "../../../../src/reading/publishing/withheld-passages";

it.each([
  ["[See](1.md#section-our-rent--12)", "heading", "ourrent"],
  ["[See](1.md#cross-section-costs)", "heading", "crosssectioncosts"],
  ["[See](1.md#rent--2-years)", "heading", "rent2years"],
  ["[See](1.md#rent--overdue)", "heading", "rentoverdue"],
  ["[See](1.md#:~:text=our%2520rent)", "passage", "ourrent"],
  ['<a href="1.md#our-rent">See</a> <a href="2.md">this</a>', "heading", "ourrent"],
])("%s leads to the %s %j", (link, kind, key) =>
  expect(linkedPlaces(link)).toEqual([{ file: "1.md", kind, key, label: "see" }]),
);

it.each([
  ["#open-sea", false],
  ["#the-tide-turns", false],
  ["#the-ferry", false],
  ["#minutes", false],
  ["paper.pdf#qq", false],
  ["#qq", true],
  ["2.md#qq", true],
  ["session:s2#qq", true],
])("the anchor of %s is not known to be public: %s", (href, isUnknown) => {
  const published = '## Open sea\n\nThe tide turns for [the ferry](ferry.md). [qq](#qq) <a href="#qq">qq</a>';
  expect(linkedPlaces(`[See](${href})`).map(unpublishedAnchorTest([published]))).toEqual([isUnknown]);
});

it.each([
  ['<a href="#qq">later</a> <a href="#qq">QQ</a> <a href="#open">b</a>', 'later section <a href="#open">b</a>'],
  ["<https://a.example/sessions/club/s1.html#qq>", "<https://a.example/sessions/club/s1.html>"],
  ["![A map](2.md#qq)", "![A map](2.md)"],
  ["[later][1]\n\n[1]: 2.md#qq", "[later](2.md)\n\n"],
  ["[qq &amp; rent](#qq-rent)", "section"],
  ["[qq](#qq-work-private)", "section"],
  ["[work](#qq-work-private)", "work"],
  ["[→](#qq-private)", "→"],
  ["[Our](#our-qq)", "Our"],
  ["[[Diary#Plans#qq|qq]]", "[[Diary]]"],
])("without its heading, %j becomes %j", (link, shown) =>
  expect(withoutHeadingNames(link, ({ key }) => key.includes("qq"))).toBe(shown),
);

it.each([
  ["[a](saved/https://a.example/b.md#qq)", "[a](saved/https://a.example/b.md)"],
  ["[a](http://a.example/b.md#c)", "[a](http://a.example/b.md#c)"],
  ["[a](b.md.pdf#c)", "[a](b.md.pdf#c)"],
])("only a Markdown file in the folder may have private headings, so %s is exported as %s", (link, shown) =>
  expect(withoutOtherFilesHeadings(link)).toBe(shown),
);

it.each([
  ["its words are published", "[See](#the-tide) how the tide turns. %% qq %%", "[See](#the-tide) how the tide turns."],
  ["nothing in the text is private", "[See](#elsewhere) [[Diary#qq]]", "[See](#elsewhere) [[Diary]]"],
])("a link keeps an anchor that is no heading if %s", (_, written, published) =>
  expect(withoutPrivateText(written)).toBe(published),
);

it.each([
  ["## Section two", ["sectiontwo", "two"]],
  ["## Cross section costs", ["crosssectioncosts"]],
  ["## Rent {#costs}", ["rentcosts", "rent"]],
  ["^one\n\na ^two \n\nb ^no id", ["one", "two"]],
])("a link may name the places in %j as %j", (text, keys) => expect(new Set(headingKeys(text))).toEqual(new Set(keys)));

it("a text whose links are all public keeps its line endings", () => {
  const text = "[[#Open sea]]\r\n\r\n## Open sea\r\n";
  expect(withoutPrivateText(text)).toBe(text);
});

it("a note on a website keeps its link to a session's heading", () =>
  expect(withoutHeadingsInNote("[See](session:s1#open-sea)", allPublished)).toBe("[See](session:s1#open-sea)"));

it.each([
  ["[[Boats#^n-1 |qq]]", "[[Boats#^n-1 |note]]"],
  ["[[Boats#^n-1]]", "[[Boats#^n-1]]"],
])("the link to a note %s is published as %s", (link, shown) => expect(withoutCopiedLabels(link)).toBe(shown));

it("a link is shaded only if its label goes too", () =>
  expect(withheldLinks("[qq](#qq) [later](#qq) [b](b.md)", "section later [b](b.md)")).toEqual([
    { link: "[qq](#qq)", from: 0, to: 9 },
  ]));

describe("the private words that a season's links spell out", () => {
  const target = "## Open sea\n\nThe tide turns.\n\n## qq plans #private\n\nThe qq harbour master is leaving.";
  const keysOf = (...args: Parameters<typeof privateLinkKeys>): readonly string[] => [
    ...new Set(privateLinkKeys(...args)),
  ];

  it.each([
    ["[See](2.md#qq-plans)", ["qqplans"]],
    ["[See](2.md#qq-reworded)", ["qqreworded"]],
    ["[See](2.md#:~:text=qq%20harbour%20master)", ["qqharbourmaster"]],
    ["[See](2.md#open-sea) [qq plans](2.md#open-sea)", ["qqplans"]],
    ["[Open sea](2.md#open-sea)", []],
    ["[See](2.md#:~:text=the%20tide%20turns)", []],
  ])("are, for %s, %j", (link, keys) => expect(keysOf([link, target], [])).toEqual(keys));

  it("include the heading of a private question's minutes, in a file without tags", () => {
    const texts = ["[See](2.md#who-left)", "### Who left?\n\nAnn."];
    expect(keysOf(texts, [{ id: "p1", text: "Who left?" }])).toEqual(["wholeft"]);
  });

  it("include the heading of a reading that is private without a tag", () => {
    const source = "---\nreadings:\n  - id: r\n    private: true\n---\n<!-- reading: r -->\n## qq\n";
    expect(keysOf(["[See](2.md#qq)", source], [])).toEqual(["qq"]);
  });

  it("are none in a season that has nothing private", () => expect(keysOf(["[See](2.md#missing)"], [])).toEqual([]));
});
