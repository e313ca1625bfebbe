// Finds the guides of the library's topics in the catalogue. A topic arranges them regardless of their season.
import { memoize } from "#base/maps";
import { heldSeason, listedTopics, topicOfGuide } from "#reading/library-topics";
import { mainReadings } from "#reading/path/steps";
import type { Reading } from "#reading/model/session";
import { type Catalogue, findSession, type SessionEntry } from "./catalogue";

export interface TopicPaper {
  readonly name: string;
  readonly entry: SessionEntry;
  readonly reading: Reading;
  readonly answers: readonly string[];
}

export interface LibraryTopic {
  readonly title: string;
  readonly summary: string;
  readonly questions: readonly string[];
  readonly papers: readonly TopicPaper[];
}

/** Resolves the file's entries among the built-in seasons. Skips a guide that could not be loaded. */
export const topicsOf = memoize((catalogue: Catalogue): readonly LibraryTopic[] => {
  const builtIn = catalogue.filter(({ origin }) => origin === "built-in");
  return listedTopics.map(({ papers, ...topic }) => ({
    ...topic,
    papers: papers.flatMap(({ guide, reading: readingId, name, answers }) => {
      const entry = findSession(builtIn, guide);
      const reading = entry && mainReadings(entry.session).find(({ id }) => id === (readingId ?? id));
      return entry && reading
        ? [{ name: name ?? entry.session.short ?? entry.session.title, entry, reading, answers }]
        : [];
    }),
  }));
});

/** Whether a season's guides are listed only by topic. */
export const isListedByTopic = (origin: SessionEntry["origin"], seasonName: string): boolean =>
  origin === "built-in" && seasonName !== heldSeason;

/** Returns the topic of a guide that is listed only by topic. */
export const topicTitleOf = ({
  origin,
  seasonName,
  session,
}: Pick<SessionEntry, "origin" | "seasonName" | "session">): string | undefined =>
  origin === "built-in" ? topicOfGuide(seasonName, session.id) : undefined;
