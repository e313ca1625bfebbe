// A season as the planner shows and edits it. Days are ISO dates and times are "18:00", both in the plan's time zone.
// An unknown day or time, like any other unset text, is empty.
import { isPostUrl } from "../articles/post-url";
import { resolvePaper } from "../papers/identity/resolve-paper";
import { addDays } from "../dates/instant";
import { type Audience, openSlotTitle, type PrivateMaterial, type ReadingKind } from "../model/session";
import { slugify } from "../slug";
import { splitWords } from "../words";
import { type Rhythm, weekdayOf } from "./rhythm";

export interface PlannedPaper {
  /** The reading's id, once it is in a file. */
  readonly id?: string | undefined;
  readonly title: string;
  /** A URL or, until the paper is saved, the path of a PDF within the group's folder. */
  readonly link: string;
  /** The path of the attached PDF within the group's folder. */
  readonly file?: string | undefined;
  readonly kind?: ReadingKind | undefined;
  readonly authors?: readonly string[] | undefined;
  readonly year?: number | undefined;
  readonly venue?: string | undefined;
  readonly pdf?: string | undefined;
  readonly mirror?: string | undefined;
  readonly sameAs?: string | undefined;
}

export interface Slot {
  readonly day: string;
  readonly time: string;
}

/** Only "planned" meetings move when the schedule around them changes. */
export const meetingStatuses = ["planned", "past", "cancelled"] as const;

export interface PlannedMeeting extends Slot {
  /** The session's file name, or a temporary key for a meeting that has no file yet. */
  readonly key: string;
  /** The number in the session's file, if it has a file. */
  readonly number?: number | undefined;
  readonly status: (typeof meetingStatuses)[number];
  readonly isPrivate?: boolean | undefined;
  readonly title: string;
  readonly short: string;
  readonly presenter: string;
  /** Its own room and call, if they are not the season's. */
  readonly where?: string | undefined;
  readonly call?: string | undefined;
  /** The session's kept lines, such as "Notes: Bring lunch". */
  readonly notes?: string | undefined;
  /** The assigned readings. */
  readonly papers: readonly PlannedPaper[];
}

/** The texts of season.md that the planner edits, by field name. */
export const seasonTexts = ["group", "title", "where", "call", "ask", "site", "book", "bookLink", "bookFile"] as const;
export const meetingTexts = ["title", "short", "presenter", "where", "call"] as const;
export type MeetingText = (typeof meetingTexts)[number] | "notes";

export interface Plan extends Readonly<Record<(typeof seasonTexts)[number], string>> {
  /** An IANA name. */
  readonly zone: string;
  readonly rhythm: Rhythm;
  /** The time for meetings that are added. */
  readonly time: string;
  /** The day for the next meeting, while none is planned. */
  readonly start: string;
  /** In order of date, with the undated ones last. */
  readonly meetings: readonly PlannedMeeting[];
  readonly daysOff: readonly string[];
  readonly audience?: Audience | undefined;
  readonly publish?: readonly PrivateMaterial[] | undefined;
}

/** A paper with a built-in guide. */
export interface LibraryPaper {
  /** The known paper's id. */
  readonly id: string;
  readonly name: string;
  /** The title of the guide's topic. */
  readonly shelf: string;
  readonly paper: PlannedPaper;
}

export const emptyPlan = (today: string, zone: string): Plan => ({
  group: "",
  title: `Season ${addDays(today, 7).slice(0, 4)}`,
  where: "",
  call: "",
  ask: "",
  site: "",
  book: "",
  bookLink: "",
  bookFile: "",
  zone,
  rhythm: "weekly",
  time: "18:00",
  start: addDays(today, 7),
  meetings: [],
  daysOff: [],
});

export const groupFolderName = (group: string): string => slugify(group) || "reading-group";

export const isSaved = ({ number }: PlannedMeeting): boolean => number !== undefined;

/** Whether a meeting has neither a paper nor a subject yet. */
export const isOpen = ({ title, papers }: Pick<PlannedMeeting, "title" | "papers">): boolean =>
  papers.length === 0 && (title === openSlotTitle || /^(?:Session \d+|TB[ACD])$/i.test(title));

export const plannedMeetings = ({ meetings }: Pick<Plan, "meetings">): readonly PlannedMeeting[] =>
  meetings.filter(({ status }) => status === "planned");

export const findMeeting = ({ meetings }: Plan, key: string): PlannedMeeting | undefined =>
  meetings.find((each) => each.key === key);

/** Returns the planned meetings in a slot. A meeting without a time fills its day. */
export const meetingsAt = (plan: Plan, { day, time }: Slot): readonly PlannedMeeting[] =>
  plannedMeetings(plan).filter((each) => day !== "" && each.day === day && (!time || !each.time || each.time === time));

/** Returns the day of the next meeting, which is empty if the planned meetings have no dates yet. */
export const nextDayOf = (plan: Plan): string => plannedMeetings(plan)[0]?.day ?? plan.start;

