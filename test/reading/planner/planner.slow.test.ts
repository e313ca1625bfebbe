// The planner's edits, from a season's files back to its files.
import { describe, expect, it } from "vitest";
import { readPastedPapers } from "#reading/importer/pasted-papers";
import { knownPapers } from "#reading/papers/identity/known-papers";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { editPlan, type PlanEdit, withoutRepeats } from "#reading/planner/edit-plan";
import { emptyPlan } from "#reading/planner/plan";
import { topicsOf } from "#programs/host/library/topics";
import { libraryPapers } from "#reading/planner/read-plan";
import { rebasePlan } from "#reading/planner/rebase-plan";
import { candidateBooks, describeEdits, findProblem } from "#reading/planner/review-plan";
import { newSeasonChanges } from "#reading/planner/write-plan";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";
import {
  applied,
  edited,
  type Folder,
  folderOf,
  parseFolder,
  planOf,
  problemsIn,
  today,
  winter,
} from "./season-folder";

const library = libraryPapers(topicsOf(shippedCatalogue()));
const add = (text: string): PlanEdit => ({ kind: "add", papers: readPastedPapers(text, library) });
const from = (start: string): PlanEdit => ({ kind: "schedule", start, rhythm: "weekly" });
const meetingsIn = (folder: Folder) => parseFolder(folder).season.sessions.map(({ meeting }) => meeting);
const scheduleOf = (folder: Folder): string =>
  parseFolder(folder)
    .season.sessions.map(
      ({ title, meeting, cancelled }) => `${title} ${meeting?.slice(5, 10)}${cancelled ? " off" : ""}`,
    )
    .join(", ");

describe("a new season", () => {
  const blank = { ...emptyPlan(today, "America/New_York"), group: "Club" };
  const create = (...edits: PlanEdit[]): Folder =>
    applied({}, newSeasonChanges(edits.reduce(editPlan, blank), "spring", "u1"));

  it("offers every paper that has a guide, under the library's topics", () => {
    expect(library).toHaveLength(knownPapers.filter(({ hasGuide }) => hasGuide).length);
    expect(library[0]).toMatchObject({ name: "Raft", shelf: "Consensus" });
    expect(library.find(({ name }) => name === "Spanner")?.shelf).toBe("Time and transactions");
  });

  it("gives each library paper a session that resolves to its guide", () => {
    const parsed = parseFolder(create({ kind: "add", papers: library }));
    expect(problemsIn(parsed)).toEqual([]);
    expect(parsed.season.sessions.map(({ readings }) => resolvePaper(readings[0]!).id).toSorted()).toEqual(
      knownPapers.flatMap(({ id, hasGuide }) => (hasGuide ? id : [])).toSorted(),
    );
    expect(library.find(({ id }) => id === "corbett-spanner")?.name).toBe("Spanner");
    expect(library.filter(({ name }) => name.length > 24)).toEqual([]);
  });

  it("stores its uid and time zone, and keeps the local time when summer time begins", () => {
    const folder = create(add("Raft\nBayou"), from("2027-03-10"), { kind: "time", time: "20:30" });
    expect(meetingsIn(folder)).toEqual(["2027-03-10T20:30:00-05:00", "2027-03-17T20:30:00-04:00"]);
    expect(parseFolder(folder).season).toMatchObject({
      uid: "u1",
      group: "Club",
      zones: [{ zone: "America/New_York" }],
    });
  });

  it.each([
    ["fortnightly", "2027-02-03", "2027-02-17 2027-03-03 2027-03-17"],
    ["monthly", "2027-02-03", "2027-03-03 2027-04-07 2027-05-05"],
    ["month-end", "2027-02-24", "2027-03-31 2027-04-28 2027-05-26"],
  ] as const)("meets %s, and is recognised as doing so", (rhythm, start, rest) => {
    const plan = planOf(create(add("A\nB\nC\nD"), { kind: "schedule", start, rhythm }));
    expect([plan.rhythm, plan.meetings.map(({ day }) => day).join(" ")]).toEqual([rhythm, `${start} ${rest}`]);
  });

  it.each([
    ["1. GFS", "The Google File System", /gfs/],
    ["https://example.org/osdi12-final-16.pdf", "Spanner: Google's Globally-Distributed Database", /example/],
    ["example.org/final.pdf", "", /^https:\/\/example/],
    ["- [Old Logs](https://example.org/a)", "Old Logs", /\/a$/],
    ["Old Logs – https://example.org/a", "Old Logs", /\/a$/],
    ["Raft (§1–5)", "Raft (§1–5)", /raft/],
    ["arXiv:1608.06696", "", /arxiv.org/],
  ])("reads the pasted line “%s”", (line, title, link) => {
    expect(readPastedPapers(line, library)).toMatchObject([{ paper: { title, link: expect.stringMatching(link) } }]);
  });

  it.each(["papers/logs.pdf", "papers\\logs.pdf"])("points to %s in the group's folder", (path) => {
    const [session] = parseFolder(create(add(`[Logs](${path})`))).season.sessions;
    expect(session?.readings[0]?.file).toBe("../../papers/logs.pdf");
  });

  it.each<[PlanEdit, RegExp]>([
    [add("https://example.org/final.pdf"), /for 28 January needs a title/],
    [add("[Logs](../logs.pdf)"), /28 January: its PDF/],
    [add("[Logs](..\\logs.pdf)"), /28 January: its PDF/],
    [add("[Logs](C:\\papers\\logs.pdf)"), /28 January: its PDF/],
    [add("[Logs](ftp://example.org/logs.pdf)"), /28 January: its link/],
    [{ kind: "set", field: "ask", text: "the chat" }, /email address/],
  ])("is not saved with what the website could not show (%#)", (edit, problem) => {
    expect(findProblem([add("Raft"), edit].reduce(editPlan, blank), true)).toMatch(problem);
  });

  it("asks which of the named books an attached PDF is", () => {
    const pdf: PlanEdit = { kind: "set", field: "bookFile", text: "papers/book.pdf" };
    const plan = [add("Ferries, ch. 1\nFerries, ch. 2\nTrams, ch. 3"), pdf].reduce(editPlan, blank);
    expect([candidateBooks(plan), findProblem(plan, true)]).toEqual([["Ferries", "Trams"], "Say which book this is"]);
    for (const edit of [{ ...pdf, field: "book", text: "Trams" } as const, { ...pdf, text: "" }, add("Chapter 4")])
      expect(findProblem(editPlan(plan, edit), true)).toBeUndefined();
  });
});

