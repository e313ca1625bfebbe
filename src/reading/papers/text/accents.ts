// Older TeX fonts print an accent as a character of its own before the letter, so "Hölzle" is extracted as "H¨olzle".
import { escapeRegExp } from "#base/text";

const combiningMarks: Readonly<Record<string, string>> = {
  "¨": "\u0308",
  "´": "\u0301",
  ˆ: "\u0302",
  "˜": "\u0303",
  "¯": "\u0304",
  "˘": "\u0306",
  "˙": "\u0307",
  "˚": "\u030a",
  "˝": "\u030b",
  ˇ: "\u030c",
};
const accent = `[${Object.keys(combiningMarks).join("")}]`;
/** Kerning may leave a space before the accent. A backtick counts only inside a word, not as a quote mark. */
const accentedLetter = new RegExp(`(?:(?<=\\p{L}) (?=${accent}[a-zı]))?(${accent}|(?<=\\p{L})\`) ?([a-zA-Zı])`, "gu");

/** Puts each detached accent on its letter, provided that there is such a letter. */
export const attachAccents = (text: string): string =>
  text
    .replaceAll(accentedLetter, (all, mark: string, letter: string) => {
      const composed = (letter.replace("ı", "i") + (combiningMarks[mark] ?? "\u0300")).normalize("NFC");
      // "Amazon´s" has an apostrophe.
      return composed.length === 1 && !/^[´`]s$/.test(mark + letter) ? composed : all;
    })
    .replaceAll(/ ?¸ ?([cs])|([cs]) ?¸ ?/g, (_, after?: string, before?: string) =>
      `${after ?? before ?? ""}\u0327`.normalize("NFC"),
    );

interface Match {
  readonly index: number;
  readonly length: number;
}

/**
 * Finds a query, with or without accents, where the text spells it with detached ones or with spaces between its
 * letters. The text is in compatibility form, in which most detached accents are a space and a combining mark.
 */
export function findWithDetachedAccents(query: string, text: string): readonly Match[] {
  const letters = [...query.normalize("NFD").replaceAll(/[\p{M}\s]/gu, "")];
  const mark = `(?: {1,2}\\p{M}|${accent})`;
  const pattern = letters.map((letter) => `${mark}?${/i/i.test(letter) ? "[iı]" : escapeRegExp(letter)}`).join(" ?");
  return [...(letters.length === 0 ? [] : text.matchAll(new RegExp(pattern, "giu")))]
    .filter(([match]) => new RegExp(`${mark}|(?:^| )\\p{L} \\p{L} \\p{L}(?: |$)`, "u").test(match))
    .map(({ 0: { length }, index }) => ({ index, length }));
}
