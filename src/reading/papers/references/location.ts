// Parses references to places in a paper, such as "§2.3", "§IV.B", "Figure 1" or "p. 7". They name sections and
// captions rather than coordinates, so they work in any edition; find-location.ts resolves them in a file.
import { allMatches, upperFirst } from "#base/text";
import { canonicalSectionNumber, romanPattern } from "../structure/numerals";

export type PaperLocation =
  /** `number` is canonical: "§IV.B" is "4.2". */
  | { readonly kind: "section"; readonly number: string }
  /** For papers with unnumbered sections: "§ Logical Clocks". */
  | { readonly kind: "heading"; readonly title: string }
  | { readonly kind: "caption"; readonly of: string; readonly number: string }
  /** The printed page number. */
  | { readonly kind: "page"; readonly page: string };

const captionKindPattern =
  "Figures?|Figs?\\.|Tables?|Algorithms?|Alg\\.|Listings?|Specification|Theorem|Lemma|Definition";
/** Figures may be numbered by chapter, as "5.1", "5-1" or "B.1". A panel's letter may follow, as in "11b". */
const captionNumber = `(?:[A-H](?=\\.\\d)|\\d{1,3}(?=[a-hA-H]?\\b)|(?:${romanPattern})\\b)(?:[.-]\\d{1,2}(?=[a-hA-H]?\\b))?`;
const sectionNumber = `(?:\\d{1,2}|${romanPattern}(?!\\p{L}))(?:[.-][A-Z](?!\\p{L}))?(?:\\.\\d{1,2}){0,3}`;
const appendixNumber = "[A-Z]\\.\\d{1,2}";
const space = "[ \\u00a0]";

/**
 * Matches references to locations in a paper. Guides do not number their own figures, so a numbered figure is always
 * the paper's.
 */
const mentionPattern = new RegExp(
  `§§?${space}?(?:${sectionNumber}|${appendixNumber})|\\b(${captionKindPattern})(?:${space}|(?<=\\.))${captionNumber}|\\bpp?\\.${space}?\\d{1,4}\\b`,
  "gu",
);
/** The later numbers in "Figures 7 and 8". */
const nextInList = new RegExp(`(?:[a-h]| ?\\([a-h]\\))?(?:,? and |, | to |–)(${captionNumber})`, "guy");

interface Mention {
  readonly start: number;
  readonly end: number;
  /**
   * The location, in a form that `parsePaperLocation` accepts. It differs from the text for the "8" in "Figures 7 and
   * 8".
   */
  readonly place: string;
}

/** Returns the locations that a text refers to, in order. */
export function findLocationMentions(text: string): readonly Mention[] {
  return allMatches(text, mentionPattern).flatMap(({ 0: location, 1: name = "", index: start }) => {
    const end = start + location.length;
    const singular = name.replace(/s(\.?)$/, "$1");
    if (singular === name) return [{ start, end, place: location }];
    const others = [...text.slice(end).matchAll(nextInList)].map(({ 0: whole, 1: number = "", index }) => {
      const last = end + index + whole.length;
      return { start: last - number.length, end: last, place: `${singular} ${number}` };
    });
    // On its own, "Figures 3-5" is a range.
    const first = others.length === 0 ? location.replace(/-\d+$/, "") : location;
    return [{ start, end: start + first.length, place: first.replace(name, singular) }, ...others];
  });
}

/** Some papers write "TABLE II", "figure 3" or "in table 3", which is not like "the routing table 3 times". */
export const withCapitalLabels = (text: string): string =>
  text.replaceAll(
    /\b(?:FIG|TABLE|ALGORITHM|LISTING)[A-Z]*|\b(?:fig|(?<=(?:\b(?:[Ii]n|[Ss]ee|[Ff]rom|of|and|by|to|[Aa]s) |\())(?:table|alg|listing))[a-z]*(?=\.? ?\d)/g,
    (word) => upperFirst(word.toLowerCase()),
  );

const leadingSection = new RegExp(`^§§?\\s?(${sectionNumber}|${appendixNumber}|[A-Z](?!\\w))`, "u");
const leadingCaption = new RegExp(`^(${captionKindPattern})\\s?(${captionNumber}|\\d{1,3})`, "iu");

/** Returns undefined if the text names no location. Trailing words, as in "§2.3 step 1", are ignored. */
export function parsePaperLocation(text: string): PaperLocation | undefined {
  const words = text.trim();
  const section = leadingSection.exec(words)?.[1];
  if (section !== undefined) return { kind: "section", number: canonicalSectionNumber(section) };
  const title = /^§\s?(\p{L}.{1,150})$/u.exec(words)?.[1];
  if (title !== undefined) return { kind: "heading", title };
  const [, name, number = ""] = leadingCaption.exec(words) ?? [];
  if (name !== undefined) {
    const of = /^fig/i.test(name) ? "figure" : /^alg/i.test(name) ? "algorithm" : name.toLowerCase().replace(/s$/, "");
    return { kind: "caption", of, number: canonicalSectionNumber(number.toUpperCase()) };
  }
  const page = /^pp?\.\s?(\d{1,4}|[ivxlc]{1,7})/iu.exec(words)?.[1];
  return page === undefined ? undefined : { kind: "page", page };
}

/** Narrows a location to the sentence that has some words: `§2.1, at “quorums of any two ballots”`. */
export const withQuotation = (place: string, words: string): string => `${place}, at “${words}”`;

/** Undoes `withQuotation`. */
export function splitQuotation(text: string): { readonly place: string; readonly words: string | undefined } {
  const [, place = text, words] = /^(.+), at “(.+)”$/u.exec(text) ?? [];
  return { place, words };
}
