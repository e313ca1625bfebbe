// Connects a session to the built-in guides to its papers.
import { resolvePaper } from "../papers/resolve-paper";
import type { BorrowedGuide, Season, Session } from "../session/session";
import { mainReadings } from "./steps";

export function borrowGuides(session: Session, builtIn: readonly Season[]): Session {
  const borrowed = mainReadings(session).flatMap((reading): readonly BorrowedGuide[] => {
    const { known, closest } = resolvePaper(reading);
    const season = builtIn.find(({ id }) => id === closest?.guide.season);
    const guide = season?.sessions.find(({ id }) => id === closest?.guide.session);
    if (!closest || !season || !guide) return [];
    const listed = guide.readings.find(({ id }) => id === known?.id);
    return [{ reading: reading.id, season, session: guide, listed, isRelated: !known?.hasGuide, labs: closest.labs }];
  });
  if (borrowed.length === 0) return session;
  const publicVersion = session.publicVersion && borrowGuides(session.publicVersion, builtIn);
  return { ...session, borrowed, ...(publicVersion && { publicVersion }) };
}
