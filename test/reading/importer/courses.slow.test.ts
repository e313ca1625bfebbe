// Course pages, date orders, bibliographies, and the corrections that the preview offers.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it } from "vitest";
import * as z from "zod/mini";
import { checkSchedule } from "#programs/cli/schedule";
import { fetchPaperMetadata } from "#programs/host/panels/planner/fetch-metadata";
import { findPaperId } from "#reading/importer/citations/identifiers";
import { noCorrections } from "#reading/importer/corrections";
import { publicSeason } from "#reading/publishing/privacy";
import { withLineRole } from "./stored-corrections";
import { pageToSchedule } from "#reading/importer/formats/schedule-json";
import { scheduleSchema } from "#reading/importer/formats/schedule-schema";
import { mergeThreeWay } from "#reading/importer/merge/merge";
import type { GroupPage } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { writeGroupPage } from "#reading/importer/write-page";
import { imported, parse } from "./imported";
import { linesToCheck, warningsOf } from "./findings";

const read = (text: string, corrections = noCorrections): GroupPage =>
  readGroupPage(text, "page", { today: "2026-12-24", corrections });
const summary = ({ sessions }: GroupPage): readonly string[] =>
  sessions.map(({ meeting = "-", readings }) =>
    [meeting, ...readings.map(({ title, role }) => (role === "related" ? `(${title})` : title))].join(" "),
  );
const a = "https://example.org/a.pdf";
const b = "https://example.org/b.pdf";
const cell = (text: string): string => `| Date | Readings |\n|---|---|\n| 2027-01-05 | ${text} |`;
const dates = (...all: readonly string[]): string =>
  `| Date | Topic |\n|---|---|\n${all.map((on) => `| ${on} | Logs |`).join("\n")}`;

it.each([
  [
    cell(`* A. Holm, [Logs](${a}){:target="_blank"}, _JR_, 2019. <br/> * B. Lind, [**Locks**](${b})`),
    ["2027-01-05 Logs Locks"],
  ],
  [cell(`Logs [pdf](${a}), Locks [pdf](${b})`), ["2027-01-05 Logs Locks"]],
  [
    cell(`**Part 1**<br>[Logs](${a})<br>[Lab 1: Raft](l.html)<br>HW 2 due<br>Optional: [Locks](${b})`),
    ["2027-01-05 Logs (Locks)"],
  ],
  [
    `## Week 1 (1/15/2027)\n  - Reading: [Logs](${a})\n  - Lecture Notes: [Locks](${b})\n  - Homework: None`,
    ["2027-01-15 Logs"],
  ],
  [
    `- date: 2027-01-05\n  signups:\n    - name: Logs&#58; II\n      link: ${a}\n- date: 2027-01-12\n  type: noclass`,
    ["2027-01-05 Logs: II"],
  ],
  ["sep=;\n# A comment\nDate;Paper\n2027-01-05;Logs", ["2027-01-05 Logs"]],
  [
    '<table><tr><th>Date<th>Paper<tr><td title="a > b" rowspan=2>2027-01-05<td>Logs<!-- <tr><td>2027-01-06<td>No --><tr><td>Locks</table>',
    ["2027-01-05 Logs Locks"],
  ],
  [dates("1<br>Tue, Jan 05 2027"), ["2027-01-05"]],
  [`## Session 01 (2027-01-05)\n### Readings\n[Logs](${a})\n### Agenda\n- Tea`, ["2027-01-05 Logs"]],
  [dates("01.19.2027", "03.09.2027"), ["2027-01-19", "2027-03-09"]],
  [`${dates("M 02/22", "W 02/24")}\n\n[Site](https://example.org/fall2012/)`, ["2027-02-22", "2027-02-24"]],
  [`## Time\n* [Logs](${a}) (2019): Start here.\n## Order\n* [Locks](${b})`, ["- Logs", "- Locks"]],
  ["10.5555/1.2\nhttps://arxiv.org/abs/2101.00001", ["- doi:10.5555/1.2", "- arXiv:2101.00001"]],
])("reads %j without a warning", (text, expected) => {
  expect([summary(read(text)), warningsOf(read(text))]).toEqual([expected, []]);
});

it.each([
  '@string{j = "JR"}\n@article{x, title = {{Old} Logs}, author = "Holm, In{\\`e}s", journal = j, year = 2021, doi = {10.5555/1}}',
  "TY  - JOUR\nTI  - Old Logs\nAU  - Holm, Inès\nJO  - JR\nPY  - 2021/03\nDO  - 10.5555/1\nER  - ",
  '[{"id":1,"type":"article","title":"Old Logs","author":[{"given":"Inès","family":"Holm"}],"container-title":"JR","issued":{"date-parts":[[2021]]},"DOI":"10.5555/1"}]',
  'Item Type,Publication Year,Author,Title,Publication Title,DOI,Date Added\nbook,2021,"Holm, Inès",Old Logs,JR,10.5555/1,2026-01-02',
])("reads the bibliography %j", (text) => {
  const reading = {
    title: "Old Logs",
    authors: ["Inès Holm"],
    year: 2021,
    venue: "JR",
    link: "https://dl.acm.org/doi/10.5555/1",
  };
  expect(read(text).sessions).toMatchObject([{ meeting: undefined, readings: [reading] }]);
});

