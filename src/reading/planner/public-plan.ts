// The way out for the planner's rows, which may have unsaved edits. They go to the organiser's own sheet, so they keep
// their calls and extra columns.
import { findMeeting, type MeetingText, meetingTexts, type Plan, type PlannedMeeting } from "./plan";
import { readPlan } from "./read-plan";
import type { Season } from "../model/session";
import { movedTextFileOf } from "../publishing/audience";
import { doubtReasons, findDoubts, refuseDoubts } from "../publishing/gate";
import { publicPart } from "../publishing/location";
import { hasPrivateTag, type Public, publicSeason } from "../publishing/privacy";

/** `saved` is the meeting as its owner sees it, with any text that has been moved out, and `shown` is its file's. */
function withoutMovedText(meeting: PlannedMeeting, saved: PlannedMeeting, shown: PlannedMeeting): PlannedMeeting {
  const unedited = meetingTexts.filter((field) => meeting[field] === saved[field]);
  const papers = meeting.papers.flatMap((paper) => {
    const [was, open] = [saved, shown].map((each) => each.papers.find(({ id }) => id === paper.id));
    return was && (!open || was.link === paper.link) ? (open ?? []) : paper;
  });
  return { ...meeting, ...Object.fromEntries(unedited.map((field) => [field, shown[field]])), papers };
}

function refuseMarks(meeting: PlannedMeeting, row: number): void {
  const texts = [
    ...meetingTexts.map((field) => meeting[field]),
    meeting.notes,
    ...meeting.papers.flatMap((it) => [it.title, it.link]),
  ];
  const doubts = findDoubts(texts.join("\n\n"));
  const mark = doubts.find(({ kind }) => kind === "tag" || kind === "comment");
  if (mark) throw new Error(`Meeting ${row + 1}: ${doubtReasons[mark.kind]}`);
}

/** Throws if an edit would write text that has been moved out of a file back into it. */
export function refuseEditsOfMovedText(base: Plan, plan: Plan, season: Season): void {
  const shown = readPlan(publicSeason(season), [plan.zone], 0);
  for (const { fileName, doubts, isPrivate } of season.sessions) {
    const [was, now, open] = [base, plan, shown].map((each) => findMeeting(each, fileName));
    if (doubts || isPrivate || !was || !now || !open) continue;
    const isMoved = (field: MeetingText): boolean => {
      const text = was[field] ?? "";
      if (field === "notes") return hasPrivateTag(text);
      // A call is kept apart when it is written.
      return field !== "call" && publicPart(text) === text && text !== (open[field] ?? "");
    };
    const field = [...meetingTexts, "notes" as const].find((each) => now[each] !== was[each] && isMoved(each));
    if (field)
      throw new Error(`Meeting ${was.number} has a private “${field}”. Edit it in ${movedTextFileOf(fileName)}.`);
  }
}

/**
 * Leaves out the sessions that are private as a whole, and throws at any other private text. `season` is the one that
 * the plan was read from, unless it is new.
 */
export function publicPlan(plan: Plan, season: Season | undefined): Public<Pick<Plan, "meetings" | "daysOff">> {
  const sessions = season?.sessions.filter(({ isPrivate }) => !isPrivate) ?? [];
  refuseDoubts({
    doubts: sessions.flatMap(({ fileName, doubts = [] }) => doubts.filter(({ file }) => file === fileName)),
  });
  const [saved, shown] = season ? [season, publicSeason(season)].map((each) => readPlan(each, [plan.zone], 0)) : [];
  const meetings = plan.meetings.flatMap((meeting, row) => {
    const [was, open] = [saved, shown].map((each) => each && findMeeting(each, meeting.key));
    if (was && !open) return [];
    const own = was && open ? withoutMovedText(meeting, was, open) : meeting;
    refuseMarks(own, row);
    // A cell with nothing but a call would be read back as an online meeting.
    return own.call && !own.where ? { ...own, where: shown?.where ?? plan.where } : own;
  });
  const daysOff = plan.daysOff.filter((day) => !saved?.daysOff.includes(day) || shown?.daysOff.includes(day));
  const rows: Pick<Plan, "meetings" | "daysOff"> = { meetings, daysOff };
  return rows as Public<typeof rows>;
}
