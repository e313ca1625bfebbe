// Finds the group's guide folders, and chooses those that a website publishes.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { uniqueBy } from "#base/maps";
import { publicSeason } from "#reading/publishing/privacy";
import { guideFileName, isGuideFolder } from "#reading/session/guide-folder";
import type { LabRegistry } from "#reading/model/session";
import { borrowGuides } from "#reading/typesetting";
import { ignoring } from "#programs/wire/failures";
import { listFolder } from "../files";
import type { RedactedFolder } from "../check/private-text";
import { labFoldersOf, readSeasonFolder, type SeasonFolder } from "./read-season-folder";
import { sessionsFolderOf } from "./season-layout";

const holdsGuide = (folder: string): boolean => existsSync(join(folder, guideFileName));

/** Returns the other folders in the seasons' `sessions` that hold a guide.md. */
async function guideFoldersBeside(seasons: readonly string[]): Promise<readonly string[]> {
  const parents = seasons.map(sessionsFolderOf);
  const siblings = await Promise.all(
    parents.map(async (parent) => (await listFolder(parent)).map((name) => join(parent, name))),
  );
  return uniqueBy(siblings.flat(), (folder) => resolve(folder)).filter(
    (folder) => holdsGuide(folder) && !seasons.some((each) => resolve(each) === resolve(folder)),
  );
}

/** Returns the guide folders beside `folders` from which a session borrows. Any other may be a private draft. */
export async function attachedGuideFolders(
  folders: readonly string[],
  seasons: readonly SeasonFolder[],
  registry: LabRegistry,
): Promise<readonly SeasonFolder[]> {
  // A file called guide.md need not be a session.
  const candidates = await Promise.all(
    (await guideFoldersBeside(folders)).map((folder) =>
      readSeasonFolder(folder, registry).catch(ignoring("a folder that holds no guide is skipped")),
    ),
  );
  const guides = candidates.filter((each) => each !== undefined);
  // The seasons are compared by identity, and the bundle that borrows would make public versions of its own.
  const lenders = [...seasons, ...guides].flatMap(({ season }) => (isGuideFolder(season) ? publicSeason(season) : []));
  const borrowed = seasons
    .flatMap(({ season }) => (isGuideFolder(season) ? [] : publicSeason(season).sessions))
    .flatMap((session) => borrowGuides(session, lenders).borrowed ?? []);
  return guides.filter(({ season }) => borrowed.some((guide) => guide.season === publicSeason(season)));
}

/** Returns where the seasons' own simulations may be: in `labs`, or else in a guide folder. */
export async function labFoldersWithGuides(seasons: readonly string[]): Promise<readonly string[]> {
  const guides = [...seasons.filter(holdsGuide), ...(await guideFoldersBeside(seasons))];
  return [...new Set([...seasons.flatMap(labFoldersOf), ...guides])];
}

/** A guide may come from another group, so it cannot opt in to publishing anything, and it hides this group's calls. */
export function redactGuide(
  guide: SeasonFolder,
  seasons: readonly SeasonFolder[],
  redact: (source: SeasonFolder) => RedactedFolder,
): RedactedFolder {
  const callLocations = [guide, ...seasons].flatMap((each) => each.callLocations);
  const hasRecordedCall = (text: string): boolean => seasons.some((each) => each.hasRecordedCall(text));
  const redacted = redact({ ...guide, season: { ...guide.season, publish: [] }, callLocations, hasRecordedCall });
  return { ...redacted, season: { ...redacted.season, publish: [] } };
}
