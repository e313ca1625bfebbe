// Random planner edits on hand-written seasons lose no text, and change no id or calendar UID.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { editPlan, type PlanEdit } from "#reading/planner/edit-plan";
import { findMeeting, isReplaced, type Plan, withReplacements } from "#reading/planner/plan";
import { readPlan } from "#reading/planner/read-plan";
import { rhythms } from "#reading/planner/rhythm";
import { planChanges } from "#reading/planner/write-plan";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { calendar } from "#reading/schedule/calendar";
import { addDays } from "#reading/dates/instant";
import type { Season, Session } from "#reading/model/session";
import { applied, type Folder, parseFolder, planOf, problemsIn, today } from "./season-folder";

/** Each KEEP stands for text that somebody wrote, and is given a number of its own. */
const sessionSource = (number: number): fc.Arbitrary<string> => {
  const day = addDays("2026-12-29", 7 * number);
  return fc
    .tuple(
      fc.constantFrom(
        `---\nid: s${number}\nnumber: ${number} # KEEP`,
        `---\n# KEEP\nnumber: ${number}\nid: "x${number}"`,
      ),
      fc.constantFrom("title: Logs", "title: >- # KEEP\n  Old\n  logs\n", "'title': 'It''s'   # KEEP"),
      fc.constantFrom(
        `meeting: ${day}T17:00:00Z # KEEP`,
        `meeting: "${day}T19:30+01:00"\n# KEEP\nwhen: KEEP,\n  KEEP`,
        `meeting: ${day}\ncancelled: true # KEEP`,
        `meeting:\n  # KEEP\n  ${day}`,
        "when: KEEP",
      ),
      fc.constantFrom("presenter: Ada # KEEP", "standfirst: |\n  KEEP\n  meeting: KEEP", "where: KEEP"),
      fc.constantFrom(
        "openSlot: true\nreadings: [] # KEEP",
        "readings:\n- { id: 7, role: primary, kind: paper, title: Logs, authors: [Ada], note: KEEP } # KEEP",
        "readings: # KEEP\n  - id: a\n    role: primary\n    kind: paper\n    title: Logs # KEEP\n    # KEEP\n" +
          "    link: https://example.org/a\n    authors: []\n    why: >\n      KEEP\n    # KEEP\n" +
          "  - { id: b, role: related, kind: paper, title: KEEP, authors: [] }",
      ),
      fc.constantFrom(
        "---",
        "groups: [{ id: q, title: KEEP }]\n---\nKEEP\n\n---\nnumber: KEEP\n\n## Minutes\n\nKEEP\n",
      ),
    )
    .map((lines) => lines.join("\n"));
};

const seasonSource = fc.constantFrom(
  "",
  "---\nid: old\ntitle: Old # KEEP\ndaysOff: [2027-02-16]\n---\nKEEP\n",
  "---\nid: old\nuid: u1\ntitle: Old\nwhere: Room 1 # KEEP\nzones:\n  - name: CET # KEEP\n    zone: Europe/Berlin\n" +
    "  - { name: KEEP, zone: Asia/Tokyo }\ndaysOff:\n  # KEEP\n  - 2027-02-09 # KEEP\ndescription: KEEP\n---\n",
);

const folders = fc
  .tuple(fc.boolean(), seasonSource, ...[1, 2, 3, 4, 5].map(sessionSource))
  .map(([isWindows, ...sources]): Folder => {
    let count = 0;
    const files = sources.map((source, at) => {
      const text = source.replaceAll("KEEP", () => `keep${count++}x`);
      return [
        at === 0 ? "season.md" : `${at}-logs.md`,
        isWindows && text ? `\uFEFF${text.replaceAll("\n", "\r\n")}` : text,
      ];
    });
    return Object.fromEntries(files.filter(([, text]) => text !== ""));
  });

const typed = fc.constantFrom("Logs", "null", "1.10", 'A "b": #c', "$& \\ {a} %", "漢字", "- [x]", "---", "1984");
const choices = fc.record({ kind: fc.noBias(fc.nat(16)), row: fc.nat(20), value: fc.nat(90), text: typed });

