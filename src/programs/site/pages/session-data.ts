// The data that the browser's host needs for a session's page.
import { hasMinutes, minutesAnchorOf } from "#reading/minutes/minutes-section";
import { formatPlainCitation } from "#reading/model/citation";
import { chapterOf } from "#reading/papers/books/chapter";
import { routeFactsOf } from "#programs/migrations/route-facts";
import { guideName } from "#reading/path/guide";
import { isSamePaper, paperIdOf, paperKeys } from "#reading/papers/identity/resolve-paper";
import type { Remarks } from "#reading/remarks/remark";
import type { Reading, Session } from "#reading/model/session";
import { outlineOf, outlineSteps, renderRemarks } from "#reading/typesetting";
import type { Background } from "#programs/wire/background";
import type { PaperDescription } from "#programs/wire/paper";
import type { SessionData } from "#programs/wire/site";
import { sessionPath } from "#programs/wire/site-links";
import { userLabModules, type SiteContent, type SiteSeason } from "../content";
import { describeBackground } from "../paper-background";
import { mentionsOf, rulesStatedIn } from "../paper-mentions";
import { labsUsedBy } from "../check/used-library";
import { otherChapters, paperUrl } from "./guides";
import { seasonFolders, siteUrls } from "./link-urls";
import { progressScope, sharedPapers } from "#reading/season/session-papers";
import { lendersTo } from "#reading/session/guide-folder";
import { isText } from "#reading/model/reading-kind";
import { findCitedPaper } from "#simulator/lab-kit/cited-paper";
import { titleIdOf } from "#reading/path/progress-scope";
import { addToGroup, memoize } from "#base/maps";
import { areSameGivenPdf, pdfKeyOf } from "#reading/path/same-pdf";

export function sessionData(site: SiteContent, season: SiteSeason, session: Session, root: string): SessionData {
  const { id, title, readings, paper, seasonLinks } = session;
  const guides = (session.borrowed ?? []).filter(({ isRelated }) => !isRelated);
  const used = new Set([
    ...labsUsedBy(session),
    // A paper may assume any idea, but only the group's own simulations need announcing.
    ...site.ideas.flatMap(({ clip }) => site.labs.find(({ id, code }) => code && id === clip?.target.lab)?.id ?? []),
  ]);
  const labs = site.labs.filter((lab) => used.has(lab.id));
  const cited = new Set(seasonLinks.filter(({ kind }) => kind === "reading").map((link) => link.id));
  const paperUrls = (cited.size === 0 ? [session] : season.season.sessions).flatMap((owner) =>
    owner.readings.flatMap((reading) => {
      const url = owner.id === id || cited.has(reading.id) ? paperUrl(site, season, reading, root) : undefined;
      return url === undefined ? [] : [[`${owner.id}/${reading.id}`, url] as const];
    }),
  );
  const borrowedUrls = guides.flatMap((guide) =>
    guide.session.readings.flatMap(({ id: reading, link, pdf = link }) =>
      pdf === undefined ? [] : [[`${guideName(guide)}/${reading}`, pdf] as const],
    ),
  );
  const labPapers = labs.flatMap((lab) => {
    const reading = findCitedPaper(lab.paper, readings);
    const url = reading && paperUrl(site, season, reading, root);
    return url === undefined ? [] : [[lab.id, url] as const];
  });
  return {
    page: "session",
    root,
    path: sessionPath(season.path, id),
    id,
    title,
    season: season.season.id,
    readings: readings.map((reading) => ({ id: reading.id, link: reading.link })),
    otherChapters: Object.fromEntries(readings.filter(chapterOf).map((each) => [each.id, chapterIds(season, each)])),
    // The paper that "§2" refers to comes first, as in the editor.
    papers: readings
      .filter(({ kind }) => isText(kind))
      .toSorted((one, other) => Number(other.id === paper) - Number(one.id === paper))
      .map((reading) => ({ id: reading.id, title: reading.title, own: false })),
    paperUrls: Object.fromEntries([...paperUrls, ...borrowedUrls]),
    seasons: seasonFolders(site),
    labPapers: Object.fromEntries(labPapers),
    code: userLabModules(labs),
    opensAt: hasMinutes(session) ? minutesAnchorOf(session) : undefined,
    notes: [...(season.notes.get(id) ?? [])],
    scope: scopeOf(season, session),
    samePaper: pagesOnSamePaper(site, season, session),
    // Only the typesetting bundle has the outline in its cache.
    migration: routeFactsOf(session, outlineSteps(session)),
  };
}

/** A published PDF lies in a folder that is named after its content. */
function pdfKeyIn({ pdfs, season }: SiteSeason, session: Session, reading: Reading): string | undefined {
  const path = pdfs.get(reading);
  return path && pdfKeyOf(reading, path.slice(0, path.lastIndexOf("/")), { session, season });
}