/** Returns the day of the next meeting on the weekday that most planned meetings have. In a tie, the later one wins. */
export function usualDayOf(plan: Plan): string {
  const days = plannedMeetings(plan).flatMap(({ day }) => day || []);
  const byWeekday = Map.groupBy(days, (day) => weekdayOf(day));
  return [...byWeekday.values()].toSorted((a, b) => a.length - b.length).at(-1)?.[0] ?? nextDayOf(plan);
}

export function inDateOrder<T extends Slot>(slots: readonly T[]): readonly T[] {
  const keyOf = ({ day, time }: Slot): string => (day === "" ? "~" : `${day} ${time}`);
  return slots.toSorted((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
}

/** Returns the meetings that may be renumbered: those that are planned, or cancelled since the last one held. */
function upcomingMeetings({ meetings }: Plan): readonly PlannedMeeting[] {
  const lastHeld = meetings.findLastIndex(({ status }) => status === "past");
  return meetings.filter(({ status }, at) => status === "planned" || at > lastHeld);
}

/**
 * Returns each meeting's number after saving, by key. If the upcoming meetings have changed order, or one is deleted,
 * they share out the numbers that they had between them.
 */
export function meetingNumbers(base: Plan, plan: Plan): ReadonlyMap<string, number> {
  let last = Math.max(0, ...plan.meetings.map(({ number = 0 }) => number));
  const numbers = new Map(plan.meetings.map(({ key, number }) => [key, number ?? ++last]));
  const keys = upcomingMeetings(plan).map(({ key }) => key);
  const deleted = upcomingMeetings(base).filter(({ key }) => !numbers.has(key));
  const before = base.meetings.filter(({ key }) => keys.includes(key));
  if (deleted.length === 0 && before.every(({ key }, index) => key === keys[index])) return numbers;
  const freed = deleted.map(({ number = 0 }) => number).filter((number) => ![...numbers.values()].includes(number));
  const pool = [...keys.map((key) => numbers.get(key) ?? 0), ...freed].toSorted((a, b) => a - b);
  return new Map([...numbers, ...keys.map((key, index) => [key, pool[index] ?? 0] as const)]);
}

export const deletedMeetings = (base: Plan, plan: Plan): readonly PlannedMeeting[] =>
  base.meetings.filter(({ key }) => !findMeeting(plan, key));

export function findGuide(paper: PlannedPaper, library: readonly LibraryPaper[]): LibraryPaper | undefined {
  const { known } = resolvePaper(paper);
  return library.find(({ id }) => id === known?.id);
}

/** Returns a link with forward slashes, if it is the relative path of a PDF that stays within the group's folder. */
export const parsePdfPath = (link: string): string | undefined =>
  /^(?!\/|(?:.*\/)?\.\.\/)[^:]+\.pdf$/i.exec(link.trim().replaceAll("\\", "/"))?.[0];

/** A paper that was typed in has no kind until the organiser chooses one. */
export const kindOfPaper = ({ kind, link }: PlannedPaper): ReadingKind =>
  kind ?? (isPostUrl(link) ? "article" : "paper");

export const attachmentOf = ({ link, file }: PlannedPaper): string | undefined => parsePdfPath(link) ?? file;

/** Whether a text is the full path of a PDF, which may lie anywhere on the computer. */
export const isFullPdfPath = (text: string): boolean => /^"?(?:[/\\]|[a-z]:[/\\]|file:).*\.pdf"?$/i.test(text.trim());

/** Whether typing a new title and a new link has turned a saved paper into another one. */
function isAnotherPaper(was: PlannedPaper, now: PlannedPaper): boolean {
  const [before, after] = [was, now].map(({ title }) => splitWords(title).filter(({ length }) => length > 3));
  const shared = before?.filter((word) => after?.includes(word)).length ?? 0;
  const [one, other] = [was, now].map(({ title }) => resolvePaper({ title }).id ?? title.toLowerCase());
  const isRelinked = (was.link || was.file) !== undefined && now.link !== was.link;
  return isRelinked && one !== other && shared * 2 <= Math.min(before?.length ?? 0, after?.length ?? 0);
}

/** Treats a paper that was overwritten in the form as a replacement. `plan` is an edited `base`. */
export function withReplacements(base: Plan, plan: Plan): Plan {
  const meetings = plan.meetings.map((meeting) => {
    const was = findMeeting(base, meeting.key);
    const [old, paper, another] = [was?.papers[0], ...meeting.papers];
    if (!was || !old || !paper || another || paper.id !== old.id || !isAnotherPaper(old, paper)) return meeting;
    const { title, link, file, kind } = paper;
    return {
      ...meeting,
      title: meeting.title === was.title ? title : meeting.title,
      short: meeting.short === was.short ? "" : meeting.short,
      papers: [{ title, link, file: file === old.file ? undefined : file, kind: kind === old.kind ? undefined : kind }],
    };
  });
  return { ...plan, meetings };
}

/** Whether a meeting has none of the papers that it was saved with. */
export const isReplaced = (was: PlannedMeeting, now: PlannedMeeting): boolean =>
  was.papers.length > 0 && now.papers.every(({ id }) => id === undefined);
