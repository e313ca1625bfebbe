// Hand-written schedules with unclosed tags and overloaded fields.
import { describe, expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { table, writtenDown } from "./written-down";
import { linesToCheck } from "./findings";

const site = "https://papers.example";
const read = (lines: readonly string[]): ReturnType<typeof readGroupPage> => readGroupPage(lines.join("\n"), "page");

describe("an untidy page", () => {
  it("may leave a link unclosed in a cell, and omit a row's opening tag", () => {
    const lines = [
      "<table><tr><th>Date</th><th>Paper</th>",
      "</tr>",
      `<td>5 Jan 2027</td><td><a href="${site}/c">Clocks</td>`,
      "</tr>",
      `<tr><td>12 Jan 2027</td><td><a href="${site}/l">Logs</a></td></tr>`,
      "</table>",
    ];
    expect(writtenDown(lines)).toEqual([
      `2027-01-05 | Clocks |  | Clocks <${site}/c>`,
      `2027-01-12 | Logs |  | Logs <${site}/l>`,
    ]);
  });

  it.each(["Hosted by", "Moderated by"])("may call the presenter “%s”", (name) => {
    const lines = table(`| Date | Topic | ${name} |`, `| 5 Jan 2027 | Clocks | [Ada](${site}/ada) |`);
    expect(writtenDown(lines)).toEqual(["2027-01-05 | Clocks | Ada"]);
  });

  it("may name institutions among the authors, which stay out of the title", () => {
    const authors = "Ada Holm, University of Delft; Bo Lind, Attic Labs";
    const lines = table("| Date | Title | Authors |", `| 5 Jan 2027 | Clocks | ${authors} |`);
    expect(writtenDown(lines)).toEqual(["2027-01-05 | Clocks |  | Clocks"]);
    expect(read(lines).sessions[0]?.kept).toEqual([`Authors: ${authors}`]);
  });

  it("may say in a sentence why there is no meeting", () => {
    const reason = "Our meeting is cancelled for snow";
    const lines = table("| Date | Topic |", "| 5 Jan 2027 | Clocks |", `| 12 Jan 2027 | ${reason} |`);
    expect(read(lines).cancelled[0]?.title).toBe(reason);
  });

  it("may have the dash of an entry on a line by itself", () => {
    const page = read(["-", "  title: Clocks", "  date: 2027-01-05", "-", "  title: Logs", "  date: 2027-01-12"]);
    expect(linesToCheck(page)).toEqual([]);
    expect(page.importReport.map(({ session }) => session)).toEqual([1, 1, 1, 2, 2, 2]);
  });

  it("may be an undated list of papers, each marked as a session", () => {
    const line = `1. [Clocks](${site}/c). Ada Holm and Bo Lind. SOSP, 2019.`;
    expect(writtenDown([line], { columns: {}, lines: { [line]: "session" } })).toEqual([
      ` | Clocks |  | Clocks <${site}/c>`,
    ]);
  });
});
