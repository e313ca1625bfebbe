// `schedule --out`: importing a page into a season's folder without the editor.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { runCommandLine } from "#programs/cli/command-line";
import { importSource } from "#reading/importer/season/source";
import { writeSeason } from "#programs/cli/write-season";
import { readSeason } from "#reading/season/read-season";
import { redactSeason } from "#programs/site/check/private-text";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";

let root = "";
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), "schedule-out-"))));
afterEach(() => {
  vi.restoreAllMocks().unstubAllEnvs();
  rmSync(root, { recursive: true });
});

const table = (title: string, ...rows: readonly string[]): string =>
  [`# ${title}`, "", "| Date | Paper | Presenter |", "|---|---|---|", ...rows.map((row) => `| ${row} |`), ""].join(
    "\n",
  );
const leases = "2027-01-05 | [Leases](https://papers.example/l) | Ada";
const logs = "2027-01-12 | [Old Logs](https://papers.example/o) | Grace";

async function importPage(page: string, ...options: readonly string[]) {
  const lines: string[] = [];
  for (const stream of ["log", "error"] as const)
    vi.spyOn(console, stream).mockImplementation((line: string) => void lines.push(line));
  writeFileSync(join(root, "club.md"), page);
  const code = await runCommandLine(["schedule", join(root, "club.md"), "--out", join(root, "season"), ...options]);
  return { code, output: lines.join("\n") };
}

const read = (name: string): string => readFileSync(join(root, "season", name), "utf8");
const edit = (name: string, change: (text: string) => string): void =>
  writeFileSync(join(root, "season", name), change(read(name)));

it("writes the season, and records the page for the next import", async () => {
  const { code, output } = await importPage(table("Club", leases, logs));
  expect(code).toBe(0);
  expect(readdirSync(join(root, "season")).toSorted()).toEqual([
    "1-leases.md",
    "2-old-logs.md",
    "group-page.json",
    "group-page.md",
    "season.md",
  ]);
  expect(read("1-leases.md")).toContain("meeting: 2027-01-05");
  expect(output).toMatch(/Wrote 5 files[^]*idsrg site /);
  expect((await importPage(table("Club", leases, logs))).output).toContain("is already up to date");
});

it("says where the editor looks for a season, unless the folder is there", async () => {
  const page = table("Club", leases);
  expect((await importPage(page)).output).toContain("move it to sessions/season.");
  const { report } = await writeSeason(importSource(root, "club.md", page), join(root, "sessions/club"), []);
  expect(report).toMatch(/^Wrote(?![^]*editor)/);
});

it("reads ~ as the home directory, where the shell has not", async () => {
  vi.stubEnv("HOME", root).stubEnv("USERPROFILE", root);
  vi.spyOn(console, "log").mockImplementation(() => {});
  writeFileSync(join(root, "club.md"), table("Club", leases));
  expect(await runCommandLine(["schedule", "~/club.md", "--out=~/season"])).toBe(0);
  expect(read("season.md")).toContain("Club");
});

it("names the sessions that a second import adds or changes, and counts every file that it writes", async () => {
  await importPage(table("Club", leases, logs));
  const disks = "2027-01-19 | [Disks](https://papers.example/d) | Alan";
  const { output } = await importPage(table("Club", leases, logs.replace("Grace", "Edsger"), disks));
  expect(output.slice(output.indexOf("Wrote ")).split("\n").slice(0, -2)).toEqual([
    `Wrote 4 files to ${join(root, "season")}.`,
    "  Changed session 2, “Old Logs” (2-old-logs.md): was Grace",
    "  Added session 3, “Disks” (3-disks.md)",
    "  Updated group-page.json",
    "  Updated group-page.md",
  ]);
});

it("prints what the importer assumed or could not read", async () => {
  const { output } = await importPage(table("Club", leases.replace("2027-01-05", "Jan 5")));
  expect(output).toMatch(/year/i);
});

it("takes the page's changes, names what they replace, and keeps the group's other edits", async () => {
  await importPage(table("Club", leases, logs));
  edit("1-leases.md", (text) => `${text.replace("Ada", "Barbara")}\n## Our notes\n\nBring biscuits.\n`);
  const { output } = await importPage(table("Club", leases.replace("01-05", "01-06").replace("Ada", "Edsger"), logs));
  expect(read("1-leases.md")).toMatch(/meeting: 2027-01-06[^]*Edsger[^]*Bring biscuits/);
  expect(output).toContain("(1-leases.md): was 2027-01-05, Barbara");
});

