// Decides what each column of a table holds, from its name or, failing that, from its contents.
import { containsOneDate, isOnlyDate, withoutRangeEnd } from "#reading/dates/dated-text";
import { noMeetingPattern } from "#reading/dates/no-meeting";
import { isAuthorList } from "../citations/author-names";
import { classifyText } from "../citations/entries";
import type { Corrections } from "../corrections";
import type { LabelledText } from "../page";
import { columnKindOf, normaliseColumnName, descriptionColumnPattern, isAsideColumn } from "../text/column-names";
import type { ColumnKind } from "../text/column-names";
import { isPdfPath } from "./amendments";
import { findLinks, isWebUrl, profileTarget } from "../text/links";
import { isPlaceholder, stripMarkup } from "../text/plain";
import { mentionsChapter } from "../books/chapter-mentions";
import { isNumberList, namesChapter, pageRangeIn } from "../books/chapter-text";
import { isBookColumn, isChapterColumn, isPagesColumn, isSectionColumn, isTypeColumn } from "../text/column-names";
import { kindNamed } from "../text/kind-names";

export interface TableRow {
  readonly cells: readonly string[];
  /** The row's lines, from `from` up to `to`. */
  readonly from: number;
  readonly to: number;
}

export interface SourceTable {
  /** The line above which the planner offers the choice of columns. */
  readonly line: number;
  readonly names: readonly string[];
  readonly rows: readonly TableRow[];
  readonly isPlain?: boolean;
  /** The cells are separated by tabs, as they are on the clipboard. */
  readonly isCopied?: boolean;
  /** The rows are the entries of a data file, whose keys come in any order. */
  readonly isData?: boolean;
}

const nameLengthMax = 24;

/** Each of these fields comes from one column, or from numbered ones. A rival stays an extra column, and is marked. */
const singleKinds: readonly ColumnKind[] = ["date", "time", "topic", "presenter", "where", "length"];
const plainName =
  /^(?:(?:meeting|session|talk|discussion|presentation) )?(?:date|time|presenter|speaker|lead(?:er)?)s?$/i;

/** Matches "3", "Week 3" and "#3". */
export const numberCellPattern = /^\D{0,12}(\d{1,4})\D{0,2}$/;

const hasTitledLink = (text: string): boolean => classifyText(text, "none").readings.some(({ title }) => title !== "");
const isSubject = (text: string): boolean =>
  /\p{L}{3}/u.test(text) && !numberCellPattern.test(stripMarkup(text)) && !containsOneDate(text);

const isLinkedProfile = (text: string): boolean =>
  findLinks(text).some(({ label, target }) => label !== "" && profileTarget.test(target));

export const isReadingList = (name: string): boolean => /readings?|papers/i.test(name);

/** Whether a column describes a paper. A venue may be the meeting's room, and a plain "link" its own page. */
export const isPaperDetail = (column: ColumnKind | undefined, name: string): boolean =>
  column === "authors" || (column === "link" && /paper|pdf|doi/i.test(name));

