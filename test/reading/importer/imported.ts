// Imports a page and parses the resulting files.
import { readGroupPage } from "#reading/importer/read-page";
import { type SeasonFile, seasonFiles } from "#reading/importer/session-files";
import { type ParsedSeason, readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";

export function imported(text: string): readonly SeasonFile[] {
  return seasonFiles(readGroupPage(text, "page"));
}

export function parse(files: readonly SeasonFile[]): ParsedSeason {
  const [season, ...sessions] = files;
  return readSeason(
    season?.text,
    "season",
    sessions.map(({ name, text }) => ({ fileName: name, source: text })),
    known,
  );
}
