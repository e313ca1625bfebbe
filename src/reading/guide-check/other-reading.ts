// Notices a PDF that belongs to another of a session's readings, such as a second edition of its paper.
import { lettersAndDigits } from "#base/text";
import { publicationIn } from "../papers/identity/publication";
import type { Reading } from "../model/session";
import type { SourcePaper } from "./source-paper";

/** A paper's title lies within this many characters of its start. */
const openingLength = 400;
/** A shorter title could be part of any sentence. */
const titleLengthMin = 20;

/** Returns the reading whose title, or else whose year, fits the first page where that of `reading` does not. */
export function otherReadingOf(
  { text, lines }: SourcePaper,
  reading: Reading,
  readings: readonly Reading[],
): Reading | undefined {
  const opening = lettersAndDigits(text.slice(0, openingLength).normalize("NFKC"));
  const hasTitle = ({ title }: Reading): boolean => opening.includes(lettersAndDigits(title));
  const candidates = readings.filter((each) => each.title.length >= titleLengthMin && hasTitle(each));
  if (!hasTitle(reading)) return candidates[0];
  const { year } = publicationIn(lines.filter(({ page }) => page === 1));
  const isOtherYear = year !== undefined && reading.year !== undefined && year !== reading.year;
  return isOtherYear ? candidates.find((each) => each.year === year) : undefined;
}
