// Finds the papers and articles of a season that are not on this computer. Further reading does not count.
import { mainReadings } from "#reading/path/steps";
import { isText } from "#reading/model/reading-kind";
import type { Reading } from "#reading/model/session";
import type { SeasonEntry, SessionEntry } from "../catalogue";
import type { PaperFiles } from "./paper-files";

export interface MissingReading {
  readonly entry: SessionEntry;
  readonly reading: Reading;
}

export async function missingReadings(
  { sessions }: SeasonEntry,
  paperFiles: PaperFiles,
): Promise<readonly MissingReading[]> {
  const texts = sessions
    .filter(({ session }) => !session.cancelled)
    .flatMap((entry) => mainReadings(entry.session).map((reading) => ({ entry, reading })))
    .filter(({ reading }) => isText(reading.kind));
  const files = await Promise.all(texts.map(({ entry, reading }) => paperFiles.existing(entry, reading.id)));
  return texts.filter((_, index) => !files[index]);
}
