// Gives the renderer's links real URLs. In a panel a script handles every click, so links carry only data attributes;
// on the web they must also work in a new tab and without JavaScript.
import type { UrlFor } from "#reading/render/markdown-context";
import { anchorFromFragment, slugOf } from "#reading/model/anchor";
import { scenarioStepPath, sessionPath, withAnchor } from "#programs/wire/site-links";
import type { SiteContent, SiteSeason } from "../content";
import { guideNamed, paperUrl } from "./guides";

interface LinkContext {
  readonly site: SiteContent;
  readonly season: SiteSeason;
  /** The id of the session that the page shows. */
  readonly session?: string;
  readonly root: string;
}

/** Returns the seasons' folders by id. A shipped season wins, because only shipped guides are linked by season. */
export const seasonFolders = ({ seasons }: SiteContent): Record<string, string> =>
  Object.fromEntries(seasons.map(({ season, path }) => [season.id, path]));

/** A link names a heading by its title or by another program's slug. A PDF's viewer reads “page=3” as it is. */
function withFragment(url: string, fragment: string | undefined): string {
  if (fragment === undefined) return url;
  if (!/\.html(?:#about)?$/.test(url)) return `${url}#${encodeURI(fragment)}`;
  const anchor = /^(?::~:|section-)/.test(fragment) ? fragment : slugOf(fragment);
  return withAnchor(url.replace(/#about$/, ""), anchorFromFragment(anchor));
}

export const siteUrls =
  ({ site, season, session, root }: LinkContext): UrlFor =>
  (target) => {
    switch (target.kind) {
      case "lab":
        return site.labs.some(({ id }) => id === target.reference.lab)
          ? root + scenarioStepPath(target.reference)
          : undefined;
      case "paper": {
        const owner = season.season.sessions.find(({ id }) => id === (target.session ?? session));
        const reading = owner?.readings.find(({ id }) => id === target.reading);
        return reading && paperUrl(site, season, reading, root);
      }
      case "session": {
        const [id = "", seasonId] = target.session.split("/").toReversed();
        const owner = seasonId === undefined ? season : site.seasons.findLast((each) => each.season.id === seasonId);
        if (!owner?.sessions.some((each) => each.id === id)) return undefined;
        return withAnchor(root + sessionPath(owner.path, id), target.anchor);
      }
      case "file": {
        const owner = target.guide === undefined ? season : guideNamed(site, target.guide)?.source;
        const file = owner?.files.publish(target.path);
        return file && withFragment(root + file.path, target.fragment);
      }
    }
  };