export function inferColumns(
  { names, rows, isCopied, isData }: SourceTable,
  { columns: chosen }: Corrections,
): readonly ColumnKind[] {
  // "date1" and "date2" are both dates.
  const stems = names.map((name) => name.replace(/(?<=\p{L})[\s_-]?\d$/u, ""));
  const counts = new Map<string, number>();
  for (const stem of stems) counts.set(stem, (counts.get(stem) ?? 0) + 1);
  const columns = stems.map((stem, at) => columnKindOf(counts.get(stem) === 1 ? (names[at] ?? "") : stem));
  const cellsAt = (at: number): readonly string[] =>
    rows
      .map(({ cells }) => cells[at] ?? "")
      .filter((text) => text.trim() !== "" && !noMeetingPattern.test(text) && !isPlaceholder(text));
  const mostly = (at: number, test: (text: string) => boolean): boolean =>
    cellsAt(at).filter(test).length * 2 > cellsAt(at).length;
  const has = (column: ColumnKind): boolean => columns.includes(column);
  const infer = (column: ColumnKind, from: ColumnKind[], test: (text: string, at: number) => boolean): void => {
    const fits = (each: ColumnKind, at: number): boolean =>
      from.includes(each) && !isAsideColumn(names[at] ?? "") && mostly(at, (text) => test(text, at));
    if (!has(column) && columns.some(fits)) columns[columns.findIndex(fits)] = column;
  };
  names.forEach((name, at) => {
    // A column called "Lecture" or "Class" may hold numbers or subjects. In French, "lecture" is the reading.
    if (columns[at] === "number" && mostly(at, isSubject))
      columns[at] =
        /^lectures?$/i.test(name) && !has("paper") && !has("topic") ? "paper" : has("topic") ? "other" : "topic";
    // A column called "Required" may hold readings, or only say yes or no.
    if (/^(?:required|mandatory)$/i.test(name) && mostly(at, (text) => /\S\s+\S|\]\(/.test(text)))
      columns[at] = "paper";
    if (isTypeColumn(name) && cellsAt(at).some(kindNamed)) columns[at] = "type";
    if (isPagesColumn(name) && mostly(at, (text) => pageRangeIn(text) !== undefined)) columns[at] = "pages";
    if (isSectionColumn(name) && mostly(at, (text) => /\d\.\d/.test(text))) columns[at] = "paper";
    // Whatever their columns are called, "Chapter 3" is a reading, and a link to somebody's profile is a presenter.
    const mayBeRead = !isAsideColumn(name) || /^(?:assignment|homework)s?$/i.test(name);
    const isAssignment = (text: string): boolean =>
      namesChapter(text) || mentionsChapter(text) || (/^(?:material|content)s?$/i.test(name) && isNumberList(text));
    const holdsReadings = (column: ColumnKind, index: number): boolean =>
      column === "paper" && !isBookColumn(names[index] ?? "");
    // The other columns are searched last, because a line of commas has thousands of them.
    if (columns[at] === "other" && mayBeRead && mostly(at, isAssignment) && !columns.some(holdsReadings))
      columns[at] = "paper";
    if (columns[at] === "other" && mostly(at, isLinkedProfile) && !has("presenter")) columns[at] = "presenter";
    // Beside a list of readings, a title is the meeting's, unless authors or a paper's link belong to it.
    const list = names.findIndex((other, index) => index !== at && isReadingList(other) && columns[index] === "paper");
    const describesTitle = (other: string, index: number): boolean =>
      isPaperDetail(columns[index], other) && (isData === true || (index > at && (list < at || index < list)));
    if (/^(?:lecture )?title$/i.test(normaliseColumnName(name)) && list >= 0 && !names.some(describesTitle))
      columns[at] = "topic";
  });
  // Beside a column of titles, one called "Paper" may hold only the files.
  const files = columns.findIndex((column, at) => column === "paper" && mostly(at, isPdfPath));
  if (files >= 0 && columns.some((column, at) => at !== files && (column === "paper" || column === "topic")))
    columns[files] = "link";
  infer("date", ["other", "number", "time"], isOnlyDate);
  infer("date", ["other", "number", "time"], containsOneDate);
  infer("date", ["other", "number", "time"], (text) => isOnlyDate(withoutRangeEnd(text)));
  // Without another date, the day by which the reading is due is the meeting's.
  const due = names.findIndex(
    (name, at) => /\b(?:due|deadline|by|end)\b/i.test(name) && mostly(at, (text) => isOnlyDate(stripMarkup(text))),
  );
  const isReading = (column: ColumnKind, at: number): boolean =>
    at !== due &&
    (isChapterColumn(names[at] ?? "") ||
      mostly(at, namesChapter) ||
      (column === "paper" && /read|paper/i.test(names[at] ?? "")));
  if (!has("date") && due >= 0 && columns.some(isReading)) columns[due] = "date";
  const describes = (text: string, at: number): boolean =>
    descriptionColumnPattern.test(normaliseColumnName(names[at] ?? "")) && (!has("paper") || text.length < 90);
  if (!has("topic")) infer(has("paper") ? "topic" : "paper", ["other"], describes);
  // If the papers have links of their own, a column of URLs leads elsewhere.
  if (!columns.some((column, at) => column === "paper" && mostly(at, hasTitledLink)))
    infer("link", ["other"], (text) => isWebUrl(text.trim()));
  infer("paper", ["other", "link"], hasTitledLink);
  if (isCopied && has("date") && !has("paper") && names.every((name) => /^Column \d+$/.test(name))) {
    // Rows copied without their header name the paper first and then its presenter, unless the second text is long.
    const [first = -1, second = -1] = columns.flatMap((column, at) =>
      column === "other" && mostly(at, isSubject) ? at : [],
    );
    const isSwapped =
      mostly(second, ({ length }) => length > nameLengthMax) && mostly(first, ({ length }) => length <= nameLengthMax);
    if (first >= 0) columns[first] = isSwapped ? "presenter" : "paper";
    if (second >= 0) columns[second] = isSwapped ? "paper" : "presenter";
  } else if (!has("topic") && (!has("paper") || names.every((name) => /^Column \d+$/.test(name)))) {
    infer("presenter", ["other"], (text) => /\S\s+\S/.test(text) && isAuthorList(stripMarkup(text), false));
    infer(has("paper") ? "topic" : "paper", ["other"], (text) => /\p{L}{2,}\s+\p{L}/u.test(text) && text.length < 200);
  }
  const isChosen = (at: number): boolean => Object.hasOwn(chosen, names[at] ?? "");
  const kinds = columns.map((column, at) => (isChosen(at) ? (chosen[names[at] ?? ""] ?? column) : column));
  // A column of weekdays only completes the date.
  const supplies = (kind: ColumnKind, at: number): boolean =>
    kinds[at] === kind && (kind !== "date" || mostly(at, containsOneDate));
  // Of several topic columns, the most specific one supplies the titles.
  const isPlain = (at: number): boolean => plainName.test(normaliseColumnName(stems[at] ?? ""));
  const rank = (at: number): number => (kinds[at] === "topic" ? new Set(cellsAt(at)).size : Number(isPlain(at)));
  return kinds.map((column, at) => {
    if (isChosen(at) || !singleKinds.includes(column) || !supplies(column, at)) return column;
    const rivals = [...kinds.keys()].filter((each) => supplies(column, each)).toSorted((a, b) => rank(b) - rank(a));
    const best = rivals.find(isChosen) ?? rivals[0] ?? at;
    return best === at || (stems[at] === stems[best] && !stems[at]?.startsWith("Column")) ? column : "other";
  });
}

/** Returns "named" if the user chose the column's meaning, or its name gives it. */
export function columnOrigin(name: string, column: ColumnKind, { columns }: Corrections): LabelledText["origin"] {
  const named = [name, name.replace(/[\s_-]?\d$/, "")].map(columnKindOf);
  const holdsTitles = named.includes("paper") || /^(?:talk|seminar|lecture|what|required|section)s?$/i.test(name);
  const isNamed = named.includes(column) || (holdsTitles && (column === "paper" || column === "topic"));
  return isNamed || Object.hasOwn(columns, name) ? "named" : "inferred";
}

/** Whether the columns describe meetings. With `allowsUndated`, a table of papers is enough. */
export function isScheduleTable(columns: readonly ColumnKind[], allowsUndated: boolean): boolean {
  const has = (...kinds: readonly ColumnKind[]): boolean => kinds.some((kind) => columns.includes(kind));
  return has("paper", "topic", "pages")
    ? has("date", "number") || (allowsUndated && has("paper", "link"))
    : has("date") && has("presenter");
}
