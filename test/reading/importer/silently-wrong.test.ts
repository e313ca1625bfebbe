// Rows that public schedules showed to be misread without a warning.
import { expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { doubtAboutReading } from "#reading/importer/reading-doubts";
import { link, read, summary } from "./previewed";

it.each([false, true])(
  "dates a sheet across New Year in the season that is under way (newest first: %s)",
  (isReversed) => {
    const rows = ["Dec 7", "Dec 14", "Jan 11", "Jan 18", "Jan 25"].map((date, at) => `${date},Paper ${at}`);
    const sheet = ["Date,Paper", ...(isReversed ? rows.toReversed() : rows)].join("\n");
    const days = readGroupPage(sheet, "", { today: "2027-01-05" }).sessions.map(({ meeting }) => meeting);
    expect(days).toEqual(["2026-12-07", "2026-12-14", "2027-01-11", "2027-01-18", "2027-01-25"]);
  },
);

it.each([
  `${link("Leases for Harbours")} presented by Ada Park, Ph.D. student`,
  `${link("Leases for Harbours")}, presented by Ada Park (Example Labs)`,
  `${link("Leases for Harbours")}, Ada Park, Ph.D. student`,
  `"Leases for Harbours", Ada Park, Ph.D., Example Labs`,
])("finds the presenter before an affiliation: %s", (talk) => {
  const [session] = read(["# Reading group", "", `- *7 November 2026*, ${talk}`]).sessions;
  expect(session).toMatchObject({ title: "Leases for Harbours", presenter: "Ada Park" });
  expect(session?.readings).toMatchObject([{ authors: [], venue: undefined }]);
});

it("doubts a title that has been cut out of its sentence", () => {
  const reading = { title: 'Chapter two "Tides and Clocks" of', link: "https://example.org/book.pdf" };
  expect(doubtAboutReading(reading, [reading])?.text).toContain("cut short");
});

it("does not take a checklist for YAML", () => {
  const items = ["Leases for Harbours", "Gossip on a Budget"].map(
    (title, at) => `- [ ] **OSDI 2024** [${title}]  (https://example.org/${at}.pdf)`,
  );
  expect(read(["# Papers to read", "", ...items]).sessions.map(({ title }) => title)).toEqual([
    "Leases for Harbours",
    "Gossip on a Budget",
  ]);
});

it("splits a cell that lists papers and slides", () => {
  const rows = [
    "2027-04-12 | Batch jobs | MapReduce paper, GFS paper, Slides",
    "2027-04-14 | Sync | Bayou paper, Slides",
  ];
  const page = read(["| Date | Lecture | Readings/notes |", "|---|---|---|", ...rows.map((row) => `| ${row} |`)]);
  expect(summary(page)).toEqual(["2027-04-12 | MapReduce | GFS", "2027-04-14 | Bayou"]);
});

it("takes a known paper's exact title for that paper, even without a link", () => {
  const raft = "In Search of an Understandable Consensus Algorithm";
  const page = read([
    "# Club",
    "",
    "We meet weekly.",
    "",
    `- 5 April 2027: ${raft}`,
    `- 12 April 2027: ${link("Tides at Sea")}`,
  ]);
  expect(summary(page)[0]).toBe(`2027-04-05 | ${raft}`);
});

const url = "https://papers.example/tides.pdf";

it.each([
  [`"Tides at Sea" (JLAP, 2009) - <${url}>`, { venue: "JLAP, 2009", year: 2009, authors: [] }],
  [`"Tides at Sea" (Holm and Lind): ${url}`, { venue: undefined, authors: ["Holm", "Lind"] }],
  [`"Tides at Sea" (skip Section 3) - <${url}>`, { venue: undefined, authors: [] }],
  [`Draft-paper: "Tides at Sea" <${url}>`, { venue: undefined, authors: [] }],
])("invents no venue or author for %s", (citation, details) => {
  const [session] = read(["# Club", "", "- April 7th, 2027: Oceans", `  - ${citation}`]).sessions;
  expect(session?.readings).toMatchObject([{ title: "Tides at Sea", link: url, ...details }]);
});

it("leaves an emphasised category out of a short title", () => {
  const page = read(["| Date | Reading |", "|---|---|", `| 2027-04-12 | *PLP:* [Mirrors](${url}) |`]);
  expect(summary(page)).toEqual(["2027-04-12 | Mirrors"]);
});

it.each([
  [[`- 12/17/20 (Ada Park) [Tides](${url})`]],
  [[`- [Tides](${url})`, "  - Speaker(s): Ada Park", "  - Date: 12/17/20", `- ${link("Fog")}`, "  - Date: 12/24/20"]],
])("finds the presenter in %j", (lines) => {
  expect(read(["# Reading group", "", ...lines]).sessions[0]).toMatchObject({ title: "Tides", presenter: "Ada Park" });
});

it.each([url, "D. B. Holm , W Lind. A cost calculus"])("doubts the title %s", (title) => {
  expect(doubtAboutReading({ title, link: url }, [])?.text).toMatch(/no title|its authors/);
});

it("takes the year of the meetings from the front matter", () => {
  const page = ["---", "title: Reading group", "year: 2019", "---", "", `- 7 March: ${link("Leases for Harbours")}`];
  const { sessions } = readGroupPage(page.join("\n"), "", { today: "2027-01-05" });
  expect(sessions.map(({ meeting }) => meeting)).toEqual(["2019-03-07"]);
});
