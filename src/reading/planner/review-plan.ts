// Says what saving a plan would change, and what prevents it.
import { uniqueBy } from "#base/maps";
import { joinList, plural, spellNumber, upperFirst } from "#base/text";
import { parseDay } from "../dates/instant";
import { bookKey, chapterOf } from "../papers/books/chapter";
import { isAskAddress, isSiteAddress } from "../session/site-settings";
import {
  deletedMeetings,
  findMeeting,
  isReplaced,
  isSaved,
  meetingNumbers,
  meetingsAt,
  meetingTexts,
  parsePdfPath,
  type Plan,
  type PlannedMeeting,
  plannedMeetings,
  type PlannedPaper,
  seasonTexts,
  withReplacements,
} from "./plan";

/** Returns "9 February", or "9 Feb". */
export const formatDay = (day: string, month: "long" | "short" = "long"): string =>
  new Intl.DateTimeFormat("en-GB", { day: "numeric", month, timeZone: "UTC" }).format(parseDay(day) ?? 0);

/** Returns "Tue 9 Feb", or "Tue 9 Feb 2027". */
export function formatRowDay(day: string, withYear: boolean): string {
  const weekday = new Intl.DateTimeFormat("en-GB", { weekday: "short", timeZone: "UTC" }).format(parseDay(day) ?? 0);
  return `${weekday} ${formatDay(day, "short")}${withYear ? ` ${day.slice(0, 4)}` : ""}`;
}

/** Returns "six meetings". */
export const spellCount = (count: number, noun: string): string => `${spellNumber(count)} ${plural(count, noun)}`;

const needsTitle = ({ title, papers }: PlannedMeeting): boolean =>
  [title, ...papers.map((paper) => paper.title)].some((text) => text.trim() === "");

function linkProblem({ link }: PlannedPaper): string | undefined {
  if (/^(?:https?:\/\/\S+)?$/i.test(link.trim())) return undefined;
  if (link.includes("://") || !/\.pdf\s*$/i.test(link)) return "link must start with https://";
  return parsePdfPath(link) ? undefined : "PDF is outside the group’s folder. Use “Attach a PDF…” to copy it";
}

/** Returns the first reason why the plan cannot be saved. */
export function findProblem(plan: Plan, isNew: boolean): string | undefined {
  if (isNew && plan.group.trim() === "") return "Name your group";
  if (plan.title.trim() === "") return "Name the season";
  if (isNew && plan.meetings.length === 0) return "Choose at least one paper";
  for (const meeting of plan.meetings) {
    const paper = meeting.day === "" ? "An undated paper" : `The paper for ${formatDay(meeting.day)}`;
    if (needsTitle(meeting)) return `${paper} needs a title`;
    const problem = meeting.papers.map(linkProblem).find(Boolean);
    if (problem) return `${paper}: its ${problem}`;
  }
  if (!/^(?:https?:\/\/\S+)?$/i.test(plan.bookLink.trim())) return "The book’s address must start with https://";
  if (candidateBooks(plan).length > 0) return "Say which book this is";
  const site = plan.site.trim();
  if (site !== "" && !isSiteAddress(site)) return "The website’s address must start with https://";
  const ask = plan.ask.trim();
  return ask === "" || isAskAddress(ask)
    ? undefined
    : "Questions need an email address or a link. For a chat channel, copy its link";
}

/** Returns the books that the rows name, if the season's book has a PDF or an address that no row would open. */
export function candidateBooks({ book, bookLink, bookFile, meetings }: Plan): readonly string[] {
  if (book.trim() !== "" || (bookLink + bookFile).trim() === "") return [];
  const books = meetings.flatMap(({ papers }) => papers.flatMap((paper) => chapterOf(paper)?.book ?? []));
  return books.includes("") ? [] : uniqueBy(books, bookKey);
}

/** Returns a sentence for each time at which several upcoming meetings start. */
export function describeDoubleBookings(plan: Plan): readonly string[] {
  const sentences = plannedMeetings(plan).flatMap((meeting) => {
    const names = meetingsAt(plan, meeting).map(({ short, title }) => `“${short || title}”`);
    return names.length < 2 ? [] : `${joinList(names)} are at the same time on ${formatDay(meeting.day)}.`;
  });
  return [...new Set(sentences)];
}

/** Whether a saved meeting starts at another moment. A planned one keeps its local time if the time zone changes. */
export function hasMoved(base: Plan, plan: Plan, { key, day, time, status }: PlannedMeeting): boolean {
  const was = findMeeting(base, key);
  const isRezoned = status === "planned" && time !== "" && plan.zone !== base.zone;
  return was !== undefined && (was.day !== day || was.time !== time || isRezoned);
}

const textsOf = (meeting: PlannedMeeting): string =>
  JSON.stringify([
    meetingTexts.map((field) => meeting[field] ?? ""),
    meeting.notes ?? "",
    meeting.papers.map(({ title, link, file }) => [title, link, file]),
  ]);

const settingsOf = (plan: Plan): string =>
  JSON.stringify([seasonTexts.map((field) => plan[field]), plan.zone, plan.audience, (plan.publish ?? []).toSorted()]);

/** Returns a sentence, which is empty if there is nothing to save. */
export function describeEdits(base: Plan, edited: Plan): string {
  const plan = withReplacements(base, edited);
  const numbers = meetingNumbers(base, plan);
  const meetings = (test: (now: PlannedMeeting, was: PlannedMeeting) => boolean, outcome: string): string => {
    const { length } = plan.meetings.filter((now) => test(now, findMeeting(base, now.key) ?? now));
    return length === 0 ? "" : `${spellCount(length, "meeting")} ${length === 1 ? "is" : "are"} ${outcome}`;
  };
  const days = (from: Plan, to: Plan, outcome: string): string => {
    const list = to.daysOff.filter((day) => !from.daysOff.includes(day)).map((day) => formatDay(day));
    return list.length === 0 ? "" : `${joinList(list)} ${list.length === 1 ? "is" : "are"} ${outcome}`;
  };
  const deleted = deletedMeetings(base, plan).map(({ short, title }) => `“${short || title}”`);
  const clauses = [
    deleted.length === 0 ? "" : `${joinList(deleted)} ${deleted.length === 1 ? "is" : "are"} deleted`,
    meetings((now) => !findMeeting(base, now.key), "added"),
    meetings((now) => hasMoved(base, plan, now), "moved") ||
      meetings((now) => deleted.length === 0 && isSaved(now) && numbers.get(now.key) !== now.number, "renumbered"),
    meetings((now, was) => now.status === "cancelled" && was.status !== "cancelled", "cancelled"),
    meetings((now, was) => now.status !== "cancelled" && was.status === "cancelled", "restored"),
    meetings((now, was) => isSaved(now) && now !== was && isReplaced(was, now), "given another paper"),
    meetings((now, was) => textsOf(now) !== textsOf(was) && !isReplaced(was, now), "edited"),
    days(base, plan, "skipped"),
    days(plan, base, "no longer skipped"),
    settingsOf(base) !== settingsOf(plan) ? "the season’s details change" : "",
  ].filter((clause) => clause !== "");
  const consequences = [
    deleted.length > 0 && "A deleted meeting’s minutes, questions and notes are no longer shown, but their files stay.",
    meetings((now, was) => isSaved(now) && isReplaced(was, now), "replaced") &&
      "Questions on a replaced paper leave the agenda.",
  ];
  const consequence = consequences.filter(Boolean).join(" ") || "Questions and notes stay with their papers.";
  return clauses.length === 0 ? "" : `${upperFirst(joinList(clauses))}. ${consequence}`;
}
