// A season's folder in memory, read and written as the planner does.
import { editPlan, type PlanEdit } from "#reading/planner/edit-plan";
import type { Plan } from "#reading/planner/plan";
import { readPlan } from "#reading/planner/read-plan";
import { planChanges } from "#reading/planner/write-plan";
import type { FileChange } from "#reading/session/edit-front-matter";
import { type ParsedSeason, readSeason } from "#reading/season/read-season";

export type Folder = Readonly<Record<string, string>>;

export const today = "2027-01-14";

export function parseFolder({ "season.md": season, ...sessions }: Folder): ParsedSeason {
  const files = Object.entries(sessions).map(([fileName, source]) => ({ fileName, source }));
  return readSeason(season, "winter", files, { lab: () => undefined, ids: [] });
}

export const problemsIn = ({ problems, sessions }: ParsedSeason): readonly string[] =>
  [...problems, ...sessions.flatMap((each) => each.problems)].map(({ message }) => message);

export const planOf = (folder: Folder, zones = ["UTC"]): Plan =>
  readPlan(parseFolder(folder).season, zones, Date.parse(`${today}T12:00Z`));

export const applied = (folder: Folder, changes: readonly FileChange[]): Folder => ({
  ...folder,
  ...Object.fromEntries(changes.map(({ name, change }) => [name, change(folder[name] ?? "")])),
});

export const changesFor = (folder: Folder, base: Plan, plan: Plan): readonly FileChange[] =>
  planChanges(base, plan, parseFolder(folder).season, Object.keys(folder));

export function edited(folder: Folder, edits: readonly PlanEdit[], zones?: string[]): Folder {
  const base = planOf(folder, zones);
  return applied(folder, changesFor(folder, base, edits.reduce(editPlan, base)));
}

/** Returns a session for each title and meeting, in a file named after the title. */
export function folderOf(meetings: Readonly<Record<string, string>>, seasonFields = ""): Folder {
  const sessions = Object.entries(meetings).map(([title, meeting], at) => [
    `${title}.md`,
    `---\nid: s${at + 1}\nnumber: ${at + 1}\ntitle: ${title}\n${meeting ? `meeting: ${meeting}` : "when: not yet known"}\n` +
      `readings:\n  - { id: r${at}, role: primary, kind: paper, title: ${title}, authors: [] }\n---\n`,
  ]);
  return { "season.md": `---\nid: winter\ntitle: Winter 2027\n${seasonFields}---\n`, ...Object.fromEntries(sessions) };
}

export const winter = folderOf(
  {
    GFS: "2027-01-12T18:00+01:00",
    Raft: "2027-01-19T18:00+01:00",
    Dynamo: "2027-01-26T18:00+01:00",
    Bayou: "2027-02-02T18:00+01:00",
  },
  "group: Tuesday Papers\nzones:\n  - name: CET\n    zone: Europe/Berlin\n",
);