it("lists what differs from the sheet, warns of two meetings at one time, and takes the sheet's on request", async () => {
  const page = table("Club", leases, logs)
    .replaceAll("2027-01-05", "2094-01-05")
    .replaceAll("2027-01-12", "2094-01-12");
  await importPage(page);
  edit("1-leases.md", (text) => text.replace("01-05", "01-12"));
  const { output } = await importPage(page);
  expect(output).toContain("Leases: on 12 January 2094 here, but on 5 January 2094 in the sheet");
  expect(output).toContain("“Leases” and “Old Logs” are at the same time on 12 January.");
  expect((await importPage(page, "--use-sheet")).output).not.toMatch(/differs|same time/);
  expect(read("1-leases.md")).toContain("meeting: 2094-01-05");
});

it("keeps a session that has left the page, and numbers all of them by date", async () => {
  await importPage(table("Club", leases, logs));
  await importPage(table("Club", logs));
  expect(read("2-old-logs.md")).toContain("number: 2\n");
  expect(read("1-leases.md")).toContain("number: 1\n");
});

it("cancels a meeting whose day the page takes off, and restores it when it returns", async () => {
  await importPage(table("Club", leases, logs));
  const before = read("2-old-logs.md");
  const { output } = await importPage(table("Club", leases, "2027-01-12 | No meeting | "));
  expect(output).toContain("“Old Logs” has left the schedule");
  expect(read("2-old-logs.md")).toMatch(/meeting: 2027-01-12\n[^]*cancelled: true\n/);
  await importPage(table("Club", leases, logs));
  expect(read("2-old-logs.md")).toBe(before);
});

it("cancels a coming meeting that leaves the page, but not a past one or one that the group restores", async () => {
  await importPage(table("Club", "2020-01-07 | Disks | Alan", leases, logs.replace("2027", "2097")));
  await importPage(table("Club", leases));
  expect(["1-disks.md", "3-old-logs.md"].map((name) => read(name).includes("cancelled"))).toEqual([false, true]);
  edit("3-old-logs.md", (text) => text.replace("cancelled: true\n", ""));
  expect((await importPage(table("Club", leases))).output).toContain("already up to date");
});

it("prints the guide that each reading gets", async () => {
  const { output } = await importPage(table("Club", "2027-01-05 | Raft Consensus Algorithm; Fast Paxos | Ada"));
  expect(output).toContain("Algorithm  [guide: Raft]\n    Fast Paxos  [simulation only]");
});

