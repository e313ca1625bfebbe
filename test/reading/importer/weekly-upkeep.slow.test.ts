// A club pastes its sheet, edits the table, saves, and pastes again.
import { expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { markLines, unusedIn } from "#reading/importer/marked-source/lines";
import { planRows } from "#reading/importer/marked-source/rows";
import { editPlan, meetingOn, type PlanEdit } from "#reading/planner/edit-plan";
import { formatRows } from "#reading/planner/plan-rows";
import { publicPlan } from "#reading/planner/public-plan";
import { describeEdits } from "#reading/planner/review-plan";
import { planChanges } from "#reading/planner/write-plan";
import { applied, type Folder, problemsIn, today } from "../planner/season-folder";
import { edit, parseSaved, paste, rowsOf, savedPlan } from "./table-folder";

const sheet = [
  "Date\tPaper\tPresenter\tNotes",
  "2027-02-02\tRaft\tAna\tSections 1-5 only",
  "2027-02-09\tDynamo\tBen\t",
  "2027-02-16\tSpanner\tDev\tRoom 5C this week",
  "2027-02-23\tKafka\tEli\t",
  "2027-03-02\tBorg\tFay\t",
].join("\n");
const saved = async (...edits: readonly PlanEdit[]): Promise<Folder> => edit((await paste({}, sheet)).save(), edits);
const numbersOf = (folder: Folder): string =>
  savedPlan(folder)
    .meetings.map(({ number, title }) => `${number} ${title}`)
    .join(", ");
const raft = "1-raft.md";
const dynamo = "2-dynamo.md";
const spanner = "3-spanner.md";
const kafka = "4-kafka.md";
const borg = "5-borg.md";

it("keeps a meeting cancelled until the sheet gives it another paper or date", async () => {
  const folder = await saved({ kind: "remove", key: kafka });
  const held = async (from: string, to: string) => rowsOf((await paste(folder, sheet.replace(from, to))).plan);
  expect(await held("Eli", "Zoe")).toHaveLength(4);
  expect(await held("Kafka", "Chubby")).toContain("2027-02-23 | Chubby | Eli");
  expect(await held("02-23", "02-25")).toContain("2027-02-25 | Kafka | Eli");
  const oneRow = await paste(folder, "Date\tPaper\tPresenter\n2027-02-23\tChubby\tZoe");
  expect(rowsOf(oneRow.plan)).toContain("2027-02-23 | Chubby | Zoe");
});

it("counts a changed note, and marks a note as unused only if it stays off the website", async () => {
  const folder = await saved();
  const text = sheet.replace("5C", "4B");
  const { plan, keys, corrections } = await paste(folder, text);
  expect(describeEdits(savedPlan(folder), plan)).toMatch(/^One meeting is edited\./);
  const marked = (publicColumns: string[]): readonly string[] => {
    const page = readGroupPage(text, "", { today, corrections: { ...corrections, publicColumns } });
    return markLines(page, planRows(page, plan, keys)).flatMap((line) => unusedIn(line).map(({ value }) => value));
  };
  expect(marked([])).toContain("Room 4B this week");
  expect(marked(["Notes"])).toEqual([]);
});

it("keeps an edited or deleted note until the sheet changes it, even if the paper is replaced", async () => {
  const folder = await saved(
    { kind: "describe", key: raft, field: "notes", text: "" },
    { kind: "describe", key: dynamo, field: "notes", text: "Notes: Bring lunch" },
    { kind: "describe", key: spanner, field: "notes", text: "Notes: Ask first" },
    { kind: "replace", key: spanner, by: { name: "", paper: { title: "Calvin", link: "" } } },
  );
  const notes = async (text: string) =>
    savedPlan((await paste(folder, text)).save()).meetings.flatMap((each) => each.notes ?? []);
  expect(await notes(sheet)).toEqual(["Notes: Bring lunch", "Notes: Ask first"]);
  expect(await notes(sheet.replace("1-5", "1-6").replace("5C", "4B"))).toEqual([
    "Notes: Sections 1-6 only",
    "Notes: Bring lunch",
    "Notes: Room 4B this week",
  ]);
});

it("gives one meeting a room of its own", async () => {
  const folder = await saved({ kind: "describe", key: dynamo, field: "where", text: "Room 5C" });
  const { sessions } = parseSaved((await paste(folder, sheet.replace("Ben", "Zoe"))).save()).season;
  expect(sessions.map(({ where }) => where)).toEqual([undefined, "Room 5C", undefined, undefined, undefined]);
});

it("numbers cancelled meetings in order of date too", async () => {
  const meeting = { ...meetingOn({ name: "", paper: { title: "Guest", link: "" } }), day: "2027-02-04" };
  const folder = edit(await saved({ kind: "remove", key: kafka }), [{ kind: "insert", meeting }]);
  expect(numbersOf(folder)).toBe("1 Raft, 2 Guest, 3 Dynamo, 4 Spanner, 5 Kafka, 6 Borg");
  const dropped = (await paste(await saved(), sheet.replace(/.*Kafka.*\n/, ""))).save();
  expect(numbersOf(dropped)).toBe("1 Raft, 2 Dynamo, 3 Spanner, 4 Kafka, 5 Borg");
});

it("deletes a row without moving a date or losing its text, and can undo that after saving", async () => {
  const start = await saved();
  const before = { ...start, [kafka]: `${start[kafka]}\n## Minutes\n\nWe liked it.\n` };
  const base = savedPlan(before);
  expect(describeEdits(base, editPlan(base, { kind: "delete", key: kafka }))).toMatch(/is deleted\. .*minutes/);
  const after = edit(before, [{ kind: "delete", key: kafka }]);
  expect(rowsOf(savedPlan(after))).toEqual(rowsOf(base).toSpliced(3, 1));
  expect([numbersOf(after), problemsIn(parseSaved(after))]).toEqual(["1 Raft, 2 Dynamo, 3 Spanner, 4 Borg", []]);
  expect(after[kafka]).toContain("We liked it.");
  const undone = applied(after, planChanges(savedPlan(after), base, parseSaved(after).season, Object.keys(after)));
  expect(savedPlan(undone)).toEqual(base);
});

it("never gives a deleted meeting's id or file to another", async () => {
  const folder = await saved({ kind: "delete", key: borg });
  const added = edit(folder, [{ kind: "add", papers: [{ name: "", paper: { title: "Borg", link: "" } }] }]);
  for (const next of [added, (await paste(folder, sheet.replace("03-02", "03-09"))).save()]) {
    expect(next[borg]).toBe(folder[borg]);
    expect(parseSaved(next).season.sessions.at(-1)).toMatchObject({ id: "s5-2", number: 5, title: "Borg" });
  }
});

it.each(["before", "after"])(
  "keeps the edits made %s the first save when a colleague’s sheet is pasted",
  async (when) => {
    const typo = sheet.replace("Spanner", "Spaner");
    const edits: readonly PlanEdit[] = [
      { kind: "replace", key: "3-spaner.md", by: { name: "", paper: { title: "Spanner", link: "" } } },
      { kind: "skip", key: dynamo },
      { kind: "delete", key: kafka },
    ];
    const first = await paste({}, typo);
    const folder = when === "before" ? first.save(edits.reduce(editPlan, first.plan)) : edit(first.save(), edits);
    const once = (await paste(folder, typo.replace("Ana", "Zoe"))).save();
    for (const next of [once, (await paste(once, typo.replace("Ana", "Zoe"))).save()])
      expect(rowsOf(savedPlan(next))).toEqual([
        "2027-02-02 | Raft | Zoe",
        "2027-02-16 | Dynamo | Ben",
        "2027-02-23 | Spanner | Dev",
        "2027-03-09 | Borg | Fay",
      ]);
  },
);

it("finds a replaced paper’s meeting by its date in the sheet, and overwrites none with an added row", async () => {
  const meeting = { ...meetingOn({ name: "", paper: { title: "Guest", link: "" } }), day: "2027-03-16" };
  const folder = await saved({ kind: "skip", key: borg }, { kind: "insert", meeting });
  const { plan } = await paste(folder, `${sheet.replace("Borg", "Bigtable")}\n2027-03-09\tChubby\n2027-03-16\tCalvin`);
  expect(
    plan.meetings
      .slice(4)
      .map(({ key, day, title }) => `${day} ${title} ${key}`)
      .toSorted(),
  ).toEqual([
    `2027-03-09 Bigtable ${borg}`,
    "2027-03-09 Chubby 6-chubby.md",
    "2027-03-16 Calvin 7-calvin.md",
    "2027-03-16 Guest 6-guest.md",
  ]);
});

it("copies the schedule as rows that change nothing when they are pasted back", async () => {
  const folder = await saved(
    { kind: "describe", key: dynamo, field: "where", text: "Room 5C" },
    { kind: "remove", key: kafka },
    { kind: "skip", key: borg },
  );
  const rows = formatRows(publicPlan(savedPlan(folder), undefined), ["Notes"]);
  expect(rows.split("\n")).toEqual([
    "Date\tPaper\tPresenter\tLink\tRoom\tNotes",
    "2027-02-02\tRaft\tAna\t\t\tSections 1-5 only",
    "2027-02-09\tDynamo\tBen\t\tRoom 5C\t",
    "2027-02-16\tSpanner\tDev\t\t\tRoom 5C this week",
    "2027-02-23\tCancelled: Kafka\tEli\t\t\t",
    "2027-03-02\tNo meeting\t\t\t\t",
    "2027-03-09\tBorg\tFay\t\t\t",
  ]);
  expect(describeEdits(savedPlan(folder), (await paste(folder, rows)).plan)).toBe("");
});
