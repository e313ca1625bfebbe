// Resolves the dates of a page's sessions. Each column has one date order, and the page has one sequence of years.
import { withoutRangeEnd } from "#reading/dates/dated-text";
import { findNumericDates, parseDateTime } from "#reading/dates/parse-date-time";
import { type ParsedMeeting, type DateContext, parseMeeting, parseMeetings } from "#reading/dates/meeting-text";
import { parseDay } from "#reading/dates/instant";
import type { PageBuilder, SessionBuilder } from "./builders";
import { guessYear, findYear } from "./likely-year";
import type { GroupPage } from "./page";

export interface DateOptions {
  /** The file's name, which may hint at the year. */
  readonly name?: string;
  /** The year of the first meeting, if neither the page nor a correction gives one. */
  readonly year?: number | undefined;
  /** Today's ISO date, from which a missing year is guessed. */
  readonly today?: string;
  /** The user's IANA zone, for times without one. */
  readonly place?: string | undefined;
}

export interface ResolvedMeetings extends Pick<GroupPage, "year" | "guessedYear" | "dateOrder"> {
  readonly bySession: Map<SessionBuilder, ParsedMeeting>;
  readonly dates: DateContext;
  /** The sessions whose year is not the one that their date, their heading or the whole page gives. */
  readonly inferredYears: ReadonlySet<SessionBuilder>;
  /** By session index, whether its column puts the day first. */
  readonly orders?: readonly boolean[];
}

const withOrderSwapped = (text: string): string =>
  text.replace(findNumericDates(text)[0]?.text ?? "", (date) => date.replace(/^(\d+)(\D)(\d+)/, "$3$2$1"));
const dayOf = (read: ParsedMeeting | undefined): number | undefined => parseDay(read?.meeting?.slice(0, 10) ?? "");

const shortDate = /(?<![\d/.-])(\d\d)([-/.])(\d\d?)\2(\d\d)(?![\d/])/;
/** Writes out the year in a date such as "23-05-10". */
const expandYear = (text: string, isYearFirst = false): string =>
  text.replace(shortDate, isYearFirst ? "20$1-$3-$4" : "$1$2$3$0220$4");

/** Whether dates such as "23-05-10" start with the year. Undefined if neither order puts them much closer together. */
function inferYearFirst(texts: readonly string[]): boolean | undefined {
  const short = texts.filter((text) => shortDate.test(text));
  const cost = (isYearFirst: boolean, dayFirst: boolean): number => {
    const [count, span] = extentOf(short.map((text) => parseMeeting(expandYear(text, isYearFirst), { dayFirst })));
    // A date that does not exist, or misses its weekday, weighs as much as a year's distance.
    return span + (short.length - count) * 365 * 86_400_000;
  };
  const first = cost(true, true);
  const last = Math.min(cost(false, true), cost(false, false));
  return first > last * 2 ? false : (short.length > 1 && last > first * 2) || undefined;
}

export function resolveMeetings(page: PageBuilder, options: DateOptions): ResolvedMeetings {
  const written = page.sessions.map(({ when }) => withoutRangeEnd(when));
  const isYearFirst = inferYearFirst(written);
  const texts = isYearFirst ? written.map((text) => expandYear(text, true)) : written;
  const numeric = texts.map(findNumericDates);
  const columnOrders = columnOrdersOf(page.sessions, texts);
  const count = (dayFirst: boolean): number => numeric.flat().filter((date) => date.dayFirst === dayFirst).length;
  const days = count(true);
  const months = count(false);
  const unsettled = numeric.filter((_, at) => columnOrders[at] === undefined).flat();
  const example = unsettled.find(({ dayFirst }) => dayFirst === undefined)?.text;
  const read = (dayFirst: boolean): ResolvedMeetings => {
    const uniform = texts.map((text, at) => (columnOrders[at] === !dayFirst ? withOrderSwapped(text) : text));
    const orders = columnOrders.map((order) => order ?? dayFirst);
    const meetings = readAll(page, uniform, dayFirst, options);
    const warning = `The other dates put the ${dayFirst ? "day" : "month"} first, but this one cannot.`;
    for (const [session, parsed] of meetings.bySession)
      if (findNumericDates(uniform[page.sessions.indexOf(session)] ?? "")[0]?.dayFirst === !dayFirst)
        meetings.bySession.set(session, { ...parsed, warning });
    return { ...meetings, orders };
  };
  const chosen = page.corrections.dayFirst;
  if (example === undefined) return read(days > months);
  if (chosen !== undefined) return { ...read(chosen), dateOrder: { example, dayFirst: chosen, isGuess: false } };
  // Dots usually put the day first. The other order wins if more weekdays fit it, or if it spans far less time.
  const usual = days === months ? example.includes(".") : days > months;
  const first = read(usual);
  const second = read(!usual);
  const [firstCount, firstSpan] = extentOf([...first.bySession.values()]);
  const [secondCount, secondSpan] = extentOf([...second.bySession.values()]);
  const isUsual = secondCount < firstCount || (secondCount === firstCount && secondSpan * 2 >= firstSpan);
  const dayFirst = isUsual === usual;
  const isShown = secondCount !== firstCount || (dayFirst ? days > 0 && months === 0 : months > 0 && days === 0);
  const differs = page.sessions.some((each) => dayOf(first.bySession.get(each)) !== dayOf(second.bySession.get(each)));
  return { ...(isUsual ? first : second), dateOrder: { example, dayFirst, isGuess: differs && !isShown } };
}

