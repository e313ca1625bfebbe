// Describes a paper to the viewer, with what its session and its guide say about it.
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import type { LabDescription } from "#simulations/descriptions";
import { formatPlainCitation } from "#reading/model/citation";
import { chapterOf } from "#reading/papers/books/chapter";
import { guessNote, haveSameGuide } from "#reading/papers/identity/resolve-paper";
import { guideName } from "#reading/path/guide";
import { hasArticle, isGuideFolder, lendersTo } from "#reading/session/guide-folder";
import type { Reading } from "#reading/model/session";
import { labsOf, mentionsOf, rulesStatedIn } from "#programs/site/paper-mentions";
import type { PaperDescription } from "#programs/wire/paper";
import { allSessions, type Catalogue, findSession, type SessionEntry } from "../catalogue";

export function describePaper(
  entry: SessionEntry,
  reading: Reading,
  catalogue: Catalogue,
  labs: readonly LabDescription[],
  drafted?: readonly string[],
): PaperDescription {
  const seasonOf = ({ folder }: SessionEntry): readonly SessionEntry[] =>
    allSessions(catalogue).filter((each) => each.folder === folder);
  const { title, authors, year, venue, link } = reading;
  const additions = lendersTo(entry.session, reading.id).filter(({ session }) => !hasArticle(session));
  const isGuess = reading.note === guessNote;
  const fromReading = {
    citation: formatPlainCitation(reading) + (isGuess ? " [details guessed]" : ""),
    ...(entry.origin === "pdf"
      ? { details: { title, authors: [...authors], year, venue, link, isGuess } }
      : { chapter: chapterOf(reading) }),
    mentions: mentionsOf(reading, seasonOf(entry), labs),
    words: [...additions.flatMap(({ session }) => session.key), ...entry.session.key],
    ...rulesStatedIn(reading, entry.session, labs, drafted),
    lab: reading.role === "related" ? withoutParts(labsOf(reading, [entry], labs))[0]?.id : undefined,
  };
  const shipped =
    entry.origin === "built-in"
      ? undefined
      : (findInGuideFolder(entry, reading, catalogue) ?? findShippedPaper(reading, catalogue, labs));
  if (!shipped) return fromReading;
  // A season that was copied from a built-in one has the same mentions, so avoid duplicates.
  const borrowed = mentionsOf(shipped.reading, seasonOf(shipped.entry), labs).filter(
    ({ place, sentence }) => !fromReading.mentions.some((each) => each.place === place && each.sentence === sentence),
  );
  const guide = { session: shipped.entry.uri, lab: shipped.labs[0], note: shipped.reading.note };
  const words = [...shipped.entry.session.key, ...fromReading.words];
  return { ...fromReading, mentions: [...fromReading.mentions, ...borrowed], words, guide };
}

interface ShippedPaper {
  readonly entry: SessionEntry;
  readonly reading: Reading;
  /** The ids of its simulations. */
  readonly labs: readonly string[];
}

function findInGuideFolder({ session }: SessionEntry, { id }: Reading, catalogue: Catalogue): ShippedPaper | undefined {
  const guide = session.borrowed?.find(
    (each) => each.reading === id && isGuideFolder(each.season) && hasArticle(each.session),
  );
  const entry = guide && findSession(catalogue, guideName(guide));
  return entry && guide.listed && { entry, reading: guide.listed, labs: guide.labs };
}

/** Finds a paper among the built-in sessions. Further reading counts only if it has a simulation. */
export function findShippedPaper(
  cited: Pick<Reading, "title">,
  catalogue: Catalogue,
  labs: readonly LabDescription[],
): ShippedPaper | undefined {
  const found = allSessions(catalogue)
    .filter(({ origin }) => origin === "built-in")
    .flatMap((entry) =>
      entry.session.readings
        .filter((reading) => haveSameGuide(reading, cited))
        .map((reading) => ({ entry, reading, labs: labsOf(reading, [entry], labs).map(({ id }) => id) })),
    );
  return found.find(({ reading }) => reading.role !== "related") ?? found.find((each) => each.labs.length > 0);
}
