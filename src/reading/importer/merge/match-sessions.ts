// Matches the sessions of a changed page to existing ones, so that each keeps its file, id and notes.
import { addToGroup } from "#base/maps";
import { paperName } from "#reading/papers/identity/same-paper";
import type { Season, Session } from "#reading/model/session";
import type { GroupPage, PageSession } from "../page";
import { normaliseWords } from "#reading/words";

/** The page's row for each session of the season that it lists. */
export type Listing = ReadonlyMap<Session, PageSession>;

export interface PageVersions {
  readonly page: GroupPage;
  /** The last version of the same page, if there is one. */
  readonly previous: GroupPage | undefined;
  readonly listed: Listing;
  readonly wasListed: Listing;
}

type Row = PageSession | Session;

/**
 * A row is looked for first in the `last` version of the same page, because the group may have renamed or moved its
 * meeting since. The pairs in `known` are taken as they are.
 */
export function matchSessions(
  { sessions }: Pick<GroupPage, "sessions">,
  before: Season | undefined,
  { last, known }: { readonly last?: Listing | undefined; readonly known?: Listing } = {},
): Listing {
  const found = new Map(known);
  const free = new Set(sessions);
  for (const now of found.values()) free.delete(now);
  const take = (now: PageSession, old: Session): void =>
    void (!found.has(old) && free.delete(now) && found.set(old, now));
  const asListed = [...(last ?? [])];
  const asStored = (before?.sessions ?? []).map((old) => [old, old] as const);
  for (const rows of [asListed, asStored]) for (const { now, old } of similarPairs([...free], rows)) take(now, old);
  // A different paper on the same date is still the same meeting, unless the group itself has put a paper there.
  const dayOf = ({ meeting, when }: Row): string | undefined => meeting?.slice(0, 10) ?? when;
  const replaceable = asStored.filter(([old]) => !last || old.cancelled || old.readings.length === 0);
  for (const rows of [asListed, replaceable])
    for (const now of free) {
      const day = dayOf(now);
      const [only, other] = rows.filter(([old, row]) => day && !found.has(old) && dayOf(row) === day);
      if (only && !other && [...free].filter((each) => dayOf(each) === day).length === 1) take(now, only[0]);
    }
  // A session without readings or points is matched by its number, and an undated one if its title starts alike too.
  const start = ({ title, meeting }: Row): string => meeting ?? normaliseWords(title).slice(0, 20);
  const isBare = ({ points, readings }: Session): boolean => points.length + readings.length === 0;
  for (const now of free)
    for (const [old, row] of [...asListed, ...replaceable])
      if (row.number === now.number && (isBare(old) || start(row) === start(now))) take(now, old);
  return found;
}

/** Returns the pairs that share a reading, a point or a title, best first. */
function similarPairs(sessions: readonly PageSession[], rows: readonly (readonly [Session, Row])[]) {
  const known = rows.map(([old, row], at) => ({ old, at, facts: factsOf(row) }));
  // Only sessions that share a text can match, so the others are never compared.
  const byText = new Map<string, typeof known>();
  for (const each of known) for (const text of textsOf(each.facts)) addToGroup(byText, text, each);
  const pairs = sessions.flatMap((now) => {
    const here = factsOf(now);
    return [...new Set(textsOf(here).flatMap((text) => byText.get(text) ?? []))]
      .toSorted((a, b) => a.at - b.at)
      .map(({ old, facts }) => ({ now, old, weight: matchScore(here, facts) }));
  });
  return pairs.filter(({ weight }) => weight >= 1).toSorted((a, b) => b.weight - a.weight);
}

type Facts = ReturnType<typeof factsOf>;

const textsOf = ({ title, readings, links, points }: Facts): string[] => [title, ...readings, ...links, ...points];

const factsOf = (session: Row) => ({
  number: session.number,
  meeting: session.meeting,
  title: normaliseWords(session.title),
  readings: session.readings.map(paperName),
  links: session.readings.flatMap(({ link }) => link ?? []),
  points: ("points" in session ? session.points : session.groups.flatMap(({ points }) => points)).map(({ text }) =>
    normaliseWords(text),
  ),
});

/** Scores a match by readings, points and title. The date and the number only break ties. */
function matchScore(here: Facts, there: Facts): number {
  const isRead =
    here.readings.some((title) => there.readings.includes(title)) ||
    here.links.some((link) => there.links.includes(link));
  const points = here.points.filter((text) => there.points.includes(text)).length;
  const named =
    here.title === there.title && !/^(?:session|week|meeting) \d+$|^(?:tb[ad]|open slot|)$/.test(there.title);
  const tie = (here.meeting && here.meeting === there.meeting ? 0.5 : 0) + (here.number === there.number ? 0.25 : 0);
  return (isRead ? 4 : 0) + (points > 0 ? 2 + points / (there.points.length || 1) : 0) + (named ? 3 : 0) + tie;
}

interface LastImport {
  readonly listing: Listing;
  /** Returns the file of a row's meeting, if the group has deleted it and the row has the same paper and date still. */
  readonly deletedFileOf: (row: PageSession) => string | undefined;
}

/** Finds what became of the rows of the last imported page. A row without a recorded file is matched by content. */
export function traceLastImport(page: GroupPage, season: Season | undefined): LastImport {
  const rows = new Map(page.sessions.map((row, at) => [page.corrections.files?.[page.sources[at]?.line ?? ""], row]));
  const deletedFileOf = ({ title, meeting }: PageSession): string | undefined =>
    season?.deleted?.find(
      ({ fileName }) => rows.get(fileName)?.title === title && rows.get(fileName)?.meeting === meeting,
    )?.fileName;
  const known = season?.sessions.flatMap((old) => {
    const row = rows.get(old.fileName);
    return row ? [[old, row] as const] : [];
  });
  const sessions = page.sessions.filter((row) => !deletedFileOf(row));
  return { listing: matchSessions({ sessions }, season, { known: new Map(known) }), deletedFileOf };
}

/** Whether most of the sessions match, in which case the page is a new version of the season. */
export function matchesSeason(page: GroupPage, before: Season): boolean {
  const common = [...matchSessions(page, before)].filter(
    ([old, now]) => matchScore(factsOf(now), factsOf(old)) >= 1,
  ).length;
  return common > 0 && common * 2 > Math.min(page.sessions.length, before.sessions.length);
}
