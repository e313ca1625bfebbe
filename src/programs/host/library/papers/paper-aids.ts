// Recognises the papers in a bibliography.
import { citesPaper } from "#reading/papers/references/cited-entry";
import type { CitedPaper } from "#programs/wire/paper-aids";
import { builtInLabs } from "../simulations/known-labs";
import { allSessions } from "../catalogue";
import type { SessionLibrary } from "../library";
import { findShippedPaper } from "./mentions";
import type { PaperFiles } from "./paper-files";

export async function findCitedPaper(text: string, library: SessionLibrary, files: PaperFiles): Promise<CitedPaper> {
  const catalogue = await library.annotatable();
  const cited = allSessions(catalogue).flatMap((entry) =>
    entry.session.readings.filter((reading) => citesPaper(text, reading)).map((reading) => ({ entry, reading })),
  );
  const shipped = cited[0] && findShippedPaper(cited[0].reading, catalogue, builtInLabs);
  const [copy] = (await files.all(cited.map(({ entry }) => entry))).filter((file) =>
    cited.some(({ entry, reading }) => entry === file.entry && reading.id === file.reading),
  );
  return {
    guide: shipped?.entry.uri,
    lab: shipped?.labs[0],
    copy: copy && { session: copy.entry.uri, reading: copy.reading },
  };
}
