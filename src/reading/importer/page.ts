// The result of reading a schedule: its season, its sessions, and what became of each line.
import { formatCount } from "#base/text";
import type { Reading, Season } from "#reading/model/session";
import type { Corrections, FieldEdit, EditableField } from "./corrections";
import type { ColumnKind } from "./text/column-names";
import type { MarkdownLink } from "./text/links";

export interface GroupPage {
  /** The text of the file, and the corrections that were applied to it. */
  readonly text: string;
  readonly corrections: Corrections;
  readonly season: PageSeason;
  /** Ordered by number. Numbers are unique. */
  readonly sessions: readonly PageSession[];
  /** One per session, in the same order. */
  readonly sources: readonly SessionSource[];
  readonly cancelled: readonly CancelledMeeting[];
  /** Every table on the page, whether or not it was recognised as a schedule. */
  readonly tables: readonly PageTable[];
  /** The year of the first meeting, if the dates themselves have none. */
  readonly year?: number | undefined;
  /** The same year, if the page does not state it. */
  readonly guessedYear?: number | undefined;
  /** Set if the dates could be read either way. `isGuess` holds unless the page or the user has settled it. */
  readonly dateOrder?: { readonly example: string; readonly dayFirst: boolean; readonly isGuess: boolean } | undefined;
  /** The IANA zone that was applied to times without one. */
  readonly place?: string | undefined;
  /** What the lists below the sessions' headings were taken for, if there are any. */
  readonly lists?: Corrections["lists"];
  /** Why no session was found. */
  readonly cause?: string | undefined;
  /** One entry per line of the page, after HTML has been converted to Markdown. */
  readonly importReport: readonly LineReport[];
}

/** `published` is an instant or empty. `body` holds the text outside the sessions. */
export interface PageSeason extends Pick<
  Season,
  "title" | "group" | "description" | "published" | "zones" | "body" | "book"
> {
  /** The title is only the file's name, so an existing season keeps its own. */
  readonly isUntitled?: boolean;
}

export interface PageSession {
  readonly number: number;
  readonly title: string;
  readonly meeting?: string | undefined;
  /** The date as the page words it, if that says more than `meeting`. */
  readonly when?: string | undefined;
  readonly minutes?: number | undefined;
  readonly where?: string | undefined;
  readonly presenter?: string | undefined;
  readonly readings: readonly PageReading[];
  readonly groups: readonly PagePointGroup[];
  /** The points record a past meeting, so they are written as its minutes. */
  readonly arePointsMinutes?: boolean;
  /** Any other minutes, verbatim. */
  readonly record: readonly string[];
  readonly slides?: string | undefined;
  readonly recording?: string | undefined;
  /** The page has a date for the meeting, and nothing else. */
  readonly isOpenSlot?: boolean;
  /** The page says that the discussion points are still to come. */
  readonly open: boolean;
  /** Text that fits no field, verbatim. */
  readonly kept: readonly string[];
}

/** Where a session came from. */
export interface SessionSource {
  /** The text, usually of one of its lines, that identifies the session in corrections. */
  readonly line: string;
  /** The fields as the page has them. `readings` is a fingerprint. */
  readonly read: Readonly<Record<EditableField | "readings", string>>;
  readonly typed: readonly FieldEdit[];
  /** Indexes into `importReport`. */
  readonly lines: readonly number[];
  /** The session's links that are not readings. */
  readonly otherLinks: readonly Pick<MarkdownLink, "label" | "target">[];
  readonly cells: LineReport["cells"];
  readonly fields: readonly LabelledText[];
  readonly hasHeading: boolean;
  /** The session came from structured data, in which every value is labelled. */
  readonly isVerbatim: boolean;
  /** Neither the date nor the heading above it gives the meeting's year, and no guess for the whole page covers it. */
  readonly hasInferredYear: boolean;
  /** A warning from the parser, usually about the date. */
  warning: string | undefined;
  /** Words that were taken for a book's title, but may not be one. */
  readonly doubtedBook: string | undefined;
}

/** A cell of a table, or the text after a label such as "Presenter:". */
export interface LabelledText {
  readonly name: string;
  readonly column: ColumnKind;
  readonly text: string;
  /** Whether the column's name or its contents say what it holds, or the text is left over after the last heading. */
  readonly origin: "named" | "inferred" | "surplus";
  /** The index in `importReport` of the last line of its row. */
  readonly line: number;
}

