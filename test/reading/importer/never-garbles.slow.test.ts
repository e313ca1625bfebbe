// The importer may misjudge a line, but it never alters one. Its input is bounded.
import { expect, it } from "vitest";
import { type Corrections, noCorrections } from "#reading/importer/corrections";
import type { GroupPage } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { isSessionFile } from "#reading/session/session-file";
import { linesToCheck } from "./findings";
import { imported, parse } from "./imported";

const link = (title: string): string => `[${title}](https://example.org/${title.replaceAll(" ", "-")}.pdf)`;
const table = (rows: readonly string[], corrections: Corrections = noCorrections): GroupPage => {
  const lines = rows.map((row, at) => `| ${at + 1} February 2027 | ${row} |`);
  return readGroupPage(["| Date | Topic | Presenter | Reading |", "|---|---|---|---|", ...lines].join("\n"), "page", {
    corrections,
  });
};

it.each([`(${link("library copy")})`, `(see also: Lind's ${link("library copy")}`])("makes %s optional", (aside) => {
  const [session] = table([`Logs | Ivo | Nora Vik, ${link("Old Logs")} ${aside}`]).sessions;
  expect(session?.readings.map(({ role, title, venue }) => [role, title, venue])).toEqual([
    ["primary", "Old Logs", undefined],
    ["related", "library copy", undefined],
  ]);
});

it.each([
  ["Watch a talk from [LogConf 2027](https://example.org/c), so that we agree.", "a talk from LogConf 2027, so that"],
  ["Proceedings from [Log Summit 2025](https://example.org/c)", "Log Summit 2025"],
])("cuts no words out of “%s”", (line, words) => {
  const [session] = readGroupPage(`## Session 1: A\n\n**Reading**:\n${line}\n`, "page").sessions;
  expect(session?.readings[0]?.title).toContain(words);
});

it.each([
  ["Class cancelled due to snow", "Class cancelled due to snow"],
  ["No class (Veterans Day) (essays due)", "Veterans Day (essays due)"],
])("keeps the reason in “%s” readable", (text, title) => {
  expect(table([`Logs | Ivo | ${link("Old Logs")}`, text]).cancelled[0]?.title).toBe(title);
});

const repeat = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => line(at)).join("\n");

it.each([
  ["a long file", "A line of a log.\n".repeat(150_000), "2 MB"],
  ["many entries", repeat(2001, (at) => `@misc{k${at}, title={Logs}}`), "2,000"],
  ["many rows", `| Date | Paper |\n|---|---|\n${repeat(2001, () => "| 2027-02-03 | Logs |")}`, "2,000"],
  ["a long list", repeat(2001, (at) => `- Old Logs, part ${at}`), "2,000"],
  ["long cells", `Title,Year,References\nLogs,2020,"${"Holm, Old Logs; ".repeat(400)}"`, "5,000"],
  ["doubling macros", `@string{m0="ab"}\n${repeat(30, (at) => `@string{m${at + 1}=m${at} # m${at}}`)}`, "100,000"],
])("refuses %s, and names the limit", (_, text, limit) => {
  const page = readGroupPage(text, "page");
  expect([page.sessions, linesToCheck(page), page.cause]).toEqual([[], [], expect.stringContaining(limit)]);
});

it("reads a session with CR line ends, and a heading with a no-break space", () => {
  const [season, session] = imported("## Session 1: A\n");
  const text = `${session?.text}\n##\u00a0Before\n`.replaceAll("\n", "\r");
  expect(isSessionFile("a.md", text, false)).toBe(true);
  const [read] = parse([season!, { name: "a.md", text }]).season.sessions;
  expect(read?.sections.map(({ title }) => title)).toEqual(["Before"]);
});
