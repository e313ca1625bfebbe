// What becomes of an organiser's unsaved edits when the season's files change meanwhile.
import { expect, it } from "vitest";
import { emptyPlan, type Plan, type PlannedMeeting } from "#reading/planner/plan";
import { rebasePlan } from "#reading/planner/rebase-plan";

type Fields = Partial<PlannedMeeting>;

const paper = { id: "r", title: "Logs", link: "https://a.example/" };
const meeting: PlannedMeeting = {
  key: "1.md",
  number: 1,
  status: "planned",
  title: "On Logs",
  short: "",
  presenter: "",
  day: "2027-02-02",
  time: "18:00",
  papers: [paper],
};
const season = (...meetings: Fields[]): Plan => ({
  ...emptyPlan("2027-01-14", "UTC"),
  publish: [],
  meetings: meetings.map((fields) => ({ ...meeting, ...fields })),
});
const base = season({});

/** Checks a field's merge when one side has changed it, when both agree, and when they conflict. */
function expectMerged(edit: (value: string) => Plan, [mine, theirs]: readonly [string, string], report: string[]) {
  const kept = { plan: edit(mine), dropped: [], contested: [] };
  expect(rebasePlan(base, edit(mine), base), "only the organiser").toEqual(kept);
  expect(rebasePlan(base, base, edit(mine)), "only the file").toEqual(kept);
  expect(rebasePlan(base, edit(mine), edit(mine)), "both alike").toEqual(kept);
  expect(rebasePlan(base, edit(mine), edit(theirs)), "a conflict").toEqual({
    // The rhythm, the usual time and the start only summarise the dates.
    plan: edit(report.length > 0 ? mine : theirs),
    dropped: [],
    contested: report,
  });
}

it.each([
  ["group", "A", "B", ["the group “B”"]],
  ["title", "A", "B", ["the season “B”"]],
  ["where", "A", "B", ["the room “B”"]],
  ["call", "A", "B", ["the call “B”"]],
  ["ask", "A", "B", ["the address “B”"]],
  ["zone", "Asia/Tokyo", "Europe/Oslo", ["the time zone “Europe/Oslo”"]],
  ["audience", "public", "internal", ["the website’s audience “internal”"]],
  ["rhythm", "monthly", "fortnightly", []],
  ["time", "12:00", "13:00", []],
  ["start", "2027-03-01", "2027-03-02", []],
])(
  "the season's %s takes either side's edit, and keeps the typed one if they conflict",
  (field, mine, theirs, report) => expectMerged((value) => ({ ...base, [field]: value }), [mine, theirs], report),
);

it.each([
  ["title", "A", "B", "the title “B” for B"],
  ["short", "A", "B", "the name “B” for B"],
  ["presenter", "A", "B", "the presenter “B” for On Logs"],
  ["day", "2027-03-01", "2027-03-02", "the date “2027-03-02” for On Logs"],
  ["time", "12:00", "13:00", "the time “13:00” for On Logs"],
])("a meeting's %s takes either side's edit, and keeps the typed one if they conflict", (field, mine, theirs, report) =>
  expectMerged((value) => season({ [field]: value }), [mine, theirs], [report]),
);

it.each([
  ["title", "the title"],
  ["link", "the link"],
  ["file", "the PDF"],
])("a paper's %s takes either side's edit, and keeps the typed one if they conflict", (field, label) =>
  expectMerged((value) => season({ papers: [{ ...paper, [field]: value }] }), ["A", "B"], [`${label} “B” for On Logs`]),
);

it.each([
  // In the base, in the organiser's plan, in the files, and in the result.
  [false, true, false, true],
  [false, false, true, true],
  [false, true, true, true],
  [true, true, true, true],
  [true, false, true, false],
  [true, true, false, false],
  [true, false, false, false],
])("a day off or a consent to publish that was %s, is %s in the plan and %s in the files, ends up %s", (...flags) => {
  const [was, mine, theirs, merged] = flags.map((isSet): Plan => ({
    ...base,
    daysOff: isSet ? ["2027-02-09"] : [],
    publish: isSet ? ["notes"] : [],
  }));
  expect(rebasePlan(was!, mine!, theirs!).plan).toEqual(merged);
});