interface CancelledMeeting extends Pick<PageSession, "title" | "meeting" | "when"> {
  /** Indexes into `importReport`. */
  readonly lines: readonly number[];
}

export interface PageTable {
  readonly line: number;
  readonly columns: readonly { readonly name: string; readonly column: ColumnKind }[];
}

export interface PageReading extends Pick<Reading, "role" | "kind" | "title" | "authors"> {
  readonly year?: number | undefined;
  readonly venue?: string | undefined;
  /** A web URL, or a path relative to the page. A leading "/" is the site's root. */
  readonly link?: string | undefined;
}

export interface PagePointGroup {
  readonly title: string;
  readonly points: readonly PagePoint[];
}

export interface PagePoint {
  /** One line of Markdown. */
  readonly text: string;
  /** The index of the parent point within the group. */
  readonly under?: number;
}

export interface LineReport {
  readonly text: string;
  /** The index of the line in the imported file. */
  readonly source: number;
  readonly session?: number | undefined;
  /** False for a day off, a row of a schedule's table, and every line of a spreadsheet or a data file. */
  readonly isProse: boolean;
  /** The user has removed the line's session, or said that the line holds none. */
  readonly isSetAside: boolean;
  /** The content, by column. Empty for syntax and settings. */
  readonly cells: readonly { readonly name: string; readonly text: string; readonly written?: string }[];
}

/** Describes the guesses that affect the whole page. */
export function describeAssumptions({
  guessedYear,
  dateOrder,
  place,
  lists,
  corrections,
}: GroupPage): readonly string[] {
  const hint = "To use another, write it after the time, as in “18:00 Europe/Berlin”.";
  const first = dateOrder?.dayFirst === true ? "day" : "month";
  return [
    ...(guessedYear === undefined ? [] : [`The page gives no year, so ${guessedYear} was assumed.`]),
    ...(dateOrder && corrections.dayFirst === undefined
      ? [`Dates such as ${dateOrder.example} were read with the ${first} first.`]
      : []),
    ...(place === undefined ? [] : [`Times without a time zone were read as ${place}. ${hint}`]),
    ...(lists === "minutes" && !corrections.lists
      ? ["Most list items are statements, so they were taken for minutes."]
      : []),
  ];
}

/** Returns why a page cannot be saved yet, if the order of its days and months is only a guess. */
export const describeOpenOrder = ({ dateOrder }: GroupPage): string | undefined =>
  dateOrder?.isGuess ? `Dates such as ${dateOrder.example} could have the day or the month first.` : undefined;

/** Lists the fields that are saved besides a session's date, title, presenter, place and readings. */
export function describeOtherFields({ minutes, slides, recording, groups, record, readings }: PageSession): string[] {
  const points = groups.flatMap((group) => group.points).length;
  const citations = readings.flatMap(({ title, authors, year, venue }) => {
    const facts = [authors[0] && `Authors: ${authors.join(", ")}`, venue && `Venue: ${venue}`, year && `Year: ${year}`];
    const citation = facts.filter(Boolean).join("; ");
    return citation === "" ? [] : readings.length > 1 ? `${citation} (${title})` : citation;
  });
  return [
    ...citations,
    ...(minutes ? [`Length: ${minutes} minutes`] : []),
    ...(slides ? [`Slides: ${slides}`] : []),
    ...(recording ? [`Recording: ${recording}`] : []),
    ...(points > 0 ? [`Discussion: ${formatCount(points, "item")}`] : []),
    ...(record.length > 0 ? [`Minutes: ${formatCount(record.length, "line")}`] : []),
  ];
}

/** Returns a session's warnings as one text, without any doubt about a book that the user has confirmed. */
export function describeDoubts({ warning, doubtedBook }: SessionSource, confirmedBook?: string): string | undefined {
  if (doubtedBook === undefined || doubtedBook === confirmedBook) return warning;
  const doubt = `“${doubtedBook}” was taken for a book. If it is not one, put the chapter first.`;
  return warning === undefined ? doubt : `${warning} ${doubt}`;
}

/** The first thing to say about an import that found dates but missed their papers. Empty if it missed none. */
export const describeMissingPapers = (count: number): string =>
  count === 0 ? "" : `${formatCount(count, "meeting")} ${count === 1 ? "has" : "have"} no paper.`;

/** Empty if the source has no private text. */
export const describePrivateLines = (count: number): string =>
  count === 0 ? "" : `Private text was left out of ${formatCount(count, "line")}.`;
