// Reads, validates and writes the schedule JSON.
import { isObject } from "#base/json";
import { buildCitation } from "../citations/citation";
import type { PageBuilder, SessionBuilder } from "../builders";
import { formatMaterial } from "../material";
import { describeAssumptions, type GroupPage, type PageReading } from "../page";
import { escapeLinkTarget } from "../text/links";
import { entryLineRanges, tryParseJson } from "./json-ranges";
import { scheduleSchema, type Schedule, type ScheduleReading, type ScheduleSession } from "./schedule-schema";

const oneLine = (text: string): string => text.replace(/\s+/g, " ").trim();

export function toPageReading({ title, link, role = "primary", kind, ...details }: ScheduleReading): PageReading {
  const citation = buildCitation(
    oneLine(title),
    { ...details, authors: details.authors ?? [] },
    link && escapeLinkTarget(link),
  );
  return { ...citation, role, kind: kind ?? citation.kind };
}

/** Adds a session whose fields need no interpretation, apart from its date. */
export function addScheduleSession(
  page: PageBuilder,
  entry: ScheduleSession,
  from: number,
  to: number,
): SessionBuilder {
  const session = page.addSession("", from, to);
  Object.assign(session, {
    title: oneLine(entry.title ?? ""),
    number: entry.number,
    isOff: entry.cancelled === true,
    isVerbatim: true,
  });
  session.set("date", entry.meeting ?? "");
  session.set("where", entry.where ?? "");
  session.set("presenter", entry.presenter ?? "");
  if (entry.minutes !== undefined) session.set("length", `${entry.minutes} minutes`);
  session.readings = (entry.readings ?? []).map(toPageReading);
  for (const point of entry.points ?? []) session.points.add(oneLine(point));
  for (const note of entry.notes ?? []) session.keep(note);
  return session;
}

/** Returns the schedule, or one sentence for each violation of the schema. */
export function parseSchedule(text: string): { readonly schedule: Schedule } | { readonly errors: readonly string[] } {
  const { data, error } = tryParseJson(text);
  if (error !== undefined) return { errors: [`This is not valid JSON: ${error}`] };
  const result = scheduleSchema.safeParse(data);
  if (result.success) return { schedule: result.data };
  const errors = result.error.issues.map((issue) => {
    const path =
      issue.path
        .map((key) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`))
        .join("")
        .slice(1) || "The schedule";
    if (issue.code === "unrecognized_keys") return `${path} has no field called ${issue.keys.join(" or ")}.`;
    if (issue.code === "invalid_type") return `${path} must be of type ${issue.expected}.`;
    if (issue.code === "invalid_value") return `${path} must be one of ${issue.values.join(", ")}.`;
    return `${path} ${issue.code === "invalid_format" ? issue.message : "is out of range"}.`;
  });
  return { errors };
}

/** Returns whether the page is schedule JSON. Other JSON with a list of sessions is left to the YAML layout. */
export function readScheduleJson(page: PageBuilder): boolean {
  const text = page.lines.join("\n");
  const { data } = /^\s*\{/.test(text) ? tryParseJson(text) : {};
  const sessions: unknown = isObject(data) ? data["sessions"] : undefined;
  if (
    !Array.isArray(sessions) ||
    sessions.some((entry) => isObject(entry) && "date" in entry && !("readings" in entry))
  )
    return false;
  const result = parseSchedule(text);
  page.isVerbatim = true;
  if ("errors" in result)
    page.failure = `The file does not match the schedule schema. ${result.errors.slice(0, 5).join(" ")}`;
  else {
    const ranges = entryLineRanges(text, "sessions");
    page.title = oneLine(result.schedule.title ?? "");
    result.schedule.sessions.forEach((entry, at) => addScheduleSession(page, entry, ...(ranges[at] ?? [0, 1])));
  }
  return true;
}

/** Lists the sessions and the days without a meeting by date, with the undated ones last. */
export function pageToSchedule(page: GroupPage): Schedule {
  const held = page.sessions.map(
    ({ number, title, meeting, when, minutes, where, presenter, readings, groups, ...rest }): ScheduleSession => {
      const kept = [...formatMaterial(rest), ...rest.record, ...rest.kept];
      const points = groups.flatMap((group) => group.points.map(({ text }) => text));
      const lists = { ...(points.length > 0 && { points }), ...(kept.length > 0 && { notes: kept }) };
      return {
        title,
        number,
        meeting: meeting ?? when,
        minutes,
        where,
        presenter,
        cancelled: false,
        readings: [...readings],
        ...lists,
      };
    },
  );
  const off = page.cancelled.map(({ title, meeting, when }): ScheduleSession => ({
    title,
    meeting: meeting ?? when,
    cancelled: true,
    readings: [],
  }));
  const keyOf = ({ meeting = "" }: ScheduleSession): string => (/^\d{4}-/.test(meeting) ? meeting : "9999");
  return {
    title: page.season.title,
    sessions: [...held, ...off].toSorted((a, b) => keyOf(a).localeCompare(keyOf(b))),
    assumptions: [...describeAssumptions(page)],
    cause: page.cause,
  };
}
