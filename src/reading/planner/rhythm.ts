// How often a group meets. The weekday, and for a monthly group the week, follow from the previous meeting's day.
import { addDays, parseDay, toLocalDateTime } from "../dates/instant";

export const rhythms = ["weekly", "fortnightly", "three-weekly", "four-weekly", "monthly", "month-end"] as const;
export type Rhythm = (typeof rhythms)[number];

/** Returns 0 for Monday and 6 for Sunday. */
export const weekdayOf = (day: string): number => (toLocalDateTime(parseDay(day) ?? 0).weekday + 6) % 7;

/** Returns the given weekday of the week that contains `day`. */
export const inSameWeek = (day: string, weekday: number): string => addDays(day, weekday - weekdayOf(day));

/** Returns 0 for a weekday's first occurrence in its month. A fifth counts as the fourth, which every month has. */
export const weekOfMonth = (day: string): number => Math.min(3, Math.floor((Number(day.slice(8)) - 1) / 7));

const monthOf = (day: string): string => day.slice(0, 7);
const isMonthEnd = (day: string): boolean => monthOf(addDays(day, 7)) !== monthOf(day);

/** Returns the last occurrence of the day's weekday in its month. */
export const monthEndOf = (day: string): string => (isMonthEnd(day) ? day : monthEndOf(addDays(day, 7)));

/** Moves a day to another weekday of its week or, for a monthly group, to the same occurrence in its month. */
export function onWeekday(day: string, weekday: number, rhythm: Rhythm): string {
  if (rhythm !== "monthly" && rhythm !== "month-end") return inSameWeek(day, weekday);
  const firstDay = `${monthOf(day)}-01`;
  const first = addDays(firstDay, (weekday - weekdayOf(firstDay) + 7) % 7);
  return rhythm === "monthly" ? addDays(first, 7 * weekOfMonth(day)) : monthEndOf(first);
}

export function dayAfter(day: string, rhythm: Rhythm): string {
  switch (rhythm) {
    case "weekly":
      return addDays(day, 7);
    case "fortnightly":
      return addDays(day, 14);
    case "three-weekly":
      return addDays(day, 21);
    case "four-weekly":
      return addDays(day, 28);
    case "monthly":
      return addDays(monthEndOf(day), 7 * (weekOfMonth(day) + 1));
    case "month-end":
      return monthEndOf(addDays(monthEndOf(day), 7));
  }
}

/** Returns the rhythm that explains most of the days. */
export function inferRhythm(days: readonly string[]): Rhythm {
  const sorted = [...new Set(days)].toSorted();
  const fit = (rhythm: Rhythm): number => sorted.filter((day, at) => dayAfter(day, rhythm) === sorted[at + 1]).length;
  // Monthly meetings are often four weeks apart, and are the likelier explanation.
  const candidates = [...rhythms.filter((each) => each !== "four-weekly"), "four-weekly" as const];
  return candidates.reduce((best, each) => (fit(each) > fit(best) ? each : best));
}
