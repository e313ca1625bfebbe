// Stores the audience that the terminal was given, so that later publications keep it.
import { join } from "node:path";
import { audienceChange } from "#reading/session/season-file";
import { isGuideFolder } from "#reading/session/guide-folder";
import type { Audience } from "#reading/model/session";
import { readText } from "../files";
import type { SeasonFolder } from "../read/read-season-folder";
import { editFiles } from "./write-files";

/** A guide folder has an audience only if it is published alone. */
export async function recordAudience(folders: readonly SeasonFolder[], audience: Audience): Promise<void> {
  const seasons = folders.filter(({ season }) => !isGuideFolder(season));
  for (const { folder, season } of seasons.length > 0 ? seasons : folders) {
    if (season.audience === audience) continue;
    const { name, change } = audienceChange(season, audience);
    const before = await readText(join(folder, name));
    editFiles([{ path: join(folder, name), before, after: change(before ?? "") }]);
  }
}
