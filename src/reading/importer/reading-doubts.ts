// Doubts about whether a row's reading is a paper at all, and about which paper it is.
import { chapterOf } from "#reading/papers/books/chapter";
import type { KnownPaper } from "#reading/papers/identity/known-paper";
import { nearMatch } from "#reading/papers/identity/near-match";
import { type Citation, phraseOf, resolvePaper } from "#reading/papers/identity/resolve-paper";
import { cutOff } from "./citations/citation";

export interface ReadingDoubt {
  readonly text: string;
  /** The paper that `text` asks about, which has a guide. */
  readonly suggestion?: KnownPaper;
}

/** Nicknames of papers that are also the names of topics, on which there are many other readings. */
const topicName = /^(?:the )?(?:paxos|two-phase commit|2pc|logical clocks|cap(?: theorem)?|linearizability)$/i;

/** A link's label that says where a paper appeared: "ATC19", "OSDI 10 paper" or "ACM Queue article". */
const venueName =
  /^(?!RFC)\p{Lu}\p{L}*\p{Lu}\p{L}*(?: ?['’]?(?:19|20)?\d\d(?: paper)?| \p{Lu}\p{L}+ (?:paper|article))$/u;

/** A `file` is an attached PDF. */
type Reading = Citation & { readonly file?: string | undefined };

const lacksSource = ({ link, file, authors = [] }: Reading): boolean => !link && !file && authors.length === 0;

/** Whether most of a schedule's readings are unknown and have only a title, so that this is no reason to doubt one. */
export function omitsSources(readings: readonly Reading[]): boolean {
  const count = readings.filter((reading) => lacksSource(reading) && !resolvePaper(reading).known).length;
  return count >= 3 && count * 2 > readings.length;
}

/** `siblings` are all the readings of its meeting. `isUnsourced` is the result of `omitsSources` for its schedule. */
export function doubtAboutReading(
  reading: Reading,
  siblings: readonly Citation[],
  isUnsourced = false,
): ReadingDoubt | undefined {
  const { title, link = "", authors = [], sameAs } = reading;
  if (sameAs !== undefined || title === "") return undefined;
  const { known } = resolvePaper(reading);
  if (!known && cutOff.test(title)) return { text: "Its title seems to be cut short. Check it." };
  if (!known && /^https?:\S+$/.test(title)) return { text: "It has an address, but no title." };
  if (!known && authors.length === 0 && /^(?:\p{Lu}\. ){1,3}\p{Lu}\p{Ll}+ ?[.,]/u.test(title))
    return { text: "Its title seems to start with its authors. Check it." };
  if (!known && chapterOf(reading)) return undefined;
  const suggestion = nearMatch(reading);
  if (suggestion)
    return { text: `Is this “${suggestion.names[0] ?? suggestion.title}” (${suggestion.year})?`, suggestion };
  if (!known && venueName.test(title)) return { text: "This may be where it was published. Check its title." };
  const isBare = lacksSource(reading);
  // One of several lines in a cell may still be a caption.
  const isExpected = isUnsourced && siblings.length <= 1;
  if (!known)
    return isBare && !isExpected ? { text: "It has no link or author. Check that it is a reading." } : undefined;
  const named = resolvePaper({ title }).known;
  if (named && named.guide.session !== known.guide.session && !phraseOf(known.title).includes(phraseOf(title)))
    return { text: `Its link leads to “${known.title}”. Check the link.` };
  const isLinked = resolvePaper({ title: "", link }).known !== undefined;
  const isRepeated = siblings.some((other) => other.title.length > title.length && resolvePaper(other).known === known);
  return (topicName.test(title) && !isLinked && authors.length === 0) || (isBare && isRepeated)
    ? { text: `It may be only a topic, but was taken for “${known.title}”.` }
    : undefined;
}

/** Words the doubts for a terminal, where a suggestion is confirmed by editing the source. */
export const describeReadingDoubts = (readings: readonly Citation[], isUnsourced = false): readonly string[] =>
  readings.flatMap((reading) => {
    const { text, suggestion } = doubtAboutReading(reading, readings, isUnsourced) ?? {};
    const advice = suggestion ? ` If so, call it “${suggestion.title}” to get its guide.` : "";
    return text === undefined ? [] : `“${reading.title}”: ${text}${advice}`;
  });
