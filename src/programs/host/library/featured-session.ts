// Chooses the session that "Start here" and Continue offer, and the season that the sidebar opens.
import { uniqueBy } from "#base/maps";
import { firstSession } from "#reading/page/opening";
import { progressScope } from "#reading/season/session-papers";
import { hasWorked, isStarted, minutesLeft, type PathProgress } from "#reading/path/progress";
import { outlineSteps } from "#reading/path/outline";
import { isMeeting } from "#reading/schedule/calendar";
import { parseDay, parseInstant } from "#reading/dates/instant";
import { hasMet } from "#reading/schedule/meeting-day";
import { allSessions, type Catalogue, type SeasonEntry, type SessionEntry, isGroupSeason } from "./catalogue";
import type { PaperProgress } from "./paper-progress";
import { topicsOf, topicTitleOf } from "./topics";
import { isInGuide } from "#reading/path/steps";

const startOf = ({ session: { meeting = "" } }: SessionEntry): number =>
  parseInstant(meeting) ?? parseDay(meeting) ?? 0;

/** Returns the workspace's meetings by date, starting with those that have none. */
const groupMeetings = (catalogue: Catalogue): readonly SessionEntry[] =>
  allSessions(catalogue)
    .filter((entry) => isGroupSeason(entry) && isMeeting(entry.session))
    .toSorted((one, other) => startOf(one) - startOf(other));

export const upcomingMeetings = (catalogue: Catalogue, now: number): readonly SessionEntry[] =>
  groupMeetings(catalogue).filter((entry) => startOf(entry) > 0 && !hasMet(entry.session, now));

/** Returns the season of the group's next or latest meeting. Without a group, returns the first built-in season. */
export function homeSeason(catalogue: Catalogue, now: number): SeasonEntry | undefined {
  const meeting = upcomingMeetings(catalogue, now)[0] ?? groupMeetings(catalogue).at(-1);
  const own = catalogue.filter(isGroupSeason);
  return own.find(({ folder }) => folder === meeting?.folder) ?? own[0] ?? catalogue[0];
}

export const isFinished = ({ session }: SessionEntry, path: PathProgress): boolean =>
  minutesLeft(outlineSteps(session, path), path) === 0;

/** Returns the sessions that the reader has begun, the one that they worked on last first. */
export const startedSessions = (catalogue: Catalogue, progress: PaperProgress): readonly SessionEntry[] =>
  progress.byRecency(
    allSessions(catalogue)
      .filter((each) => isStarted(progress.pathIn(each)))
      // A group's session shares its progress with the guide to the same paper, and takes precedence.
      .toSorted((one, other) => Number(isGroupSeason(other)) - Number(isGroupSeason(one))),
  );

const papersKeyOf = ({ uri, session }: SessionEntry): string =>
  progressScope(uri, session)
    .papers.map(({ id }) => id)
    .join() || uri;

/** Returns what is in progress, the latest first. A group's session and the guide to the same paper count once. */
export const unfinishedSessions = (catalogue: Catalogue, progress: PaperProgress): readonly SessionEntry[] =>
  uniqueBy(startedSessions(catalogue, progress), papersKeyOf).filter(
    (each) => !isFinished(each, progress.pathIn(each)),
  );

/** Returns the topic or season in which a session is read, in order. The reader's own PDFs have no order. */
export function seriesOf(entry: SessionEntry, catalogue: Catalogue): readonly SessionEntry[] {
  const topic = topicsOf(catalogue).find(({ title }) => title === topicTitleOf(entry));
  if (topic) return [...new Set(topic.papers.map((paper) => paper.entry))];
  return allSessions(catalogue).filter(({ folder, origin }) => folder === entry.folder && origin !== "pdf");
}

/** Whether the reader has only opened the paper, the discussion or the notes. */
const isGlance = (path: PathProgress): boolean => !hasWorked(path) && !isInGuide(path.worked ?? path.at);

/**
 * Returns the group's next meeting. Without one, prefers the session that the reader worked on most recently,
 * then the rest of the topic or season that was read last, then the group's season, and then the guide for newcomers.
 */
export function featuredSession(catalogue: Catalogue, progress: PaperProgress, now: number): SessionEntry | undefined {
  const [meeting] = upcomingMeetings(catalogue, now);
  if (meeting) return meeting;
  const sessions = allSessions(catalogue);
  const started = startedSessions(catalogue, progress);
  const home = homeSeason(catalogue, now);
  const candidates = [
    ...started.filter((each) => !isGlance(progress.pathIn(each))),
    ...started,
    ...(started[0] ? seriesOf(started[0], catalogue) : []),
    ...(home?.origin === "workspace" ? home.sessions : []),
    sessions.find(({ origin, session }) => origin === "built-in" && session.id === firstSession.id),
    ...sessions,
  ];
  return (
    candidates.find(
      (each) => each && (isMeeting(each.session) || each.session.closing) && !isFinished(each, progress.pathIn(each)),
    ) ?? sessions[0]
  );
}
