// Plain schedules are always read correctly, and a season follows its sheet however the sheet is edited.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { guessesOf } from "#reading/importer/guesses";
import { readGroupPage } from "#reading/importer/read-page";
import { findingsOf } from "#reading/importer/marked-source/lines";
import { editPlan, type PlanEdit } from "#reading/planner/edit-plan";
import { findMeeting } from "#reading/planner/plan";
import { slotInZone } from "#reading/planner/read-plan";
import { addDays, instantInZone } from "#reading/dates/instant";
import { isExhaustive } from "#test/support/sample";
import { edit, parseSaved, paste, rowsOf, savedPlan } from "./table-folder";
import { type Folder, problemsIn, today } from "../planner/season-folder";

const runs = (numRuns: number) =>
  process.env["FUZZ_RUNS"]
    ? { numRuns: Number(process.env["FUZZ_RUNS"]) }
    : { numRuns: isExhaustive ? numRuns : Math.ceil(numRuns / 2), seed: 1 };

const titles = [
  "Raft",
  "Dynamo",
  "Borg",
  "Chubby",
  "The Tail at Scale",
  "Paxos Made Simple",
  "Leases Without Clocks",
  "Tram: A Small Store",
  "Who Needs Quorums?",
  "Logs, Locks and Latches",
  "Repairing 10,000 Replicas Lazily",
  "Über-fast Gossip",
  "May the Leader Fail",
  "Zero-copy I/O in Practice",
];
const names = ["Ana", "Zoë", "Member B", "Chloé Martin", "Jean-Luc O’Neil"];

interface Row {
  readonly day: string;
  readonly title: string;
  readonly link: string;
  readonly presenter: string;
}

const linkOf = (title: string): string => `https://papers.example/${titles.indexOf(title)}.pdf`;
const schedules = fc
  .record({
    chosen: fc.shuffledSubarray(titles, { minLength: 2, maxLength: 8 }),
    start: fc.nat(300),
    gap: fc.constantFrom(7, 14),
    details: fc.array(fc.tuple(fc.boolean(), fc.constantFrom("", ...names)), { minLength: 8, maxLength: 8 }),
  })
  .map(({ chosen, start, gap, details }) =>
    chosen.map((title, at): Row => {
      const [isLinked, presenter] = details[at]!;
      return { day: addDays(today, 1 + start + gap * at), title, link: isLinked ? linkOf(title) : "", presenter };
    }),
  );

const inWords = (locale: string, options: Intl.DateTimeFormatOptions) => (day: string) =>
  new Intl.DateTimeFormat(locale, { timeZone: "UTC", year: "numeric", day: "numeric", ...options }).format(
    new Date(day),
  );
const dateFormats = fc.constantFrom(
  (day: string) => day,
  inWords("en-GB", { month: "long" }),
  inWords("en-US", { month: "short" }),
  inWords("en-GB", { month: "short", weekday: "short" }),
  (day: string) => day.split("-").toReversed().join("."),
);
const cite = ({ title, link }: Row): string => (link === "" ? title : `[${title}](${link})`);

function expectRows(text: string, rows: readonly Row[], zone = "UTC"): void {
  const page = readGroupPage(text, "club", { today, place: zone });
  const found = page.sessions.map(({ meeting = "", title, readings, presenter = "" }) => ({
    day: slotInZone(meeting, zone).day,
    title,
    link: readings[0]?.link ?? "",
    presenter,
  }));
  expect(found, text).toEqual(rows);
  const unlinked = rows.filter(({ link }) => link === "").map(({ title }) => `“${title}”: It has no link or author.`);
  // Only a list has no labels.
  const guesses = page.importReport.some(({ isProse }) => isProse) ? guessesOf(page).map((guess) => guess.text) : [];
  const isExpected = (warning: string): boolean => [...unlinked, ...guesses].some((start) => warning.startsWith(start));
  expect(
    findingsOf(page).filter(({ warning }) => !isExpected(warning)),
    text,
  ).toEqual([]);
}