function editFor(
  plan: Plan,
  { kind, row, value, text }: { kind: number; row: number; value: number; text: string },
): PlanEdit {
  const oneOf = <const T>(items: readonly T[]): T => items[value % items.length]!;
  const { key, papers, status } = plan.meetings[row % plan.meetings.length]!;
  const day = addDays(today, value + 1);
  const paper = { title: text, link: oneOf(["", "https://example.org/b#c"]) };
  const edits: readonly PlanEdit[] = [
    { kind: "swap", key, step: oneOf([-1, 1]) },
    { kind: "skip", key },
    { kind: status === "cancelled" ? "restore" : "remove", key },
    { kind: "date", key, slot: { day, time: oneOf(["", "23:30"]) } },
    { kind: "describe", key, field: oneOf(["title", "short", "presenter"]), text },
    { kind: "describe", key, field: "presenter", text: "" },
    { kind: "paper", key, index: 0, paper: { ...papers[0], ...paper } },
    { kind: "set", field: oneOf(["group", "title", "where"]), text },
    { kind: "set", field: "zone", text: oneOf(["America/New_York", "Asia/Kolkata"]) },
    { kind: "time", time: oneOf(["", "09:15"]) },
    { kind: "schedule", start: day, rhythm: oneOf(rhythms) },
    { kind: "weekday", weekday: value % 7, today },
    { kind: "add", papers: [{ name: "", paper }] },
    { kind: "dayOff", day: plan.daysOff[0] ?? day, isOff: plan.daysOff.length === 0 },
    status === "planned" ? { kind: "replace", key, by: { name: "", paper } } : { kind: "skip", key },
    { kind: "removePaper", key, index: 0 },
    { kind: "presenters", key, names: [text, "", "Bo"] },
    {
      kind: "insert",
      meeting: {
        status: "planned",
        title: text,
        short: "",
        presenter: "Bo",
        papers: oneOf([[], [paper]]),
        day,
        time: "",
      },
    },
  ];
  return edits[kind]!;
}

const keptIn = (text = ""): readonly string[] => (text.match(/keep\d+x/g) ?? []).toSorted();

function identityOf(season: Season, session: Session) {
  const event = calendar(publicSeason(season), [{ ...publicSession(session), meeting: today }], {
    stamp: 0,
    locale: "en",
  })!;
  return { id: session.id, season: season.id, uid: /^UID:.*/m.exec(event)![0] };
}

/** What the page shows. Only planned meetings keep their local time when the zone changes. */
function contentOf({ group, title, where, meetings }: Plan) {
  const rows = meetings.map(({ papers, day, time, status, ...each }) => {
    const date = status === "planned" && day >= today ? [day, time] : status === "cancelled";
    return JSON.stringify([
      each.title,
      each.short,
      each.presenter,
      papers.map((paper) => [paper.title, paper.link]),
      date,
    ]);
  });
  return { group, title, where, rows: rows.toSorted() };
}

function saveAndCheck(before: Folder, base: Plan, plan: Plan): Folder {
  const { season: old } = parseFolder(before);
  const changes = planChanges(base, plan, old, Object.keys(before));
  expect(planChanges(base, base, old, Object.keys(before))).toEqual([]);
  const after = applied(before, changes);
  const saved = withReplacements(base, plan);
  const parsed = parseFolder(after);
  expect(problemsIn(parsed)).toEqual([]);
  expect(applied(after, changes), "a repeated write").toEqual(after);
  for (const [name, text] of Object.entries(before)) {
    expect(keptIn(after[name]), name).toEqual(keptIn(text));
    if (text.includes("\r\n")) expect(after[name]).not.toMatch(/[^\r]\n/);
  }
  for (const was of old.sessions) {
    const now = parsed.season.sessions.find(({ fileName }) => fileName === was.fileName)!;
    expect(identityOf(parsed.season, now)).toEqual(identityOf(old, was));
    const ids = was.readings.map(({ id }) => id);
    if (isReplaced(findMeeting(base, was.fileName)!, findMeeting(saved, was.fileName)!))
      expect([now.readings.filter(({ id }) => ids.includes(id)), now.sections, now.standfirst]).toEqual([
        [],
        [],
        undefined,
      ]);
    else expect([now.readings.slice(0, ids.length).map(({ id }) => id), now.body]).toEqual([ids, was.body]);
    if (plan.meetings.some(({ key, status }) => key === was.fileName && status === "past"))
      expect([now.meeting, now.number], "a past meeting").toEqual([was.meeting, was.number]);
  }
  expect(contentOf(readPlan(parsed.season, [base.zone], Date.parse(`${today}T12:00Z`)))).toEqual(contentOf(saved));
  return after;
}

it("saves exactly the edited plan, and keeps all other text, every id and every calendar UID", async () => {
  const runs = process.env["FUZZ_RUNS"];
  const saves = fc.array(fc.array(choices, { minLength: 1, maxLength: 8 }), { minLength: 1, maxLength: 2 });
  const property = fc.property(folders, saves, (start, rounds) => {
    let folder = start;
    for (const round of rounds) {
      const base = planOf(folder);
      folder = saveAndCheck(
        folder,
        base,
        round.reduce((plan, each) => editPlan(plan, editFor(plan, each)), base),
      );
    }
  });
  await fc.assert(property, runs ? { numRuns: Number(runs) } : { numRuns: 50, seed: 1 });
});
