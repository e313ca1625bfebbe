// Publishes seasons as a static website: reads them, renders the pages in memory, and writes the output folder.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { setImmediate } from "node:timers/promises";
import { formatCount, joinList } from "#base/text";
import { audienceOf } from "#reading/publishing/audience";
import type { Audience, LabRegistry } from "#reading/model/session";
import { type PreparsedLookup, preparsedLookup, preparsedPath } from "#reading/session/preparsed";
import { isGuideFolder } from "#reading/session/guide-folder";
import { readAssets, readStills } from "./assets";
import type { SiteContent } from "./content";
import { type Disclosure, joinDisclosures } from "./disclosure";
import { type Doubt, DoubtError } from "./doubts";
import { refuseIfDeployed } from "./workflow";
import { contentHash, listFolder, readText } from "./files";
import { attachedGuideFolders, labFoldersWithGuides, redactGuide } from "./guide-folders";
import { closedPapers, withoutDerivedText } from "./members-only";
import { checkOutputFolder, readManifest, writeOutputFolder } from "./output-folder";
import { publishUserLabs } from "./own-labs";
import { renderSite } from "./pages/render-site";
import { calendarPath } from "./pages/schedule";
import { type RedactedFolder, redactSeason, unredacted } from "./private-text";
import { type ReadingCopy, publishableGuide, publishableSeason } from "./public-season";
import { notesBehindMinutes } from "./published-note-files";
import { pdfCleaner } from "./published-pdf";
import { ideasFileName } from "#reading/ideas/idea";
import { readIdeaCatalogue } from "./read-ideas";
import { findUserLabs, type UserLabSource, createLabRegistry, shippedLabs } from "./read-labs";
import { folderName, projectRootOf, readSeasonFolder, type SeasonFolder } from "./read-season-folder";
import { fingerprintsOf, type PublishedText, unseenTexts } from "./review";
import { seasonWarnings } from "./season-warnings";
import { chooseLibrary, describeLibrary } from "./used-library";
import { entriesOf, entryPath } from "./pages/guides";

export interface PublishRequest {
  /** The seasons' folders. If empty, the shipped seasons are published. */
  readonly folders: readonly string[];
  readonly out: string;
  /** The root of the npm package or the extension, which holds `dist` and `sessions`. */
  readonly installation: string;
  /** Overrides what the seasons say. */
  readonly audience?: Audience | undefined;
  readonly copies?: readonly ReadingCopy[] | undefined;
  /** Whether the simulations in `labs` may be executed, to draw their posters and to check them. */
  readonly runsSimulations?: boolean | undefined;
  /** Polled between pages. Preparation fails once it returns true. */
  readonly isCancelled?: () => boolean;
  /** Called after each session's page, with the number of those that are rendered and of all. */
  readonly onProgress?: (done: number, total: number) => void;
}

/** A website that is ready to be written, with what writing it would make public. */
export interface PreparedSite extends Disclosure {
  readonly audience: Audience;
  readonly warnings: readonly string[];
  /** Whether the site includes code from the group's folder that runs outside the sandbox. */
  readonly hasOwnCode: boolean;
  /** The group's text that is not on the site yet. */
  readonly unseen: readonly PublishedText[];
  /** Returns a sentence about what was written. */
  write(): Promise<string>;
}

