// Finds the sessions that a simulation links back to.
import type { LabDescription } from "#simulations/descriptions";
import { referencedLabIds } from "#reading/model/referenced-labs";
import { allSessions, type Catalogue, type SessionEntry } from "../catalogue";

/**
 * Returns a simulation's own session, preferring a copy in the season of `origin` to the built-in one. Session ids such
 * as “s2” repeat across seasons, so the session must also refer to the simulation.
 */
export function homeSessionOf(
  { id, session }: Pick<LabDescription, "id" | "session">,
  catalogue: Catalogue,
  origin: SessionEntry | undefined,
): SessionEntry | undefined {
  const candidates = allSessions(catalogue).filter(
    (entry) => entry.session.id === session && referencedLabIds(entry.session).includes(id),
  );
  return candidates.find(({ folder }) => folder === origin?.folder) ?? candidates[0];
}

/**
 * Returns the current session (`origin`), then the simulation's own session, then the rest of that session's season.
 */
export function relatedSessions(
  lab: LabDescription,
  catalogue: Catalogue,
  origin: SessionEntry | undefined,
): ReadonlySet<SessionEntry> {
  const homeSession = homeSessionOf(lab, catalogue, origin);
  const season = allSessions(catalogue).filter(({ folder }) => folder === homeSession?.folder);
  return new Set([origin, homeSession, ...season].filter((entry) => entry !== undefined));
}