function scopeOf(season: SiteSeason, session: Session): SessionData["scope"] {
  const scope = progressScope(sessionPath(season.path, session.id), session);
  const pdfs = new Map(session.readings.map((reading) => [reading.id, pdfKeyIn(season, session, reading)]));
  const papers = scope.papers.map((paper) => {
    const pdf = pdfs.get(paper.reading);
    return pdf === undefined ? paper : { ...paper, aliases: { pdf } };
  });
  return { ...scope, papers };
}

const keysOf = (season: SiteSeason, session: Session): readonly string[] =>
  session.readings.flatMap((reading) => [paperKeys(reading), pdfKeyIn(season, session, reading) || []].flat());

/** Returns the ids under which a browser stores the PDFs of the book's other chapters. */
const chapterIds = (season: SiteSeason, reading: Reading): readonly string[] =>
  otherChapters(season, reading).map(({ session, chapter }) =>
    titleIdOf(paperIdOf(chapter, sessionPath(season.path, session.id))),
  );

const sessionIndexesByPaper = memoize((season: SiteSeason) => {
  const indexes = new Map<string, number[]>();
  for (const [index, session] of season.sessions.entries())
    for (const key of keysOf(season, session)) addToGroup(indexes, key, index);
  return indexes;
});

/** Returns, in order, the sessions of a season that have a paper with any of these keys. */
function sessionsWith(keys: readonly string[], season: SiteSeason): readonly Session[] {
  const indexes = keys.flatMap((key) => sessionIndexesByPaper(season).get(key) ?? []);
  return [...new Set(indexes)].toSorted((a, b) => a - b).flatMap((index) => season.sessions[index] ?? []);
}

function pagesOnSamePaper(site: SiteContent, ownSeason: SiteSeason, session: Session): SessionData["samePaper"] {
  return site.seasons.flatMap((season) =>
    sessionsWith(keysOf(ownSeason, session), season).flatMap((other) => {
      const isSame = (theirs: Reading, own: Reading): boolean =>
        isSamePaper(theirs, own) ||
        (ownSeason.pdfs.has(own) &&
          pdfKeyIn(ownSeason, session, own) === pdfKeyIn(season, other, theirs) &&
          areSameGivenPdf(theirs, own));
      const papers =
        season === ownSeason && other.id === session.id ? [] : sharedPapers(session, other, undefined, isSame);
      const path = sessionPath(season.path, other.id);
      return papers.length === 0
        ? []
        : [
            {
              path,
              name: season.isListed ? season.season.title : "the guide",
              papers,
              scope: progressScope(path, other),
            },
          ];
    }),
  );
}

/** Returns what the viewer needs to know about each reading, by id. A page loads it only once it has a PDF. */
export const paperDescriptions = ({ labs }: SiteContent, session: Session): Record<string, PaperDescription> =>
  Object.fromEntries(
    session.readings.map((reading) => {
      const guide = session.borrowed?.find((each) => each.reading === reading.id && !each.isRelated);
      const borrowed = guide?.listed
        ? mentionsOf(guide.listed, [{ uri: guideName(guide), session: guide.session }], labs)
        : [];
      const mentions = [...mentionsOf(reading, [{ uri: session.id, session }], labs), ...borrowed];
      const words = [...lendersTo(session, reading.id).flatMap((each) => each.session.key), ...session.key];
      return [
        reading.id,
        {
          citation: formatPlainCitation(reading),
          chapter: chapterOf(reading),
          mentions,
          words,
          ...rulesStatedIn(reading, session, labs),
        },
      ];
    }),
  );

/** Returns the remarks on each reading that has any, with the reading's id. `root` starts from their page. */
export function remarksOnReadings(
  site: SiteContent,
  source: SiteSeason,
  session: Session,
  root: string,
): readonly (readonly [string, Remarks])[] {
  const urlFor = siteUrls({ site, season: source, session: session.id, root });
  return outlineOf(session)
    .readings.filter(({ hasRemarks }) => hasRemarks)
    .map(({ id }) => [id, renderRemarks({ season: source.season, session, reading: id }, site.registry, urlFor)]);
}

export function backgroundOf({ ideas, seasons, labs }: SiteContent): Background {
  const guides = seasons.flatMap(({ season, sessions, isShipped }) =>
    sessions.map((session) => {
      const id = `${season.id}/${session.id}`;
      return { uri: id, id, session, isBuiltIn: isShipped };
    }),
  );
  // One of the group's own simulations is published only if a session uses it.
  const playable = ideas.map((idea) =>
    labs.some(({ id }) => id === idea.clip?.target.lab) ? idea : { ...idea, clip: undefined },
  );
  return describeBackground(playable, guides, labs);
}
