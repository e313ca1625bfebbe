// Stores the audience that the terminal was given, so that later publications keep it.
import { join } from "node:path";
import { audienceChange } from "#reading/session/season-file";
import { isGuideFolder } from "#reading/session/guide-folder";
import type { Audience } from "#reading/model/session";
import { readText } from "./files";
import { createLabRegistry } from "./read-labs";
import { readSeasonFolder, type SeasonFolder } from "./read-season-folder";
import { editFiles } from "./write-files";

/** A guide folder has an audience only if it is published alone. */
async function readAll(folders: readonly string[]): Promise<readonly SeasonFolder[]> {
  const all = await Promise.all(folders.map((folder) => readSeasonFolder(folder, createLabRegistry([]))));
  const seasons = all.filter(({ season }) => !isGuideFolder(season));
  return seasons.length > 0 ? seasons : all;
}

export async function recordAudience(folders: readonly string[], audience: Audience): Promise<void> {
  for (const { folder, season } of await readAll(folders)) {
    if (season.audience === audience) continue;
    const { name, change } = audienceChange(season, audience);
    const before = await readText(join(folder, name));
    editFiles([{ path: join(folder, name), before, after: change(before ?? "") }]);
  }
}
