// Finds the files and pages that a website links to, so that they pass the gate before any page is rendered. Only the
// typesetter knows which of a text's links are shown, so the texts that may link to a file are typeset for this.
import { memoize } from "#base/maps";
import type { Session } from "#reading/model/session";
import { listedSeasons, type SiteContent } from "../content";
import { withoutEmptyDiscussion } from "./empty-headings";
import { renderSeasonText } from "./home-page";
import { slidesOf } from "./meeting-facts";
import { logoOf, plainPage } from "./render-site";
import { hasFullRow, inScheduleOrder } from "./schedule";
import { remarksOnReadings } from "./session-data";
import { hasGuideLayout, sessionPage } from "./session-page";

/** The start of any inline link, reference or wiki link whose destination is neither an anchor nor has a scheme. */
const relativeLink = /\][(:](?!\s*<?(?:[a-z][\w+.-]*:|#))|\[\[/i;

const hasRelativeLink = (value: unknown): boolean =>
  typeof value === "string"
    ? relativeLink.test(value)
    : typeof value === "object" && value !== null && Object.values(value).some(hasRelativeLink);

/** Errs towards true. */
const mayLinkToFile: (session: Session) => boolean = memoize(
  ({ borrowed = [], ...own }: Session) =>
    hasRelativeLink(own) ||
    own.scenes.some(({ cue }) => cue.kind === "image") ||
    borrowed.some(({ session }) => mayLinkToFile(session)),
);

/** Requests every linked file from its season's `files`, and then closes those to further requests. */
export function followFileLinks(site: SiteContent): void {
  logoOf(site);
  for (const source of listedSeasons(site)) renderSeasonText(site, source, source.about, "");
  for (const source of listedSeasons(site))
    for (const session of inScheduleOrder(source.season).filter(hasFullRow)) slidesOf({ source, session }, "");
  for (const source of site.seasons) {
    for (const written of source.sessions) {
      const isGuide = hasGuideLayout({ source, session: written });
      // A guide's header, which links to its slides, is typeset with its text.
      if (mayLinkToFile(written) || (isGuide && written.slides !== undefined)) {
        const session = withoutEmptyDiscussion(written, site.registry);
        sessionPage(site, { source, session });
        remarksOnReadings(site, source, session, "");
      }
      if (!isGuide) slidesOf({ source, session: written }, "");
    }
    // A page's links add to `files.pages`, so this loop visits those pages too.
    for (const { name, markdown } of source.files.pages.values()) plainPage(site, source, name, markdown);
  }
  for (const { files } of site.seasons) files.close();
}
