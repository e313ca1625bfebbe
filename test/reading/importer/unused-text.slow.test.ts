// Whatever the parser misses is marked in the source, and a mark can be put into the schedule.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { readTypedDate, readTypedPaper } from "#reading/importer/typed-cells";
import { markLines, unusedIn } from "#reading/importer/marked-source/lines";
import { marksOf, type Use, withMarksUsed } from "#reading/importer/marked-source/marks";
import { pageRows, planRows } from "#reading/importer/marked-source/rows";
import { editPlan } from "#reading/planner/edit-plan";
import { planOf, today, winter } from "../planner/season-folder";
import { link, marked, read } from "./previewed";
import { paste } from "./table-folder";
import { table } from "./written-down";

const logs = link("Old Logs");
const locks = link("New Locks");

it("shows the first values of a JSON entry as its source, without the lines that only open a list", () => {
  const readings = [{ title: "Paxos Made Simple", link: "paxos.pdf", authors: ["Leslie Lamport"], kind: "paper" }];
  const page = readGroupPage(JSON.stringify({ sessions: [{ readings }] }, undefined, 2), "papers");
  expect(markLines(page, pageRows(page)).map(({ text }) => text.trim())).toEqual([
    '"title": "Paxos Made Simple",',
    '"link": "paxos.pdf",',
    '"Leslie Lamport"',
  ]);
});

it.each([
  [
    "no column name below a line that repeats the first row's topic",
    ["Storage", "", ...table("Date | Topic | Paper", `2027-01-05 | Storage | ${logs}`)],
    [],
  ],
  [
    "a column that calls a meeting off",
    ["Date,Paper,Happening?", "2027-01-07,Raft,Yes", "2027-01-21,Dynamo,No"],
    ["Happening?", "Yes", "No"],
  ],
  ["a time zone in a column's name", ["Date,Time (PT),Paper", "2027-01-07,9:00,Raft"], ["PT"]],
  ["an unlinked title beside a paper", ["## 2027-01-05: Storage", `- ${logs}`, "- Holm, Leases"], ["Holm, Leases"]],
  ["a title that shares a word with the row", ["## 2027-01-05", logs, "", "Logs for the Lazy"], ["Logs for the Lazy"]],
  ["a name before a colon", ["## 2027-01-05", logs, "", "Ana: Old Logs"], ["Ana"]],
  [
    "a paper on a day off",
    table("Date | Paper | Who", `2027-01-05 | ${logs} | Bo`, "2027-01-12 | Paxos | Cancelled"),
    ["Paxos"],
  ],
  [
    "nothing in a row that was read whole",
    table("Date | Paper | Who", `Tue 5 Jan 2027, 18:00 | Holm et al. ${logs} (2019) | Bo`),
    [],
  ],
])("marks %s", (_, lines, expected) => expect(marked(read(lines))).toEqual(expected));

/** Imports the lines, and uses each of the named marks together with those like it. */
async function afterUsing(lines: readonly string[], ...uses: readonly (readonly [Use, string])[]) {
  const { plan: imported, keys, corrections } = await paste({}, lines.join("\n"));
  const page = readGroupPage(lines.join("\n"), "", { today, corrections });
  const linesOf = (plan: typeof imported) => markLines(page, planRows(page, plan, keys));
  const plan = uses.reduce((before, [use, text]) => {
    const marks = [...marksOf(linesOf(before)).values()];
    const { shape } = marks.find(({ value }) => value.includes(text))!;
    return withMarksUsed(
      before,
      use,
      marks.filter((mark) => mark.shape === shape),
      { library: [], today, dayFirst: true },
    );
  }, imported);
  return {
    rows: plan.meetings.map(({ day, presenter, papers }) =>
      [day, presenter, ...papers.map(({ title }) => title)].join(" | "),
    ),
    marked: linesOf(plan)
      .flatMap(unusedIn)
      .map(({ value }) => value),
  };
}

describe("a mark, and those like it,", () => {
  it("supply the dates and titles that precede their rows", async () => {
    const week = (day: number, title: string) => [
      `## ${day}.02.2027`,
      `## ${title}`,
      "",
      `**Link:** https://arxiv.org/pdf/2101.000${day}.pdf`,
      "",
    ];
    const lines = ["# Storage club", "", ...week(13, "Caches in Practice"), ...week(27, "Leases Without Clocks")];
    expect(await afterUsing(lines, ["title", "Caches"], ["date", "13.02"])).toEqual({
      rows: ["2027-02-13 |  | Caches in Practice", "2027-02-27 |  | Leases Without Clocks"],
      marked: [],
    });
  });

  it("supply presenters from a column", async () => {
    const lines = table("Date | Paper | Whose turn", `2027-02-02 | ${logs} | Ada`, `2027-02-09 | ${locks} | Bo`);
    expect((await afterUsing(lines, ["presenter", "Ada"])).rows).toEqual([
      "2027-02-02 | Ada | Old Logs",
      "2027-02-09 | Bo | New Locks",
    ]);
  });

  it("add a paper to the row above", async () => {
    const lines = [...table("Date | Paper", `2027-02-02 | ${logs}`), "", locks];
    expect(await afterUsing(lines, ["paper", "New Locks"])).toEqual({
      rows: ["2027-02-02 |  | Old Logs | New Locks"],
      marked: [],
    });
  });

  it("become meetings, with the date on their line", async () => {
    const lines = [...table("Date | Paper", `2027-02-02 | ${logs}`), "", `Then on Feb 9 we turn to ${locks}`];
    expect(await afterUsing(lines, ["meeting", "Feb 9"])).toEqual({
      rows: ["2027-02-02 |  | Old Logs", "2027-02-09 |  | New Locks"],
      marked: ["Then on", "we turn to"],
    });
  });
});

