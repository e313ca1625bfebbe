// Converts between the words of a quotation and the Markdown that shows them.
import { collapseWhitespace } from "#base/text";
import { dollarFormulasIn, mapAroundFormulas } from "../markdown/quoted-formulas";
import { escapeMarkdown, unescapeMarkdown } from "../markdown/text-as-markdown";

/** Obsidian's tags, marks and comments, and the underline of a heading. */
const furtherMarkup = /(?<=\s)#(?=[^\s\d]|\d+\p{L})|(?<==)=|(?<=%)%|^=/gu;

const escapeWords = (words: string): string =>
  words
    .split(/\r\n?|\n/)
    .map((line) => escapeMarkdown(line).replaceAll(furtherMarkup, "\\$&"))
    .join("\n");

/** Leaves the reader's own `formulas` as they are. */
export const escapeQuotation = (words: string, formulas: readonly string[] = []): string =>
  mapAroundFormulas(words, formulas, escapeWords);

/** The line with which a user has turned a quotation into a callout. */
export const calloutLine = /^\[![\w-]+\][+-]?(?:[ \t].*)?(?:\n|$)/;

/**
 * Returns the words that a quotation shows. `written` holds those that we last wrote there. Without it the quotation
 * may be unescaped, so backslashes count as escapes only if they are exactly those that we would write.
 */
export function quotationWords(markdown: string, written: string | undefined): string {
  const text = markdown.replace(calloutLine, "").trim();
  if (text === written || (written === undefined && !text.includes("\\"))) return text;
  const formulas = dollarFormulasIn(text);
  if (written === undefined) {
    const words = mapAroundFormulas(text, formulas, unescapeMarkdown);
    return escapeQuotation(words, formulas) === text ? words : text;
  }
  const shown = mapAroundFormulas(text, formulas, (part) => unescapeMarkdown(withoutMarkup(part)));
  const isUnchanged = [text, shown].some((each) => collapseWhitespace(each) === collapseWhitespace(written));
  return isUnchanged || shown === "" ? written : shown;
}

const withoutMarkup = (markdown: string): string =>
  markdown
    .replaceAll(/(?<!\\)\[\[(?:[^[\]|]*\|)?([^[\]]*)\]\]/g, "$1")
    .replaceAll(/(?<!\\)(==|\*\*|~~|\*|\b_)(?=\S)([^]*?[^\s\\])\1/g, "$2");

export const plainLetters = (text: string): string => (text.match(/[\p{L}\p{N}]+/gu) ?? []).join("");

export const hasLetters = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);

/** Half of a quotation is enough to count as the same, because formatters reflow quotations and users shorten them. */
export function quotesSamePassage(quoted: string, passage: string): boolean {
  const shown = quoted.replace(calloutLine, "");
  if (!hasLetters(shown)) return false;
  if (passage.includes(shown)) return true;
  const letters = plainLetters(passage);
  const chunks = plainLetters(shown).match(/.{1,8}/gsu) ?? [];
  return chunks.filter((chunk) => letters.includes(chunk)).length * 2 >= chunks.length;
}
