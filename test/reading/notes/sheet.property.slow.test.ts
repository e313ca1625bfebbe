// Skips, corrections, edits to a sheet and pastes, in any order, leave the season equal to the sheet apart from the
// differences that are shown. The expected season comes from the test's own rows, and never from the importer.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { findDifferences, followSheet } from "#reading/planner/differences";
import type { PlanEdit } from "#reading/planner/edit-plan";
import { type Plan, plannedMeetings } from "#reading/planner/plan";
import { describeDoubleBookings } from "#reading/planner/review-plan";
import { addDays } from "#reading/dates/instant";
import { edit, paste, rowsOf, savedPlan } from "../importer/table-folder";
import type { Folder } from "../planner/season-folder";

interface Row {
  readonly day: string;
  /** Empty for a week off. */
  readonly paper: string;
  readonly presenter: string;
}

const start: readonly Row[] = ["Chord", "Dynamo", "Spanner", "Kafka"].map((paper, at) => ({
  day: addDays("2027-02-02", 7 * at),
  paper,
  presenter: `Member ${"ABCD"[at]}`,
}));

const textOf = (rows: readonly Row[]): string =>
  ["Date\tPaper\tLead", ...rows.map((row) => `${row.day}\t${row.paper || "no meeting"}\t${row.presenter}`)].join("\n");

/** `name` occurs nowhere else. */
function editSheet(rows: readonly Row[], kind: number, choice: number, name: string): readonly Row[] {
  const at = choice % rows.length;
  const row = rows[at]!;
  const next = rows[(at + 1) % rows.length]!;
  const later = rows.slice(at).map((each) => ({ ...each, day: addDays(each.day, 7) }));
  const edited = [
    [...rows.slice(0, at), { day: row.day, paper: "", presenter: "" }, ...later],
    rows.map((each) => (each === row ? { ...next, day: row.day } : each === next ? { ...row, day: next.day } : each)),
    rows.with(at, { ...row, paper: name }),
    rows.with(at, { ...row, presenter: row.paper && name }),
    [...rows, { day: addDays(rows.at(-1)!.day, 7), paper: name, presenter: "Member E" }],
    rows.toSpliced(at, 1),
  ][kind]!;
  return edited.filter(({ paper }) => paper !== "").length < 4 ? rows : edited;
}

function tableEdit({ meetings }: Plan, kind: number, choice: number, name: string): PlanEdit {
  const { key, day } = meetings[choice % meetings.length]!;
  const paper = { name: "", paper: { title: name, link: "" } };
  const edits: readonly PlanEdit[] = [
    { kind: "skip", key },
    { kind: "swap", key, step: 1 },
    { kind: "date", key, slot: { day: addDays(day || "2027-02-02", choice % 2 ? 1 : 7), time: "" } },
    { kind: "describe", key, field: "presenter", text: name },
    { kind: "replace", key, by: paper },
    { kind: choice % 2 || meetings.length < 3 ? "remove" : "delete", key },
    { kind: "add", papers: [paper] },
  ];
  return edits[kind]!;
}

async function pasteAndCheck(folder: Folder, rows: readonly Row[], follows: boolean): Promise<Folder> {
  const { plan, sheet, save } = await paste(folder, textOf(rows));
  const shown = findDifferences(plan, sheet);
  const listed = rows.filter(({ paper }) => paper !== "");
  const expected = listed.map(({ day, paper, presenter }) => `${day} | ${paper} | ${presenter}`);
  const kept = save();
  const followed = save(followSheet(plan, sheet));
  expect(rowsOf(savedPlan(kept)).toSorted(), "saving writes the table").toEqual(rowsOf(plan).toSorted());
  const isShown = (key: string, field: string): boolean =>
    shown.some((each) => each.key === key && [field, "meeting"].includes(each.field));
  const unlisted = new Set(plannedMeetings(plan));
  for (const [at, { day, paper, presenter }] of listed.entries()) {
    const rowKey = sheet.rows[at]!.key;
    const meeting =
      plan.meetings.find(({ key }) => key === rowKey) ?? [...unlisted].find(({ title }) => title === paper);
    if (meeting) unlisted.delete(meeting);
    if (meeting?.status !== "planned") expect(isShown(meeting?.key ?? rowKey, "meeting"), paper).toBe(true);
    else
      expect(["date", "paper", "presenter"].map((field) => isShown(meeting.key, field))).toEqual([
        meeting.day !== day,
        meeting.title !== paper,
        meeting.presenter !== presenter,
      ]);
  }
  for (const { key } of unlisted) expect(isShown(key, "meeting"), key).toBe(true);
  const days = plannedMeetings(plan).flatMap(({ day }) => day || []);
  expect(describeDoubleBookings(plan).length > 0).toBe(new Set(days).size < days.length);
  expect(rowsOf(savedPlan(followed)), "after using the sheet's").toEqual(expected);
  return follows ? followed : kept;
}

it("leaves the season equal to the sheet, apart from the differences that it shows", async () => {
  const runs = process.env["FUZZ_RUNS"];
  const steps = fc.array(fc.noBias(fc.tuple(fc.nat(16), fc.nat(20))), { minLength: 3, maxLength: 10, size: "max" });
  const first = (await paste({}, textOf(start))).save();
  const property = fc.property(steps, async (all) => {
    let folder = first;
    let rows = start;
    for (const [at, [kind, choice]] of all.entries()) {
      const name = `Logs ${"KLMNPQRSTU"[at]}x`;
      if (kind < 6) rows = editSheet(rows, kind, choice, name);
      else if (kind < 14) folder = edit(folder, [tableEdit(savedPlan(folder), (kind - 6) % 7, choice, name)]);
      else folder = await pasteAndCheck(folder, rows, kind === 16);
    }
    await pasteAndCheck(folder, rows, false);
  });
  await fc.assert(property, runs ? { numRuns: Number(runs) } : { numRuns: 20, seed: 1 });
});

it("takes every date from a sheet that has been brought into line after a skip", async () => {
  const folder = edit((await paste({}, textOf(start))).save(), [{ kind: "skip", key: "1-chord.md" }]);
  const rows = editSheet(editSheet(start, 0, 0, ""), 1, 2, "");
  const { plan, sheet } = await paste(folder, textOf(rows));
  expect(findDifferences(plan, sheet)).toEqual([]);
  expect(plan.meetings.map(({ title }) => title)).toEqual(["Chord", "Spanner", "Dynamo", "Kafka"]);
});
