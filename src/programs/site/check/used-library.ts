// Chooses the built-in guides that a group's website publishes, and the simulations that it lists.
import { formatCount } from "#base/text";
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { referencedLabIds } from "#reading/model/referenced-labs";
import type { Session } from "#reading/model/session";
import type { SiteContent, SiteLab, SiteSeason } from "../content";
import { asGuides } from "./public-season";
import type { SeasonFolder } from "../read/read-season-folder";

/** A guide among the `published` files stays, because members may have links to it and notes on it. */
export function chooseLibrary(
  own: readonly SiteSeason[],
  shipped: readonly SeasonFolder[],
  labs: readonly SiteLab[],
  published: readonly string[] = [],
): Pick<SiteContent, "seasons" | "listedLabs" | "hasWholeLibrary"> {
  const hasWholeLibrary = own.every(({ isShipped }) => isShipped) || own.some(({ season }) => season.library === "all");
  const used = guidesUsedBy(own);
  const isWanted = (name: string, page: string): boolean =>
    hasWholeLibrary || used.has(name) || published.includes(page);
  const seasons = [...own, ...shipped.map((source) => asGuides(source, isWanted))];
  const sessions = seasons.flatMap((season) => season.sessions);
  return { seasons, listedLabs: hasWholeLibrary ? labs : listedLabs(labs, sessions), hasWholeLibrary };
}

/** Returns a line for the list of what becomes public. */
export function describeLibrary({ seasons, labs }: SiteContent): string {
  const guides = seasons.flatMap(({ isListed, isShipped, sessions }) => (isListed || !isShipped ? [] : sessions));
  const simulations = withoutParts(labs.filter(({ code }) => code === undefined));
  return `${guides.length === 0 ? "The" : `${formatCount(guides.length, "guide")} and the`} ${simulations.length} simulations that come with IDSRG Reader`;
}

/** Returns the guides to the seasons' readings and those that their text links to, as "SEASON/SESSION". */
function guidesUsedBy(seasons: readonly SiteSeason[]): ReadonlySet<string> {
  const ofReadings = seasons
    .flatMap(({ season }) => season.sessions)
    .flatMap(({ readings }) => readings.flatMap((reading) => resolvePaper(reading).closest?.guide ?? []))
    .map(({ season, session }) => `${season}/${session}`);
  // A link may stand in a note, or in any field of a session. Borrowed guides are skipped, since their
  // own links reach every guide.
  const text = JSON.stringify(
    seasons.map(({ season, about, notes }) => [
      about,
      [...notes.values()],
      season.sessions.map((session) => ({ ...session, borrowed: [] })),
    ]),
  );
  const linked = [...text.matchAll(/session:([\w-]+\/[\w-]+)/g)].map(([, guide = ""]) => guide);
  return new Set([...ofReadings, ...linked]);
}

/** Returns the ids of the simulations that a session's page offers. */
export const labsUsedBy = (session: Session): readonly string[] => [
  ...referencedLabIds(session),
  ...(session.borrowed ?? []).flatMap((guide) => (guide.isRelated ? [] : referencedLabIds(guide.session))),
  ...session.readings.flatMap((reading) => resolvePaper(reading).closest?.labs ?? []),
];

/** Returns the group's own simulations and those that the sessions use. A part of a chart brings its host along. */
function listedLabs(labs: readonly SiteLab[], sessions: readonly Session[]): readonly SiteLab[] {
  const ids = new Set(sessions.flatMap(labsUsedBy));
  const used = labs.filter(({ id, code }) => code !== undefined || ids.has(id));
  return labs.filter((lab) => used.some(({ id, partOf }) => lab.id === id || lab.id === partOf));
}
