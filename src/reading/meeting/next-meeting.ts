// Describes a group's next meeting, for a recap and for the organiser's announcement.
import { mainReadings } from "../path/steps";
import type { PublicSeason } from "../publishing/privacy";
import { isMeeting } from "../schedule/calendar";
import { meetingTimeLabels } from "../schedule/meeting";
import { formatMeetingDay } from "../schedule/meeting-day";
import type { Session } from "../session/session";
import type { NextMeeting } from "./agenda";

export const startOf = ({ meeting = "" }: Pick<Session, "meeting">): number => Date.parse(meeting);

/** Returns the first meeting after `time`, which is in milliseconds since 1970. */
export function meetingAfter(season: PublicSeason, time: number, locale: string): NextMeeting | undefined {
  const later = season.sessions
    .filter((each) => startOf(each) > time)
    .toSorted((one, other) => startOf(one) - startOf(other));
  const next = later.find(isMeeting);
  if (!next) return undefined;
  const whenOf = (meeting: string | undefined): string | undefined =>
    meeting && meetingTimeLabels(season, { meeting }, locale)[0]?.replace(/,? \d{4}\b/, "");
  const daysOff = [...(season.daysOff ?? []).map((meeting) => ({ meeting })), ...later.filter((each) => each.cancelled)]
    .filter((each) => startOf(each) > time && startOf(each) < startOf(next))
    .toSorted((one, other) => startOf(one) - startOf(other));
  return {
    id: next.id,
    title: next.title,
    when: whenOf(next.meeting) ?? "",
    presenter: next.presenter,
    movedFrom: whenOf(next.movedFrom),
    skipped: [...new Set(daysOff.flatMap((each) => formatMeetingDay(season, each, locale, "long") ?? []))],
    paperUrl: mainReadings(next)[0]?.link,
  };
}
