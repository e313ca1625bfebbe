// Guesses whether a PDF is a different paper from the one that was asked for.
import search from "approx-string-match";
import { foldedWords } from "#base/text";
import { splitWords } from "../../words";
import type { PaperText } from "../text/paper-text";

/** Enough to get past cover pages. */
const openingPages = 4;
/** Text with fewer uses of "the" is no evidence: it may be a scan's cover, a garbled font or a translation. */
const articlesMin = 30;
/** The share of a title's letters that may differ, because of misread letters or a word changed between editions. */
const tolerance = 0.25;

/** Ignores spacing, punctuation, accents and ligatures. */
const lettersOf = (text: string): string => foldedWords(text).join("");

/** Whether the opening pages are legible, yet have nothing like the title, with or without its subtitle. */
export function lacksTitle({ lines }: Pick<PaperText, "lines">, title: string): boolean {
  const opening = lines.flatMap(({ page, text }) => (page <= openingPages ? [text] : [])).join(" ");
  if (splitWords(opening).filter((word) => word === "the").length < articlesMin) return false;
  const letters = lettersOf(opening);
  const bare = title.replaceAll(/\(.*?\)|\[.*?\]/g, "");
  const parts = bare.split(/[:,—]| [-–] /).filter((part) => splitWords(part).length > 2);
  return [bare, ...parts]
    .map(lettersOf)
    .every((wanted) => wanted !== "" && search(letters, wanted, Math.floor(tolerance * wanted.length)).length === 0);
}
