// Short names for sessions and papers. A paper is named by its first author and the title of its simulation.
import { surnameOf } from "#reading/model/citation";
import { isGuideFolder } from "#reading/session/guide-folder";
import { withNumber, type Reading, type Session } from "#reading/model/session";
import { builtInLabs } from "./simulations/known-labs";
import { sourceReadingOf } from "#programs/site/paper-mentions";
import type { SessionEntry } from "./catalogue";
import { isListedByTopic } from "./topics";
import { chapterOf, withChapterFirst } from "#reading/papers/books/chapter";

/** Returns a name such as "Lamport: Paxos". A reading without a simulation uses its own title. */
export function readingShortName(reading: Reading, { id, readings }: Session): string {
  const lab = builtInLabs.find((each) => each.session === id && sourceReadingOf(each, readings) === reading);
  return [firstSurname(reading), lab?.title ?? reading.title].filter((name) => name !== "").join(": ");
}

const firstSurname = ({ authors: [author = ""] }: Reading): string => surnameOf(author);

/** The number of characters that fit a nested row of the sidebar at its default width. */
const rowLengthMax = 28;

/** Names a reading by its title or, if that would be cut off, by its main title or by its author and year. */
export function readingLabel(reading: Reading): string {
  const { title, year, authors } = reading;
  const main = title.replace(/:.*/s, "");
  // A main title with a number, such as "Episode 377", says nothing about the subject.
  const names = [
    title,
    /\d$/.test(main) ? "" : main,
    authors.length > 0 ? [firstSurname(reading), year].join(" ").trim() : "",
  ];
  if (chapterOf(reading)) return withChapterFirst(title);
  return names.find((name) => name !== "" && name.length <= rowLengthMax) ?? title;
}

/** Names a standalone paper as in "Ongaro 2014", leaving out whatever is unknown. */
export const authorAndYear = ({ readings: [reading] }: Session): string =>
  reading ? [firstSurname(reading), reading.year].filter(Boolean).join(" ") : "";

/** Returns the short names of the required and alternative readings. */
export function readingsSummary(session: Session): string {
  return session.readings
    .filter(({ role }) => role !== "related")
    .map((reading) => readingShortName(reading, session))
    .join("; ");
}

/** Returns a session's name in the sidebar and on its tab, both of which cut long titles off. */
export const sessionLabel = (session: Session): string =>
  withNumber(session, session.short ?? withChapterFirst(session.title));

/** Returns the title for a session's tab. A PDF that opens with a built-in guide has that guide's title. */
export function tabTitle({
  origin,
  seasonName,
  session,
}: Pick<SessionEntry, "origin" | "seasonName" | "session">): string {
  if (origin === "pdf") {
    const guide = session.borrowed?.find(({ isRelated, season }) => !isRelated && !isGuideFolder(season));
    return guide
      ? tabTitle({ origin: "built-in", seasonName: guide.season.id, session: guide.session })
      : session.title;
  }
  return isListedByTopic(origin, seasonName) ? (session.short ?? session.title) : sessionLabel(session);
}

/** Returns a session's search keywords besides its title: its readings, their authors and its simulations. */
export function searchKeywordsOf({ session, labs }: SessionEntry): readonly string[] {
  const titles = session.labs.map((id) => labs.find((lab) => lab.id === id)?.title ?? id);
  return [...session.readings.flatMap(({ title, authors }) => [title, authors.join(", ")]), ...titles].filter(
    (name) => name !== "",
  );
}
