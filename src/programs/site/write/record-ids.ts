// Writes down the ids and numbers that sessions took from their files' names. Links and calendars depend on them from
// the first publication, so they must outlast a rename.
import { join } from "node:path";
import { fieldsOf } from "#reading/season/members-only";
import { setField } from "#reading/session/edit-front-matter";
import type { SeasonFolder } from "../read/read-season-folder";
import { readTextSync } from "../files";
import { isGuideFolder } from "#reading/session/guide-folder";
import { editFiles } from "./write-files";

/** Returns the paths of the files that it has edited. */
export function recordIds({ folder, season }: SeasonFolder): readonly string[] {
  if (isGuideFolder(season)) return [];
  const sessions = season.sessions
    .filter(({ isPrivate }) => !isPrivate)
    .map(({ fileName, id, number, closing }) => [fileName, closing ? { id } : { id, number }] as const);
  const edits = [["season.md", { id: season.id }] as const, ...sessions].flatMap(([name, values]) => {
    const path = join(folder, name);
    const before = readTextSync(path) ?? "";
    const fields = fieldsOf(before);
    const missing = Object.entries(values).filter(([field]) => "title" in fields && !fields[field]);
    const after = missing.reduce((text, [field, value]) => setField(field, String(value))(text), before);
    return after === before ? [] : { path, before, after };
  });
  editFiles(edits);
  return edits.map(({ path }) => path);
}
