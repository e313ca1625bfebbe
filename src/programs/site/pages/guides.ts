// Locates sessions, guides and papers on a website.
import { topicOfGuide } from "#reading/library-topics";
import { areInSameBook, bookKey, chapterOf } from "#reading/papers/books/chapter";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { outlineOf } from "#reading/typesetting";
import { referencedLabIds } from "#reading/model/referenced-labs";
import type { Reading, Season, Session } from "#reading/model/session";
import { paperFragmentPrefix, sessionPath } from "#programs/wire/site-links";
import { holdsGuides, readingUrl, type SiteContent, type SiteSeason } from "../content";
import { isText } from "#reading/model/reading-kind";
import { addToGroup, memoize } from "#base/maps";

/** A session with the season that it is published in. */
export interface Entry {
  readonly source: SiteSeason;
  readonly session: Session;
}

export const entryPath = ({ source, session }: Entry): string => sessionPath(source.path, session.id);

export const entriesOf = (seasons: readonly SiteSeason[]): readonly Entry[] =>
  seasons.flatMap((source) => source.sessions.map((session) => ({ source, session })));

export const allGuides = ({ seasons }: SiteContent): readonly Entry[] => entriesOf(seasons.filter(holdsGuides));

export const assignedReadings = ({ readings }: Session): readonly Reading[] =>
  readings.filter(({ role }) => role !== "related");

export const pictureOf = (session: Session): string | undefined => session.picture?.lab ?? referencedLabIds(session)[0];

export const topicInsteadOfSeason = ({ source, session }: Entry): string | undefined =>
  source.isShipped ? topicOfGuide(source.season.id, session.id) : undefined;

/** Finds a guide by its name, "SEASON/SESSION". */
export const guideNamed = (site: SiteContent, name: string): Entry | undefined =>
  allGuides(site).find(({ source, session }) => `${source.season.id}/${session.id}` === name);

/** Returns the page with the session's written guide, and the simulation that pictures it. */
export function guideAndLabOf(
  site: SiteContent,
  entry: Entry,
): { readonly guide: Entry | undefined; readonly lab: string | undefined } {
  const { session } = entry;
  const { picture, readings, steps } = outlineOf(session);
  const borrowed = readings.find(({ guide }) => guide?.isRelated === false)?.guide;
  return {
    guide: steps.some(({ part, isBorrowed }) => part === "guide" && !isBorrowed)
      ? entry
      : borrowed && guideNamed(site, borrowed.session),
    lab: site.labs.find(({ id }) => id === (picture?.lab ?? pictureOf(session)))?.id,
  };
}

interface ChapterEntry {
  readonly session: Session;
  readonly chapter: Reading;
}

const chaptersByBook = memoize(({ sessions }: Season) => {
  const books = new Map<string, ChapterEntry[]>();
  for (const session of sessions)
    for (const chapter of session.readings) {
      const book = chapterOf(chapter)?.book;
      if (book !== undefined) addToGroup(books, bookKey(book), { session, chapter });
    }
  return books;
});

/** Returns the season's other chapters of the book that a reading is from. */
export function otherChapters({ season }: SiteSeason, reading: Reading): readonly ChapterEntry[] {
  const book = chapterOf(reading)?.book;
  const all = book === undefined ? undefined : chaptersByBook(season).get(bookKey(book));
  return all?.filter(({ chapter }) => chapter !== reading && areInSameBook(reading, chapter, true)) ?? [];
}

/** Returns the reading under which the site has this one's PDF. One copy of a book serves all of its chapters. */
const withPublishedCopy = (source: SiteSeason, reading: Reading): Reading | undefined =>
  source.pdfs.size === 0
    ? undefined
    : [reading, ...otherChapters(source, reading).map(({ chapter }) => chapter)].find((each) => source.pdfs.has(each));

/** Falls back to a guide's link for a paper that the group lists without one. */
export function paperUrl(site: SiteContent, source: SiteSeason, reading: Reading, root: string): string | undefined {
  const { known } = resolvePaper(reading);
  const guide = known && guideNamed(site, `${known.guide.season}/${known.guide.session}`);
  const listed = guide?.session.readings.find(({ id }) => id === known?.id);
  return readingUrl(source, withPublishedCopy(source, reading) ?? reading, root) ?? listed?.pdf ?? listed?.link;
}

/** Leads to the site's own reader if the site has the PDF, and otherwise to wherever the paper is. */
export const readerUrl = (site: SiteContent, entry: Entry, reading: Reading, root: string): string | undefined =>
  isText(reading.kind) && withPublishedCopy(entry.source, reading)
    ? `${root}${entryPath(entry)}#${paperFragmentPrefix}${reading.id}`
    : paperUrl(site, entry.source, reading, root);

/** Whether a reading is really a sentence with a link in it, as an import keeps “This week, attend the workshop.” */
export const isInstruction = ({ title, authors, year }: Reading): boolean =>
  authors.length === 0 && year === undefined && /^(?:\S+ ){8,}\S+\.$/.test(title);
