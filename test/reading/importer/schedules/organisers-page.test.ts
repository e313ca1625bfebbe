// A page with a week off, a paper's short name and an undecided presenter.
import { describe, expect, it } from "vitest";
import type { Corrections, LineRole } from "#reading/importer/corrections";
import { readGroupPage } from "#reading/importer/read-page";
import { linesToCheck } from "../findings";

const page = readGroupPage(
  `# Club 2027

| When | Who | What |
|------|-----|------|
| Jan 28 | Jonas | [In Search of an Understandable Consensus Algorithm](https://papers.example/1.pdf) (Raft) |
| Feb 25 | – | *no meeting (winter break)* |
| Mar 25 | TBD | [Spanner](https://papers.example/2.pdf) |
`,
  "page",
);

it("a bracketed word after a title belongs to the title, not the authors", () => {
  expect(page.sessions[0]?.readings).toMatchObject([
    { title: "In Search of an Understandable Consensus Algorithm (Raft)", authors: [] },
  ]);
});

it("a week off keeps its reason and its text", () => {
  expect(page.cancelled).toMatchObject([{ title: "winter break", meeting: "2027-02-25" }]);
  expect(page.season.body).toContain("Feb 25: no meeting (winter break)");
  expect(page.season.body).not.toContain("|");
});

it("an undecided presenter raises no warning", () => {
  expect(linesToCheck(page)).toEqual([]);
  expect(page.sessions[1]?.presenter).toBeUndefined();
});

describe("a list with wrapped items", () => {
  const page = (corrections?: Corrections) =>
    readGroupPage(list, "page", { place: "Europe/Vienna", ...(corrections && { corrections }) });
  const list = `# Thursday Papers, spring 2027

We read one paper every other Thursday. We meet from 18:30 to 20:00 in the back room of
Café Kolben, Lindengasse 12, unless it says otherwise below. Bring your own printout.

- **21 January** – [Soft Clocks and the Order of Events in a Large
  System](https://papers.example/clocks.pdf), Ada
  Holm. Marta presents.
- **11 February** – two short ones this time: [Old Logs](https://papers.example/logs.pdf)
  (Priya) and [In Search of a Quiet
  Leader](https://papers.example/leader.pdf) (Tom)
- **25 February** – [Chains of Copies for Many Readers and Few
  Writers](https://papers.example/chains.pdf), van Rijn and Oak. Ines presents. *This one at
  Ines' office, and we start at 19:00.*
- **11 March** – [Far Calls](https://papers.example/calls.pdf).
  Jonas presents.
`;

  it("yields the papers and presenters, and marks the changed time", () => {
    expect(page().sessions).toMatchObject([
      {
        meeting: "2027-01-21",
        presenter: "Marta",
      },
      { presenter: "Priya, Tom", readings: [{ title: "Old Logs" }, { title: "In Search of a Quiet Leader" }] },
      { meeting: "2027-02-25", presenter: "Ines" },
      { presenter: "Jonas" },
    ]);
    expect(linesToCheck(page())).toContainEqual({
      line: expect.any(Number),
      warning: expect.stringContaining("19:00"),
    });
  });

  it("is still a list when a date is alone on its line", () => {
    const changed = list
      .replace("two short ones this time: [Old Logs]", "\n  [Old Logs]")
      .replace("\n- **21", "\n## Schedule\n\n- **21");
    const { sessions } = readGroupPage(changed, "page");
    expect(sessions.map(({ meeting }) => meeting?.slice(0, 10))).toEqual([
      "2027-01-21",
      "2027-02-11",
      "2027-02-25",
      "2027-03-11",
    ]);
    expect(sessions[1]?.readings.map(({ title }) => title)).toEqual(["Old Logs", "In Search of a Quiet Leader"]);
  });

  it("can be corrected line by line", () => {
    const line = "- **11 March** – [Far Calls](https://papers.example/calls.pdf).";
    const corrected = (role: LineRole) => page({ columns: {}, lines: { [line]: role } }).sessions[3];
    expect(corrected("title")).toMatchObject({ title: "Far Calls" });
    expect(corrected("presenter")).toMatchObject({ presenter: "Far Calls." });
  });
});
