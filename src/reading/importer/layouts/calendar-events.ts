// Reads an iCalendar file (RFC 5545). Each occurrence of an event is a session.
import { isDayOff } from "#reading/dates/no-meeting";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { buildCitation } from "../citations/citation";
import type { PageBuilder } from "../builders";
import { cleanTitle } from "../text/plain";
import { type Occurrence, occurrencesIn } from "./calendar-occurrences";
import { parseEvents, textOf } from "./calendar-syntax";
import { SessionBodyReader } from "./session-body";
import { readTalkLine } from "./talk-line";

/** Returns whether the page is a calendar. */
export function readCalendar(page: PageBuilder): boolean {
  const { lines } = page;
  if (!/^BEGIN:VCALENDAR\s*$/i.test(lines.find((line) => line.trim() !== "") ?? "")) return false;
  page.isVerbatim = true;
  const text = lines.join("\n").replace(/\n[ \t]/g, "");
  const setting = (name: string): string => new RegExp(`^${name}.*?:(.*)`, "im").exec(text)?.[1]?.trim() ?? "";
  const events = parseEvents(lines, setting("X-WR-TIMEZONE"));
  if (events.length === 0) page.failure = "The calendar has no events.";
  const titles = events.map(({ summary }) => summary);
  // A prefix such as "Seminar: " is dropped if every event has it.
  const start = /^[^:]{3,60}:\s+/.exec(titles[0] ?? "")?.[0] ?? "";
  const prefix = titles.length > 1 && titles.every((title) => title.startsWith(start)) ? start : "";
  page.group = setting("X-WR-CALNAME").replace(/\\(.)/g, "$1");
  for (const occurrence of occurrencesIn(events)) readOccurrence(page, occurrence, prefix);
  return true;
}

function readOccurrence(page: PageBuilder, occurrence: Occurrence, prefix: string): void {
  const { event, start, minutes = 0, isExcluded = false, warning } = occurrence;
  const { component, from, to } = event;
  const summary = event.summary.slice(prefix.length).replace(/\s+/g, " ");
  const description = textOf(component, "description");
  const { rest: title, presenter } = readTalkLine(summary);
  const session = page.addSession(isExcluded ? "" : cleanTitle(title), from, to);
  Object.assign(session, { isVerbatim: true, warning });
  session.isOff = isExcluded || /^CANCELLED$/i.test(textOf(component, "status")) || isDayOff(summary);
  session.set("date", start);
  if (isExcluded) return;
  session.set("presenter", presenter);
  session.set("where", textOf(component, "location"));
  if (minutes > 0) session.set("length", `${minutes} minutes`);
  const body = new SessionBodyReader(page, session);
  for (const text of description.split("\n")) if (!event.summary.includes(text.trim())) body.read(from, text);
  body.finish();
  if (session.readings.length === 0 && resolvePaper({ title: session.title }).known)
    session.readings.push({ role: "primary", ...buildCitation(session.title, {}, undefined) });
  page.cells.set(from, [{ name: "", text: `${summary}\n${description}`.trim() }]);
}
