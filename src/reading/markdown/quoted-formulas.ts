// Finds the formulas that a reader has typed into a quotation. The paper's own dollar signs are text.
import { escapeRegExp } from "#base/text";
import type { Citation } from "../model/note";

/** Skips escapes. As in the renderer, "$5 or $6" is no formula. */
const formulaPattern = /\\[^]|(\$\$[^$`\n]+\$\$|\$(?![\s$])(?:\\.|[^\\$`\n])+(?<!\s)\$(?![\d$]))/g;
/**
 * A formula is written without escapes, so it must hold no comment, tag, picture, wiki link or HTML. Nor may it open an
 * HTML tag, whose attribute could take in the closing dollar sign and the text after it.
 */
const markup = /%%|<[!/]|<[a-z][^<>]*>|<[a-z][a-z\d-]*\s+[a-z_:][^=]*=|(?<!\\)#|!\[|\[\[/i;

/** Returns each formula with its dollar signs. */
export const dollarFormulasIn = (text: string): readonly string[] =>
  [...text.matchAll(formulaPattern)].flatMap(({ 1: source }) => (source && !markup.test(source) ? [source] : []));

export function typedFormulas(citation: Citation | undefined): readonly string[] {
  if (!citation || citation.isCode) return [];
  const { quotation, around } = citation;
  // A script or a symbol may differ from the extracted text, so only the dollar signs are compared.
  const dollarsIn = (text: string): number => text.split("$").length;
  return around && dollarsIn(around.printed ?? quotation) >= dollarsIn(quotation)
    ? []
    : dollarFormulasIn(quotation).filter((source) => !around?.printed?.includes(source));
}

/** Splits a text so that the parts with odd indexes are the given formulas. */
export const splitAtFormulas = (text: string, formulas: readonly string[]): readonly string[] =>
  formulas.length === 0 ? [text] : text.split(new RegExp(`(${formulas.map(escapeRegExp).join("|")})`));

/** Converts the text around the given formulas, and the formulas themselves. */
export const mapAroundFormulas = (
  text: string,
  formulas: readonly string[],
  convertText: (part: string) => string,
  convertFormula = (source: string): string => source,
): string =>
  splitAtFormulas(text, formulas)
    .map((part, at) => (at % 2 === 0 ? convertText : convertFormula)(part))
    .join("");

export const texOf = (source: string): string => source.replaceAll(/^\$\$?|\$\$?$/g, "");

/** Makes the HTML of a formula that was rendered as a note fit within a line. */
export const withoutParagraph = (html: string): string => html.trim().replace(/^<p>([^]*)<\/p>$/, "$1");
