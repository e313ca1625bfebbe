// The second stage of publishing: decides what a website shows, and stops at any text in it that may be private.
import { join } from "node:path";
import { formatCount } from "#base/text";
import { ideasFileName } from "#reading/ideas/idea";
import type { Audience } from "#reading/model/session";
import { readAssets, readStills } from "../assets";
import type { SiteContent } from "../content";
import { type Disclosure, joinDisclosures } from "./disclosure";
import { type Doubt, DoubtError } from "./doubts";
import { contentHash, readText } from "../files";
import { redactGuide } from "../read/guide-folders";
import { closedPapers, withoutDerivedText } from "./members-only";
import { readManifest, type SiteFiles } from "../write/output-folder";
import { publishUserLabs } from "./own-labs";
import { followFileLinks } from "../pages/file-links";
import { calendarPath } from "../pages/schedule";
import { type RedactedFolder, redactSeason, unredacted } from "./private-text";
import { publishableGuide, publishableSeason, type ReadingCopy } from "./public-season";
import { notesBehindMinutes } from "../read/published-note-files";
import { pdfCleaner } from "../attachments/published-pdf";
import { createLabRegistry, shippedLabs } from "../read/read-labs";
import type { SeasonFolder } from "../read/read-season-folder";
import type { SourceRequest, Sources } from "../read/read-sources";
import { leavingTexts, type PublishedText, unseenTexts } from "./review";
import { seasonWarnings } from "./season-warnings";
import { chooseLibrary, describeLibrary } from "./used-library";
import { refuseIfDeployed } from "../write/workflow";

export interface CheckRequest extends Pick<SourceRequest, "installation"> {
  readonly out: string;
  readonly copies?: readonly ReadingCopy[] | undefined;
  /** Whether the simulations in `labs` may be executed, to draw their posters and to check them. */
  readonly runsSimulations?: boolean | undefined;
  /** No further simulation is executed once this returns true. */
  readonly isCancelled?: () => boolean;
}

/** What writing a website would make public. */
export interface SiteReport extends Disclosure {
  readonly audience: Audience;
  readonly warnings: readonly string[];
  /** Whether the site includes code from the group's folder that runs outside the sandbox. */
  readonly hasOwnCode: boolean;
  /** The group's text that is not on the site yet. */
  readonly unseen: readonly PublishedText[];
  /** The group's text that the site would lose. */
  readonly leaving: readonly PublishedText[];
}

export interface CheckedSite {
  readonly content: SiteContent;
  /** The files that need no rendering: scripts, styles, posters and whatever the seasons attach. */
  readonly copies: SiteFiles;
  /** The group's text, for the site's manifest. */
  readonly texts: readonly PublishedText[];
  /** By folder, the names of the sessions whose minutes come from members-only. */
  readonly minutes: ReadonlyMap<string, readonly string[]>;
  readonly report: SiteReport;
}

