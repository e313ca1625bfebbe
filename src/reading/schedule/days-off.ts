// Finds days off in a season's text, such as "25 March: no meeting, Easter holidays". The importer records them there.
import { monthPattern, parseDateTime, type PartialDate, inferDayFirst } from "../dates/parse-date-time";
import { findDates, splitLeadingDate } from "../dates/dated-text";
import { mentionsNoMeeting } from "../dates/no-meeting";
import { withLabelsOnly } from "../markdown/inline-model";
import { withoutComments } from "../publishing/comments";
import type { Season, Session } from "../model/session";
import { parseDay } from "../dates/instant";
import { memoize } from "#base/maps";

type SeasonText = Pick<Season, "body"> & { readonly sessions?: readonly Pick<Session, "meeting">[] };

const meetingDays = memoize((sessions: readonly Pick<Session, "meeting">[]) =>
  sessions.flatMap(({ meeting = "" }) => parseDay(meeting.slice(0, 10)) ?? []),
);

/**
 * Returns, as plain text, the lines that rule out a meeting on one of `days`. A line without a year refers to the
 * season's current dates, so it does not apply to a repeat of the season in another year.
 */
export function findDayOffLines({ body, sessions = [] }: SeasonText, days: readonly string[]): readonly string[] {
  // A list item may continue on the next line.
  const lines = plainText(body)
    .replace(/\n[ \t]+(?=[^\s*+-])/g, " ")
    .split("\n");
  const current = meetingDays(sessions);
  const isCurrent = (on: string): boolean =>
    current.length === 0 || current.some((meeting) => Math.abs(meeting - (parseDay(on) ?? 0)) < halfYearMs);
  const applies = (span: Span, on: string): boolean =>
    isIn(span, on) && (span.some(({ year }) => year !== undefined) || isCurrent(on));
  const dayFirst = inferDayFirst(lines);
  return lines
    .map((line) => line.replace(/^\s*(?:[-*+]|#+)\s+/, ""))
    .filter(rulesOutMeeting)
    .filter((line) => spansIn(line, dayFirst).some((span) => days.some((on) => applies(span, on))))
    .map((line) =>
      line
        .replace(/^[\s|]+|[\s|]+$/g, "")
        .replace(/\s*\|[\s|]*/g, ", ")
        .replace(/\s+/g, " "),
    );
}

const rulesOutMeeting = (line: string): boolean =>
  [line, splitLeadingDate(line)?.rest ?? "", ...line.split(/[|,;\t]/)].some((part) => mentionsNoMeeting(part.trim()));

/** Returns a line that announces the same days off and says nothing else, or undefined if `line` announces none. */
export function dayOffWithoutReason(line: string): string | undefined {
  const text = plainText(line).replace(/^\s*(?:[-*+]|#+)\s+/, "");
  const days = dayRangePattern.exec(text)?.[0] ?? findDates(text)[0];
  return days !== undefined && rulesOutMeeting(text) ? `${days}: No meeting` : undefined;
}

const halfYearMs = 182 * 86_400_000;

/** Removes Markdown and HTML. A table row becomes one line. */
const plainText = (body: string): string =>
  withLabelsOnly(withoutComments(body))
    .replace(/<tr\b[^]*?(?=<tr\b|<\/tr>|$)/gi, (row) => `\n${row.replace(/\s+/g, " ")}\n`)
    .replace(/<t[dh]\b[^>]*>/gi, "|")
    .replace(/<\/?[a-z][^>]*>|&nbsp;/gi, " ")
    .replaceAll("&amp;", "&")
    .replaceAll("**", "")
    .replace(/^ +\|/gm, "|");

type Span = readonly [first: PartialDate, last: PartialDate];

const ordinalSuffix = "(?:st|nd|rd|th)?";
const oneDay = `\\d{4}-\\d\\d-\\d\\d|(?:\\d{1,2}${ordinalSuffix}\\.?\\s+${monthPattern}|${monthPattern}\\.?\\s+\\d{1,2}${ordinalSuffix})(?:,?\\s+\\d{4})?`;
/** "22 March – 2 April", "22–26 March", "March 22-26". */
const dayRangePattern = new RegExp(
  `(?<![\\p{L}\\d:.-])(${oneDay}|\\d{1,2}\\.?)\\s*(?:[–—-]|(?:to|until|till|through|bis|au|al?|até)\\s)\\s*(${oneDay}|\\d{1,2}(?![\\d:]|\\.\\d))`,
  "iu",
);

/** Returns the line's first date range or, if it has none, each of its dates. */
function spansIn(line: string, dayFirst: boolean | undefined): readonly Span[] {
  const ends = dayRangePattern.exec(line)?.slice(1, 3) ?? [];
  const [first, last] = ends.map((end) => parseDateTime(end, dayFirst).days[0]);
  const whole = first ?? last;
  if (whole === undefined) return parseDateTime(line, dayFirst).days.map((each) => [each, each]);
  const [from, to] = ends.map((end) => ({ ...whole, day: Number.parseInt(end, 10) }));
  return [[first ?? from ?? whole, last ?? to ?? whole]];
}

function isIn([first, last]: Span, on: string): boolean {
  const [year = 0, month = 0, date = 0] = on.split("-").map(Number);
  const dayOfYear = (each: Pick<PartialDate, "month" | "day">): number => each.month * 31 + each.day;
  const from = dayOfYear(first);
  const at = dayOfYear({ month, day: date });
  const to = dayOfYear(last);
  // A range can span New Year.
  const isWithin = from <= to ? from <= at && at <= to : from <= at || at <= to;
  return isWithin && [first.year ?? year, last.year ?? year].includes(year);
}
