// An earlier release read some pages with rules that no longer exist. Its seasons must still merge with those pages.
import { expect, it } from "vitest";
import { mergeThreeWay } from "#reading/importer/merge/merge";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { imported, parse } from "./imported";
import { paste, rowsOf, savedPlan } from "./table-folder";

const url = (name: string): string => `https://papers.example/${name}.pdf`;
const readings = (...titles: readonly string[]): unknown => titles.map((title) => ({ title, link: url(title) }));
const talks = (date: string, ...titles: readonly string[]): string =>
  `### ${date}\n${titles.map((title) => `#### ${title}\n- [Folien](${url(title)})\n`).join("")}`;

// Each page is followed by the sessions that the earlier release made of it.
it.each([
  [
    "a rota of presenters in the headings",
    "## 2027-01-05: Ada\nTea.\n## 2027-01-12: Bo\nTea.\n## 2027-01-19: Ada\nTea.\n",
    ["Ada", "Bo", "Ada"].map((presenter, at) => ({ meeting: `2027-01-${["05", "12", "19"][at]}`, presenter })),
  ],
  [
    "subheadings as talks",
    talks("2027-01-05: Storage\nBring tea.", "Logs", "Locks") +
      talks("2027-01-12: Order\nBring tea.", "Votes", "Leases"),
    [
      { meeting: "2027-01-05", title: "Storage", readings: readings("Logs", "Locks") },
      { meeting: "2027-01-12", title: "Order", readings: readings("Votes", "Leases") },
    ],
  ],
  [
    "“Presented:” in the minutes",
    `## 2027-01-05\nDiscussed:\n[Logs](${url("Logs")})\n\nPresented: [Locks](${url("Locks")})\n`,
    [{ meeting: "2027-01-05", readings: readings("Locks", "Logs") }],
  ],
  [
    "a second talk on one line",
    "## Programme\n\n2027-01-05. **Ada** : « Un » et **Bo** : « Deux »\n\n2027-01-12. **Cy** : « Trois »\n\n2027-01-19. **Di** : « Quatre »\n",
    [
      { meeting: "2027-01-05", title: "Un; Deux", presenter: "Ada, Bo" },
      { meeting: "2027-01-12", title: "Trois", presenter: "Cy" },
      { meeting: "2027-01-19", title: "Quatre", presenter: "Di" },
    ],
  ],
  [
    "numbered days",
    talks("Day 3: 15.06.2027", "Logs") + talks("Day 4: 16.06.2027", "Locks"),
    [
      { number: 3, meeting: "2027-06-15", title: "Day 3", readings: readings("Logs") },
      { number: 4, meeting: "2027-06-16", title: "Day 4", readings: readings("Locks") },
    ],
  ],
  [
    "the year in the URLs",
    "| Date | Topic |\n|---|---|\n| Mar 20 | [Logs](/talks/2024-03-20.html) |\n| Mar 27 | TBA |\n",
    [{ meeting: "2024-03-20", title: "Logs" }, { meeting: "2024-03-27" }],
  ],
])("keeps every session once in a season that relied on %s", (_, text, sessions) => {
  const old = imported(JSON.stringify({ title: "page", sessions }));
  const { season } = parse(old);
  // As in the editor, dates without a year take that of the season's first meeting.
  const page = readGroupPage(text, "page", { year: Number(sessions[0]?.meeting.slice(0, 4)) });
  const merged = seasonFiles(page, season).map(({ name, text: next }) => {
    const now = old.find((file) => file.name === name)?.text;
    return { name, text: mergeThreeWay({ before: next, now, next }).text };
  });
  const facts = (files: typeof old): unknown =>
    parse(files).season.sessions.map(({ id, fileName, meeting, title, presenter, readings: list }) => [
      [id, fileName, meeting, title, presenter],
      list.map(({ link }) => link),
    ]);
  expect(facts(merged)).toEqual(facts(old));
});

it("follows the page in the cells that an earlier release misread, and keeps the files", async () => {
  const markup = String.raw` \[[Details](#ada)\]`;
  const page = `|Date|Speaker|Talk|\n|-|-|-|\n|Dec.9.2020|ben__ortiz|Leases${markup}|\n|Nov.25.2020|Ada|Quorums|\n`;
  const sessions = [
    { title: `Leases${markup}`, presenter: "benortiz", readings: [{ title: `Leases${markup}` }] },
    { title: "Quorums", presenter: "Ada", readings: [{ title: "Quorums" }] },
  ];
  const old = imported(JSON.stringify({ title: "page", sessions }));
  const files = Object.fromEntries(
    page
      .split("\n")
      .slice(2, 4)
      .map((line, at) => [line, old[at + 1]?.name]),
  );
  const folder = {
    ...Object.fromEntries(old.map(({ name, text }) => [name, text])),
    "group-page.md": page,
    "group-page.json": JSON.stringify({ columns: {}, lines: {}, source: "talks.md", files }),
  };
  const changed = page.replace("Nov.25", "Dec.16").replace("ben__ortiz", "Cleo").replace("Leases", "Locks");
  const saved = (await paste(folder, changed)).save();
  expect(Object.keys(saved).toSorted()).toEqual(Object.keys(folder).toSorted());
  expect(rowsOf(savedPlan(saved)).toSorted()).toEqual([" | Locks | Cleo", "2020-12-16 | Quorums | Ada"]);
});