describe("an existing season", () => {
  const skip: PlanEdit = { kind: "skip", key: "Dynamo.md" };
  const cancel: PlanEdit = { kind: "remove", key: "Dynamo.md" };
  const takeDay: PlanEdit = { kind: "date", key: "Bayou.md", slot: { day: "2027-01-26", time: "18:00" } };

  it.each<[string, PlanEdit[], string]>([
    ["skips a week", [skip], "Raft 01-19, Dynamo 02-02, Bayou 02-09"],
    ["swaps", [{ kind: "swap", key: "Bayou.md", step: -1 }], "Raft 01-19, Bayou 01-26, Dynamo 02-02"],
    ["cancels", [cancel], "Raft 01-19, Dynamo 01-26 off, Bayou 02-02"],
    ["uses a cancelled day", [cancel, takeDay], "Raft 01-19, Dynamo 01-26 off, Bayou 01-26"],
    ["restores", [cancel, { ...cancel, kind: "restore" }], "Raft 01-19, Dynamo 01-26, Bayou 02-02"],
    [
      "restores to the end if the day is taken",
      [cancel, takeDay, { ...cancel, kind: "restore" }],
      "Raft 01-19, Bayou 01-26, Dynamo 02-02",
    ],
    ["keeps a week off on another weekday", [skip, from("2027-01-21")], "Raft 01-21, Dynamo 02-04, Bayou 02-11"],
    ["adds", [add("Logs")], "Raft 01-19, Dynamo 01-26, Bayou 02-02, Logs 02-09"],
  ])("%s, leaving the past alone", (_, edits, expected) => {
    expect(scheduleOf(edited(winter, edits))).toBe(`GFS 01-12, ${expected}`);
  });

  const december = ["2027-12-07", "2027-12-14", "2028-01-04", "2028-01-11"];
  const seasonOn = (days: readonly string[]): Folder =>
    folderOf(Object.fromEntries(days.map((day, at) => ["ABCD"[at], day])));
  const on = (weekday: number): PlanEdit => ({ kind: "weekday", weekday, today });

  it.each<[string, readonly string[], PlanEdit[], string]>([
    ["a holiday gap", december, [on(3)], "A 12-09, B 12-16, C 01-06, D 01-13"],
    ["a cancelled week", december, [{ kind: "remove", key: "B.md" }, on(0)], "A 12-06, B 12-14 off, C 01-03, D 01-10"],
    ["a gap after a new first day", december, [from("2027-12-02")], "A 12-02, B 12-09, C 12-16, D 01-06"],
    ["a meeting that cannot move into the past", ["2027-01-15", "2027-01-22"], [on(1)], "A 01-15, B 01-19"],
    ["two meetings in a week", ["2027-02-02", "2027-02-04", "2027-02-09"], [on(2)], "A 02-03, B 02-04, C 02-10"],
    ["each month's first week", ["2027-08-04", "2027-09-01", "2027-10-06"], [on(0)], "A 08-02, B 09-06, C 10-04"],
  ])("keeps %s when the day changes", (_, days, edits, expected) => {
    expect(scheduleOf(edited(seasonOn(days), edits))).toBe(expected);
  });

  it("records a week off, says so, and takes it back", () => {
    const skipped = edited(winter, [skip]);
    expect(parseFolder(skipped).season.daysOff).toEqual(["2027-01-26"]);
    expect(describeEdits(planOf(winter), planOf(skipped))).toBe(
      "Two meetings are moved and 26 January is skipped. Questions and notes stay with their papers.",
    );
    expect(planOf(edited(skipped, [{ kind: "dayOff", day: "2027-01-26", isOff: false }])).daysOff).toEqual([]);
  });

  it("avoids a day off that the season's text names", () => {
    const folder = { ...winter, "season.md": `${winter["season.md"]}\n9 February: no meeting\n` };
    expect(scheduleOf(edited(folder, [skip]))).toContain("Bayou 02-16");
  });

  it("names an open slot after the paper that fills it", () => {
    const folder = {
      "1.md": "---\nid: s1\nnumber: 1\ntitle: Open slot\nmeeting: 2027-02-01\nopenSlot: true\nreadings: []\n---\n",
    };
    const type = (title: string): PlanEdit => ({ kind: "paper", key: "1.md", index: 0, paper: { title, link: "" } });
    const [session] = parseFolder(edited(folder, [type("R"), type("Raft")])).season.sessions;
    expect([session?.title, session?.readings.length, session?.openSlot]).toEqual(["Raft", 1, undefined]);
    expect(edited(folder, [type("R"), { kind: "removePaper", key: "1.md", index: 0 }])).toEqual(folder);
  });

  it("changes a reading's kind", () => {
    const paper = { ...planOf(winter).meetings[1]!.papers[0]!, kind: "article" } as const;
    const folder = edited(winter, [{ kind: "paper", key: "Raft.md", index: 0, paper }]);
    expect(planOf(folder).meetings[1]?.papers).toEqual([paper]);
  });

  it("dates undated sessions", () => {
    const folder = edited(folderOf({ A: "", B: "" }, "from: 2021-06\n"), [from("2027-02-01")]);
    expect([meetingsIn(folder), problemsIn(parseFolder(folder))]).toEqual([["2027-02-01", "2027-02-08"], []]);
    expect(parseFolder(folder).season.from).toBe("2027-02");
  });

  it.each([
    ["into summer time", "2027-03-11T18:30+01:00", "+02:00"],
    ["that was stored in UTC", "2027-03-11T17:30:00Z", "+02:00"],
    ["with a stale winter offset", "2027-04-01T18:30+01:00", "+02:00"],
    ["in an unknown zone", "2027-03-11T18:30-03:00", "-03:00"],
    ["in an unknown half-hour zone", "2027-03-11T18:30+05:30", "+05:30"],
  ])("keeps the local time when it moves a meeting %s", (_, meeting, offset) => {
    const folder = edited(folderOf({ A: meeting }), [from("2027-04-08")], ["Europe/Vienna", "UTC"]);
    expect(meetingsIn(folder)).toEqual([`2027-04-08T18:30:00${offset}`]);
  });

  it("refuses to edit front matter that has an error", () => {
    const folder = { ...winter, "Bayou.md": winter["Bayou.md"]!.replace("readings:", "where: a: b\nreadings:") };
    expect(() => edited(folder, [skip])).toThrow("front matter");
  });

  it("leaves out papers that are planned or pasted twice, but not a second part or a past paper", () => {
    const pasted = readPastedPapers("Raft\nLogs\nlogs\nRaft (§6–8)\nGFS\na.org/1.pdf\na.org/2.pdf", library);
    expect(withoutRepeats(pasted, planOf(winter)).map((each) => pasted.indexOf(each))).toEqual([1, 3, 4, 5, 6]);
  });

  it("follows a renamed file with unsaved edits, and reports those to a deleted one", () => {
    const base = planOf(winter);
    const present = (key: string): PlanEdit => ({ kind: "describe", key, field: "presenter", text: "Ada" });
    const mine = [present("Raft.md"), present("Bayou.md")].reduce(editPlan, base);
    const theirs = planOf({ "season.md": winter["season.md"]!, "2.md": winter["Raft.md"]! });
    const { plan, dropped } = rebasePlan(base, mine, theirs);
    expect(plan.meetings).toMatchObject([{ key: "2.md", presenter: "Ada" }]);
    expect(dropped).toEqual(["the presenter “Ada” for Bayou"]);
  });

  it("keeps unsaved edits when the files change, and names the values that they would replace", () => {
    const base = planOf(winter);
    const theirs = edited(winter, [
      { kind: "date", key: "Bayou.md", slot: { day: "2027-03-01", time: "18:00" } },
      add("Logs"),
    ]);
    const { plan, contested } = rebasePlan(base, [skip, add("Locks\nLogs")].reduce(editPlan, base), planOf(theirs));
    expect(plan.meetings.map(({ title, day }) => `${title} ${day.slice(5)}`).join(", ")).toBe(
      "GFS 01-12, Raft 01-19, Dynamo 02-02, Bayou 02-09, Locks 02-16, Logs 03-08",
    );
    expect(contested).toEqual(["the date “2027-03-01” for Bayou"]);
  });
});