/** Writes nothing. Rejects with one "FILE:LINE: message" line for each error or doubt in the sources. */
export async function prepareSite(request: PublishRequest): Promise<PreparedSite> {
  const { folders, out, installation, isCancelled } = request;
  await checkOutputFolder(out);
  const shipped = (await listFolder(join(installation, "sessions")))
    .map((name) => resolve(installation, "sessions", name))
    .filter((folder) => existsSync(join(folder, "season.md"))); // Catalogues and stray files lie beside the seasons.
  const listed = folders.length > 0 ? folders : shipped;
  const labFolders = await labFoldersWithGuides(folders);
  const userLabs = await findUserLabs(labFolders);
  const preparsed = preparsedLookup(await readText(join(installation, preparsedPath)));
  const written = await readSeasons(listed, userLabs, labFolders, userLabs.length === 0 ? preparsed : undefined);
  const isShipped = (folder: string): boolean => shipped.includes(resolve(folder));
  const named = written.filter(({ season }) => isGuideFolder(season));
  // A guide folder is published as a season only if there is no other.
  const meeting = written.filter((each) => !named.includes(each) || named.length === written.length);
  const audience =
    request.audience ?? audienceOf(meeting.flatMap(({ folder, season }) => (isShipped(folder) ? [] : season)));
  if (audience === "internal") await refuseIfDeployed(out);
  const now = Date.now();
  const notes = await Promise.all(written.map(notesBehindMinutes));
  const redact = (source: SeasonFolder): RedactedFolder =>
    isShipped(source.folder)
      ? unredacted(source)
      : redactSeason(source, audience, registryWith(userLabs), now, notes[written.indexOf(source)]);
  const attached = await attachedGuideFolders(folders, written, registryWith(userLabs));
  // Of two simulations with one name, a published guide's now comes before a draft's.
  const attachedLabs = await findUserLabs(await labFoldersWithGuides([...folders, ...attached]));
  const allGuides = [
    ...(named.length === written.length ? [] : named),
    ...(await readSeasons(attached, attachedLabs, labFolders, undefined)),
  ].map((source) => redactGuide(source, meeting, redact));
  const closed = await closedPapers([...written, ...allGuides], audience);
  const open = withoutDerivedText(closed, {
    seasons: meeting.filter(({ folder }) => !isShipped(folder)).map(redact),
    guides: allGuides,
  });
  const sources = meeting.map((each) => open.seasons.find(({ folder }) => folder === each.folder) ?? redact(each));
  const guideSources = open.guides;
  stopAt([...sources, ...guideSources].flatMap(({ doubts }) => doubts));
  const papers = { cleanPdf: pdfCleaner(installation), closed };
  const trials = { runner: installation, runsOwnCode: request.runsSimulations, isCancelled };
  const own = await publishUserLabs(attachedLabs, [...sources, ...guideSources], trials);
  const labs = [...own.labs, ...shippedLabs];
  const registry = createLabRegistry(labs);
  const guides = await readSeasons(
    shipped.filter((folder) => !listed.some((each) => resolve(each) === folder)),
    [],
    [],
    preparsed,
  );
  const builtInSeasons = [...sources.filter(({ folder }) => isShipped(folder)), ...guides].map(({ season }) => season);
  const ownGuides = await Promise.all(
    guideSources.map((source) => publishableGuide(source, registry, builtInSeasons, papers)),
  );
  const lenders = ownGuides.map(({ content }) => content.season);
  const seasons = [
    ...(await Promise.all(
      sources.map((source) => publishableSeason(source, registry, builtInSeasons, papers, lenders, request.copies)),
    )),
    ...ownGuides,
  ];
  const previous = await readManifest(out);
  const ownSeasons = seasons.map(({ content }) => content);
  const library = chooseLibrary(ownSeasons, guides, labs, previous?.files);
  const guideIds = library.seasons.flatMap(({ isShipped, sessions }) =>
    isShipped ? sessions.map(({ id }) => id) : [],
  );
  const assets = await readAssets(join(installation, "dist"), library.listedLabs, guideIds);
  const catalogue = await readIdeaCatalogue(installation, folders.map(projectRootOf));
  const content: SiteContent = {
    ...library,
    labs,
    registry,
    ideas: catalogue.ideas,
    // A protocol's bundle works only with the engine it was built with, so a cache must never mix two releases.
    assets: `assets/${contentHash(assets.values())}/`,
    stills: await readStills(join(installation, "dist")),
    now,
    previousCalendars: await readCalendars(out, ownSeasons.map(calendarPath)),
  };
  const files = await renderFiles(content, [...assets, ...own.modules], request);
  // Rendering decides which of a season's files are needed.
  for (const [path, bytes] of seasons.flatMap((season) => season.copies())) files.set(path, bytes);
  stopAt([...seasons.flatMap((season) => season.doubts()), ...own.doubts, ...catalogue.doubts]);
  const texts = [
    ...seasons.flatMap((season) => season.texts()),
    { place: "Simulations", lines: own.published },
    { place: "Ideas", lines: catalogue.own.map(({ title, text }) => `${title}: ${text}`) },
  ];
  const published = [...describeOwnIdeas(catalogue.own), describeLibrary(content)];
  const unseen = unseenTexts(texts, previous?.texts ?? []);
  return {
    audience,
    hasOwnCode: own.labs.some(({ isTrusted }) => isTrusted),
    unseen,
    ...joinDisclosures([...seasons.map((season) => season.disclosure()), own, { published, withheld: open.withheld }]),
    warnings: [
      ...[...sources, ...guideSources, own].flatMap(({ warnings }) => warnings),
      ...catalogue.problems,
      ...seasons.flatMap((season) => season.warnings()),
      ...sources.flatMap(({ season }) => seasonWarnings(season, content.now)),
    ],
    write: async () => {
      const removed = await writeOutputFolder(out, files, fingerprintsOf(texts));
      return `Wrote ${files.size} files to ${out}${removed === 0 ? "" : ` and removed ${formatCount(removed, "stale file")}`}.`;
    },
  };
}

