// Finds a phrase in a paper as it would be copied: across lines, columns and pages, and around figures.
import { memoize } from "#base/maps";
import { escapeRegExp } from "#base/text";
import type { TextSpan } from "../../anchors/searchable-text";
import { findWithDetachedAccents } from "../text/accents";
import type { Formulas } from "../formulas/formulas";
import { findWithLostLigatures } from "../text/lost-glyphs";
import type { PassageFinder } from "./passages";
import { normalizeGlyphs } from "../text/text-piece";

/** Follows a mathematical letter, whose plain form is one code unit shorter. */
const pad = "\u2060";

/**
 * Drops accents, makes mathematical letters plain, and unifies dashes, quotation marks and white space. Every character
 * keeps its offset.
 */
const fold = (text: string): string =>
  text
    .replaceAll(/[\u{1d400}-\u{1d7ff}]/gu, (letter) => letter.normalize("NFKC").padEnd(letter.length, pad))
    .replaceAll(/(?=\p{L})[\u00b5\u03d0-\u03f5\u2102-\u2149]/gu, (letter) => letter.normalize("NFKC").charAt(0))
    .replaceAll(/[\u00c0-\u024f\u1e00-\u1eff]/g, (letter) => letter.normalize("NFD").charAt(0))
    .replaceAll(/[\u00ad\u2010-\u2015\u2212]/g, "-")
    .replaceAll("\u2206", "Δ")
    .replaceAll(/[‘’]/g, "'")
    .replaceAll(/[“”]/g, '"')
    .replaceAll(/\s/g, " ");

/** Applies the corrections that keep the text's offsets. */
function withSymbols(text: string, formulas: Formulas): string {
  if (formulas.size === 0) return text;
  const units = text.split("");
  for (const { corrections } of formulas.values())
    for (const [at, symbol] of corrections) if (symbol.trim().length <= 1) units[at] = symbol.trim() || " ";
  return units.join("");
}

const textsOf = memoize(({ paper, bodyText }: PassageFinder) => [fold(paper.text), fold(bodyText)] as const);

/** Whether a query has a character that a PDF's text may lack. It is found only on the pages in `formulas`. */
export const hasSymbol = (query: string): boolean => /(?!\p{ASCII})[\p{Sm}\p{sc=Greek}]/u.test(query);

const isOperator = (character = ""): boolean => /[\p{Sm}*/·-]/u.test(character);

/** A typed capital matches only a capital, so that "LAS" does not find "last". */
function patternOf(character: string, at: number, all: readonly string[]): string {
  if (character === " ") return isOperator(all[at - 1]) || isOperator(all[at + 1]) ? " *" : " +";
  if (!/[\p{L}\p{N}]/u.test(character))
    return `${at > 0 && all[at - 1] !== " " ? " ?" : ""}${escapeRegExp(character)}${pad}?${/\S/.test(all[at + 1] ?? "") ? " ?" : ""}`;
  // The gap beside a mathematical letter may be extracted as a space: "2 f".
  const gap = at > 0 ? `(?: (?=.${pad}|\\p{sc=Greek}))?` : "";
  // A word may be hyphenated at the end of a page, or before a figure.
  const hyphen = /\p{L}/u.test(all[at - 1] ?? "") ? "(?:- +)?" : "";
  const capital = character.toUpperCase();
  return `${hyphen}${gap}[${character}${capital.length === character.length ? capital : ""}]${pad}?`;
}

/** Returns the matches in order. They do not overlap. A query in quotation marks matches only whole words. */
export const findText = (passages: PassageFinder, query: string): readonly TextSpan[] =>
  find(passages.paper.text, query, (typed) => matchesOf(passages, typed));

/** Like `findText`, for a text that does not come from a PDF, such as a note's. */
export const findInPlainText = (text: string, query: string): readonly TextSpan[] =>
  find(text, query, (typed) =>
    [...fold(text).matchAll(patternFor(typed))].map(({ 0: match, index }) => ({
      start: index,
      end: index + match.length,
    })),
  );

/** `search` returns the matches in `text` of a folded query that is not blank. */
function find(text: string, query: string, search: (typed: string) => readonly TextSpan[]): readonly TextSpan[] {
  const words = /^["“](.+)["”]$/.exec(query)?.[1];
  const isWhole = ({ start, end }: TextSpan): boolean =>
    !/[\p{L}\p{N}]/u.test(text.charAt(start - 1) + text.charAt(end));
  if (words !== undefined) return find(text, words, search).filter(isWhole);
  const typed = fold(normalizeGlyphs(query.normalize("NFC")))
    .replaceAll(pad, "")
    .replaceAll(/ +/g, " ");
  if (typed.trim() === "") return [];
  const found = search(typed);
  // Small capitals are extracted as lower case.
  if (found.length === 0 && /\p{Lu}{2}/u.test(query)) return search(typed.toLowerCase()).filter(isWhole);
  // The variable "nextBal" is not the message "NextBallot".
  return /^[a-z]+[A-Z]/.test(query) ? found.filter(({ start }) => !/[A-Z]/.test(text.charAt(start))) : found;
}

const patternFor = (typed: string): RegExp => new RegExp([...typed].map(patternOf).join(""), "gu");

function matchesOf(passages: PassageFinder, typed: string): readonly TextSpan[] {
  const texts = textsOf(passages);
  const pattern = patternFor(typed);
  const corrected = hasSymbol(typed) ? [fold(withSymbols(passages.paper.text, passages.formulas))] : [];
  const intact = [...texts, ...corrected].flatMap((text) =>
    [...text.matchAll(pattern)].map(({ 0: { length }, index }) => ({ index, length })),
  );
  const damaged = [findWithDetachedAccents, findWithLostLigatures].flatMap((search) => search(typed, texts[0]));
  const spans: TextSpan[] = [];
  for (const { index, length } of [...intact, ...damaged].toSorted((one, other) => one.index - other.index))
    if (index >= (spans.at(-1)?.end ?? 0)) spans.push({ start: index, end: index + length });
  return spans;
}
