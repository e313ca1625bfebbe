// Points out what is valid in a season, but probably not what its organiser means to publish.
import { readPlan } from "#reading/planner/read-plan";
import { describeDoubleBookings } from "#reading/planner/review-plan";
import { parseInstant, utcOffsetOf, zoneOffsetMinutes } from "#reading/dates/instant";
import { meetingTimeLabels } from "#reading/schedule/meeting";
import type { Season, Session } from "#reading/model/session";

export const seasonWarnings = (season: Season, now: number): readonly string[] => [
  ...describeDoubleBookings(readPlan(season, ["UTC"], now)),
  ...season.sessions
    .filter((session) => hasStaleOffset(season, session))
    .map(
      (session) =>
        `Session ${session.number}: ${session.meeting} ignores a clock change, and is announced as ${meetingTimeLabels(season, session, "en-US")[0]}.`,
    ),
];

/** Whether a meeting in summer is written with the group's winter offset, or the reverse, as after copying a date. */
function hasStaleOffset({ zones: [group] }: Season, { meeting = "", cancelled }: Session): boolean {
  const at = parseInstant(meeting);
  if (!group || at === undefined || meeting.endsWith("Z") || cancelled) return false;
  const fits = (time: number): boolean => zoneOffsetMinutes(time, group.zone) === utcOffsetOf(meeting);
  return !fits(at) && [0, 6].some((month) => fits(new Date(at).setUTCMonth(month)));
}
