// The targets that links within a season can name.
import { guideNames, papersOfGuide } from "../papers/known-papers";
import type { Season, SeasonLink, Session } from "./session";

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
