// The links to private places stop publishing, and the notes that cite them are left out. "qq" is a private word.
import { describe, expect, it } from "vitest";
import { doubtsInSeason } from "#programs/site/publishing";
import { clubFolder, type Files, season, session } from "./club-folder";
import { choiceAmong, publishable } from "./publishable";

const target = `## Open sea

The tide turns.

## qq #private

The qq harbour master is leaving. ^qq-block

## qq & rent #private

## Our qq plans #work/private

## Cross section qq #private {#qq-costs}`;

/** Whether a session's text stops publishing, once the private text of the session that it links to has moved. */
async function stops(text: string, others: Files = { "2-b.md": session(2, target) }): Promise<boolean> {
  const folder = clubFolder({ "1-a.md": session(1, text), ...others });
  for (;;) {
    const doubts = await doubtsInSeason(folder);
    const inTarget = doubts.find(({ path }) => path.endsWith("2-b.md"));
    if (!inTarget) return doubts.length > 0;
    choiceAmong(inTarget.answers().moves)!.write();
  }
}

it.each([
  "[See](2-b.md#section-our-qq-plans--12)",
  "[See](2-b.md#cross-section-qq)",
  "[See](2-b.md#qq-costs)",
  "[See](2-b.md#qq-reworded)",
  "[See](2-b.md#^qq-block)",
  "[See](session:s2#qq)",
  "[See](2-b.md#:~:text=qq%2520harbour%2520master)",
  "<https://a.example/sessions/club/s2.html#qq>",
  "![A map](2-b.md#qq)",
  "[later][1]\n\n[1]: 2-b.md#qq",
  '<a href="#qq">later</a> <a href="#qq">QQ</a>',
  "[qq &amp; rent](2-b.md#qq-rent)",
  "[Our](2-b.md#our-qq-plans)",
  "[qq](2-b.md#open-sea)",
  "[Our qq plans](2-b.md#gone)",
  "[[Diary#Plans#qq|qq]]",
  "[[Boats#^n-1 |qq]]",
])("%j stops publishing", async (link) => expect(await stops(link)).toBe(true));

it.each([
  "[Open sea](2-b.md#open-sea)",
  "[See](2-b.md#the-tide-turns)",
  "[See](2-b.md#:~:text=the%20tide%20turns)",
  "[See](2-b.md#minutes)",
  "[See](paper.pdf#page=2)",
  "[Iraqqi](2-b.md#open-sea)",
  "[[Boats#^n-1]]",
])("%s is published as it is", async (link) => expect(await stops(link)).toBe(false));

it("a season that has nothing private keeps an anchor that leads nowhere", async () =>
  expect(await stops("[See](2-b.md#missing)", { "2-b.md": session(2) })).toBe(false));

it.each([
  [
    "the minutes of a private question",
    session(2, "::: point s2.members.1 #private\nqq?\n:::\n\n<!-- point: s2.members.1 -->\n### qq?\n\nAnn."),
  ],
  [
    "a reading that is private without a tag",
    session(2, "<!-- reading: r -->\n## qq").replace("\n---\n<", "\n  - id: r\n    title: R\n    private: true$&"),
  ],
])("stops at a link to %s", async (_, text) => expect(await stops("[See](2-b.md#qq)", { "2-b.md": text })).toBe(true));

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
