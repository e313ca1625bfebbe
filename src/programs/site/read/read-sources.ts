// The first stage of publishing: reads and parses the seasons, guides, simulations and ideas that a website draws on.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { joinList } from "#base/text";
import type { Audience, LabRegistry } from "#reading/model/session";
import { audienceOf } from "#reading/publishing/audience";
import { isGuideFolder } from "#reading/session/guide-folder";
import { type PreparsedLookup, preparsedLookup, preparsedPath } from "#reading/session/preparsed";
import { listFolder, readText } from "../files";
import { attachedGuideFolders, labFoldersWithGuides } from "./guide-folders";
import { type IdeaCatalogue, readIdeaCatalogue } from "./read-ideas";
import { createLabRegistry, findUserLabs, shippedLabs, type UserLabSource } from "./read-labs";
import { folderName, projectRootOf, readSeasonFolder, type SeasonFolder } from "./read-season-folder";

export interface SourceRequest {
  /** The seasons' folders. If empty, the shipped seasons are published. */
  readonly folders: readonly string[];
  /** The root of the npm package or the extension, which holds `dist` and `sessions`. */
  readonly installation: string;
  /** Overrides what the seasons say. */
  readonly audience?: Audience | undefined;
}

/** Everything is as it is stored, with its private text. */
export interface Sources {
  /** The folders that the request names. */
  readonly requested: readonly SeasonFolder[];
  /** The seasons that get a schedule. */
  readonly seasons: readonly SeasonFolder[];
  /** The group's guide folders that were requested or that a session borrows from. */
  readonly guides: readonly SeasonFolder[];
  readonly isShipped: (source: Pick<SeasonFolder, "folder">) => boolean;
  readonly userLabs: readonly UserLabSource[];
  /** The simulations that the seasons were parsed with. */
  readonly registry: LabRegistry;
  readonly audience: Audience;
  /** Reads the ideas and the other shipped seasons. That takes half a second, for which a doubt should not wait. */
  readonly readLibrary: () => Promise<{ readonly shipped: readonly SeasonFolder[]; readonly ideas: IdeaCatalogue }>;
}

/** Rejects with one "FILE:LINE: message" line for each error. */
export async function readSources({ folders, installation, audience }: SourceRequest): Promise<Sources> {
  const shipped = (await listFolder(join(installation, "sessions")))
    .map((name) => resolve(installation, "sessions", name))
    .filter((folder) => existsSync(join(folder, "season.md"))); // Catalogues and stray files lie beside the seasons.
  const isShipped: Sources["isShipped"] = ({ folder }) => shipped.includes(resolve(folder));
  const preparsed = preparsedLookup(await readText(join(installation, preparsedPath)));

  const labFolders = await labFoldersWithGuides(folders);
  const foundLabs = await findUserLabs(labFolders);
  const registry = registryWith(foundLabs);
  const listed = folders.length > 0 ? folders : shipped;
  refuseNamesakes(listed);
  const written = await readFolders(listed, registry, foundLabs.length === 0 ? preparsed : undefined);
  refuseErrors(written, labFolders);

  const lenders = await attachedGuideFolders(folders, written, registry);
  const lenderFolders = lenders.map(({ folder }) => folder);
  refuseNamesakes(lenderFolders);
  // Of two simulations with one name, a published guide's comes before a draft's, which may change how the guide reads.
  const userLabs =
    lenders.length === 0 ? foundLabs : await findUserLabs(await labFoldersWithGuides([...folders, ...lenderFolders]));
  const hasSameLabs = userLabs.every((lab) =>
    foundLabs.some(({ folder, description }) => folder === lab.folder && description.id === lab.description.id),
  );
  const attached = hasSameLabs ? lenders : await readFolders(lenderFolders, registryWith(userLabs));
  refuseErrors(attached, labFolders);

  const meetings = written.filter(({ season }) => !isGuideFolder(season));
  // A guide folder is published as a season only if there is no other.
  const seasons = meetings.length > 0 ? meetings : written;
  return {
    requested: folders.length > 0 ? written : [],
    seasons,
    guides: [...written.filter((each) => !seasons.includes(each)), ...attached],
    isShipped,
    userLabs,
    registry,
    audience: audience ?? audienceOf(seasons.flatMap((each) => (isShipped(each) ? [] : each.season))),
    async readLibrary() {
      const unlisted = shipped.filter((folder) => !listed.some((each) => resolve(each) === folder));
      const others = await readFolders(unlisted, registryWith([]), preparsed);
      refuseErrors(others, []);
      return { shipped: others, ideas: await readIdeaCatalogue(installation, folders.map(projectRootOf)) };
    },
  };
}

const registryWith = (userLabs: readonly UserLabSource[]): LabRegistry =>
  createLabRegistry([...userLabs.map(({ description }) => description), ...shippedLabs]);

/** Without a registry, links to simulations count among the folders' errors. */
export const readFolders = (
  folders: readonly string[],
  registry = createLabRegistry([]),
  preparsed?: PreparsedLookup,
): Promise<readonly SeasonFolder[]> =>
  Promise.all(folders.map((folder) => readSeasonFolder(folder, registry, preparsed)));

function refuseNamesakes(folders: readonly string[]): void {
  const names = folders.map((folder) => folderName(folder).toLowerCase());
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice !== undefined) throw new Error(`Two seasons are in folders named “${twice}”. Rename one of them.`);
}

function refuseErrors(seasons: readonly SeasonFolder[], labFolders: readonly string[]): void {
  const errors = seasons.flatMap((season) => season.errors);
  const lacksLab = labFolders.length > 0 && seasons.some((season) => season.lacksLab);
  const searched = lacksLab ? [`Your own simulations were looked for in ${joinList(labFolders)}.`] : [];
  if (errors.length > 0) throw new Error([...errors, ...searched].join("\n"));
}
