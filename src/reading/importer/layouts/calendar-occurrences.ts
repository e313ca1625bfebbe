// Expands a calendar's events (RFC 5545). Every event yields an occurrence, or is named in the warning of one.
import ICAL from "ical.js";
import { errorMessage } from "#base/errors";
import { endlessSeriesMax, seriesMax } from "../limits";
import { type CalendarEvent, isSameTime, type Timing, timingOf } from "./calendar-syntax";

export interface Occurrence extends Timing {
  /** The event that describes it, which for a changed occurrence is not its series. */
  readonly event: CalendarEvent;
  /** The series skips this date. */
  readonly isExcluded?: boolean;
}

/** Yields lazily, so that the caller's limit on sessions also bounds the work. */
export function* occurrencesIn(events: readonly CalendarEvent[]): Generator<Occurrence> {
  const byUid = Map.groupBy(events, (event) => event.uid || event);
  for (const related of byUid.values()) {
    const latest = related.map((event) => related.find((other) => supersedes(other, event, related)) ?? event);
    const current = related.filter((event, at) => latest[at] === event);
    const unmatched = new Set(current.filter(({ recurrenceId }) => recurrenceId));
    const series = current.filter(({ recurrenceId }) => !recurrenceId);
    const found = series.flatMap((event) => expandSafely(event, unmatched));
    const orphan = series.length > 0 ? "This event changes a meeting that its series does not have." : undefined;
    const all = [...found, ...[...unmatched].map((event) => single(event, orphan))];
    const lines = related.flatMap((event, at) => (latest[at] === event ? [] : event.from + 1)).join(", ");
    const first = lines === "" ? undefined : (all.find(({ isExcluded }) => !isExcluded) ?? all[0]);
    const warning =
      `${first?.warning ?? ""} An older or repeated copy of this event was left out (line ${lines}).`.trim();
    yield* all.map((each) => (each === first ? { ...each, warning } : each));
  }
}

/** A later revision replaces an event, and so does a later copy. Some programs give different events one UID. */
function supersedes(other: CalendarEvent, event: CalendarEvent, all: readonly CalendarEvent[]): boolean {
  const isSame = (one?: ICAL.Time, two?: ICAL.Time): boolean => (one && two ? isSameTime(one, two) : one === two);
  if (other.failure || event.failure || !isSame(other.recurrenceId, event.recurrenceId)) return false;
  if (other.sequence !== event.sequence) return other.sequence > event.sequence;
  const isCopy = event.recurrenceId || (isSame(other.start, event.start) && other.summary === event.summary);
  return !!isCopy && all.indexOf(other) > all.indexOf(event);
}

const single = (event: CalendarEvent, warning = event.failure): Occurrence => ({
  ...(warning && { warning }),
  ...timingOf(event),
  event,
});

/** Removes the exceptions that it uses from `unmatched`. */
function expandSafely(series: CalendarEvent, unmatched: Set<CalendarEvent>): readonly Occurrence[] {
  try {
    const found = series.start ? expand(series, series.start, [...unmatched]) : [single(series)];
    for (const { event } of found) unmatched.delete(event);
    return found;
  } catch (error) {
    return [single(series, `Only the first date of this series was imported: ${errorMessage(error)}.`)];
  }
}

function expand(series: CalendarEvent, start: ICAL.Time, exceptions: readonly CalendarEvent[]): readonly Occurrence[] {
  const valuesOf = <T>(name: string): T[] => series.component.getAllProperties(name).flatMap((one) => one.getValues());
  const secondsOf = (time: ICAL.Time | undefined): number => time?.toUnixTime() ?? -Infinity;
  const lastChange = Math.max(...exceptions.map(({ recurrenceId }) => secondsOf(recurrenceId)));
  const byRule = valuesOf<ICAL.Recur>("rrule").flatMap((rule) => datesOf(rule, start, lastChange));
  const added = valuesOf<ICAL.Time | ICAL.Period>("rdate").map((value) =>
    value instanceof ICAL.Period ? { time: value.start, end: value.getEnd() } : { time: value },
  );
  const dates: readonly SeriesDate[] = [{ time: start }, ...byRule, ...added];
  const excluded = valuesOf<ICAL.Time>("exdate");
  const ranges = exceptions
    .filter(({ component }) => component.getFirstProperty("recurrence-id")?.getParameter("range"))
    .toSorted((a, b) => secondsOf(a.recurrenceId) - secondsOf(b.recurrenceId));
  return [...new Map(dates.map((date) => [secondsOf(date.time), date])).values()].map(({ time, end, warning }) => {
    if (excluded.some((each) => isSameTime(each, time)))
      return { ...timingOf(series, time), event: series, isExcluded: true };
    const changed = exceptions.find(({ recurrenceId }) => recurrenceId && isSameTime(recurrenceId, time));
    if (changed) return single(changed, warning);
    // A change to "this and all future meetings" moves each of them equally far.
    const event = ranges.findLast(({ recurrenceId }) => secondsOf(recurrenceId) < secondsOf(time)) ?? series;
    const moved = time.clone();
    if (event.start && event.recurrenceId) moved.addDuration(event.start.subtractDateTz(event.recurrenceId));
    const isDoubtful = excluded.some((each) => String(each).startsWith(String(time).slice(0, 10)));
    const doubt = isDoubtful ? "The series excludes another time on this day." : warning;
    return { ...(doubt && { warning: doubt }), ...timingOf(event, moved, end), event };
  });
}

interface SeriesDate {
  readonly time: ICAL.Time;
  readonly end?: ICAL.Time;
  readonly warning?: string;
}

/** An endless rule is followed past `lastChange`, which is in seconds since 1970. Throws if the rule is unsafe. */
function datesOf(rule: ICAL.Recur, start: ICAL.Time, lastChange: number): readonly SeriesDate[] {
  const { freq, interval, parts, until } = rule;
  // ical.js searches for ever if a daily or faster rule has filters that no date passes.
  const isSafeDaily = freq === "DAILY" && Object.keys(parts).every((part) => part === "BYDAY" && interval % 7 !== 0);
  if (!isSafeDaily && !/WEEKLY|MONTHLY|YEARLY/.test(freq)) throw new Error("its rule is not supported");
  // An end without a time includes the whole of its day.
  const isOver = (time: ICAL.Time): boolean => !!until && time.compare(until) > 0 && !isSameTime(time, until);
  const iterator = Object.assign(rule.clone(), { until: null }).iterator(start);
  const dates: SeriesDate[] = [];
  let remaining = rule.isFinite() ? Infinity : endlessSeriesMax;
  const cause = rule.isFinite() ? "is very long" : "has no end";
  for (let time = iterator.next(); time && !isOver(time); time = iterator.next()) {
    if (time.toUnixTime() > lastChange) remaining--;
    const isLast = remaining === 0 || dates.length + 1 === seriesMax;
    const warning = `This series ${cause}, so it was cut off after ${dates.length + 1} meetings.`;
    dates.push({ time: time.clone(), ...(isLast && { warning }) });
    if (isLast) break;
  }
  const isRegular = dates[0] && isSameTime(dates[0].time, start);
  return isRegular
    ? dates
    : [{ time: start, warning: "This date starts a series, but does not fit its rule." }, ...dates];
}
