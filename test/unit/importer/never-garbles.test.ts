// The importer may misjudge a line, but it never alters one. Its corrections can be repeated, and its input is bounded.
import { describe, expect, it } from "vitest";
import { type Corrections, noCorrections } from "../../../src/importer/corrections";
import { withFieldEdit, withReadings } from "../../../src/importer/edits";
import type { GroupPage } from "../../../src/importer/page";
import { readGroupPage } from "../../../src/importer/read-page";
import {
  offersForSimilarFields,
  offersForSimilarReadings,
  offersForSimilarSessions,
  withDayOff,
} from "../../../src/importer/repeat-edits";
import { isSessionFile } from "../../../src/reading/session/session-file";
import { clicked, linesToCheck } from "./findings";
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

it("doubts an unmatched bracket", () => {
  const page = table([`Logs | Ivo | Nora Vik, ${link("Old Logs")} (OSDI`]);
  expect(linesToCheck(page)).toMatchObject([{ remark: expect.stringContaining("unmatched bracket") }]);
});

it("doubts a title whose words the page strikes out, and can drop them", () => {
  const text = `## 1 February 2027: ~~Exam~~ Party\n\n${link("Old Logs")}`;
  const corrections = clicked(readGroupPage(text, "page"), "Drop them");
  expect(readGroupPage(text, "page", { corrections }).sessions[0]?.title).toBe("Party");
});

it("doubts an introduction that was read as a session, and can delete it", () => {
  const text = [
    "### We read systems papers.",
    "- We are not open yet. Please contact [Ivo](https://ivo.example) or [Tess](https://tess.example) if you would like to hear more about us.",
    ...["November", "October"].flatMap((month) => [
      `#### ${month} 2025`,
      `- ${link(`Old Logs of ${month}`)} _Vik et al. 2011_`,
    ]),
  ].join("\n\n");
  const page = readGroupPage(text, "page");
  expect(linesToCheck(page).map(({ remark }) => remark)).toContain("Readings that may only be remarks: Tess");
  const { sessions } = readGroupPage(text, "page", { corrections: clicked(page, "Delete session") });
  expect(sessions.map(({ title }) => title)).toEqual(["November 2025", "October 2025"]);
});

describe("a repeated correction", () => {
  const rows = [
    `Logs | Guest: Ivo (room 1) | ${link("Old Logs")} ${link("More Logs")}`,
    `Locks | Guest: Tess (room 2) | ${link("Old Locks")} ${link("More Locks")}`,
    `Votes | Nora | ${link("Old Votes")} ${link("More Votes")}`,
    "Pause one | |",
    "Pause two | |",
  ];
  const page = table(rows);
  const [[source], [session]] = [page.sources, page.sessions];
  if (source === undefined || session?.readings[1] === undefined) throw new Error("The table was not read.");

  it("trims the same field elsewhere", () => {
    const edited = table(rows, withFieldEdit(noCorrections, source, "presenter", "Ivo"));
    const offers = offersForSimilarFields(edited, source.line, "presenter", source.read.presenter, "Ivo");
    const presenters = table(rows, offers.at(-1)?.corrections).sessions.map(({ presenter }) => presenter);
    expect(presenters.slice(0, 3)).toEqual(["Ivo", "Tess", "Nora"]);
  });

  it("fills in a field from what follows the same label", () => {
    const placed = ["Ivo **(room: B1)**", "Tess (room: the lab (B2)) and Nora", "Nora"].map(
      (who, at) => `Logs ${at} | ${who} | ${link("Old Logs")}`,
    );
    const first = table(placed).sources[0]!;
    const edited = table(placed, withFieldEdit(noCorrections, first, "where", "B1"));
    const [offer] = offersForSimilarFields(edited, first.line, "where", "", "B1");
    expect(offer?.text).toBe("Change 1 more to what follows “room:”");
    expect(table(placed, offer?.corrections).sessions.map(({ where }) => where)).toEqual([
      "B1",
      "the lab (B2)",
      undefined,
    ]);
  });

  it("changes roles, with the closest match first", () => {
    const was = session.readings[1]!;
    const now = { ...was, role: "related" } as const;
    const edited = table(rows, withReadings(noCorrections, source, session.readings.with(1, now)));
    const [offer] = offersForSimilarReadings(edited, was, now);
    expect(offer?.examples).toEqual(["More Locks", "More Votes"]);
    expect(table(rows, offer?.corrections).sessions[2]?.readings.map(({ role }) => role)).toEqual([
      "primary",
      "related",
    ]);
  });

  it("makes days off", () => {
    const [offer] = offersForSimilarSessions(table(rows, withDayOff(noCorrections, page, 4)), "Pause one", "off");
    expect(table(rows, offer?.corrections).cancelled.map(({ title }) => title)).toEqual(["Pause one", "Pause two"]);
  });
});

const repeat = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => line(at)).join("\n");

it.each([
  ["a long file", "A line of a log.\n".repeat(150_000), "2 MB"],
  ["many entries", repeat(2001, (at) => `@misc{k${at}, title={Logs}}`), "2,000"],
  ["many rows", `| Date | Paper |\n|---|---|\n${repeat(2001, () => "| 2027-02-03 | Logs |")}`, "2,000"],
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
  expect(read?.sections.map(({ title }) => title)).toEqual(["Discussion", "Before"]);
});
