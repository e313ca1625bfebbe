// Papers and dates that the parser misses are marked.
import { describe, expect, it } from "vitest";
import { marked, link, read, summary } from "./previewed";

const logs = "Holm, A. (2019). Old logs on new disks. Storage, 4, 1-9.";
const votes = "Lind, B. (2020). Lazy votes at sea. Storage, 5, 1-9.";
const season = ["## 5 January 2027", logs, "", "## 12 January 2027", votes, ""];

describe("a date of an earlier year than the session above", () => {
  it.each(["2026/10/06", "6 October 2026: Leases"])("is marked if it starts a line: %s", (line) => {
    expect(marked(read([...season, line]))).toContain(line.replace(/:.*/, ""));
  });

  it("is marked within a citation, and starts no session", () => {
    const page = read([...season, `${link("Votes")}, 6 October 2019`]);
    expect([page.sessions.length, marked(page)]).toEqual([2, ["6 October 2019"]]);
  });
});

describe("a title with a question mark", () => {
  const cited = (rest: string): string[] => ["## 5 January 2027", `Holm, A. (2019). Whose turn is it? ${rest}`];

  it.each(["Passing tokens among 12 nodes", "A Study of Tokens"])("keeps the subtitle “%s”", (subtitle) => {
    expect(summary(read(cited(`${subtitle}. Storage, 4, 1-9.`)))).toEqual([
      `2027-01-05 | Whose turn is it? ${subtitle}`,
    ]);
  });

  it.each([
    "Trends in storage systems, 4(1), 1-9. Second printing.",
    "Trends in Storage Systems.",
    "Trends in Storage Systems. Advance online publication.",
    "In Essays on Storage. Example Books, 1-9.",
    "Example University Press. Chapter 3.",
    "Ann. Rev. Storage, 4, 1-9.",
  ])("ends before the venue “%s”", (venue) => {
    expect(summary(read(cited(venue)))).toEqual(["2027-01-05 | Whose turn is it?"]);
  });

  it("keeps corrections that were stored when it lacked its subtitle", () => {
    const old = { line: "## 5 January 2027", read: "Whose turn is it?" };
    const page = read(cited("Passing tokens in rings. Storage, 4, 1-9."), {
      columns: {},
      lines: {},
      typed: [{ ...old, field: "title", text: "Tokens" }],
      readings: [{ ...old, list: [{ title: "Leases" }] }],
    });
    expect([page.sessions[0]?.title, ...summary(page)]).toEqual(["Tokens", "2027-01-05 | Leases"]);
  });
});

describe("a quoted YAML string", () => {
  const second = ['- date: "2027-01-12"', '  title: "Lazy Votes"'];

  it.each(['"', "'"])("may continue on unindented lines, within %s", (quote) => {
    const page = read(["- date: 2027-01-05", `  title: ${quote}Old Logs`, "on New", `Disks${quote}`, ...second]);
    expect([...summary(page), ...marked(page)]).toEqual([
      "2027-01-05 | Old Logs on New Disks",
      "2027-01-12 | Lazy Votes",
    ]);
  });

  it("is still an error if it is never closed", () => {
    expect(read(["- date: 2027-01-05", '  title: "Old Logs', ...second]).cause).toMatch(/quote at line 2/);
  });
});
