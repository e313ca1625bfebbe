// Pasted rows go through the importer's merge, into a new season or one that was planned by hand.
import { expect, it } from "vitest";
import { editPlan } from "#reading/planner/edit-plan";
import { emptyPlan } from "#reading/planner/plan";
import { describeEdits } from "#reading/planner/review-plan";
import { newSeasonChanges } from "#reading/planner/write-plan";
import { applied, problemsIn, today, winter } from "../planner/season-folder";
import { parseSaved, paste, rowsOf, savedPlan } from "./table-folder";

const sheet = (...rows: readonly string[]): string => ["When | What | Who", ...rows].join("\n").replaceAll(" | ", "\t");
const autumn = [
  "Thu 2 Sep | Raft | Ana",
  "Thu 16 Sep | Dynamo | Ben",
  "Thu 14 Oct | Spanner | Dev",
  "Thu 28 Oct | Kafka | Eli",
];
const later = sheet(
  "Thu 2 Sep | Raft | Ana",
  "Thu 16 Sep | Dynamo | Zoe",
  "Thu 14 Oct | Chubby | Dev",
  "Thu 4 Nov | Kafka | Eli",
);

it.each([
  ["Date\tPaper\tPresenter\n13/05/2027\tChubby\tMember H\n27/05/2027\tWeek off\t", ["2027-05-13 | Chubby | Member H"]],
  [
    "13/05/2027\tOld Logs\tMember H\n27/05/2027\tNew Locks\tMember I",
    ["2027-05-13 | Old Logs | Member H", "2027-05-27 | New Locks | Member I"],
  ],
  [
    "13/05/2027\tChubby\tMember H\n27/05/2027\tBorg\tMember I",
    ["2027-05-13 | Chubby | Member H", "2027-05-27 | Borg | Member I"],
  ],
  ["13/05/2027\tAda\tRepairing Replicas Lazily at Scale", ["2027-05-13 | Repairing Replicas Lazily at Scale | Ada"]],
  ["04/02/2027\tChubby\n25/02/2027\tBorg", ["2027-02-04 | Chubby | ", "2027-02-25 | Borg | "]],
  ["13 May 2027: Chubby\n27 May 2027: Borg", ["2027-05-13 | Chubby | ", "2027-05-27 | Borg | "]],
  ["Paper\tPresenter\nChubby\tMember H\nBorg\tMember I", [" | Chubby | Member H", " | Borg | Member I"]],
  ["No.,Date,Paper\n1,2027-05-13,Chubby\n#DIV/0!,2027-05-27,Borg", ["2027-05-13 | Chubby | ", "2027-05-27 | Borg | "]],
])("reads the pasted text %j", async (text, expected) => {
  expect(rowsOf((await paste({}, text)).plan)).toEqual(expected);
});

it("reads a length with decimals, and names no season after a code fence", async () => {
  const { save } = await paste({}, "```csv\nDate,Paper,Minutes\n2027-05-13,Chubby,60.0\n2027-05-27,Borg,45\n```");
  expect(parseSaved(save()).season).toMatchObject({ title: "New", sessions: [{ minutes: 60 }, { minutes: 45 }] });
});

it("changes a presenter, a paper and a date of a season that was planned by hand, and keeps the rest", async () => {
  const titles = ["In Search of an Understandable Consensus Algorithm", "Dynamo", "Spanner", "Kafka"];
  const meetings = ["09-02", "09-16", "10-14", "10-28"].map((day, at) => ({
    key: `new-${at}`,
    status: "planned" as const,
    day: `2027-${day}`,
    time: "12:30",
    title: titles[at]!,
    short: "",
    presenter: ["Ana", "Ben", "Dev", "Eli"][at]!,
    papers: [{ title: titles[at]!, link: `https://papers.example/${at}.pdf` }],
  }));
  const planned = {
    ...applied({}, newSeasonChanges({ ...emptyPlan(today, "Europe/Berlin"), group: "Club", meetings }, "autumn", "u1")),
    "questions/s3.members.1.md": "::: point s3.members.1\nWhy does Spanner wait?\n:::\n",
  };
  const { plan, save } = await paste(planned, later);
  expect(describeEdits(savedPlan(planned), plan)).toBe(
    "One meeting is moved, one meeting is given another paper and one meeting is edited. Questions on a replaced paper leave the agenda.",
  );
  const saved = save();
  expect(problemsIn(parseSaved(saved))).toEqual([]);
  expect(
    savedPlan(saved).meetings.map(({ day, time, presenter, papers }) => [
      day,
      time,
      presenter,
      ...papers.map(({ title }) => title),
    ]),
  ).toEqual([
    ["2027-09-02", "12:30", "Ana", titles[0]],
    ["2027-09-16", "12:30", "Zoe", "Dynamo"],
    ["2027-10-14", "12:30", "Dev", "Chubby"],
    ["2027-11-04", "12:30", "Eli", "Kafka"],
  ]);
  expect(parseSaved(saved).season.sessions[2]?.points).toEqual([]);
});

it("takes a sheet into files that were written by hand", async () => {
  const saved = (await paste(winter, sheet("2027-01-19 | Raft | Ana", "2027-01-26 | Borg | Ben"))).save();
  expect(problemsIn(parseSaved(saved))).toEqual([]);
  expect(
    savedPlan(saved).meetings.map(({ number, presenter, papers }) => [
      number,
      presenter,
      ...papers.map(({ title }) => title),
    ]),
  ).toEqual([
    [1, "", "GFS"],
    [2, "Ana", "Raft"],
    [3, "Ben", "Borg"],
    [4, "", "Bayou"],
  ]);
});

it("adds a few pasted rows without cancelling or renumbering the others", async () => {
  const folder = (await paste({}, sheet(...autumn))).save();
  const { meetings } = savedPlan((await paste(folder, sheet("Thu 11 Nov | Borg | Fay"))).save());
  expect(meetings.map(({ number, title, status }) => `${number} ${title} ${status}`)).toEqual(
    ["Raft", "Dynamo", "Spanner", "Kafka", "Borg"].map((title, at) => `${at + 1} ${title} planned`),
  );
});

it("keeps an edit made in the table until the sheet changes that cell", async () => {
  const first = await paste({}, sheet(...autumn));
  const names = ["Ada", "Bo"];
  const folder = first.save(editPlan(first.plan, { kind: "presenters", key: first.keys[0]!, names }));
  const presenters = async (text: string) =>
    (await paste(folder, text)).plan.meetings.map(({ presenter }) => presenter);
  expect(await presenters(sheet(...autumn))).toEqual(["Ada", "Bo", "Dev", "Eli"]);
  expect(await presenters(later)).toEqual(["Ada", "Zoe", "Dev", "Eli"]);
});

it("cancels nothing if the text holds no schedule", async () => {
  const folder = (await paste({}, sheet(...autumn))).save();
  expect(rowsOf((await paste(folder, "Hello")).plan)).toHaveLength(4);
});