it("reads every item of a numbered or bulleted list", async () => {
  const shape = fc.record({
    bullet: fc.constantFrom("-", "*", "1.", "1)"),
    heading: fc.constantFrom("", "# Paper club\n\n"),
    separator: fc.constantFrom(": ", " – ", " - "),
    signature: fc.constantFrom(undefined, " (NAME)", " – NAME"),
    format: fc.option(dateFormats, { nil: undefined, freq: 3 }),
  });
  const property = fc.property(schedules, shape, (all, { bullet, heading, separator, signature, format }) => {
    const rows = all.map((row) => ({
      ...row,
      day: format ? row.day : "",
      presenter: format && signature ? row.presenter || "Bo" : "",
    }));
    const items = rows.map((row, at) => {
      const date = format ? format(row.day) + separator : "";
      return `${bullet.replace("1", String(at + 1))} ${date}${cite(row)}${row.presenter && signature?.replace("NAME", row.presenter)}`;
    });
    expectRows(heading + items.join("\n"), rows);
  });
  await fc.assert(property, runs(200));
});

const quoted = (cell: string): string => (/[,;"]/.test(cell) ? `"${cell}"` : cell);
const tables: readonly ((rows: readonly (readonly string[])[]) => string)[] = [
  (rows) => rows.map((cells) => cells.join("\t")).join("\n"),
  (rows) => rows.map((cells) => cells.map(quoted).join(",")).join("\r\n"),
  (rows) => rows.map((cells) => cells.map(quoted).join(";")).join("\n"),
  (rows) =>
    rows
      .toSpliced(
        1,
        0,
        rows[0]!.map(() => "---"),
      )
      .map((cells) => `| ${cells.join(" | ")} |`)
      .join("\n"),
  (rows) => `<table>\n${rows.map((cells) => `<tr><td>${cells.join("</td><td>")}</td></tr>`).join("\n")}\n</table>`,
];

it("reads every row of a table with a header", async () => {
  const header = fc.tuple(
    fc.constantFrom("Date", "When"),
    fc.constantFrom("Paper", "Title", "Reading"),
    fc.constantFrom("Link", "URL"),
    fc.constantFrom("Presenter", "Who", "Lead"),
  );
  const order = fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 });
  const property = fc.property(
    schedules,
    header,
    order,
    dateFormats,
    fc.constantFrom(...tables),
    (rows, head, columns, format, write) => {
      const cells = [head, ...rows.map(({ day, title, link, presenter }) => [format(day), title, link, presenter])];
      expectRows(write(cells.map((row) => columns.map((at) => row[at]!))), rows);
    },
  );
  await fc.assert(property, runs(200));
});

it("reads every event of a calendar, single or recurring, in its time zone", async () => {
  const zones = fc.constantFrom("Europe/Berlin", "America/Los_Angeles", "Australia/Sydney", "Asia/Kolkata");
  const property = fc.property(schedules, zones, fc.boolean(), fc.nat(7), (all, zone, isSeries, skipped) => {
    const off = all.length > 2 ? all[1 + (skipped % (all.length - 1))] : undefined;
    const rows = all.filter((row) => row !== off).map((row) => ({ ...row, presenter: "" }));
    const local = (day: string): string => `;TZID=${zone}:${day.replaceAll("-", "")}T173000`;
    const instant = (day: string): number => instantInZone(day, 17 * 60 + 30, zone);
    const utc = (day: string): string => new Date(instant(day)).toISOString().replace(/[-:]|\.000/g, "");
    const event = (...lines: readonly string[]): string =>
      ["BEGIN:VEVENT", ...lines, "DURATION:PT1H", "END:VEVENT"].join("\r\n");
    const weeks = (Date.parse(all[1]!.day) - Date.parse(all[0]!.day)) / (7 * 86_400_000);
    const rule = `RRULE:FREQ=WEEKLY;INTERVAL=${weeks};UNTIL=${utc(all.at(-1)!.day)}`;
    const series = event(
      "UID:s",
      "SUMMARY:Club",
      `DTSTART${local(all[0]!.day)}`,
      rule,
      ...(off ? [`EXDATE:${utc(off.day)}`] : []),
    );
    const events = rows.map(({ day, title, link }) =>
      event(
        ...(isSeries ? ["UID:s", `RECURRENCE-ID${local(day)}`] : [`UID:${day}`]),
        `SUMMARY:${title.replaceAll(",", "\\,")}`,
        `DESCRIPTION:${link}`,
        `DTSTART${local(day)}`,
      ),
    );
    const text = ["BEGIN:VCALENDAR", ...(isSeries ? [series] : []), ...events, "END:VCALENDAR"].join("\r\n");
    expectRows(text, rows, zone);
    const starts = readGroupPage(text, "club").sessions.map(({ meeting = "", minutes }) => [
      Date.parse(meeting),
      minutes,
    ]);
    expect(starts).toEqual(rows.map(({ day }) => [instant(day), 60]));
  });
  await fc.assert(property, runs(60));
});

