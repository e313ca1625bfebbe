// No page loses a line silently, and an exported season imports as the same season.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { fieldForLabel } from "#reading/importer/text/labels";
import { writeGroupPage } from "#reading/importer/write-page";
import { publicSeason } from "#reading/publishing/privacy";
import { imported, parse } from "./imported";
import { mutated, pages } from "./mutated-pages";

const runs = Number(process.env["FUZZ_RUNS"] ?? 40);
const wordsOf = (text: string): readonly string[] =>
  text
    .normalize("NFC")
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

describe("any page", () => {
  it("accepts a very long line of spaces", () => {
    const [session] = readGroupPage(`## Session 1: A\n\n-${" ".repeat(100_000)}x\n`, "page").sessions;
    expect(session?.title).toBe("A");
  });

  it("reads the first dated heading as a session when text precedes it", () => {
    for (const first of ["Welcome.\n\n## The Log", "### The Log"]) {
      const text = `${first}\n**When:** Thursday, May 7, 2026, noon EDT\n\n### Week 2: Locks\n**When:** Thursday, May 14, 2026, noon EDT\n`;
      const files = imported(text);
      expect(files.map(({ name }) => name)).toEqual(["season.md", "2-locks.md", "3-the-log.md"]);
      expect(imported(writeGroupPage(publicSeason(parse(files).season)))).toEqual(files);
    }
  });

  it("round-trips titles with angle brackets, escaped so that GitHub shows them", () => {
    const files = imported("Date,Topic,Presenter\n2031-01-01,R&D <draft>,Ada Example\n2031-01-08,Raft,Ada Example\n");
    const page = writeGroupPage(publicSeason(parse(files).season));
    expect(page).toContain("## Session 1: R&D \\<draft>\n");
    expect(imported(page).map(({ text }) => /^title: .*/m.exec(text)?.[0])).toContain('title: "R&D <draft>"');
  });

  it("round-trips titles that look like labels and kept lines that look like headings", () => {
    const link = "https://papers.example/disks";
    const page = `# Club\n\n| No. | Date | Paper | # Slides |\n|---|---|---|---|\n| 1 | 2026-03-04 | **Date**: [a history](${link}) | 7 |\n`;
    const reading = "## Session 2: Dates\n\n**Related**:\n\n1) **Date**: the history of a word\n";
    for (const text of [page, reading]) {
      const files = imported(text);
      expect(files.at(-1)?.text).toMatch(/title: "(?:\*\*)?Date/);
      expect(imported(writeGroupPage(publicSeason(parse(files).season)))).toEqual(files);
    }
    expect(imported(page).at(-1)?.text).toContain("```page\n# Slides: 7\n```");
  });

  it.each([
    ["## Session 3: The outage of 4 October 2021", "The outage of 4 October 2021", undefined],
    ["## Session 3: Raft (January 9, 2026)", "Raft", "2026-01-09"],
    ["## Session 3: Friday, January 9, 2026", "Session 3", "2026-01-09"],
    ["## Session 3 January 9, 2026,", "Session 3", "2026-01-09"],
  ])("keeps the title of %s", (heading, title, meeting) => {
    const { sessions } = readGroupPage(heading, "page");
    expect(sessions.map((each) => [each.title, each.meeting])).toEqual([[title, meeting]]);
  });

  it.each([
    ["a name of the group with several blanks", "# Papers  2026\n\n## Session 1: A\n"],
    ["a heading with a year in an item of a list", "- **Sep 24**: [Logs](https://papers.example/l)\n- \n  ## 2026\n"],
    ["a summary in the name of the group", "# Papers <summary>Week 4</summary> 2026\n\n<summary>Week 3</summary>\nx\n"],
    ["a day in a heading that is indented too far", "# Club\n\n## January 8, 2027\n\n    ## January 15, 2027\n"],
    [
      "kept lines that together form a table",
      "## Session 1: A\n\n| Date | Title |\n| 2027-04-02 | [L](https://papers.example/l) |\n|---|---|\n",
    ],
    ["a day where the title of a row would be", "| Date | Topic |\n|---|---|\n| 7 May 2027 | 8 May 2027 |\n"],
    [
      "a first reading that begins with a dash",
      "| Date | Topic | Paper |\n|---|---|---|\n| 7 May 2027 | - | -log(n) |\n",
    ],
    [
      "a date whose wording looks like a label",
      "| Date | Paper |\n|---|---|\n| Where: there | [Raft](https://papers.example/raft) |\n",
    ],
    [
      "a title with a backslash before its asterisks",
      "Papers\n\n- \\**Date**:\n  When: 7 May 2027\n- B\n  When: 8 May 2027\n",
    ],
    [
      "an undated session heading above dated paragraphs",
      "## Session 2: Twice\n\n**5 Jan 2027**: [Logs](https://papers.example/l)\n\n**12 Jan 2027**: [Votes](https://papers.example/v)\n",
    ],
    ["a presenter in emphasis", "- 5 Jan 2027: [Logs](https://papers.example/l), presented by Ben and **Ada**\n"],
    ["a heading with a broken link", "## [2027-01-14] Quiet Leases for All](https://papers.example/l)\n"],
    ["a heading with a sign inside its link", "## [2027-01-14 Quiet Leases for All]^(https://papers.example/l)\n"],
    ["a link definition that no link uses", "[warm]: https://papers.example/warm.pdf\n"],
    [
      "an entity after a fence that is never closed",
      "## Session 1: A\n```page\n\n## Session 2: B\n**Points**:\n- Why &mdash; how?\n",
    ],
    ["a spreadsheet with markup in its title", "<b>Club</b>\nDate,Paper\n2027-01-05,Logs\n2027-01-12,Votes\n"],
    [
      "a wiki table without its first line",
      "! Date !! Presenter !! Paper\n|-\n| 2027-01-15 || Ada || [https://papers.example/l.pdf Leases for Quiet Replicas]\n|-\n| 2027-01-22 || Bo || [https://papers.example/c.pdf Clocks in the Attic]\n|}\n",
    ],
    ["a kept line that opens a fence", "## Session 1: A\n```page\n\n## Session 2: B\n### C\n\n## Session 3: D\nx\n"],
  ])("round-trips %s", (_, text) => {
    const files = imported(text);
    expect(imported(writeGroupPage(publicSeason(parse(files).season)))).toEqual(files);
  });

  it("loses no line silently and round-trips after random mutations", async () => {
    await fc.assert(fc.property(mutated, expectWhole), { numRuns: runs });
  });

  it("loses no line silently and round-trips without mutations", () => pages.forEach(expectWhole));

  it("may have several rows of a table on one line", () => {
    const rows = ["5 Jan 2027", "12 Jan 2027"].map((day) => `<tr><td>${day}</td><td>Clocks</td></tr>`).join("");
    expectWhole(`<table><tr><th>Date</th><th>Paper</th></tr>${rows}\n</table>\n`);
  });

  it("flags a malformed URL", () => {
    expectWhole("### Jan 5\n[Leases](h ttps://example.org/l.pdf)\n### Jan 7\n[Clocks](https://example.org/c.pdf)\n");
  });
});

const structure = /^(?:session|week|meeting|lecture|module|seminar|class|optional|true|false|tb[acd])$/;

function expectWhole(text: string): void {
  const page = readGroupPage(text, "page");
  const files = seasonFiles(page);
  const lines = text.split(/\r\n?|\n/);
  // Markup may be rewritten, but a line without any is reported as it stands.
  const reported = page.importReport.map((entry) => entry.text).join("\n");
  if (!/<|\{\|/.test(text))
    for (const line of lines) if (!/[[\]&{]|^\s*[:=-]/.test(line)) expect(reported).toContain(line);
  const written = writeGroupPage(publicSeason(parse(files).season));
  const listed = new Set(page.sources.flatMap(({ warning, lines }) => (warning === undefined ? [] : lines)));
  const inFiles = new Set(files.flatMap((file) => wordsOf(file.text)));
  const said = new Set([...inFiles, ...wordsOf(written), "by", "none", ...wordsOf(JSON.stringify(page.tables))]);
  // The label of a presenter is written again as "Presenter"; the name behind it must still be there.
  const unlabelled = (line: string): string =>
    page.sessions.some(({ presenter }) => presenter !== undefined)
      ? line.replace(/\b(?:discussion )?lead:|\bpresented by|\bpresents\b/i, "")
      : line;
  page.importReport.forEach(({ text: line, cells }, at) => {
    // Labels, numbers and other structure need not reappear, and neither does the syntax of a data file.
    const content = cells.map(({ text: cell }) => unlabelled(cell).replace(/^[^:[]*:(?!\/)/, "")).join(" ");
    const lost = wordsOf(content).filter((word) => /^\D{2,}$/.test(word) && !said.has(word) && !structure.test(word));
    if (page.cause === undefined && !listed.has(at) && fieldForLabel(wordsOf(content).join(" ")).field === "none")
      expect(lost, `line ${at + 1}: ${line}`).toEqual([]);
  });
  // A page without a session is not imported, and a comment is never exported.
  if (page.sessions.length > 0 && !text.includes("%%"))
    expect(seasonFiles(readGroupPage(written, "page"))).toEqual(files);
}
