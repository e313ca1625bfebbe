// Readings of one PDF are one paper whatever their titles, unless they are different parts of it. A PDF may have been
// attached by mistake, so this only decides what is shown together. Work is still stored under `resolvePaper`'s id.
import { foldedWords } from "#base/text";
import type { Reading, Season, Session } from "../model/session";
import { chapterLabel, chapterOf } from "../papers/books/chapter";
import { isSamePaper, resolvePaper } from "../papers/identity/resolve-paper";
import { addToGroup, memoize } from "#base/maps";
import { pathReadings } from "./steps";

type Titled = Pick<Reading, "title" | "kind" | "pages" | "sameAs" | "link" | "pdf">;

const numberedPart =
  /(?:§+|\b(?:parts?|sections?|lectures?|appendix|pp\.|pages)\s)\s*(?:\d|(?:[ivx]+|[a-z]|one|two|three|four|five)\b)[\d\s.,–-]*/gi;

/** Names the part of its PDF that a reading covers. Empty for all of it. */
export function partOf({ title, kind, pages }: Titled): string {
  const chapter = chapterOf({ title, kind, pages });
  if (chapter) return chapterLabel(chapter);
  return pages
    ? chapterLabel({ ranges: [], pages })
    : foldedWords(title.match(numberedPart)?.join(" ") ?? "").join(" ");
}

const sourceOf = ({ file, pdf, link }: Reading): string | undefined => file ?? pdf ?? link;

const readingsBySource = memoize(({ sessions }: Pick<Season, "sessions">) => {
  const groups = new Map<string | undefined, Reading[]>();
  for (const reading of sessions.filter(({ cancelled }) => !cancelled).flatMap((session) => pathReadings(session)))
    if (sourceOf(reading) !== undefined && partOf(reading) === "") addToGroup(groups, sourceOf(reading), reading);
  return groups;
});

/** Whether a season assigns a reading's file under other titles too, as it does with unnumbered chapters of a book. */
export const isUnnumberedPart = (reading: Reading, season: Pick<Season, "sessions">): boolean =>
  partOf(reading) === "" &&
  (readingsBySource(season).get(sourceOf(reading)) ?? []).some(
    (other) => other.title !== reading.title && !isSamePaper(other, reading),
  );

/** Returns what identifies a reading whose PDF has this fingerprint. Empty if it is to match no other. */
export function pdfKeyOf(
  reading: Reading,
  fingerprint: string,
  { session, season }: { readonly session: Session; readonly season: Pick<Season, "sessions"> },
): string {
  if (reading.sameAs === "none") return "";
  return `${fingerprint} ${isUnnumberedPart(reading, season) ? `${session.id}/${reading.id}` : partOf(reading)}`.trimEnd();
}

/** Whether two readings are one paper, provided that they have the same PDF. */
export function areSameGivenPdf(one: Titled, other: Titled): boolean {
  const known = new Set([one, other].flatMap((each) => resolvePaper(each).storedAs ?? []));
  return known.size < 2 && one.sameAs !== "none" && other.sameAs !== "none" && partOf(one) === partOf(other);
}