describe("replacing a paper", () => {
  const planned = [add("Spanner"), from("2027-01-19")].reduce(editPlan, emptyPlan(today, "UTC"));
  const created = applied({}, newSeasonChanges(planned, "winter", "u1"));
  const key = "1-spanner.md";
  const folder = {
    ...edited(created, [{ kind: "describe", key, field: "presenter", text: "Ada" }]),
    "questions/s1.members.1.md": "::: point s1.members.1\nWhy does Spanner wait?\n:::\n",
  };
  const old = planOf(folder).meetings[0]!.papers[0]!;
  const zanzibar = {
    title: "Zanzibar: Google's Consistent, Global Authorization System",
    link: "https://example.org/z.pdf",
  };

  it.each<[string, PlanEdit[]]>([
    ["with Replace paper", [{ kind: "replace", key, by: { name: "", paper: zanzibar } }]],
    [
      "after unticking it",
      [
        { kind: "remove", key },
        { kind: "replace", key, by: { name: "", paper: zanzibar } },
      ],
    ],
    ["by typing over it", [{ kind: "paper", key, index: 0, paper: { ...old, ...zanzibar } }]],
  ])("%s keeps the date and presenter, and nothing of the old paper", (_, edits) => {
    const parsed = parseFolder(edited(folder, edits));
    const { id: _id, fileName: _name, retired, ...session } = parsed.season.sessions[0]!;
    expect(problemsIn(parsed)).toEqual([]);
    expect(session).toMatchObject({
      title: zanzibar.title,
      presenter: "Ada",
      meeting: "2027-01-19T18:00:00+00:00",
      readings: [zanzibar],
    });
    expect(JSON.stringify(session)).not.toMatch(/spanner|corbett|2012|cancelled/i);
    expect(retired).toEqual([{ id: "s1.members.1", text: "Why does Spanner wait?" }]);
    const base = planOf(folder);
    const rebased = rebasePlan(base, edits.reduce(editPlan, base), planOf(folder)).plan;
    expect(rebased.meetings[0]?.papers, "after a reload").toMatchObject([zanzibar]);
  });

  it("is not what a new link alone does, although that clears the old download and citation", () => {
    const [session] = parseFolder(
      edited(folder, [{ kind: "paper", key, index: 0, paper: { ...old, link: zanzibar.link } }]),
    ).season.sessions;
    expect(session?.points).toHaveLength(1);
    expect(session?.readings).toEqual([
      {
        id: old.id,
        role: "primary",
        kind: "paper",
        title: old.title,
        authors: [],
        link: zanzibar.link,
        line: expect.any(Number),
      },
    ]);
  });
});

it("records the move of a single meeting, until it moves back or the whole schedule shifts", () => {
  const move = (day: string): PlanEdit => ({ kind: "date", key: "Raft.md", slot: { day, time: "18:00" } });
  const moves = (folder: Folder) => parseFolder(folder).season.sessions.flatMap(({ movedFrom }) => movedFrom ?? []);
  const moved = edited(winter, [move("2027-01-22")]);
  expect([moves(moved), problemsIn(parseFolder(moved))]).toEqual([["2027-01-19T18:00+01:00"], []]);
  expect(moves(edited(moved, [move("2027-01-21")]))).toEqual(moves(moved));
  expect(moves(edited(moved, [move("2027-01-19")]))).toEqual([]);
  expect(moves(edited(moved, [from("2027-03-02")]))).toEqual([]);
});