function stopAt(doubts: readonly Doubt[]): void {
  if (doubts.length > 0) throw new DoubtError(doubts);
}

const describeOwnIdeas = ({ length }: SiteContent["ideas"]): readonly string[] =>
  length === 0 ? [] : [`${formatCount(length, "idea")} in sessions/${ideasFileName}`];

async function renderFiles(
  content: SiteContent,
  assets: readonly (readonly [path: string, content: string | Uint8Array])[],
  { isCancelled, onProgress }: PublishRequest,
): Promise<Map<string, string | Uint8Array>> {
  const files = new Map(assets.map(([path, bytes]) => [content.assets + path, bytes]));
  const sessionPages = new Set(entriesOf(content.seasons).map(entryPath));
  let done = 0;
  for (const [path, text] of renderSite(content)) {
    // A rendered page is a rope of thousands of strings, which every garbage collection would visit.
    files.set(path, Buffer.from(text));
    if (sessionPages.has(path)) onProgress?.(++done, sessionPages.size);
    await setImmediate();
    if (isCancelled?.()) throw new Error("Publishing was cancelled.");
  }
  return files;
}

async function readCalendars(out: string, paths: readonly string[]): Promise<SiteContent["previousCalendars"]> {
  const read = async (path: string) => [path, (await readText(join(out, decodeURIComponent(path)))) ?? ""] as const;
  return new Map(await Promise.all(paths.map(read)));
}

const registryWith = (userLabs: readonly UserLabSource[]): LabRegistry =>
  createLabRegistry([...userLabs.map(({ description }) => description), ...shippedLabs]);

async function readSeasons(
  folders: readonly string[],
  userLabs: readonly UserLabSource[],
  labFolders: readonly string[],
  preparsed: PreparsedLookup | undefined,
): Promise<readonly SeasonFolder[]> {
  const names = folders.map((folder) => folderName(folder).toLowerCase());
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice !== undefined) throw new Error(`Two seasons are in folders named “${twice}”. Rename one of them.`);
  const known = registryWith(userLabs);
  const missingLabs = new Set<string>();
  const registry: LabRegistry = {
    ...known,
    lab(id) {
      const lab = known.lab(id);
      if (!lab) missingLabs.add(id);
      return lab;
    },
  };
  const seasons = await Promise.all(folders.map((folder) => readSeasonFolder(folder, registry, preparsed)));
  const errors = seasons.flatMap((season) => season.errors);
  const lacksLab = labFolders.length > 0 && missingLabs.size > 0;
  const searched = lacksLab ? [`Your own simulations were looked for in ${joinList(labFolders)}.`] : [];
  if (errors.length > 0) throw new Error([...errors, ...searched].join("\n"));
  return seasons;
}
