// English plurals, lists and capitals, and other small conversions of text.
import { formatInteger } from "./format-number";

/** Returns a regular noun in the form that agrees with `count`. */
export const plural = (count: number, noun: string): string => (count === 1 ? noun : `${noun}s`);

/** Returns a number with its noun: "1 step", "2,500 steps". */
export const formatCount = (count: number, noun: string): string => `${formatInteger(count)} ${plural(count, noun)}`;

/** Joins items as in prose: "A", "A and B", "A, B and C". */
export const joinList = (items: readonly string[], conjunction: "and" | "or" = "and"): string =>
  items.length < 2 ? items.join("") : `${items.slice(0, -1).join(", ")} ${conjunction} ${items.at(-1)}`;

export const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Like `upperFirst`, but leaves a name such as "f4" or "gRPC" in its own case. */
export const capitalise = (text: string): string => (/^\p{Ll}+[\p{Lu}\d]/u.test(text) ? text : upperFirst(text));

/** Trims the text, and replaces each run of white space with one space. A lone space needs no replacing. */
export const collapseWhitespace = (text: string): string => text.replace(/\s{2,}|[^\S ]/g, " ").trim();

export const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

export const twoDigits = (value: number): string => String(value).padStart(2, "0");

/** Lower-cases the text and drops everything but letters and digits, for loose comparisons. */
export const lettersAndDigits = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, "");

/** Like `matchAll`, which copies its pattern on every call. `pattern` must be global. Stops at an empty match. */
export function allMatches(text: string, pattern: RegExp): readonly RegExpExecArray[] {
  const matches: RegExpExecArray[] = [];
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match?.[0]; match = pattern.exec(text)) matches.push(match);
  return matches;
}

const numberWords = "zero one two three four five six seven eight nine ten".split(" ");

/** Spells out whole numbers up to ten, as prose does: "six", "22". */
export const spellNumber = (value: number): string => numberWords[value] ?? formatInteger(value);

/** Lower-cases the text, removes its accents and splits its ligatures. */
export const foldText = (text: string): string => text.normalize("NFKD").replaceAll(/\p{M}/gu, "").toLowerCase();

export const foldedWords = (text: string): readonly string[] => foldText(text).match(/[\p{L}\p{N}]+/gu) ?? [];

/** Scripts that have no spaces between words are matched anywhere. */
const unspaced = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u;

/** Whether every word of the query starts a word of the texts, ignoring case and accents. */
export function matchesWords(query: string, texts: readonly (string | number | undefined)[]): boolean {
  const wanted = foldedWords(query);
  if (wanted.length === 0) return true;
  const text = ` ${foldedWords(texts.join(" ")).join(" ")}`;
  return wanted.every((word) => text.includes(unspaced.test(word) ? word : ` ${word}`));
}

/** Cuts the text to at most `lengthMax` UTF-16 units, including the ellipsis. Never splits a surrogate pair. */
export function ellipsise(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  return `${text
    .slice(0, lengthMax - 1)
    .replace(/[\ud800-\udbff]$/, "")
    .trimEnd()}…`;
}

export const firstSentence = (text: string): string => text.replace(/(?<=\p{Ll}{3}[.?!])\s+\p{Lu}.*/su, "");

export const withFullStop = (text: string): string => (/[.?!…][”’")]?$/.test(text) ? text : `${text}.`);

/** Returns the width of the white space that begins a line. A tab counts as four spaces. */
export const indentOf = (line: string): number => line.replaceAll("\t", "    ").search(/\S|$/);

export const withoutFragment = (url: string): string => url.replace(/#.*/s, "");

/** Returns the index of every occurrence of `part`, which must not be empty. Occurrences may overlap. */
export function indexesOf(text: string, part: string): readonly number[] {
  const found: number[] = [];
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) found.push(at);
  return found;
}
