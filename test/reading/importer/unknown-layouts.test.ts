// On a page that the parser only half understands, no paper is lost silently.
import { describe, expect, it } from "vitest";
import { noCorrections } from "#reading/importer/corrections";
import { withoutSessions } from "./stored-corrections";
import { marked, link, read, summary } from "./previewed";
import { table } from "./written-down";

const logs = link("Old Logs");
const locks = link("New Locks");
const course = (...rows: readonly string[]): readonly string[] => table("Date | Topic | Reading | Due", ...rows);

describe("a link that a template fills in", () => {
  const days = (field: string, target: string): readonly string[] => [
    `- date: 2027-01-05\n  title: Storage\n  readings:\n  - "${logs}"`,
    `- date: 2027-01-12\n  title: Visions\n  discussion: https://forum.example/1\n  ${field}:\n  - |`,
    `    Ada Holm, Bo Lee. [As We May Row](${target}). The Harbour, 1945.`,
  ];

  it.each(["{{ site.data.row }}", "{{site.data.row}}"])("leaves a clean title without a link: %s", (target) => {
    const [reading] = read(days("readings", target)).sessions[1]?.readings ?? [];
    expect([reading?.title, reading?.year, reading?.link]).toEqual(["As We May Row", 1945, undefined]);
  });

  it("takes its target from the front matter", () => {
    const front = ["---", "urls:", "  row: https://files.example/7", "days:"];
    const page = read([...front, ...days("readings", " {{ page.urls.row }}"), "---"]);
    expect(page.sessions[1]?.readings).toMatchObject([{ title: "As We May Row", link: "https://files.example/7" }]);
  });

  it("is marked in any other field", () => {
    expect(marked(read(days("slides", "{{ site.data.row }}"))).join()).toContain("As We May Row");
  });
});

it("resolves reference links as a browser shows them", () => {
  const definitions = ["[a]:https://papers.example/a.pdf", "[b]: /b.pdf", "[unused]: https://papers.example/c.pdf"];
  const page = read([...course("2027-01-05 | Storage | [Old Logs][a](bonus: [New Locks][b]) | |"), "", ...definitions]);
  expect([summary(page), marked(page)]).toEqual([
    ["2027-01-05 | Old Logs | New Locks"],
    expect.arrayContaining(["https://papers.example/c.pdf"]),
  ]);
});

it("reads a paper on the indented line below a dated paragraph", () => {
  const page = read([
    `Jan 5 2027   Ada   ${logs}<br />`,
    `                   ${locks}`,
    "",
    `Jan 12 2027  Bo  ${logs}`,
  ]);
  expect(summary(page)[0]).toBe("2027-01-05 | Old Logs | New Locks");
});

describe("labelled lines", () => {
  const talks = (label: string, ...titles: readonly string[]): readonly string[] =>
    titles.flatMap((title, at) => [`## Meeting 2027-01-${12 + 7 * at}`, "- Speaker: Ada", `- ${label}: ${title}`]);

  it.each([
    ["- Title: Old Logs", "- Link: https://blog.example/logs"],
    ["**Paper**: Old Logs", "**Link**: [here](https://blog.example/logs)"],
  ])("attach a link to %s", (...lines) => {
    const { sessions } = read(["## Meeting 2027-01-12", ...lines]);
    expect(sessions[0]?.readings).toMatchObject([{ title: "Old Logs", link: "https://blog.example/logs" }]);
  });

  it.each(["Title", "Pick"])("lose the label “%s” when they are marked as readings", (label) => {
    const similarLines = { [`0- ${label.toLowerCase()}`]: "reading" } as const;
    const page = read(talks(label, "Old Logs", "Raft: Votes"), { ...noCorrections, similarLines });
    expect(summary(page)).toEqual(["2027-01-12 | Old Logs", "2027-01-19 | Raft: Votes"]);
  });
});

it("still finds a deleted session by a line that is now converted differently", () => {
  const lines = ["- 2027-01-05: [Old Logs][a]", `- 2027-01-12: ${locks}`, "", "[a]:https://papers.example/a.pdf"];
  expect(summary(read(lines, withoutSessions(noCorrections, lines.slice(0, 1))))).toEqual(["2027-01-12 | New Locks"]);
});
