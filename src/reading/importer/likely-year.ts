// Infers a missing year from the weekdays, the terms that the page and its own links name, and today's date.
import { parseDay } from "#reading/dates/instant";
import { monthPattern, parseDateTime, type PartialDate } from "#reading/dates/parse-date-time";
import { findDates } from "#reading/dates/dated-text";
import { chronologicalOrder, crossesNewYear, splitByZone, isoDate, weekdayOf } from "#reading/dates/meeting-text";
import { findLinks, isCourseMaterialLink, looksLikePaper } from "./text/links";

const english = "spring|summer|fall|autumn|winter|michaelmas|hilary|trinity";
const german = "so(?:mmer)?se(?:mester)?|wi(?:nter)?se(?:mester)?|ss|ws|frühjahr|herbst";
const term = `(?:${english}|${german}|printemps|automne|hiver|primavera|verano|otoño|invierno|outono)`;
const termFirst = `(?<!\\p{L})${term}(?:\\s+(?:term|semester|quarter))?[\\s_-]?((?:19|20)\\d\\d)`;
const terms = new RegExp(`${termFirst}|((?:19|20)\\d\\d)[\\s_-]?${term}(?!\\p{L})`, "giu");

const shortTermYear = new RegExp(
  `(?<=(?<![a-z])(?:${english})[ _'’-]?|[-_/](?:sp|su|fa|au|wi|[sf]))[12]\\d(?![a-z\\d])`,
  "gi",
);

const weekdayName = "(?:mon|tues|wednes|thurs|fri|satur|sun)day";
const habit = new RegExp(`(?<=(?:every|each) (?:other )?)${weekdayName}|${weekdayName}(?=s)`, "gi");

const termYears = (text: string): readonly number[] =>
  [...text.matchAll(terms)].map(([, behind, before]) => Number(behind ?? before));

/** A year in a paper's URL, as in "/fall2012/", says nothing about the meetings. */
const withoutUrls = (text: string): string => text.replace(/\]\(\S+\)|https?:\S+/g, " ");

/** Returns the years in a file name or URL: "fall-2020", "spring22", "sp17" or, with `acceptsBare`, "intro_2022". */
const yearsInName = (name: string, acceptsBare: boolean): readonly number[] => [
  ...termYears(name),
  ...(name.match(shortTermYear) ?? []).map((year) => 2000 + Number(year)),
  ...((acceptsBare && name.match(/(?<![a-z\d])20\d\d(?![a-z\d])/gi)) || []).map(Number),
];

/** A season is current if it starts within `ahead` days, and did not end more than `past` days ago. */
const currentDays = { ahead: 120, past: 30 };

interface YearClues {
  /** The file's name. */
  readonly name: string;
  /** The sessions' dates, as written. */
  readonly texts: readonly string[];
  readonly lines: readonly string[];
  /** The readings' links, which are never evidence. */
  readonly cited: readonly (string | undefined)[];
  readonly dayFirst: boolean;
}

/** `today` is an ISO date. Returns the likeliest year of the first date, or none if any date has a year of its own. */
export function guessYear({ name, cited, texts, lines, dayFirst }: YearClues, today: string): number | undefined {
  const parse = (text: string): readonly (PartialDate & { weekday: number | undefined })[] => {
    const { days, weekday } = parseDateTime(splitByZone(text)[0] ?? "", dayFirst);
    return days.slice(0, 1).map((first) => ({ ...first, weekday }));
  };
  const listed = texts.flatMap(parse);
  if (listed.length === 0 || listed.some(({ year }) => year !== undefined)) return undefined;
  let yearsPassed = 0;
  const meetings = chronologicalOrder(listed)
    .flatMap((at) => listed[at] ?? [])
    .map((date, at, all) => ({ ...date, offset: (yearsPassed += Number(crossesNewYear(all[at - 1] ?? date, date))) }));
  const now = Number(today.slice(0, 4));
  const prose = withoutUrls(lines.join("\n"));
  // Other dates, such as deadlines, may name the weekdays that the meetings omit.
  const others = findDates(prose)
    .flatMap(parse)
    .filter(({ year, weekday }) => year === undefined && weekday !== undefined)
    .map((date) => ({ ...date, offset: meetings.find(({ month }) => month === date.month)?.offset ?? 0 }));
  const dates = [...meetings, ...others];
  // "We meet on Thursdays" speaks for the dates that name no weekday.
  const habits = new Set(prose.match(habit)?.map((text) => parseDateTime(text, dayFirst).weekday));
  const [usual] = habits.size === 1 ? habits : [];
  const links = lines.flatMap(findLinks).filter((link) => !cited.includes(link.target) && !looksLikePaper(link));
  const linked = links.flatMap((link) => yearsInName(link.target, isCourseMaterialLink(link)));
  // A talk's own page may be named after its date.
  const linkedDays = new Set(lines.flatMap(findLinks).flatMap(({ target }) => target.match(/\d{4}-\d\d-\d\d/g) ?? []));
  const named = [...termYears(prose), ...yearsInName(`/${name}`, true), ...new Set(linked)];
  const near = Array.from({ length: 12 }, (_, age) => now + 1 - age);
  const years = [...new Set([...near, ...named])].map((year) => {
    const days = dates
      .map(({ month, day: date, weekday, offset }) => ({ on: isoDate(year + offset, month, date), weekday }))
      .filter(({ on }) => parseDay(on) !== undefined);
    const fits = days.filter(({ on, weekday }) => weekdayOf(on) === weekday || linkedDays.has(on)).length;
    const ahead = days.map(({ on }) => ((parseDay(on) ?? 0) - (parseDay(today) ?? 0)) / 86_400_000);
    const distance = Math.min(...ahead.map(Math.abs));
    const isCurrent = Math.min(...ahead) <= currentDays.ahead && Math.max(...ahead) >= -currentDays.past;
    const onWeekends = days.filter(({ on, weekday }) => weekday === undefined && weekdayOf(on) % 6 === 0).length;
    // Few groups meet on Saturdays and Sundays without saying so, but a current season may belong to one that does.
    const weekends = isCurrent && onWeekends > days.length * 0.75 ? 0 : onWeekends;
    const isUsual = days.filter(({ on }) => weekdayOf(on) === usual).length * 2 > days.length;
    return {
      year,
      fits,
      habit: Number(isUsual),
      terms: named.filter((each) => each === year).length,
      weekends,
      distance,
    };
  });
  years.sort(
    (a, b) =>
      b.fits - a.fits || b.terms - a.terms || b.habit - a.habit || a.weekends - b.weekends || a.distance - b.distance,
  );
  return years[0]?.year;
}

const monthLine = new RegExp(String.raw`^\**${monthPattern}\.?,? (?:19|20)\d\d:?\**$`, "iu");

/** Whether a line such as "Spring 2027", "May 2027" or "##Schedule 2027" names a term without being a heading. */
export const isAcademicTermLine = (line: string): boolean =>
  /^[^[-][^[]{3,28}$/.test(line.trim()) &&
  (termYears(line).length > 0 ||
    monthLine.test(line.trim()) ||
    /^\**(?:19|20)\d\d:?\**$|^#{2,6}\p{L}.*(?:19|20)\d\d/u.test(line.trim()));

export function findYear(text: string): number | undefined {
  const year = /(?<!\d)(?:19|20)\d{2}(?!\d)/.exec(withoutUrls(text))?.[0];
  return year === undefined ? undefined : Number(year);
}