/** Rejects with a `DoubtError` for the seasons' own text or, if that is clear, for whatever comes with it. */
export async function checkSite(sources: Sources, request: CheckRequest): Promise<CheckedSite> {
  const { audience } = sources;
  const { out, installation, isCancelled } = request;
  if (audience === "internal") await refuseIfDeployed(out);
  const now = Date.now();
  const redacted = await redactSources(sources, now);
  const folders = [...redacted.seasons, ...redacted.guides];
  stopAt(folders.flatMap(({ doubts }) => doubts));

  const { shipped, ideas } = await sources.readLibrary();
  const trials = { runner: installation, runsOwnCode: request.runsSimulations, isCancelled };
  const own = await publishUserLabs(sources.userLabs, folders, trials);
  const labs = [...own.labs, ...shippedLabs];
  const registry = createLabRegistry(labs);
  const papers = { cleanPdf: pdfCleaner(installation), closed: redacted.closed };
  const builtIn = [...redacted.seasons.filter(sources.isShipped), ...shipped].map(({ season }) => season);
  const guides = await Promise.all(redacted.guides.map((each) => publishableGuide(each, registry, builtIn, papers)));
  const lenders = guides.map(({ content }) => content.season);
  const meetings = await Promise.all(
    redacted.seasons.map((each) => publishableSeason(each, registry, builtIn, papers, lenders, request.copies)),
  );
  const seasons = [...meetings, ...guides];

  const previous = await readManifest(out);
  const ownSeasons = seasons.map(({ content }) => content);
  const library = chooseLibrary(ownSeasons, shipped, labs, previous?.files);
  const guideIds = library.seasons.flatMap(({ isShipped, sessions }) =>
    isShipped ? sessions.map(({ id }) => id) : [],
  );
  const assets = await readAssets(join(installation, "dist"), library.listedLabs, guideIds);
  const content: SiteContent = {
    ...library,
    labs,
    registry,
    ideas: ideas.ideas,
    // A protocol's bundle works only with the engine it was built with, so a cache must never mix two releases.
    assets: `assets/${contentHash(assets.values())}/`,
    stills: await readStills(join(installation, "dist")),
    now,
    previousCalendars: await readCalendars(out, ownSeasons.map(calendarPath)),
  };
  followFileLinks(content);
  stopAt([...seasons.flatMap((season) => season.doubts()), ...own.doubts, ...ideas.doubts]);

  const texts = [
    ...seasons.flatMap((season) => season.texts()),
    { place: "Simulations", lines: own.published },
    { place: "Ideas", lines: ideas.own.map(({ title, text }) => `${title}: ${text}`) },
  ];
  const published = [...describeOwnIdeas(ideas.own), describeLibrary(content)];
  return {
    content,
    copies: new Map([
      ...[...assets, ...own.modules].map(([path, bytes]) => [content.assets + path, bytes] as const),
      ...seasons.flatMap((season) => season.copies()),
    ]),
    texts,
    minutes: new Map(folders.map(({ folder, minuted }) => [folder, minuted])),
    report: {
      audience,
      hasOwnCode: own.labs.some(({ isTrusted }) => isTrusted),
      unseen: unseenTexts(texts, previous?.texts ?? []),
      leaving: leavingTexts(texts, previous?.texts ?? []),
      ...joinDisclosures([
        ...seasons.map((each) => each.disclosure()),
        own,
        { published, withheld: redacted.withheld },
      ]),
      warnings: [
        ...[...folders, own].flatMap(({ warnings }) => warnings),
        ...ideas.problems,
        ...seasons.flatMap((season) => season.warnings()),
        ...redacted.seasons.flatMap(({ season }) => seasonWarnings(season, now)),
      ],
    },
  };
}

/** Returns the seasons and guides without their private text, and without what derives from the `closed` papers. */
async function redactSources({ requested, seasons, guides, isShipped, registry, audience }: Sources, now: number) {
  const notes = await Promise.all(requested.map(notesBehindMinutes));
  const redact = (source: SeasonFolder): RedactedFolder =>
    isShipped(source)
      ? unredacted(source)
      : redactSeason(source, audience, registry, now, notes[requested.indexOf(source)]);
  const redactedGuides = guides.map((guide) => redactGuide(guide, seasons, redact));
  const closed = await closedPapers([...requested, ...redactedGuides], audience);
  const open = withoutDerivedText(closed, {
    seasons: seasons.filter((each) => !isShipped(each)).map(redact),
    guides: redactedGuides,
  });
  return {
    ...open,
    seasons: seasons.map((each) => open.seasons.find(({ folder }) => folder === each.folder) ?? redact(each)),
    closed,
  };
}

function stopAt(doubts: readonly Doubt[]): void {
  if (doubts.length > 0) throw new DoubtError(doubts);
}

const describeOwnIdeas = ({ length }: SiteContent["ideas"]): readonly string[] =>
  length === 0 ? [] : [`${formatCount(length, "idea")} in sessions/${ideasFileName}`];

async function readCalendars(out: string, paths: readonly string[]): Promise<SiteContent["previousCalendars"]> {
  const read = async (path: string) => [path, (await readText(join(out, decodeURIComponent(path)))) ?? ""] as const;
  return new Map(await Promise.all(paths.map(read)));
}
