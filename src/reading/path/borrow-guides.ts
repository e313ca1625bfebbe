// Connects a session to the guides to its papers: the built-in ones, and those in the group's guide folders.
import { type Citation, haveSameGuide, resolvePaper } from "../papers/identity/resolve-paper";
import { publicSeason } from "../publishing/privacy";
import { hasArticle, isGuideFolder } from "../session/guide-folder";
import type { BorrowedGuide, Reading, Season, Session } from "../model/session";
import { mainReadings } from "./steps";

/** `lenders` holds the built-in seasons, and any guide folders. */
export function borrowGuides(session: Session, lenders: readonly Season[]): Session {
  const borrowed = mainReadings(session).flatMap((reading) => {
    const folders = groupGuidesTo(reading, lenders);
    const main = folders.find((guide) => hasArticle(guide.session)) ?? builtInGuideTo(reading, lenders);
    return [main, folders.find((guide) => !hasArticle(guide.session))].filter((guide) => guide !== undefined);
  });
  if (borrowed.length === 0) return session;
  const publicVersion = session.publicVersion && borrowGuides(session.publicVersion, lenders);
  return { ...session, borrowed, ...(publicVersion && { publicVersion }) };
}

export function builtInGuideTo(
  reading: Citation & Pick<Reading, "id">,
  lenders: readonly Season[],
): BorrowedGuide | undefined {
  const { known, closest } = resolvePaper(reading);
  const season = lenders.find(({ id }) => id === closest?.guide.season);
  const guide = season?.sessions.find(({ id }) => id === closest?.guide.session);
  if (!closest || !season || !guide) return undefined;
  const listed = guide.readings.find(({ id }) => id === known?.id);
  return { reading: reading.id, season, session: guide, listed, isRelated: !known?.hasGuide, labs: closest.labs };
}

/** A guide lends only its public text, because the session that borrows it may be published or put on a screen. */
function groupGuidesTo(reading: Reading, lenders: readonly Season[]): readonly BorrowedGuide[] {
  return lenders.filter(isGuideFolder).flatMap((written) => {
    const season = publicSeason(written);
    return season.sessions.flatMap((session) => {
      const listed = mainReadings(session).find((each) => refersTo(reading, each, session));
      return listed ? { reading: reading.id, season, session, listed, isRelated: false, labs: session.labs } : [];
    });
  });
}

/** A schedule may name a paper by its title, by its link, or by the guide's short name. */
export function refersTo(reading: Reading, listed: Reading, guide: Session): boolean {
  if (reading.sameAs !== undefined) return haveSameGuide(reading, listed);
  const isNickname =
    mainReadings(guide).length === 1 &&
    reading.kind === listed.kind &&
    guide.short?.toLowerCase() === reading.title.toLowerCase();
  const links = [listed.link, listed.pdf].filter((link) => link !== undefined);
  return (
    isNickname || haveSameGuide(reading, listed) || links.some((link) => [reading.link, reading.pdf].includes(link))
  );
}