describe("a cell", () => {
  const plan = planOf(winter);
  const meeting = {
    ...plan.meetings[1]!,
    title: "Old Logs",
    papers: [{ id: "r1", title: "Old Logs", link: "https://a.example/" }],
  };

  it.each([
    ["Tue 21 Jan", { day: "2027-01-21", time: "18:00" }],
    ["4/2 12:30", { day: "2027-02-04", time: "12:30" }],
    ["20 Dec", { day: "2026-12-20", time: "18:00" }],
    ["soon", undefined],
  ])("reads the date “%s”", (text, slot) =>
    expect(readTypedDate(text, plan, meeting, { today, dayFirst: true })).toEqual(slot),
  );

  it.each([
    ["Older Logs", { id: "r1", title: "Older Logs", link: "https://a.example/" }],
    ["Locks https://b.example/", { title: "Locks", link: "https://b.example/" }],
    ["Paxos Made Simple", { title: "Paxos Made Simple", link: "" }],
  ])("corrects or replaces its paper with “%s”", (text, paper) => {
    expect(editPlan({ ...plan, meetings: [meeting] }, readTypedPaper(text, meeting, [])!).meetings[0]?.papers).toEqual([
      paper,
    ]);
  });
});

describe("a generated schedule", () => {
  const titles = [
    "Quiet Leaders for Crowded Clusters",
    "Lazy Clocks in Wide Networks",
    "Cheap Leases Without Shared Disks",
  ];
  const dates: readonly ((day: number) => string)[] = [
    (day) => `2027-03-${day}`,
    (day) => `March ${day}, 2027`,
    (day) => `${day} Mar 2027`,
    (day) => `3/${day}/2027`,
    (day) => `${day}.03.2027`,
  ];
  const citations: readonly ((title: string, url: string) => string)[] = [
    (title, url) => `[${title}](${url})`,
    (title, url) => `${title} [pdf](${url})`,
    (title, url) => `<a href="${url}">${title}</a>`,
    (title, url) => `see ${url} for “${title}”`,
    (title) => `Holm et al. “${title}”`,
  ];
  // The parser knows only some of these layouts.
  const layouts: readonly ((date: string, paper: string) => string)[] = [
    (date, paper) => `- ${date}: ${paper}`,
    (date, paper) => `## ${date}\n\n${paper}\n`,
    (date, paper) => `${date}\n: ${paper}\n`,
    (date, paper) => `${paper} (on ${date})\n`,
    (date, paper) => `> We meet on ${date} to discuss ${paper}.\n`,
    (date, paper) => `- Part one\n  - Evening of ${date}\n    - ${paper}`,
    (date, paper) => `| Kiedy | Uwagi |\n|---|---|\n| ${date} | ${paper} |\n`,
    (date, paper) => `<div><span>${date}</span><p>${paper}</p></div>\n`,
  ];
  const meeting = fc.record({
    date: fc.constantFrom(...dates),
    citation: fc.constantFrom(...citations),
    layout: fc.constantFrom(...layouts),
    time: fc.constantFrom("", "", " 18:30"),
  });

  it("uses or marks every date, time, link and title", async () => {
    const property = fc.property(fc.array(meeting, { minLength: 1, maxLength: 3 }), (meetings) => {
      const planted = meetings.map(({ date, citation, layout, time }, at) => {
        const day = 13 + 7 * at;
        const title = titles[at] ?? "";
        const url = `https://papers.example/${at}.pdf`;
        const paper = citation(title, url);
        return {
          day,
          time,
          title,
          url: paper.includes(url) ? url : "",
          date: date(day),
          text: layout(date(day) + time, paper),
        };
      });
      const lines = planted.map(({ text }) => text);
      const page = read(lines);
      const reported = marked(page).join("\n");
      const readings = page.sessions.flatMap((session) => session.readings);
      const names = [...readings, ...page.sessions].map(({ title }) => title).join();
      for (const { day, time, title, url, date } of planted) {
        const start = `2027-03-${day}${time.replace(" ", "T")}`;
        const isHeld = page.sessions.some((session) => session.meeting?.startsWith(start));
        expect(isHeld || (names + reported).includes(date), date).toBe(true);
        expect(names + reported).toContain(title);
        expect(readings.map((each) => each.link).join() + reported).toContain(url);
      }
    });
    await fc.assert(property, { seed: 45, numRuns: Number(process.env["FUZZ_RUNS"] ?? 300) });
  });
});