/** Returns, for each session, whether its column puts the day first, or undefined if it shows neither order or both. */
function columnOrdersOf(
  sessions: readonly SessionBuilder[],
  texts: readonly string[],
): readonly (boolean | undefined)[] {
  const orders = texts.map((text) => findNumericDates(text)[0]?.dayFirst);
  const shown = new Map<string, Set<boolean>>();
  for (const [at, { dateColumn }] of sessions.entries())
    if (orders[at] !== undefined) shown.set(dateColumn, (shown.get(dateColumn) ?? new Set<boolean>()).add(orders[at]));
  return sessions.map(({ dateColumn }) =>
    shown.get(dateColumn)?.size === 1 ? shown.get(dateColumn)?.has(true) : undefined,
  );
}

/** Returns how many dates could be read, and the total distance between consecutive ones. */
function extentOf(meetings: readonly ParsedMeeting[]): readonly [count: number, span: number] {
  const days = meetings.flatMap((read) => dayOf(read) ?? []);
  return [days.length, days.reduce((sum, each, at) => sum + Math.abs(each - (days[at - 1] ?? each)), 0)];
}

function readAll(
  page: PageBuilder,
  texts: readonly string[],
  dayFirst: boolean,
  options: DateOptions,
): ResolvedMeetings {
  const { sessions, corrections, years, lines } = page;
  // A post's date is only a hint, because a schedule is kept up long after it was first published.
  const published = findYear(page.published.text);
  const updated = findYear(/\b(?:last updated|updated on)\b.{0,30}/i.exec(lines.join("\n"))?.[0] ?? "");
  const posted = published && Math.max(published, updated ?? 0);
  const stated = findYear(page.title) ?? posted ?? findYear(page.description) ?? years[0];
  const given = corrections.year ?? stated ?? options.year;
  // Sessions that corrections add come last, and must not change the years of the page's own.
  const ownCount = sessions.findLastIndex(({ key, when }) => key === undefined && when !== "") + 1 || sessions.length;
  const cited = sessions.flatMap(({ readings }) => readings.map(({ link }) => link));
  const clues = { name: options.name ?? "", cited, lines, texts: texts.slice(0, ownCount), dayFirst };
  const guessedYear = given === undefined && options.today !== undefined ? guessYear(clues, options.today) : undefined;
  const dates = { dayFirst, year: given ?? guessedYear, place: corrections.place ?? options.place };
  const hasTerms = new Set(sessions.map(({ part }) => years[part - 1])).size > 1;
  const bySession = new Map<SessionBuilder, ParsedMeeting>();
  for (const part of new Set(sessions.map((session) => session.part))) {
    const indexes = sessions.flatMap((session, at) => (session.part === part ? [at] : []));
    const year = (hasTerms ? undefined : corrections.year) ?? years[part - 1] ?? dates.year;
    for (const group of [indexes, indexes.filter((at) => at < ownCount)]) {
      const written = group.map((at) => texts[at] ?? "");
      const reads = parseMeetings(written, { ...dates, year });
      for (const [nth, at] of group.entries()) if (sessions[at] && reads[nth]) bySession.set(sessions[at], reads[nth]);
    }
  }
  const lacksYear = texts.some((text) => parseDateTime(text, true).days.some(({ year }) => year === undefined));
  const year = corrections.year ?? years[(sessions[0]?.part ?? 0) - 1] ?? dates.year;
  const isStated = [corrections.year, years[0], ...[page.title, ...texts].map(findYear)].some(Boolean);
  const assumed = guessedYear ?? (lacksYear && !isStated ? stated : undefined);
  const ownYears = texts.map((text) => parseDateTime(text, dayFirst).days[0]?.year);
  const [onlyYear, otherYear] = new Set(ownYears.filter(Boolean));
  const hasInferredYear = (session: SessionBuilder, at: number): boolean => {
    const above = years[session.part - 1] ?? findYear(page.title) ?? (otherYear ? undefined : onlyYear);
    const isPageWide = assumed !== undefined || (!hasTerms && (corrections.year ?? options.year) !== undefined);
    return !ownYears[at] && !isPageWide && bySession.get(session)?.meeting?.startsWith(String(above)) === false;
  };
  const inferredYears = new Set(sessions.filter(hasInferredYear));
  return { bySession, dates, inferredYears, year: lacksYear && !hasTerms ? year : undefined, guessedYear: assumed };
}

/** Reads a typed date by itself, so that it cannot shift any other. Without a year, it takes the one nearest `near`. */
export function parseEditedMeeting(text: string, near: string | undefined, dates: DateContext): ParsedMeeting {
  if (near === undefined) return parseMeeting(text, dates);
  const distance = (read: ParsedMeeting): number =>
    Math.abs((dayOf(read) ?? Number.MAX_SAFE_INTEGER) - (parseDay(near.slice(0, 10)) ?? 0));
  return [0, 1, -1]
    .map((step) => parseMeeting(text, { ...dates, year: Number(near.slice(0, 4)) + step }))
    .reduce((best, next) => (distance(next) < distance(best) ? next : best));
}
