// Renders every page of a website, with its calendars and its search corpus.
import { searchableLab } from "#simulations/searchable-lab";
import { pageWords } from "#reading/anchors/page-words";
import { noRemarks } from "#reading/remarks/remark";
import { calendar } from "#reading/schedule/calendar";
import { searchableSession } from "#reading/search/searchable-session";
import type { Session } from "#reading/model/session";
import type { SearchCorpus } from "#programs/wire/site";
import {
  backgroundPath,
  paperDescriptionsPath,
  remarksPath,
  searchCorpusPath,
  sessionPath,
  simulationPath,
} from "#programs/wire/site-links";
import { textsOf } from "#reading/path/introduction";
import { brandStyleSheet, groupAccent, libraryAccent, monogramSvg } from "../brand";
import { groupName, groupSetting, isLibrary, type SiteContent, type SiteSeason } from "../content";
import { contentHash } from "../files";
import { iconPath } from "../posters";
import { type Brand, hasGuides, renderDocument, sectionPaths, type SitePage } from "./document";
import { withoutEmptyDiscussion } from "./empty-headings";
import { entryPath } from "./guides";
import { homePage, renderSeasonText } from "./home-page";
import { galleryPage, libraryPage } from "./library-pages";
import { raw } from "./parts";
import { calendarPath } from "./schedule";
import { backgroundOf, paperDescriptions, remarksOnReadings } from "./session-data";
import { eventPath, sessionPage } from "./session-page";
import { simulationPage } from "./simulation-page";

type SiteFile = readonly [path: string, text: string];

/** Yields one file at a time, so that the caller stays responsive. */
export function* renderSite(site: SiteContent): Generator<SiteFile> {
  // Without this file, GitHub Pages runs Jekyll on a site that is deployed from a branch.
  yield [".nojekyll", ""];
  // RFC 5545 requires CRLF, which Git for Windows would convert. The root may hold the user's own attributes.
  yield ["sessions/.gitattributes", "*.ics -text\n"];
  const brand = yield* renderBrand(site);
  const file = (path: string, page: SitePage): SiteFile => [path, renderDocument(site, brand, path, page)];
  const paths = sectionPaths(site);
  yield file(paths.Schedule, homePage(site, brand));
  if (hasGuides(site)) yield file(paths.Guides, libraryPage(site));
  yield file(paths.Simulations, galleryPage(site));
  yield file("search.html", searchPage);
  for (const lab of site.labs) yield file(simulationPath(lab.id), simulationPage(site, lab));
  const sessions: SearchCorpus["sessions"][number][] = [];
  for (const source of site.seasons) {
    for (const written of source.sessions) {
      const session = withoutEmptyDiscussion(written, site.registry);
      const path = entryPath({ source, session });
      const page = sessionPage(site, { source, session });
      const { text, blocks, sideNotes } = pageWords(page.text);
      const season = source.season.title;
      const remarks = new Map(remarksOnReadings(site, source, session, page.data.root));
      const searchable = searchableSession(session, (id) => remarks.get(id) ?? noRemarks);
      const entries = Object.fromEntries(
        textsOf(session).flatMap((each) => each.entries.map(({ run, anchor }) => [run.lab, anchor] as const)),
      );
      const name = `${source.season.id}/${session.id}`;
      sessions.push({ path, name, season, session: searchable, page: { text, blocks, sideNotes }, entries });
      yield file(path, page);
      yield [paperDescriptionsPath(path), JSON.stringify(paperDescriptions(site, session))];
      if (remarks.size > 0) yield [remarksPath(path), JSON.stringify(Object.fromEntries(remarks))];
    }
    for (const [path, { name, markdown }] of source.files.pages)
      yield file(path, plainPage(site, source, name, markdown));
    if (source.isListed) yield* renderCalendars(site, source);
  }
  yield [backgroundPath, JSON.stringify(backgroundOf(site))];
  const labs = site.listedLabs.map(searchableLab);
  yield [searchCorpusPath, JSON.stringify({ labs, sessions } satisfies SearchCorpus)];
}

export const logoOf = (site: SiteContent): string | undefined =>
  isLibrary(site)
    ? site.assets + iconPath
    : groupSetting(site, ({ season, files }) => season.logo && files.publish(season.logo)?.path);

function* renderBrand(site: SiteContent): Generator<SiteFile, Brand> {
  const accent = groupSetting(site, ({ season }) => season.accent) ?? (isLibrary(site) ? libraryAccent : groupAccent);
  const colours = brandStyleSheet(accent);
  const monogram = monogramSvg(groupName(site), accent);
  const styleSheet = `brand/${contentHash([colours])}.css`;
  const monogramPath = `brand/${contentHash([monogram])}.svg`;
  yield [styleSheet, colours];
  const logo = logoOf(site);
  if (logo === undefined) yield [monogramPath, monogram];
  return { styleSheet, logo: logo ?? monogramPath };
}

/** Yields the season's feed, and a file for each of the group's meetings. */
function* renderCalendars({ now, previousCalendars }: SiteContent, source: SiteSeason): Generator<SiteFile> {
  const { season } = source;
  const pageUrl = ({ id }: Session): string | undefined => season.site && season.site + sessionPath(source.path, id);
  const meetings = source.isShipped ? [] : season.sessions;
  const calendars = [
    [calendarPath(source), season.sessions] as const,
    ...meetings.map((session) => [eventPath({ source, session }), [session]] as const),
  ];
  const options = { stamp: now, locale: "en-US", pageUrl, previous: previousCalendars.get(calendarPath(source)) };
  for (const [path, sessions] of calendars) {
    const events = calendar(season, sessions, options);
    if (events) yield [path, events];
  }
}

export function plainPage(site: SiteContent, source: SiteSeason, name: string, markdown: string): SitePage {
  const root = "../../../";
  const [heading = "", title = name.replace(/\.md$/i, "")] = /^\s*# +(.*)/.exec(markdown) ?? [];
  return {
    title,
    data: { page: "list", root },
    main: (
      <div class="site-wrap">
        <h1 class="site-intro">{title}</h1>
        <div class="body site-prose" {...raw(renderSeasonText(site, source, markdown.slice(heading.length), root))} />
      </div>
    ),
  };
}

const searchPage: SitePage = {
  title: "Search",
  data: { page: "list", root: "" },
  scripts: ["site-search.js"],
  main: (
    <div class="site-wrap site-stack site-intro site-search">
      <h1>Search</h1>
      <form role="search">
        <label class="site-label">
          Ask a question, or search for a word
          <input class="site-field" name="q" type="search" autocomplete="off" autofocus />
        </label>
      </form>
      <p id="result-count" class="site-meta" role="status">
        <noscript>Search needs JavaScript.</noscript>
      </p>
      <ol id="results" class="site-results" />
    </div>
  ),
};
