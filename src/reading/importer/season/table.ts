// Takes an import or a paste into the planner's table: merges it in memory, and reads the result as a plan. Saving
// writes that merge together with the user's edits to the plan. The terminal takes the same steps, without the table.
import { hashText } from "#reading/hash";
import type { Plan } from "#reading/planner/plan";
import { readPlan } from "#reading/planner/read-plan";
import { planChanges, setZone } from "#reading/planner/write-plan";
import type { Season } from "#reading/model/session";
import { type Corrections, noCorrections } from "../corrections";
import { matchSessions, traceLastImport } from "../merge/match-sessions";
import { isTablePart, withPageColumns } from "../merge/table-columns";
import type { GroupPage } from "../page";
import { readGroupPage } from "../read-page";
import type { FileAccess, FileTexts } from "./file-access";
import type { Conflict, ImportPlan } from "./plan";
import { changing, conflictsOf, importedFiles, planImport, readEarlierImport } from "./plan";
import { lastImport, readStored } from "./private-details";
import { type ImportSource, readPinned } from "./source";

export interface TableContext<Location> {
  readonly files: FileAccess<Location>;
  readonly folder: Location;
  /** A new season has its id and title, but no sessions and no files. */
  readonly season: Season;
  /** The season as the table showed it before the import. */
  readonly plan: Plan;
  readonly parse: (files: FileTexts) => Season;
  readonly today: string;
  /** In milliseconds since 1970. */
  readonly now: number;
}

/** How a source is read. */
interface Interpretation {
  /** The name under which the season records the source. */
  readonly file: string;
  readonly corrections: Corrections;
  /** The year for dates without one, unless the page or a correction gives it. */
  readonly year?: number | undefined;
}

/** Starts from the season's stored corrections. A paste, which has no file name, may be a new version of its source. */
export async function firstInterpretation<Location>(
  { files, folder, season, plan, today }: TableContext<Location>,
  source: ImportSource<Location>,
): Promise<Interpretation> {
  const earlier = await readEarlierImport(files, { folder, season }, source, "");
  const read = (text: string, { corrections, year }: Omit<Interpretation, "file">): GroupPage =>
    readGroupPage(text, source.name, { today, place: plan.zone, corrections, year });
  const previous = read(lastImport(await readStored(files, folder)).text ?? "", earlier);
  const isNewVersion = source.file === "" && coversMostOf(read(source.text, earlier), previous, season);
  const { columns, publicColumns, dayFirst } = earlier.corrections;
  const start: Interpretation =
    source.file !== "" || isNewVersion
      ? { ...earlier, file: source.file || (earlier.corrections.source ?? "") }
      : { file: "", corrections: { ...noCorrections, columns, publicColumns, dayFirst } };
  return { file: start.file || `pasted-${hashText(source.text)}`, corrections: start.corrections, year: start.year };
}

/** Only a whole sheet may cancel the meetings that it omits. A few rows, or a sheet in place of a page, may not. */
function coversMostOf(page: GroupPage, previous: GroupPage, season: Season): boolean {
  const isText = ({ importReport }: GroupPage): boolean => importReport.some(({ isProse }) => isProse);
  const last = traceLastImport(previous, season).listing;
  const common = [...matchSessions(page, season, { last }).keys()].filter((each) => last.has(each));
  return isText(page) === isText(previous) && common.length * 2 > last.size;
}

interface TableImport {
  /** The season after the import. */
  readonly plan: Plan;
  /** Returns the files after the import and the user's edits to `plan`. The page wins the `taken` conflicts. */
  readonly filesWith: (edited: Plan, taken: readonly Conflict[]) => FileTexts;
  /** The conflicts that the table cannot show. */
  readonly conflicts: readonly Conflict[];
}

/** `zone` applies if neither the season nor the page names one. */
export function mergedTable(
  merge: ImportPlan,
  { season, parse, now }: Pick<TableContext<unknown>, "season" | "parse" | "now">,
  zone: string,
): TableImport {
  const merged = readPlan(parse(importedFiles(merge)), [merge.page.place ?? zone], now);
  // A file that no import has written differs from the page mostly in its formatting.
  const planned = merge.planned.filter(({ before }) => before !== undefined);
  return {
    plan: withPageColumns(merged, merge, season),
    conflicts: conflictsOf({ planned }).filter(({ key }) => !isTablePart(key)),
    filesWith: (edited, taken) => {
      const texts = new Map(importedFiles(merge, taken));
      for (const { name, change } of planChanges(merged, edited, parse(texts), [...texts.keys()]))
        texts.set(
          name,
          changing(name, () => change(texts.get(name) ?? "")),
        );
      return texts;
    },
  };
}

/** The result's corrections have the guessed year and time zone filled in. */
export async function importIntoTable<Location>(
  context: TableContext<Location>,
  given: ImportSource<Location>,
  { file, corrections, year }: Interpretation,
): Promise<TableImport & { readonly corrections: Corrections; readonly merge: ImportPlan }> {
  const { files, plan: before, parse, today } = context;
  const source = { ...given, file };
  const pinned = readPinned(source, { today, place: before.zone, year, corrections });
  const merge = await planImport(files, context, source, pinned, await readEarlierImport(files, context, source, ""));
  const table = {
    ...mergedTable(merge, context, before.zone),
    merge,
    corrections: pinned.options.corrections ?? corrections,
  };
  if (merge.stored.size > 0) return table;
  // A new season takes the settings that the planner has suggested.
  const { ask, site, where, call, audience } = before;
  const filesWith: TableImport["filesWith"] = (edited, taken) => {
    const texts = new Map(table.filesWith(edited, taken));
    if (parse(texts).zones.length === 0) texts.set("season.md", setZone(edited.zone)(texts.get("season.md") ?? ""));
    return texts;
  };
  return {
    ...table,
    plan: { ...table.plan, ask, site, where, call, audience },
    filesWith,
  };
}