const sheetEdits = fc.record({
  kind: fc.constantFrom("presenter", "paper", "date", "swap", "add", "remove"),
  row: fc.nat(20),
  value: fc.nat(40),
});

function editSheet(
  rows: readonly Row[],
  { kind, row, value }: { kind: string; row: number; value: number },
): readonly Row[] {
  const at = row % rows.length;
  const other = value % rows.length;
  const unused = titles.filter((title) => !rows.some((each) => each.title === title));
  const title = unused[value % unused.length] ?? `Part ${rows.length} of the Handbook`;
  let day = addDays(rows[at]!.day, 1 + value);
  while (rows.some((each) => each.day === day)) day = addDays(day, 1);
  const change = (fields: Partial<Row>): readonly Row[] => rows.with(at, { ...rows[at]!, ...fields });
  if (kind === "presenter") return change({ presenter: ["", ...names][value % 6]! });
  if (kind === "paper") return change({ title, link: "" });
  if (kind === "date") return change({ day });
  if (kind === "swap") return change({ day: rows[other]!.day }).with(other, { ...rows[other]!, day: rows[at]!.day });
  if (kind === "add") return [...rows, { day, title, link: "", presenter: "" }];
  return rows.toSpliced(at, 1);
}

it("makes the season equal to its sheet each time that the edited sheet is pasted", async () => {
  // A paste counts as the whole sheet if it still has most of the rows, so each week changes fewer than half.
  const sheets = schedules.filter(({ length }) => length > 4);
  const weeks = fc.array(fc.array(sheetEdits, { minLength: 1, maxLength: 2 }), { minLength: 1, maxLength: 3 });
  const property = fc.property(sheets, weeks, dateFormats, fc.boolean(), async (first, edits, format, setsTime) => {
    let folder: Folder = {};
    let rows: readonly Row[] = first;
    for (const [week, changes] of [[], ...edits].entries()) {
      rows = changes.slice(0, Math.floor((rows.length - 1) / 2)).reduce(editSheet, rows);
      const cells = rows.map(({ day, title, link, presenter }) => [format(day), title, link, presenter]);
      const { plan, save } = await paste(folder, tables[0]!([["Date", "Paper", "Link", "Presenter"], ...cells]));
      const expected = rows.map(({ day, title, presenter }) => `${day} | ${title} | ${presenter}`).toSorted();
      expect(rowsOf(plan), "the table").toEqual(expected);
      folder = save(week === 0 && setsTime ? editPlan(plan, { kind: "time", time: "12:30" }) : plan);
      const held = savedPlan(folder).meetings.filter(({ status }) => status !== "cancelled");
      expect([rowsOf(savedPlan(folder)), problemsIn(parseSaved(folder))], "the files").toEqual([expected, []]);
      expect(held.map(({ time, papers }) => [time, papers.map(({ title }) => title)])).toEqual(
        held.map(({ title }) => [setsTime ? "12:30" : "", [title]]),
      );
    }
  });
  await fc.assert(property, runs(20));
});

