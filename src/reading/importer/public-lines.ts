// Decides which of an import's unplaced lines may appear on a website. A schedule's extra columns often hold comments
// for organisers, so a line is withheld unless it is known to come from the page's prose or from a recognised column.
import { lettersAndDigits } from "#base/text";
import type { Corrections } from "./corrections";
import type { GroupPage } from "./page";

export function withPublicColumn(corrections: Corrections, name: string, isPublic: boolean): Corrections {
  const others = corrections.publicColumns?.filter((each) => each !== name) ?? [];
  return { ...corrections, publicColumns: isPublic ? [...others, name] : others };
}

export const columnNames = ({ tables }: GroupPage): readonly string[] => [
  ...new Set(tables.flatMap(({ columns }) => columns.map(({ name }) => name))),
];

/** Returns a function that names the column from which an unplaced line was copied, if any. */
export function columnFinder(page: GroupPage): (line: string) => string | undefined {
  const names = columnNames(page).toSorted((one, other) => other.length - one.length);
  return (line) => names.find((name) => line.startsWith(`${name}: `));
}

/** Returns the text of those lines whose column the user has chosen to publish. */
export const publicNotes = ({ corrections }: GroupPage, lines: readonly string[]): readonly string[] =>
  lines.filter((line) => corrections.publicColumns?.some((name) => line.startsWith(`${name}: `)));

/** Returns the columns with text that fits no field. */
export function extraColumns(page: GroupPage): readonly string[] {
  const columnOf = columnFinder(page);
  const used = new Set(page.sessions.flatMap(({ kept }) => kept.map(columnOf)));
  return columnNames(page).filter((name) => used.has(name));
}

const isUnderstood = ({ tables }: GroupPage, name: string): boolean =>
  tables.some(({ columns }) => columns.some((each) => each.name === name && each.column !== "other"));

/** Of a column that was understood, only the comments are withheld. */
export const extraColumnLabel = (page: GroupPage, name: string): string =>
  isUnderstood(page, name) ? `comments in “${name}”` : `“${name}”`;

export function publicLineTest(page: GroupPage): (line: string) => boolean {
  const columnOf = columnFinder(page);
  const understood = new Set(columnNames(page).filter((name) => isUnderstood(page, name)));
  const sources = page.importReport.flatMap(({ text, isProse, isSetAside, session, cells }) =>
    isProse
      ? text
      : cells.flatMap((cell) => (session !== undefined && !isSetAside && understood.has(cell.name) ? cell.text : [])),
  );
  const known = lettersAndDigits(sources.join(""));
  const recorded = new Set(page.corrections.publicLines);
  return (line) => {
    if (recorded.has(line)) return true;
    const column = columnOf(line);
    if (column !== undefined) return page.corrections.publicColumns?.includes(column) ?? false;
    return known.includes(lettersAndDigits(line));
  };
}
