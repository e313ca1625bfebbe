// Finds the acronyms that a paper spells out, as in "read capacity units (RCUs)" or "VDL or the Volume Durable LSN".
import { memoize, uniqueBy } from "#base/maps";
import { readBody } from "../structure/body";
import type { PaperText } from "../text/paper-text";

export interface Acronym {
  readonly letters: string;
  readonly expansion: string;
  /** The index of the line that introduces it. */
  readonly line: number;
}

const expansionLengthMax = 100;
const betweenWords = "[ /-](?:(?:of|and|for|the|per|to|a)[ -])*";

export const findAcronyms = memoize((paper: PaperText): readonly Acronym[] => {
  const body = readBody(paper);
  const all = body.paragraphs.flatMap((paragraph) =>
    [...paragraph.text.matchAll(/(?<= \()([A-Z]{2,6})s?(?=\))|\b([A-Z]{2,6})s?(?=,? or | \()/g)].flatMap((match) => {
      const { 0: word, 1: bracketed, 2: letters = bracketed ?? "", index } = match;
      const end = index + word.length;
      const expansion = bracketed
        ? expansionBefore(letters, paragraph.text.slice(Math.max(index - expansionLengthMax, 0), index))
        : expansionAfter(letters, paragraph.text.slice(end, end + expansionLengthMax));
      return expansion ? [{ letters, expansion, line: body.indexAt(paragraph, index) }] : [];
    }),
  );
  return uniqueBy(all, ({ letters }) => letters);
});

/** A wrong expansion is worse than none, so the initials of its words must spell the acronym. */
const wordsPattern = (letters: string): string => [...letters].map((letter) => `${letter}[A-Za-z]*`).join(betweenWords);

const expansionBefore = (letters: string, text: string): string | undefined =>
  new RegExp(`\\b(${wordsPattern(letters)}) \\($`, "i").exec(text)?.[1];

/** After "or", the words must be capitalised, or "TCP or the control plane" would count. */
function expansionAfter(letters: string, text: string): string | undefined {
  const words = wordsPattern(letters);
  return (new RegExp(`^,? or (?:the )?(${words})`).exec(text) ?? new RegExp(`^ \\((${words})\\)`, "i").exec(text))?.[1];
}
