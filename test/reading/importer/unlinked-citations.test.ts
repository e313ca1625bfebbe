// Citations without a link are readings, and their titles are clean.
import { describe, expect, it } from "vitest";
import { parseCitation } from "#reading/importer/citations/citation";
import type { Corrections } from "#reading/importer/corrections";
import { marked, link, read, summary } from "./previewed";

describe("an author-date citation", () => {
  it.each([
    ["Holm, Ada. 2020. “Old Logs.” Storage Review 2(1): 1–9.", "Old Logs", ["Ada Holm"]],
    ["Holm, Ada, and Bo Lind. 2020. “Old Logs.” Storage 8(2): 5–7. (Cy)", "Old Logs", ["Ada Holm", "Bo Lind"]],
    ["Holm, Ada B. 2020. Old Logs: A History. Delft: Example Press.", "Old Logs: A History", ["Ada B. Holm"]],
    ["Holm, A. (2020). Old Logs. In Handbook of Disks. Example Press.", "Old Logs", ["A. Holm"]],
    ["Old logs in winter. Holm et al. (2020) Storage", "Old logs in winter", ["Holm", "et al."]],
  ])("%s is a reading", (text, title, authors) => {
    const page = read(["- **5 January 2027**:", `  + ${text}`, "- **12 January 2027**:", `  + ${text}`]);
    expect(page.sessions[0]?.readings).toMatchObject([{ title, authors, year: 2020 }]);
    expect(marked(page)).toEqual([]);
  });

  it("keeps a quotation within its title, and takes a DOI as its link", () => {
    const doi = "https://doi.org/10.1000/g";
    const text = `On the “Slow Drift” of Clocks. Holm (1991) Storage [doi:10.1000/g](${doi})`;
    expect(parseCitation(text)).toMatchObject({ title: "On the “Slow Drift” of Clocks", link: doi });
  });

  it("may follow a linked reading, or a note from the organiser", () => {
    const noted = "  + (NEW?) Lind, Bo. 2021. “Quiet Clocks.” Storage 2. [Read Here](https://doi.org/10.1000/q)";
    const page = read(["- 5 January 2027:", noted, "  + Holm, Ada. 2020. Old Logs. Example Press."]);
    expect(summary(page)).toEqual(["2027-01-05 | Quiet Clocks | Old Logs"]);
  });

  it("is not found in an aside that mentions a paper", () => {
    const page = read([`- 2027-01-05: ${link("Old Logs")}`, "  - Compare with leases (Holm et al. 1998)"]);
    expect(summary(page)).toEqual(["2027-01-05 | Old Logs"]);
  });

  it("leaves in force the corrections that were made before it could be parsed", () => {
    const cited = "Old logs in winter. Holm (2020) Storage";
    const line = `- 2027-01-05: ${cited}`;
    const corrections: Corrections = {
      columns: {},
      lines: {},
      typed: [{ line, field: "title", read: cited, text: "Logs" }],
      readings: [{ line, read: "", list: [{ title: cited }, { title: "Votes" }] }],
    };
    const page = read([line, `- 2027-01-12: ${link("New Locks")}`], corrections);
    expect([page.sessions[0]?.title, summary(page)[0]]).toEqual(["Logs", `2027-01-05 | ${cited} | Votes`]);
  });
});

describe("a dated list item", () => {
  it.each([
    ["6 and 20 May 2027", ["2027-05-06", "2027-05-20"]],
    ["3 December, 17 December and 7 January 2027", ["2026-12-03", "2026-12-17", "2027-01-07"]],
    ["6 May 2027 (2 papers)", ["2027-05-06"]],
  ])("that starts with %s is one session per date", (dates, days) => {
    expect(summary(read([`* ${dates}: ${link("Old Logs")}`]))).toEqual(days.map((day) => `${day} | Old Logs`));
  });

  it("may wrap without indentation", () => {
    const lines = ["* 6 May 2027: Old logs slow down the recovery of large", "clusters. Holm (2020) Storage"];
    expect(summary(read(lines))).toEqual(["2027-05-06 | Old logs slow down the recovery of large clusters"]);
  });
});

it("reads the year of a date that ends in a hard line break", () => {
  expect(summary(read([`April 13, 2016\\   ${link("Old Logs")}`]))).toEqual(["2016-04-13 | Old Logs"]);
});

it.each(["export const talks = [", "module.exports = [", "talks = ["])("rejects source code: %s", (start) => {
  const page = read([start, "  {", "    date: '2/22/19',", "    link: 'https://papers.example/a.pdf',", "  },", "];"]);
  expect([page.sessions, marked(page)]).toEqual([[], []]);
  expect(page.cause).toMatch(/source code.*schedule JSON/);
});
