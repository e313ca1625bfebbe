// Everything that a website may show. Pages are rendered from this alone, so nothing else can be published.
import type { Covers } from "#reading/scenes/cover-key";
import type { LabDescription, LabSummary } from "#simulations/descriptions";
import type { Idea } from "#reading/ideas/idea";
import type { Public, PublicSeason } from "#reading/publishing/privacy";
import { isGuideFolder } from "#reading/session/guide-folder";
import type { LabRegistry, Reading, Season, Session } from "#reading/model/session";
import type { Note } from "#programs/wire/reader";
import type { SeasonFiles } from "./attachments/season-files";

/** The built-in pictures that a page shows until its script has loaded, as HTML. */
export interface Stills {
  readonly covers: Covers;
  /** The picture at the top of the library. */
  readonly opening: string | undefined;
}

export interface SiteContent {
  /** The seasons being published, followed by the shipped seasons that accompany them as guides. */
  readonly seasons: readonly SiteSeason[];
  /** Every simulation has a page, because an idea's clip or a member's link to a run may open any of them. */
  readonly labs: readonly SiteLab[];
  /** Those in the gallery and the search index. Only they have posters. */
  readonly listedLabs: readonly SiteLab[];
  /** Whether all the built-in guides and simulations are listed, instead of those that the seasons use. */
  readonly hasWholeLibrary: boolean;
  readonly registry: LabRegistry;
  readonly ideas: readonly Idea[];
  /** The folder of scripts and styles, relative to the site's root. */
  readonly assets: string;
  readonly stills: Stills;
  /** The time of publication, in milliseconds since 1970. */
  readonly now: number;
  /** The calendars of the site that is being replaced, by path. */
  readonly previousCalendars: ReadonlyMap<string, string>;
}

export interface SiteSeason {
  readonly season: PublicSeason;
  /** The sessions that have a page. A season that only supplies guides may have more. */
  readonly sessions: readonly Public<Session>[];
  /** The folder of the season's pages, as `seasonPath` returns it. */
  readonly path: string;
  /** False for a season that only supplies guides: a shipped one, or one of the group's guide folders. */
  readonly isListed: boolean;
  readonly isShipped: boolean;
  /** The Markdown of season.md and about.md. */
  readonly about: string;
  readonly files: SeasonFiles;
  /** The paths of the published copies of readings. */
  readonly pdfs: ReadonlyMap<Reading, string>;
  /** The published notes, by session id. */
  readonly notes: ReadonlyMap<Session["id"], readonly Public<Note>[]>;
}

export interface SiteLab extends LabDescription, LabSummary {
  /** For one of the group's own simulations, the path of its module within the assets. */
  readonly code?: string;
  /** Whether that code runs directly, rather than in the sandbox. */
  readonly isTrusted?: boolean;
  /** For one of the group's own simulations that has been run, the name of its poster's files. */
  readonly poster?: string | undefined;
  /** Whether those files include a link preview. */
  readonly hasPreview?: boolean;
}

/** Whether a season's pages are guides, as opposed to the group's meetings. */
export const holdsGuides = ({ isShipped, isListed }: SiteSeason): boolean => isShipped || !isListed;

/** Returns the URL of a reading for a page whose path to the site's root is `root`. */
export function readingUrl({ pdfs }: SiteSeason, reading: Reading, root: string): string | undefined {
  const copy = pdfs.get(reading);
  return copy === undefined ? (reading.pdf ?? reading.link) : root + copy;
}

/** Returns the modules of the group's own simulations among `labs`, by id. */
export const userLabModules = (labs: readonly SiteLab[]): Record<string, string> =>
  Object.fromEntries(labs.flatMap(({ id, code }) => (code === undefined ? [] : [[id, code]])));

export const listedSeasons = ({ seasons }: SiteContent): readonly SiteSeason[] =>
  seasons.filter(({ isListed }) => isListed);

/** A site without a group's own season is the library of guides. */
export const isLibrary = ({ seasons }: SiteContent): boolean => seasons.every(({ isShipped }) => isShipped);

/** Returns the value of the first of the group's seasons that has one. */
export const groupSetting = <T>(site: SiteContent, read: (source: SiteSeason) => T | undefined): T | undefined =>
  site.seasons
    .filter((season) => !holdsGuides(season))
    .reduce<T | undefined>((found, each) => found || read(each), undefined) || undefined;

const groupPattern = /(?:(?!The |Our )[\p{Lu}\d][\p{L}\d-]* )+(?:Group|Club|Seminar)\b/u;

/** An imported page's title, such as “Discussion Notes”, stands in for `group`. Its description may know better. */
const nameOf = ({ group, title, description }: Season): string =>
  (group === title && !groupPattern.test(group) && groupPattern.exec(description)?.[0]) || group;

/** Returns the name of the group that holds the listed seasons. */
export function groupName(site: SiteContent): string {
  const listed = listedSeasons(site).filter(({ isShipped }) => !isShipped || isLibrary(site));
  const [first, second] = listed.map(
    ({ season }) => (isGuideFolder(season) && season.sessions[0]?.title) || season.title,
  );
  return listed.map(({ season }) => nameOf(season)).find(Boolean) ?? (second ? undefined : first) ?? "Reading group";
}

export const siteTitle = (site: SiteContent): string => (isLibrary(site) ? "IDSRG Reader" : groupName(site));
