// The top of a website's library, which opens like "Start here": a sentence to cross out, and the season's sessions.
import { renderCover } from "#reading/page/covers";
import {
  firstSession,
  firstSwitchScene,
  renderInvitation,
  renderShelf,
  type ShelfCard,
  shelfTitle,
} from "#reading/page/opening";
import { outlineOf } from "#reading/typesetting";
import { isLibrary, type SiteContent, type SiteSeason } from "../content";
import { entriesOf, entryPath, guideNamed } from "./guides";

/** Returns undefined if the site lacks the first session. */
export function renderLibraryOpening(site: SiteContent): string | undefined {
  const guide = guideNamed(site, `${firstSession.season}/${firstSession.id}`);
  const staged = guide && firstSwitchScene(outlineOf(guide.session));
  if (!guide || !staged) return undefined;
  // A group's own site has its own season to lead with.
  const source = isLibrary(site) ? site.seasons.find(({ season }) => season.question !== undefined) : undefined;
  return (
    renderInvitation({ href: entryPath(guide), staged, still: site.stills.opening }) +
    (source ? renderSeason(source) : "")
  );
}

function renderSeason(source: SiteSeason): string {
  const entries = entriesOf([source]);
  const closing = entries.find(({ session }) => session.closing);
  const answer = closing && { title: closing.session.title, href: entryPath(closing) };
  const cards = entries
    .filter((each) => each !== closing)
    .map((entry): ShelfCard => {
      const { short, title, labs, standfirst = "" } = entry.session;
      return { title: short ?? title, href: entryPath(entry), picture: renderCover(labs) ?? "", line: standfirst };
    });
  const { title, group, question } = source.season;
  const name = [group, title].filter(Boolean).join(": ");
  return renderShelf({ title: shelfTitle(name, cards.length), question, answer, cards });
}
