// Loads the text to import, and reads it as a schedule.
import { noCorrections } from "../corrections";
import { referencedDataFiles } from "../data-files";
import type { GroupPage } from "../page";
import { type PublicSource, publicSource } from "../public-source";
import { readGroupPage, type ReadPageOptions } from "../read-page";
import type { FileAccess } from "./file-access";

export interface ImportSource<Location> extends PublicSource {
  /** The file name without its extension. */
  readonly name: string;
  /** The full file name. */
  readonly file: string;
  /** The text with its private rows, which the season never stores. */
  readonly written: string;
  /** The folder against which the page's relative links are resolved. */
  readonly folder: Location;
}

export const importSource = <Location>(folder: Location, file: string, written: string): ImportSource<Location> => ({
  name: file.replace(/\.\w+$/, ""),
  file,
  written,
  ...publicSource(written, file || "schedule"),
  folder,
});

/** Replaces a template's text with the data file that it shows, found in its folder or one of the two above it. */
export async function withDataFile<Location>(
  files: FileAccess<Location>,
  source: ImportSource<Location>,
): Promise<ImportSource<Location>> {
  const names = referencedDataFiles(source.text);
  if (names.length === 0 || readGroupPage(source.text, "").sessions.length > 0) return source;
  for (const folder of [".", "..", "../.."])
    for (const name of names) {
      const text = await files.read(files.join(source.folder, folder, name));
      if (text !== undefined) return importSource(source.folder, source.file, text);
    }
  return source;
}

/** Returns this computer's date and time zone, from which the importer fills in what a page omits. */
export function hereAndNow(): { readonly today: string; readonly place: string } {
  const now = new Date();
  const parts = [now.getFullYear(), now.getMonth() + 1, now.getDate()];
  return {
    today: parts.map((part) => String(part).padStart(2, "0")).join("-"),
    place: new Intl.DateTimeFormat().resolvedOptions().timeZone,
  };
}

export interface PinnedPage {
  readonly options: ReadPageOptions;
  readonly page: GroupPage;
}

/** Adds a guessed year and time zone to the corrections, so that the next import does not guess differently. */
export function readPinned(source: ImportSource<unknown>, options: ReadPageOptions): PinnedPage {
  const page = readGroupPage(source.text, source.name, options);
  const { guessedYear: year, place } = page;
  const corrections = { ...(options.corrections ?? noCorrections), ...(year && { year }), ...(place && { place }) };
  return { options: { ...options, corrections }, page };
}
