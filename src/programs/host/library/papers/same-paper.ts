// Finds the readings that are the same paper. Several sessions may list it, and its PDF may also have been opened on
// its own. All these readings share their file and their notes.
import { areInSameBook, chapterOf } from "#reading/papers/books/chapter";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import type { Reading } from "#reading/model/session";
import type { SessionEntry } from "../catalogue";

export interface SessionReading {
  readonly entry: SessionEntry;
  /** The reading's id. */
  readonly reading: string;
}

export const findReading = ({ entry, reading }: SessionReading): Reading | undefined =>
  entry.session.readings.find(({ id }) => id === reading);

/** Two standalone PDFs never share anything, because titles extracted from files are too unreliable. */
export const mayShare = (one: SessionEntry, other: SessionEntry): boolean =>
  one.uri !== other.uri && (one.origin !== "pdf" || other.origin !== "pdf");

/** Returns the other readings of the same paper, the workspace's first. */
export function otherReadingsOf(paper: SessionReading, entries: readonly SessionEntry[]): readonly SessionReading[] {
  const own = findReading(paper);
  if (!own) return [];
  const rank = { workspace: 0, "built-in": 1, pdf: 2 };
  return entries
    .filter((entry) => mayShare(paper.entry, entry))
    .toSorted((one, other) => rank[one.origin] - rank[other.origin])
    .flatMap((entry) =>
      entry.session.readings.filter((each) => isSamePaper(each, own)).map(({ id }) => ({ entry, reading: id })),
    );
}

/** Returns the readings whose PDF serves this one too: those of the same paper, then the other chapters of its book. */
export function readingsSharingFile(
  paper: SessionReading,
  entries: readonly SessionEntry[],
): readonly SessionReading[] {
  const own = findReading(paper);
  const others = otherReadingsOf(paper, entries);
  if (!own || !chapterOf(own)) return others;
  const chapters = entries
    .filter(({ origin }) => origin !== "pdf")
    .flatMap((entry) =>
      entry.session.readings
        .filter((each) => each !== own && areInSameBook(own, each, entry.folder === paper.entry.folder))
        .map(({ id }) => ({ entry, reading: id })),
    );
  return [...others, ...chapters];
}

/** Returns the reading that represents a paper. A session's reading takes precedence over a standalone PDF. */
export function homeOf(paper: SessionReading, entries: readonly SessionEntry[]): SessionReading {
  if (paper.entry.origin !== "pdf") return paper;
  return otherReadingsOf(paper, entries).find((other) => findReading(other)?.role !== "related") ?? paper;
}

/** Whether `guide` is the built-in guide to a standalone PDF. */
export const isGuideTo = (guide: SessionEntry, pdf: SessionEntry): boolean =>
  guide.origin === "built-in" &&
  pdf.origin === "pdf" &&
  homeOf({ entry: pdf, reading: pdf.session.id }, [guide]).entry === guide;
