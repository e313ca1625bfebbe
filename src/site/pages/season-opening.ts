// The top of the home page for a season that is over: the sentence to cross out, and the season's sessions.
import { renderCover } from "../../reading/page/covers";
import {
  firstSwitchScene,
  renderInvitation,
  renderShelf,
  type ShelfCard,
  shelfTitle,
} from "../../reading/page/opening";
import { outlineOf } from "../../reading/typesetting";
import type { SiteContent, SiteSeason } from "../content";
import { entriesOf, entryPath, guideNamed } from "./guides";

/** Returns undefined unless the site has Raft's guide, and each session has a cover. */
export function renderSeasonOpening(site: SiteContent, source: SiteSeason | undefined): string | undefined {
  const guide = guideNamed(site, "classics/raft");
  const staged = guide && firstSwitchScene(outlineOf(guide.session));
  if (!source || !guide || !staged) return undefined;
  const entries = entriesOf([source]);
  const closing = entries.find(({ session }) => session.closing);
  const answer = closing && { title: closing.session.title, href: entryPath(closing) };
  const cards = entries
    .filter((each) => each !== closing)
    .map((entry): ShelfCard => {
      const { short, title, labs } = entry.session;
      const line = outlineOf(entry.session).summary ?? "";
      return { title: short ?? title, href: entryPath(entry), picture: renderCover(labs) ?? "", line };
    });
  if (cards.some(({ picture }) => picture === "")) return undefined;
  const { title, question } = source.season;
  return (
    renderInvitation({ name: "Raft", href: entryPath(guide), staged, headingTag: "h2" }) +
    renderShelf({ title: shelfTitle(title, cards.length), question, answer, cards })
  );
}
