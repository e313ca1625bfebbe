// What the move leaves of the links to private places, and of the notes that cite them. "qq" is a private word.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { withoutFrontMatter } from "#reading/markdown/front-matter";
import { clubFolder, type Files, season, session } from "./club-folder";
import { moveLosingNothing, publishable } from "./publishable";

const target = `## Open sea

The tide turns.

## qq #private

The qq harbour master is leaving. ^qq-block

## qq & rent #private

## Our qq plans #work/private

## Cross section qq #private {#qq-costs}`;

/** Returns what remains of a session that links to another. */
async function published(text: string, others: Files = { "2-b.md": session(2, target) }): Promise<string | undefined> {
  const folder = clubFolder({ "1-a.md": session(1, text), ...others });
  await moveLosingNothing(folder);
  return withoutFrontMatter(readFileSync(join(folder, "1-a.md"), "utf8")).trim();
}

it.each([
  ["[See](2-b.md#section-our-qq-plans--12)", "[See](2-b.md)"],
  ["[See](2-b.md#cross-section-qq)", "[See](2-b.md)"],
  ["[See](2-b.md#qq-costs)", "[See](2-b.md)"],
  ["[See](2-b.md#qq-reworded)", "[See](2-b.md)"],
  ["[See](2-b.md#^qq-block)", "[See](2-b.md)"],
  ["[See](session:s2#qq)", "[See](session:s2)"],
  ["[See](2-b.md#:~:text=qq%2520harbour%2520master)", "[See](2-b.md)"],
  ["<https://a.example/sessions/club/s2.html#qq>", "<https://a.example/sessions/club/s2.html>"],
  ["![A map](2-b.md#qq)", "![A map](2-b.md)"],
  ["[later][1]\n\n[1]: 2-b.md#qq", "[later](2-b.md)"],
  ['<a href="#qq">later</a> <a href="#qq">QQ</a>', "later section"],
  ["[qq &amp; rent](2-b.md#qq-rent)", "[section](2-b.md)"],
  ["[Our](2-b.md#our-qq-plans)", "[Our](2-b.md)"],
  ["[2. qq](2-b.md#open-sea)", "[section](2-b.md)"],
  ["[See our qq plans](2-b.md#gone)", "[section](2-b.md)"],
  ["[[Diary#Plans#qq|qq]]", "[[Diary]]"],
  ["[[Boats#^n-1 |qq]]", "[[Boats#^n-1 |note]]"],
])("%j is published as %j", async (link, shown) => expect(await published(link)).toBe(shown));

it.each([
  "[Open sea](2-b.md#open-sea)",
  "[See](2-b.md#the-tide-turns)",
  "[See](2-b.md#:~:text=the%20tide%20turns)",
  "[See](2-b.md#minutes)",
  "[See](paper.pdf#page=2)",
  "[Iraqqi](2-b.md#open-sea)",
  "[[Boats#^n-1]]",
])("%s is published as it is", async (link) => expect(await published(link)).toBe(link));

it("a season that has nothing private keeps an anchor that leads nowhere", async () =>
  expect(await published("[See](2-b.md#missing)", { "2-b.md": session(2) })).toBe("[See](2-b.md#missing)"));

it.each([
  ["the minutes of a private question", session(2, "::: point s2.members.1 #private\nqq?\n:::\n\n### qq?\n\nAnn.")],
  [
    "a reading that is private without a tag",
    session(2, "<!-- reading: r -->\n## qq").replace("\n---\n<", "\n  - id: r\n    title: R\n    private: true$&"),
  ],
])("a link loses the heading of %s", async (_, text) =>
  expect(await published("[See](2-b.md#qq)", { "2-b.md": text })).toBe("[See](2-b.md)"),
);

describe("a shared note", () => {
  async function bodiesOf(note: string): Promise<readonly string[]> {
    const { content } = await publishable(
      clubFolder({
        "season.md": season("publish: [notes]"),
        "1-a.md": session(1, "## Open sea\n\nOars row the boats across the bay. Gulls follow them home at dusk."),
        "../../notes/club/1-a.bo.md": note,
      }),
    );
    return content.notes.get("s1")?.map(({ body }) => body) ?? [];
  }

  it.each([
    ["[see](#qq)", false],
    ["[[#qq]]", false],
    ["[see](Diary.md#qq)", false],
    ["[[Private/Diary]]", false],
    ["[See](session:s1#open-sea)", true],
  ])("with the link %s is published: %s", async (link, isPublished) =>
    expect(await bodiesOf(`**Note** ^n-1\n\nAs in ${link}.\n`)).toEqual(isPublished ? [`As in ${link}.`] : []),
  );

  it.each([
    ["across the bay", true],
    ["Oars row the boats. Gulls follow them home", true],
    ["Oars row the boats\n> home", true],
    ["Oars row the boats quietly", false],
    ["Quietly oars row the boats", false],
    ["Oars row the boats\n> quietly", false],
  ])("on the passage %j, which may have been reworded, is published: %s", async (passage, isPublished) =>
    expect(await bodiesOf(`**Note** on a passage ^n-1\n\n> ${passage}\n\nWhy?\n`)).toEqual(isPublished ? ["Why?"] : []),
  );
});
