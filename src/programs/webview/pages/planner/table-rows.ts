// Arranges the table: in order of date, or beside the source's lines with its prose and its long lists folded.
import { formatCount } from "#base/text";
import { isProse, type MarkedLine, unusedIn } from "#reading/importer/marked-source/lines";
import { inDateOrder, type Plan, type PlannedMeeting } from "#reading/planner/plan";

/** A meeting, or without one a day off. */
interface Entry {
  readonly key: string;
  readonly day: string;
  readonly meeting?: PlannedMeeting;
}

export interface TableRow {
  readonly key: string;
  readonly lines: readonly MarkedLine[];
  /** Undefined for lines that belong to no meeting. */
  readonly entry?: Entry | undefined;
  /** Describes lines that are hidden until the user opens them. */
  readonly fold?: string;
}

/** A longer run of undated lines outside the schedule is probably a list of candidates. */
const unfoldedLinesMax = 8;

const entriesOf = ({ meetings, daysOff }: Plan): readonly Entry[] =>
  inDateOrder([
    ...daysOff.map((day) => ({ key: day, day, time: "" })),
    ...meetings.map((meeting) => ({ ...meeting, meeting })),
  ]);

/** Follows the order of the source. An entry without a line, or moved since `imported`, is placed by its date. */
export function tableRows(plan: Plan, lines: readonly MarkedLine[], imported = plan): readonly TableRow[] {
  const entries = entriesOf(plan);
  const unplaced = new Map(entries.map((entry) => [entry.key, entry]));
  const hasMeetings = lines.some(({ rows }) => rows.length > 0);
  const rows = runsOf(lines, (line) => line.rows[0]).flatMap((run): readonly TableRow[] => {
    const entry = unplaced.get(run[0]?.rows[0] ?? "");
    if (!entry) return hasMeetings ? foldedRows(run) : run.map(looseRow);
    unplaced.delete(entry.key);
    return [{ key: entry.key, entry, lines: run }];
  });
  // Without any text between them, as in a calendar, the source's order says nothing.
  const byKey = new Map(rows.map((row) => [row.key, row]));
  if (rows.every(({ entry }) => entry))
    return entries.map((entry) => byKey.get(entry.key) ?? { key: entry.key, entry, lines: [] });
  const importedDays = new Map(imported.meetings.map(({ key, day }) => [key, day]));
  const moved = entries.filter(({ key, day }) => day !== "" && (importedDays.get(key) ?? day) !== day);
  const days = rows.flatMap(({ key }) => importedDays.get(key) || []);
  return placeByDate(rows, new Set([...moved, ...unplaced.values()]), (days[0] ?? "") > (days.at(-1) ?? ""));
}

/** Inserts each of the `entries` among the other rows, unless its own row is in order already. */
function placeByDate(source: readonly TableRow[], entries: ReadonlySet<Entry>, isNewestFirst: boolean): TableRow[] {
  const rows = [...source];
  const waiting = new Set(entries);
  const dayOf = ({ entry }: TableRow): string => (entry && !waiting.has(entry) ? entry.day : "");
  for (const entry of entries) {
    const follows = (row: TableRow): boolean =>
      entry.day !== "" && dayOf(row) !== "" && (isNewestFirst ? dayOf(row) < entry.day : dayOf(row) > entry.day);
    const from = rows.findIndex((row) => row.entry === entry);
    const next = rows.findIndex(follows);
    const previous = rows.findLastIndex((row) => dayOf(row) !== "" && !follows(row));
    if (from <= previous || (next >= 0 && from > next)) {
      const [row = { key: entry.key, entry, lines: [] }] = from < 0 ? [] : rows.splice(from, 1);
      const later = rows.findIndex(follows);
      const end = rows.findLastIndex((each) => each.entry) + 1 || rows.length;
      rows.splice(later < 0 ? end : later, 0, row);
    }
    waiting.delete(entry);
  }
  return rows;
}

const looseRow = (line: MarkedLine): TableRow => ({ key: `line ${line.index}`, lines: [line] });

function foldedRows(lines: readonly MarkedLine[]): readonly TableRow[] {
  const isUndated = (line: MarkedLine): boolean => !line.table && unusedIn(line).every(({ kind }) => kind !== "date");
  const fold = (run: readonly MarkedLine[], text: string): TableRow => ({
    key: `fold ${run[0]?.index}`,
    lines: run,
    fold: text,
  });
  const foldProse = (run: readonly MarkedLine[]): readonly TableRow[] =>
    run.length > 1 && run.every(isProse)
      ? [fold(run, `${formatCount(run.length, "line")} of text, with no date or link`)]
      : run.map(looseRow);
  return runsOf(lines, isUndated).flatMap((run) => {
    const count = run.flatMap(unusedIn).filter(({ kind }) => kind === "link").length;
    return count > unfoldedLinesMax && run.length > unfoldedLinesMax && run.every(isUndated)
      ? [fold(run, `${formatCount(run.length, "line")} with ${formatCount(count, "unused link")}, and no date`)]
      : runsOf(run, isProse).flatMap(foldProse);
  });
}

/** Splits a list wherever the key changes. */
function runsOf<T>(items: readonly T[], keyOf: (item: T) => unknown): readonly (readonly T[])[] {
  const keys = items.map(keyOf);
  const starts = keys.flatMap((key, at) => (at === 0 || key !== keys[at - 1] ? at : []));
  return starts.map((start, nth) => items.slice(start, starts[nth + 1]));
}
