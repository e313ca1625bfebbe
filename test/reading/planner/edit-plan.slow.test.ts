// The planner's smaller edits, and what each of them writes to a season's files.
import { expect, it } from "vitest";
import { editPlan, type PlanEdit } from "#reading/planner/edit-plan";
import { type Plan } from "#reading/planner/plan";
import {
  applied,
  changesFor,
  edited,
  type Folder,
  folderOf,
  parseFolder,
  planOf,
  problemsIn,
  winter,
} from "./season-folder";

const after = (...edits: PlanEdit[]): Plan => edits.reduce(editPlan, planOf(winter));
const daysOf = ({ meetings }: Plan): string => meetings.map(({ title, day }) => `${title} ${day.slice(5)}`).join(", ");
const sessionsOf = (folder: Folder) => parseFolder(folder).season.sessions;
const insert = (title: string, day: string): PlanEdit => ({
  kind: "insert",
  meeting: { status: "planned", title, short: "", presenter: "", papers: [], day, time: "" },
});

it("withdraws consent to publish one material, and keeps the others", () => {
  const publish = (material: "notes" | "pdfs", isOn: boolean): PlanEdit => ({ kind: "publish", material, isOn });
  const both = edited(winter, [publish("notes", true), publish("pdfs", true)]);
  expect(planOf(both).publish?.toSorted()).toEqual(["notes", "pdfs"]);
  expect(planOf(edited(both, [publish("notes", false)])).publish).toEqual(["pdfs"]);
  expect(edited(both, [publish("notes", false), publish("pdfs", false)])).toEqual(winter);
});

it("writes a day off once, even if an interrupted save has written it already", () => {
  const base = planOf(winter);
  const changes = changesFor(winter, base, after({ kind: "skip", key: "Dynamo.md" }));
  const saved = applied(winter, changes);
  expect([planOf(saved).daysOff, applied(saved, changes)]).toEqual([["2027-01-26"], saved]);
});

it("deals pasted presenters to the meetings from one onwards, except those that are cancelled", () => {
  const plan = after(
    { kind: "remove", key: "Dynamo.md" },
    { kind: "presenters", key: "Raft.md", names: ["A ", "B", "C"] },
  );
  expect(plan.meetings.map(({ presenter }) => presenter)).toEqual(["", "A", "", "B"]);
});

it("writes a meeting without a paper as a valid file, named after its number and title", () => {
  const parsed = parseFolder(edited(winter, [insert("Open slot", "2027-02-09")]));
  expect(problemsIn(parsed)).toEqual([]);
  expect(parsed.season.sessions.at(-1)).toMatchObject({ fileName: "5-open-slot.md", openSlot: true, readings: [] });
});

it("corrects one of two papers in place, and renames the meeting only after the first", () => {
  const folder = edited(winter, [{ kind: "paper", key: "Raft.md", index: 1, paper: { title: "Logs", link: "" } }]);
  const retitled = (index: number) => {
    const paper = { ...planOf(folder).meetings[1]!.papers[index]!, title: "Corrected" };
    const { title, readings } = sessionsOf(edited(folder, [{ kind: "paper", key: "Raft.md", index, paper }]))[1]!;
    return [title, ...readings.map((reading) => `${reading.id} ${reading.title}`)];
  };
  expect(retitled(0)).toEqual(["Corrected", "r1 Corrected", "logs Logs"]);
  expect(retitled(1)).toEqual(["Raft", "r1 Raft", "logs Corrected"]);
});

it("keeps what was written about a replaced paper as a comment, and leaves the other sessions' questions", () => {
  const folder = {
    ...winter,
    "Raft.md": `${winter["Raft.md"]}## Plan\n\nRead §5 --> twice.\n`,
    "questions/s1.members.1.md": "::: point s1.members.1\nWhy one master?\n:::\n",
  };
  const replaced = edited(folder, [
    { kind: "replace", key: "Raft.md", by: { name: "", paper: { title: "Logs", link: "" } } },
  ]);
  expect(replaced["Raft.md"]).toContain("replaced:\n# ## Plan\n#\n# Read §5 --> twice.\n");
  expect(sessionsOf(replaced).flatMap(({ doubts = [] }) => doubts)).toEqual([]);
  expect(sessionsOf(replaced).flatMap(({ retired }) => retired)).toEqual([]);
});

it("guesses the zone of a season from the offset of its meetings, in either half of the year", () => {
  for (const meeting of ["2027-11-04T18:30+11:00", "2027-06-03T18:30+10:00"])
    expect(planOf(folderOf({ A: meeting }), ["UTC", "Australia/Sydney"]).zone).toBe("Australia/Sydney");
});

it("skipping a week moves each meeting to the next one's day, however irregular, and dates no undated one", () => {
  const plan = planOf(folderOf({ A: "2027-01-20", B: "2027-02-05", C: "2027-02-12", D: "" }));
  expect(daysOf(editPlan(plan, { kind: "skip", key: "A.md" }))).toBe("A 02-05, B 02-12, C 02-19, D ");
});

it("leaves every other date alone when a row that was never saved is removed", () => {
  const plan = after(insert("Offsite", "2027-02-09"), insert("Logs", "2027-02-16"), { kind: "remove", key: "new" });
  expect([daysOf(plan), plan.daysOff]).toEqual([
    "GFS 01-12, Raft 01-19, Dynamo 01-26, Bayou 02-02, Logs 02-16",
    ["2027-02-09"],
  ]);
});

it("gives a new session an address that does not name its paper", () => {
  expect(sessionsOf(edited(winter, [insert("Kafka", "2027-02-09")])).at(-1)?.id).toBe("s5");
});

it("keeps a removed paper as a comment, and names the meeting after the one that remains", () => {
  const two = edited(winter, [{ kind: "paper", key: "Raft.md", index: 1, paper: { title: "Logs", link: "" } }]);
  const one = edited(two, [{ kind: "removePaper", key: "Raft.md", index: 0 }]);
  expect(problemsIn(parseFolder(one))).toEqual([]);
  expect(sessionsOf(one)[1]).toMatchObject({ title: "Logs", readings: [{ title: "Logs" }] });
  expect(one["Raft.md"]).toMatch(/^#.*title: Raft/m);
});

it("keeps a time and its room together when meetings move", () => {
  const meetings = ["17:00 B12", "12:00 C7", "17:00 B12"].map((slot, at) => {
    const [time = "", where] = slot.split(" ");
    const fields = { status: "planned", title: `${at}`, short: "", presenter: "", papers: [] } as const;
    return { ...fields, key: `${at}`, day: `2099-01-${12 + 7 * at}`, time, where };
  });
  const plan: Plan = { ...planOf(winter), time: "17:00", daysOff: [], meetings };
  const slotsAfter = (edit: PlanEdit) => editPlan(plan, edit).meetings.map(({ time, where }) => `${time} ${where}`);
  expect(slotsAfter({ kind: "skip", key: "0" })).toEqual(["17:00 B12", "12:00 C7", "17:00 B12"]);
  expect(slotsAfter({ kind: "swap", key: "0", step: 1 })).toEqual(["12:00 C7", "17:00 B12", "17:00 B12"]);
});