it("links to the group's own files relative to the season", async () => {
  mkdirSync(join(root, "pdfs"));
  writeFileSync(join(root, "pdfs/leases.pdf"), "");
  await importPage(table("Club", "2027-01-05 | [Leases](pdfs/leases.pdf) | Ada"));
  expect(read("1-leases.md")).toMatch(/file: "?\.\.\/pdfs\/leases\.pdf/);
});

it("refuses to merge into an unrelated season", async () => {
  await importPage(table("Club", leases));
  const { code, output } = await importPage(table("Seminar", "2028-03-01 | [Disks](https://papers.example/d) | Alan"));
  expect([code, output]).toEqual([2, expect.stringContaining("holds a different season")]);
  expect(read("group-page.md")).toBe(table("Club", leases));
});

it("writes nothing if the page has no sessions", async () => {
  expect((await importPage("Nothing here yet.")).code).toBe(2);
  expect(existsSync(join(root, "season"))).toBe(false);
});

it("prints only JSON on standard output with --json", async () => {
  await importPage(table("Club", leases), "--json");
  expect(vi.mocked(console.log).mock.calls.map(([text]) => JSON.parse(String(text)) as unknown)).toHaveLength(1);
});

it("prints none of a session's private fields where they differ from the page", async () => {
  const page = (name: string): string =>
    `# Club\n\n| Date | Paper | Presenter | Room |\n|-|-|-|-|\n| 2094-01-05 | Leases | ${name} | ${name} Hall |\n`;
  await importPage(page("Ada"));
  edit("1-leases.md", (text) => text.replace(/^(presenter|where):.*/gm, "$1: SECRET #private"));
  const { output } = await importPage(page("Grace"));
  expect(output).toContain("Session 1: room (private text)");
  expect(output).toContain("1-leases.md: where\n    Yours: (private text)");
  expect(output).not.toContain("SECRET");
});

const seasonText = (): string => readdirSync(join(root, "season")).map(read).join("\n");
const item = "- 2094-01-05: [Leases](https://papers.example/l)";
const secretItem = "- 2094-01-12: [SECRET](https://papers.example/s)";
const event = (day: string, summary: string): string =>
  `BEGIN:VEVENT\nUID:${day}\nDTSTART:${day}T180000Z\nSUMMARY:${summary}\nEND:VEVENT\n`;

it.each([
  ["a row", 1, table("Club", "2027-01-12 | SECRET | Di #private", leases)],
  ["a sheet's row", 2, 'Date,Paper,Notes\n2094-01-12,SECRET,"SECRET\nsee #private"\n2094-01-05,Leases,\n'],
  ["an entry", 3, "- date: 2094-01-12\n  paper: SECRET\n  by: Di #private\n- date: 2094-01-05\n  paper: Leases\n"],
  [
    "an event",
    5,
    `BEGIN:VCALENDAR\n${event("20940112", "SECRET #private")}${event("20940105", "Leases")}END:VCALENDAR`,
  ],
  ["a JSON entry", 1, '{"sessions": [{"title": "SECRET", "presenter": "Di #private"}, {"title": "Leases"}]}'],
])("leaves out %s that is private, and says so", async (_, count, page) => {
  const { output } = await importPage(page);
  expect(output).toMatch(new RegExp(`: 1 session\n[^]*left out of ${count} line`));
  expect(output + seasonText() + (await importPage(page, "--json")).output).not.toContain("SECRET");
  expect(read("1-leases.md")).toContain("Leases");
});

it.each([
  ["an item", 4, `# Club\n\n${item}\n${secretItem} #private\n  - [SECRET too](https://papers.example/t)\n`],
  ["a section", 5, `# Club\n\n${item}\n\n## SECRET #private\n\n${secretItem}\n`],
  ["a comment in a row", 5, table("Club", `${leases} %% SECRET %%`)],
  ["a comment in a cell", 2, "Date,Paper\n2094-01-05,Leases %% SECRET %%\n"],
  ["a header", 3, table("Club", "2027-01-12 | SECRET | Di").replace("Presenter", "#private")],
  ["a sheet's header", 1, "Date,Paper,Notes #private\n2094-01-05,Leases,SECRET\n"],
  ["rows up to #/private", 2, "Date,Paper\n2094-01-05,A #private\n2094-01-12,SECRET\n2094-01-19,C #/private\n"],
  ["rows up to #endprivate", 2, "Date,Paper\n2094-01-05,A #private\n2094-01-12,SECRET #endprivate\n"],
  ["a range of rows", 2, "Date,Paper\n#private/start,\n2094-01-12,SECRET\n#private/end,\n2094-01-05,Leases\n"],
  ["a worded mark", 5, `# Club\n\n${item}\n\n<!-- BEGIN PRIVATE NOTES -->\n${secretItem}\n<!-- END -->\n`],
  ["a JSON title", 1, '{"title": "SECRET #private", "sessions": [{"title": "Leases"}]}'],
  ["an HTML item", 3, "<ul>\n<li>2094-01-05: Leases</li>\n<li>2094-01-12: SECRET #private</li>\n</ul>"],
])("stops at private text in %s, and names its line", async (_, line, page) => {
  const { code, output } = await importPage(page);
  expect(output).toContain(`club.md:${line}: `);
  expect([code, output.includes("SECRET"), existsSync(join(root, "season"))]).toEqual([2, false, false]);
});

it.each([
  `# Club\n\n<!-- prettier-ignore -->\n${item}\n`,
  "%% Saved as UTF-8\n@article{l,\n  title = {Leases},\n  author = {Gray, Cary},\n  year = {1989}\n}\n",
])("imports %j, whose comment marks nothing", async (page) => {
  expect(await importPage(page)).toMatchObject({ code: 0, output: expect.stringContaining(": 1 session") });
});

it("imports nothing from a private page", async () => {
  const { code, output } = await importPage(`---\ntags: [private]\n---\n${secretItem}\n`);
  expect([code, output.includes("SECRET"), output.includes("left out of 4 lines")]).toEqual([2, false, true]);
});

it("makes a session private if an earlier import took it from what is private now", async () => {
  const page = table(
    "Club",
    "2094-01-12 | [SECRET](https://papers.example/s) | | #private",
    "2094-01-19 | Leases | Ada",
  );
  await writeSeason({ ...importSource(root, "club.md", ""), text: page }, join(root, "season"), []);
  const { output } = await importPage(page);
  expect(output).toContain("Session 1 is private in the schedule");
  expect(output).not.toMatch(/secret/i);
  expect(read("1-secret.md")).toMatch(/^private: true$/m);
  expect(read("1-secret.md")).not.toContain("cancelled");
  expect(read("2-leases.md")).not.toContain("private");
  expect((await importPage(page)).output).toContain("already up to date");
  const registry = { lab: () => undefined, ids: [] };
  const { season } = redactSeason(await readSeasonFolder(join(root, "season"), registry), "public", registry, 0);
  expect(season.sessions.map(({ title }) => title)).toEqual(["Leases"]);
});

it.each(["sheet", "season"])("keeps the id of a chapter that is reworded in the %s", async (place) => {
  const sheet = (title: string): string => table("Club", `2027-01-05 | ${title} | Ada`, "2027-01-12 | Chapter 3 | Ben");
  await importPage(sheet("Chapter 2: Logs"));
  const name = readdirSync(join(root, "season")).find((each) => each.startsWith("1-"))!;
  const reading = () =>
    readSeason("", "club", [{ fileName: name, source: read(name) }], { lab: () => undefined, ids: [] }).season
      .sessions[0]!.readings;
  const { id } = reading()[0]!;
  if (place === "season") edit(name, (text) => text.replaceAll("Chapter 2: Logs", "Shops, chapter 2"));
  await importPage(sheet("Ch. 2: Write-ahead storage"), "--use-sheet");
  expect(reading()).toMatchObject([{ id, title: "Ch. 2: Write-ahead storage" }]);
});

const monthly = table("Club", "01/03/2099 | Leases | Ada", "01/04/2099 | Tides | Bo", "01/05/2099 | Fog | Cy");

it("writes nothing while the order of day and month is a guess, and remembers the answer", async () => {
  const { code, output } = await importPage(monthly);
  expect([code, existsSync(join(root, "season"))]).toEqual([2, false]);
  expect(output).toMatch(/01\/03\/2099.*--dates day-first/);
  await importPage(monthly, "--dates", "day-first");
  expect(read("2-tides.md")).toContain("meeting: 2099-04-01");
  expect((await importPage(monthly)).output).toContain("already up to date");
});

it.each([
  ["a day after the twelfth", monthly.replace("01/05", "15/05"), "2099-04-01"],
  ["the weekdays", table("Club", "Sun 01/03/2099 | Leases | Ada", "Wed 01/04/2099 | Tides | Bo"), "2099-04-01"],
  ["dates that read alike", table("Club", "03/03/2099 | Leases | Ada", "04/04/2099 | Tides | Bo"), "2099-04-04"],
])("needs no answer if the order is settled by %s", async (_, page, day) => {
  await importPage(page);
  expect(read("2-tides.md")).toContain(`meeting: ${day}`);
});

it("keeps a meeting that the group has moved when the sheet moves another", async () => {
  const rows = ["2099-02-15 | Leases | Ada", "2099-03-08 | Tides | Bo"];
  await importPage(table("Club", ...rows));
  edit("1-leases.md", (text) => text.replace("2099-02-15", "2099-03-01"));
  const { output } = await importPage(table("Club", ...rows).replace("03-08", "03-15"));
  expect(read("1-leases.md")).toContain("meeting: 2099-03-01");
  expect(read("2-tides.md")).toContain("meeting: 2099-03-15");
  expect(output).toContain("differs from the sheet");
});

it("shows every field that it saves", async () => {
  const { output } = await importPage(
    "Date,Paper,Authors,Venue,Room,Length,Notes\n2099-01-05 16:00,Leases,Ada Holm,OSDI 2024,B12,90,Cake",
  );
  for (const field of [
    "Authors: Ada Holm",
    "Venue: OSDI 2024",
    "Year: 2024",
    "Where: B12",
    "90 minutes",
    "Notes: Cake",
  ])
    expect(output).toContain(field);
});

it.each([
  ["meetings without their text", ["5", "12", "19"].map((day) => `- ${day} January 2027\nwe talk about tides`)],
  ["a page that is no schedule", ["- [Tides](https://papers.example/t.pdf)", ...Array(9).fill("- wash the cups")]],
])("writes nothing for %s, and says so", async (_, items) => {
  const { code, output } = await importPage(`# Club\n\nWelcome.\n\n${items.join("\n\n")}\n`);
  expect([code, existsSync(join(root, "season"))]).toEqual([2, false]);
  expect(output).toMatch(/Nothing was written\. Most of this schedule could not be read/);
});