it("holds each meeting whose paper or date the sheet changes, whatever was cancelled, skipped or deleted", async () => {
  const sheets = schedules.filter(({ length }) => length > 4);
  const tableEdits = fc.array(fc.tuple(fc.constantFrom("remove", "skip", "delete"), fc.nat(20)), { maxLength: 2 });
  const textOf = (rows: readonly Row[]): string =>
    tables[0]!([["Date", "Paper", "Link"], ...rows.map(({ day, title, link }) => [day, title, link])]);
  const property = fc.property(sheets, tableEdits, sheetEdits, async (first, byHand, change) => {
    const { keys, save } = await paste({}, textOf(first));
    // The first edit is to the row that the sheet then changes.
    const edits = byHand.map(([kind, row], at) => ({ kind, key: keys[(at === 0 ? change.row : row) % keys.length]! }));
    const folder = edits.reduce((before, each) => edit(before, [each]), save());
    const rows = editSheet(first, change);
    const changed = rows.filter(({ day, title }) => !first.some((each) => each.day === day && each.title === title));
    const second = await paste(folder, textOf(rows));
    const after = second.save();
    // A row whose date the sheet has not changed stays where a skipped week has put it.
    const moved = change.kind === "paper" ? findMeeting(savedPlan(folder), keys[change.row % keys.length]!) : undefined;
    const expected = expect.arrayContaining(changed.map(({ day, title }) => `${moved?.day ?? day} | ${title} | `));
    expect([rowsOf(second.plan), rowsOf(savedPlan(after))]).toEqual([expected, expected]);
    expect(problemsIn(parseSaved(after))).toEqual([]);
    const numbers = savedPlan(after).meetings.map(({ number = 0 }) => number);
    expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
  });
  await fc.assert(property, runs(15));
});

it("leaves each row that the sheet has not changed as the organiser made it, in the preview or after saving", async () => {
  const sheets = schedules.filter(({ length }) => length > 4);
  const kinds = fc.constantFrom("replace", "retitle", "skip", "swap", "remove", "delete");
  const tableEdits = fc.array(fc.tuple(kinds, fc.nat(20)), { minLength: 2, maxLength: 6 });
  const textOf = (rows: readonly Row[]): string =>
    tables[0]!([
      ["Date", "Paper", "Link", "Presenter"],
      ...rows.map((row) => [row.day, row.title, row.link, row.presenter]),
    ]);
  const property = fc.property(
    sheets,
    tableEdits,
    fc.boolean(),
    sheetEdits,
    async (first, byHand, inPreview, change) => {
      const { keys, plan, save } = await paste({}, textOf(first));
      const edits = byHand.map(([kind, row], at): PlanEdit => {
        const key = keys[row % keys.length]!;
        const paper = { title: `Choice ${at}`, link: "" };
        if (kind === "replace") return { kind, key, by: { name: "", paper } };
        if (kind === "retitle") return { kind: "describe", key, field: "title", text: paper.title };
        return kind === "swap" ? { kind, key, step: 1 } : { kind, key };
      });
      const folder = inPreview ? save(edits.reduce(editPlan, plan)) : edit(save(), edits);
      const rows = editSheet(first, change);
      const after = (await paste(folder, textOf(rows))).save();
      const untouched = keys.filter((_, at) => rows.includes(first[at]!));
      // A sheet that moves a meeting owns all the dates.
      const isMoved = rows.some((row) => first.some(({ title, day }) => title === row.title && day !== row.day));
      const ignored = { number: undefined, ...(isMoved && { day: undefined }) };
      const asMade = (files: Folder) => {
        const saved = savedPlan(files);
        return untouched.map((key) => ({ ...findMeeting(saved, key), ...ignored }));
      };
      expect(asMade(after)).toEqual(asMade(folder));
      const added = savedPlan(after).meetings.filter(({ key }) => !keys.includes(key));
      expect(added.length).toBeLessThanOrEqual(rows.filter((row) => !first.includes(row)).length);
      expect(problemsIn(parseSaved(after))).toEqual([]);
    },
  );
  await fc.assert(property, runs(10));
});
