// The order and the year of a date come from the whole page.
import { describe, expect, it } from "vitest";
import { noCorrections } from "#reading/importer/corrections";
import { withLineRole } from "./stored-corrections";
import { readGroupPage } from "#reading/importer/read-page";
import { marked, link, read, summary } from "./previewed";
import { table } from "./written-down";

const logs = link("Old Logs");
const locks = link("New Locks");
const papers = (...rows: readonly string[]): readonly string[] => table("Date | Paper", ...rows);

describe("the dates of a page", () => {
  it.each([
    ["24-03-06", "24-04-03", "24-05-15"],
    ["24.03.06", "24.04.03", "24.05.15"],
    ["24/3/06", "24/4/03", "24/5/15"],
    ["3-6-24", "4-3-24", "5-15-24"],
    ["6 March 2024", "3 April 2024", "15 May 2024"],
    ["06-03-24", "03-04-24", "15-05-24"],
    ["03-06-24", "04-03-24", "05-15-24"],
  ])("share one order: %s", (...dates) => {
    const page = read(dates.flatMap((date) => [`#### Meeting ${date}`, `- ${logs}`]));
    expect(summary(page)).toEqual(["03-06", "04-03", "05-15"].map((day) => `2024-${day} | Old Logs`));
    expect(marked(page)).toEqual([]);
  });
});

it("uses a date in the middle of a marked heading", () => {
  const lines = ["## Club on 5 Jan 2027 with tea", logs, "## Club on 12 Jan 2027 with cake", locks];
  const page = read(lines, withLineRole(noCorrections, lines[0] ?? "", "session"));
  expect(summary(page)).toEqual(["2027-01-05 | Old Logs", "2027-01-12 | New Locks"]);
});

it.each(["2027-01-12,3:00pm", "1/12/2027: 3:00pm - 4:00pm"])("reads the time in %s", (when) => {
  expect(summary(read(["1/19/2027:", `* ${logs}`, "", `${when}:`, `* ${locks}`]))[0]).toBe(
    "2027-01-12T15:00 | New Locks",
  );
});

describe("a missed date is marked", () => {
  it("if a session has the same day in another year", () => {
    expect(marked(read([...papers(`2027-01-05 | ${logs}`), "", "We also met on 5 January 2026."]))).toContain(
      "5 January 2026",
    );
  });
});

describe("a missing year", () => {
  const rows = papers(`Mar 28 | ${logs}`, `Mar 30 | ${locks}`);

  it.each([
    ["the weekday of a deadline", "Reviews are due 3/29, Tuesday, at noon.", 2022],
    ["a term in a link to the course's forum", "Ask on the [forum](https://forum.example/uni/spring2019/101).", 2019],
    ["the year in a link to slides", "[Slides](/slides/intro_2018.pdf)", 2018],
    ["nothing in a paper's URL", "[Votes](https://uni.example/fall2012/votes.pdf)", read(rows).year],
  ])("follows from %s", (_, line, year) => expect(read([line, "", ...rows]).year).toBe(year));

  it("follows from the file's name", () => {
    expect(readGroupPage(rows.join("\n"), "seminar-sp17", { today: "2026-12-24" }).year).toBe(2017);
  });
});

describe("a correction for a date that an earlier release missed", () => {
  it("does not add the session a second time", () => {
    const added = [{ line: "Added session 1", session: { meeting: "2027-01-12", title: "New Locks" } }];
    const page = read(["## 2027-01-05", logs, "## 2027-01-12,3:00pm", locks], { ...noCorrections, added });
    expect(summary(page)).toEqual(["2027-01-05 | Old Logs", "2027-01-12T15:00 | New Locks"]);
  });

  it("still overrides the date in a marked heading", () => {
    const line = "## Club on 5 Jan 2027 with tea";
    const typed = [{ line, field: "date" as const, read: "", text: "2027-01-06" }];
    const page = read([line, logs], { ...withLineRole(noCorrections, line, "session"), typed });
    expect(summary(page)).toEqual(["2027-01-06 | Old Logs"]);
  });
});
