// Decides which meetings a changed page calls off, or brings back. Their files stay, because notes refer to them.
import { type FileChange, setField } from "#reading/session/edit-front-matter";
import { isSamePaper } from "#reading/papers/identity/same-paper";
import { slotInZone } from "#reading/planner/read-plan";
import type { Season, Session } from "#reading/model/session";
import type { GroupPage } from "../page";
import type { PageVersions } from "./match-sessions";

export interface Cancellation extends FileChange {
  /** A sentence for the import's report. */
  readonly description: string;
}

/**
 * Only a difference from the `previous` version of the same page counts, so the group's own decisions stand. A past
 * meeting that merely leaves the page is not cancelled, because many pages list only what is to come.
 */
export function findCancellations(
  { page, previous, listed, wasListed }: PageVersions,
  season: Season,
  today: string,
): readonly Cancellation[] {
  const zone = page.season.zones[0]?.zone;
  const dayOf = (meeting: string | undefined): string | undefined =>
    meeting && (zone === undefined ? meeting.slice(0, 10) : slotInZone(meeting, zone).day);
  const isOff = (on: GroupPage | undefined, { meeting }: Session): boolean =>
    meeting !== undefined && on?.cancelled.some((each) => dayOf(each.meeting) === dayOf(meeting)) === true;
  const isDropped = (session: Session): boolean =>
    (isOff(page, session) && !isOff(previous, session)) ||
    (wasListed.has(session) && (dayOf(session.meeting) ?? today) >= today);
  const isBack = (session: Session): boolean => {
    const now = listed.get(session) ?? session;
    const was = wasListed.get(session) ?? (previous ? undefined : session);
    if (!was || (now.meeting !== undefined && dayOf(now.meeting) !== dayOf(was.meeting))) return true;
    const [paper = now] = now.readings;
    return ![was, ...was.readings].some((other) => isSamePaper(paper, other));
  };
  return season.sessions
    .filter((each) => (listed.has(each) ? each.cancelled && isBack(each) : !each.cancelled && isDropped(each)))
    .map(({ fileName: name, title, cancelled }) => ({
      name,
      description: cancelled
        ? `“${title}” is back on the schedule.`
        : `“${title}” has left the schedule, and is marked as cancelled.`,
      change: setField("cancelled", cancelled ? undefined : "true"),
    }));
}

/** For a session whose row is now private. A cancelled session would still be published. */
export const withdrawalOf = ({ fileName: name, number }: Session): Cancellation => ({
  name,
  description: `Session ${number} is private in the schedule, and is marked as private.`,
  change: setField("private", "true"),
});