describe("a warning", () => {
  it("marks an ambiguous date order until the user has chosen", () => {
    const text = dates("3/10/2027", "4/10/2027");
    expect(read(text).dateOrder?.isGuess).toBe(true);
    expect(summary(read(text, { ...noCorrections, dayFirst: false }))).toEqual(["2027-03-10", "2027-04-10"]);
  });

  it.each([
    [dates("1/19/2027", "1/26/2027", "27/1/2027"), /month first/],
    [`${cell("Logs")}\n\nSee also [Old locks](${b}).`, /Not used: .*Old locks/],
  ])("is raised for %j", (text, warning) =>
    expect(linesToCheck(read(text))).toMatchObject([{ warning: expect.stringMatching(warning) }]),
  );

  it.each([
    ["", /empty/],
    ["%PDF-1.4", /PDF/],
    ["Hello.", /neither/],
    ['{"sessions":[{"reading":[]}]}', /no field called reading/],
  ])("names the reason why %j has no sessions", (text, cause) => expect(read(text).cause).toMatch(cause));
});

it("starts a session at every heading like the marked one", () => {
  const text = ["A", "B"]
    .map((name) => `## ${name}\n${[1, 2, 3, 4, 5].map((n) => `- [Paper ${name}${n}](${a}?${name}${n})\n`).join("")}`)
    .join("");
  expect(read(text).sessions).toHaveLength(10);
  expect(
    read(text, withLineRole(noCorrections, "## A", "session")).sessions.map(({ readings }) => readings.length),
  ).toEqual([5, 5]);
});

it.each(["./p/a%20b.pdf", "/p/a%20b.pdf", "{{ site.baseurl }}/p/a%20b.pdf"])(
  "keeps %s as a file, even in an earlier release's season",
  (link) => {
    const files = imported(cell(`<a href="${link}">Logs</a>`));
    const next = files[1]?.text ?? "";
    expect(parse(files).season.sessions[0]?.readings[0]?.file).toBe("p/a b.pdf");
    expect(writeGroupPage(publicSeason(parse(files).season))).toMatch(/5 January 2027[^]*\[Logs\]\(p\/a%20b\.pdf\)/);
    expect(mergeThreeWay({ before: next, now: next.replace(/ +file:.*\n/, ""), next }).text).toBe(next);
  },
);

describe("the schedule JSON", () => {
  it("can be imported again, and is validated", () => {
    const json = pageToSchedule(read(`${cell(`Holm (2019) [Logs](${a}) [slides](s.pdf)`)}\n| 2027-01-12 | Holiday |`));
    expect(pageToSchedule(read(JSON.stringify(json, undefined, 1)))).toEqual(json);
    expect(checkSchedule(JSON.stringify(json))).toContain("is valid");
    expect(checkSchedule('{"sessions":[{"meeting":"2027-02-30"}]}')).toContain("does not exist");
    expect(() => checkSchedule('{"sessions":[{"readings":[{"title":"A","link":"javascript:x"}]}]}')).toThrow(
      "readings[0].link",
    );
  });

  it("has an up-to-date schema", async () => {
    const text = `${JSON.stringify(z.toJSONSchema(scheduleSchema, { target: "draft-7" }), undefined, 2)}\n`;
    await expect(text).toMatchFileSnapshot("../../../media/schedule.schema.json");
  });
});

it("looks up metadata on a mock of doi.org, and explains its errors", async () => {
  const replies: Readonly<Record<string, readonly [number, string]>> = {
    "/10.1145/ok": [
      200,
      '{"title":"Old <i>Logs</i>","author":[{"given":"Ada","family":"Holm"}],"issued":{"date-parts":[[2019,3]]}}',
    ],
    "/10.1145/none": [204, ""],
    "/10.1145/page": [200, "<html>"],
    "/10.1145/busy": [429, ""],
    "/10.48550/arXiv.2101.00001": [
      200,
      '{"title":"Old Logs","author":[{"literal":"Ada Holm"}],"issued":{"date-parts":[[2019]]}}',
    ],
    "/10.48550/arXiv.cs/0701001": [200, '{"title":"Logs of <mml:math><mml:mi>n</mml:mi></mml:math> Keepers"}'],
  };
  const server = createServer(({ url = "" }, response) =>
    response.writeHead(replies[url]?.[0] ?? 404).end(replies[url]?.[1]),
  );
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const ask = (id: string): Promise<unknown> => fetchPaperMetadata(findPaperId(id)!, base);
  try {
    for (const id of ["10.1145/ok", "arXiv:2101.00001v2"])
      expect(await ask(id)).toMatchObject({ title: "Old Logs", authors: ["Ada Holm"], year: 2019 });
    for (const id of ["10.1145/none", "10.1145/page"]) await expect(ask(id)).rejects.toThrow("no details");
    expect(await ask("arXiv:cs.DC/0701001")).toMatchObject({ title: "Logs of n Keepers" });
    await expect(ask("10.1145/busy")).rejects.toThrow("busy");
    await expect(ask("10.1145/unknown")).rejects.toThrow("does not know");
  } finally {
    server.closeAllConnections();
    server.close();
  }
});

it("reads a link with a space before its target, and points out the chapter beside it", () => {
  const page = read("## 2027-01-05\n* Chapter 7 of [The Old Logs] (https://example.org/book)");
  expect(summary(page)).toEqual(["2027-01-05 The Old Logs"]);
  expect(warningsOf(page)).toEqual([expect.stringContaining("mentions chapter 7")]);
});
