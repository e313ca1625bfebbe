// The targets that links within a season can name.
import { memoize } from "#base/maps";
import { guideNames, papersOfGuide } from "../papers/identity/known-papers";
import type { Season, SeasonLink, Session } from "../model/session";

/** Lists the sessions, readings or discussion points of a season. The title of a point is its text. */
function linkTargets(kind: SeasonLink["kind"], { sessions }: Season): readonly Pick<Session, "id" | "title">[] {
  switch (kind) {
    case "session":
      return sessions;
    case "point":
      return sessions.flatMap(({ points }) => points.map(({ id, text }) => ({ id, title: text })));
    case "reading":
      return sessions.flatMap(({ readings }) => readings);
  }
}

export function linkTargetIds(kind: SeasonLink["kind"], season: Season): readonly string[] {
  return [...linkTargets(kind, season).map(({ id }) => id), ...(kind === "session" ? guideNames : [])];
}

/** Returns the title of a session or reading, or the text of a discussion point. */
export function linkTargetTitle(kind: SeasonLink["kind"], id: string, season: Season): string | undefined {
  const title = linkTargets(kind, season).find((target) => target.id === id)?.title;
  return title ?? (kind === "session" ? papersOfGuide(id)[0]?.title : undefined);
}

export type SessionIdLookup = (kind: SeasonLink["kind"], id: string) => string | undefined;

/**
 * Returns a lookup from a discussion point, reading or session id to the id of the session that contains it. A built-in
 * guide is found from any season, by its name "SEASON/SESSION".
 */
export const sessionIdLookup = memoize((season: Season): SessionIdLookup => {
  const found = new Map(guideNames.map((name) => [`session:${name}`, name]));
  const add = (kind: SeasonLink["kind"], id: string, session: Session): void => {
    if (!found.has(`${kind}:${id}`)) found.set(`${kind}:${id}`, session.id);
  };
  for (const session of season.sessions) {
    add("session", session.id, session);
    for (const { id } of session.points) add("point", id, session);
    for (const { id } of session.readings) add("reading", id, session);
  }
  return (kind, id) => found.get(`${kind}:${id}`);
});
