// A season's folder in memory, into which text is pasted and saved as the planner does it.
import { posix } from "node:path";
import { sheetOf } from "#reading/importer/merge/table-columns";
import type { FileAccess } from "#reading/importer/season/file-access";
import { importSource, readPinned } from "#reading/importer/season/source";
import { firstInterpretation, importIntoTable, type TableContext } from "#reading/importer/season/table";
import type { PlanEdit } from "#reading/planner/edit-plan";
import { emptyPlan, type Plan } from "#reading/planner/plan";
import { rebaseOntoImport } from "#reading/planner/rebase-plan";
import { edited, type Folder, parseFolder, planOf, today } from "../planner/season-folder";

const withoutRecords = (folder: Folder): Folder =>
  Object.fromEntries(Object.entries(folder).filter(([name]) => !name.startsWith("group-page.")));

export const parseSaved = (folder: Folder): ReturnType<typeof parseFolder> => parseFolder(withoutRecords(folder));
export const savedPlan = (folder: Folder): Plan => planOf(withoutRecords(folder));
export const edit = (folder: Folder, edits: readonly PlanEdit[]): Folder => ({
  ...folder,
  ...edited(withoutRecords(folder), edits),
});

/** An empty folder is a new season. */
export async function paste(folder: Folder, text: string, interpretation?: Parameters<typeof importIntoTable>[2]) {
  const isNew = Object.keys(folder).length === 0;
  const files: FileAccess<string> = {
    join: posix.join,
    pathOf: (path) => path,
    exists: async () => false,
    read: async (path) => folder[posix.relative("/season", path)],
    rootOf: (path) => path,
  };
  const context: TableContext<string> = {
    files,
    folder: "/season",
    season: parseSaved(isNew ? { "season.md": "---\nid: new\ntitle: New\ngroup: Club\n---\n" } : folder).season,
    plan: isNew ? { ...emptyPlan(today, "UTC"), time: "" } : savedPlan(folder),
    parse: (texts) => parseSaved(Object.fromEntries(texts)).season,
    today,
    now: Date.parse(`${today}T12:00Z`),
  };
  const source = importSource("/", "", text);
  const imported = await importIntoTable(
    context,
    source,
    interpretation ?? (await firstInterpretation(context, source)),
  );
  const { plan } = rebaseOntoImport(context.plan, context.plan, imported.plan, context.plan.time);
  return {
    ...imported,
    imported: imported.plan,
    keys: imported.merge.keys,
    sheet: sheetOf(
      readPinned(source, { today, corrections: imported.corrections }).page,
      imported.merge.keys,
      plan.zone,
    ),
    plan,
    save: (table = plan): Folder => ({ ...folder, ...Object.fromEntries(imported.filesWith(table, [])) }),
  };
}

/** Returns "day | title | presenter" for each meeting that is held. */
export const rowsOf = ({ meetings }: Plan): readonly string[] =>
  meetings.flatMap(({ status, day, title, presenter }) =>
    status === "cancelled" ? [] : `${day} | ${title} | ${presenter}`,
  );