const typed = { title: "Locks", link: "" };
const filed = { id: "l", title: "Locks", link: "" };
const relinked = { ...paper, link: "https://b.example/" };
const later = { day: "2027-03-02" };
const earlier = { day: "2027-01-05", status: "past" } as const;

it.each<[string, Fields, Fields, Fields]>([
  // The organiser's edit, the file's, and the result.
  ["a cancellation stands", { status: "cancelled" }, { short: "L" }, { status: "cancelled", short: "L" }],
  ["the file's cancellation stands", later, { status: "cancelled" }, { ...later, status: "cancelled" }],
  ["a meeting whose time has come is past", { short: "L" }, { status: "past" }, { short: "L", status: "past" }],
  ["a postponement outlasts the old date", later, { status: "past" }, later],
  ["a cancellation outlasts the date", { status: "cancelled" }, { status: "past" }, { status: "cancelled" }],
  ["a postponement outlasts the file's move into the past", later, earlier, later],
  ["both sides' new papers are kept", { papers: [paper, typed] }, { papers: [] }, { papers: [typed] }],
  [
    "a paper that both added is listed once",
    { papers: [{ ...typed, title: "Locks " }] },
    { papers: [paper, filed] },
    { papers: [filed] },
  ],
  ["a replaced paper stays away", { papers: [typed] }, { papers: [relinked] }, { papers: [typed] }],
  ["the file's new paper is kept", {}, { papers: [filed, paper] }, { papers: [filed, paper] }],
  [
    "a citation stays with its link",
    { papers: [relinked] },
    { papers: [{ ...paper, year: 1990 }] },
    { papers: [relinked] },
  ],
  ["the file's citation is taken", {}, { papers: [{ ...paper, year: 1990 }] }, { papers: [{ ...paper, year: 1990 }] }],
])("when both change a meeting, %s", (_, mine, theirs, merged) =>
  expect(rebasePlan(base, season(mine), season(theirs)).plan).toEqual(season(merged)),
);

it.each<[string, Fields, boolean]>([
  ["its title and number", later, true],
  ["its title and day", { number: 2 }, true],
  ["only its title", { ...later, number: 2 }, false],
  ["only its number and day", { title: "On Locks" }, false],
])("an edit follows a meeting to a new file that has %s: $2", (_, fields, isFollowed) => {
  const moved = { ...fields, key: "2.md" };
  expect(rebasePlan(base, season({ presenter: "A" }), season(moved))).toEqual(
    isFollowed
      ? { plan: season({ ...moved, presenter: "A" }), dropped: [], contested: [] }
      : { plan: season(moved), dropped: ["the presenter “A” for On Logs"], contested: [] },
  );
});

it.each<[Fields, string[]]>([
  [{}, []],
  [{ status: "cancelled" }, ["the cancellation"]],
  [{ papers: [relinked, typed] }, ["the link “https://b.example/”", "the title “Locks”"]],
])("the edit %j to a meeting whose file was deleted is reported as %j", (mine, edits) =>
  expect(rebasePlan(base, season(mine), season())).toEqual({
    plan: season(),
    dropped: edits.map((edit) => `${edit} for On Logs`),
    contested: [],
  }),
);

it("each of a meeting's papers is merged with its own edits, and all are replaced together", () => {
  const two = season({ papers: [paper, filed] });
  for (const papers of [[paper, { ...filed, title: "Leases" }], [{ ...typed, title: "Leases" }]])
    expect(rebasePlan(two, season({ papers }), two)).toEqual({ plan: season({ papers }), dropped: [], contested: [] });
});

it("a new meeting is kept, unless an interrupted save has written its file", () => {
  const unsaved = { ...later, key: "new", number: undefined, title: "On Locks " };
  const written = { ...later, key: "2.md", number: 2, title: "On Locks" };
  expect(rebasePlan(base, season({}, unsaved), base).plan).toEqual(season({}, unsaved));
  expect(rebasePlan(base, season({}, unsaved), season({}, written)).plan).toEqual(season({}, written));
  const other = { ...written, title: "On Clocks" };
  expect(rebasePlan(base, season({}, unsaved), season({}, other)).plan).toEqual(season({}, unsaved, other));
});
