// The sessions to which members' questions can be added.
import { hasMinutes } from "#reading/minutes/minutes-section";
import { membersOf } from "#reading/meeting/agenda";
import { startOf } from "#reading/meeting/next-meeting";
import { chapterOf } from "#reading/papers/books/chapter";
import { guideName } from "#reading/path/guide";
import { mainReadings } from "#reading/path/steps";
import { isMeeting } from "#reading/schedule/calendar";
import type { Session } from "#reading/model/session";
import type { AgendaSession } from "#programs/wire/meeting";
import { type Catalogue, type SessionEntry, isGroupSeason } from "./catalogue";

const dayMs = 86_400_000;
/** A meeting still counts as upcoming on its own day. */
const isUpcoming = (session: Session): boolean => startOf(session) + dayMs > Date.now();

/** An undated meeting is over only once it has minutes. */
const isOver = (session: Session): boolean =>
  session.cancelled === true ||
  startOf(session) + dayMs <= Date.now() ||
  (hasMinutes(session) && !(startOf(session) >= Date.now()));

/** Lists the workspace's sessions. */
export function agendaSessions(catalogue: Catalogue): AgendaSession[] {
  return catalogue.filter(isGroupSeason).flatMap(({ name, season, sessions }) => {
    const [next] = season.sessions
      .filter((session) => isMeeting(session) && isUpcoming(session) && !isOver(session))
      .toSorted((one, other) => startOf(one) - startOf(other));
    const members = membersOf(season);
    const meetings = sessions.filter(({ session }) => !session.closing);
    return meetings.map(({ uri, session, formerSeasonName = name }) => ({
      uri,
      names: [name, formerSeasonName].map((each) => `${each}/${session.id}`),
      guides: (session.borrowed ?? []).map(guideName),
      season: season.title,
      number: session.number,
      title: session.title,
      isNext: session === next,
      isOver: isOver(session),
      links: session.readings.flatMap(({ link, pdf }) => [link ?? [], pdf ?? []].flat()),
      chapters: mainReadings(session).flatMap((reading) => chapterOf(reading)?.ranges ?? []),
      questions: session.points.map(({ text }) => text),
      hasMinutes: hasMinutes(session),
      members,
    }));
  });
}

/** Returns the next meeting of the workspace's seasons or, once they have all ended, the latest. */
export function meetingToLead(catalogue: Catalogue): SessionEntry | undefined {
  const meetings = catalogue
    .flatMap((entry) => (isGroupSeason(entry) ? entry.sessions : []))
    .filter(({ session }) => isMeeting(session) && session.meeting !== undefined)
    .toSorted((one, other) => startOf(one.session) - startOf(other.session));
  return meetings.find(({ session }) => isUpcoming(session)) ?? meetings.at(-1);
}
