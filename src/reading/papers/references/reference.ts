// Recognises the references in a paper's running text: to figures, tables, sections and bibliography entries.
import { foldText, lettersAndDigits, upperFirst } from "#base/text";
import { findLocationMentions, parsePaperLocation, withCapitalLabels } from "./location";

export type CrossReference =
  | { readonly kind: "float"; readonly name: string }
  /** `place` is a location in a form that `parsePaperLocation` accepts. */
  | { readonly kind: "section"; readonly place: string }
  /** The key that was pointed at comes first. */
  | { readonly kind: "citation"; readonly keys: readonly string[] };

/** How many characters on either side of an offset are examined. */
const searchRadius = 100;
const rangeMax = 10;

const sectionNumber = String.raw`(?:\d{1,2}|[IVX]{1,4}(?:[.-][A-Z])?|[A-Z](?=\.\d))(?:\.\d{1,2}){0,3}(?![\p{L}\d])`;
const sectionsPattern = new RegExp(
  String.raw`(?:§§?|\b(?:[Ss]ub)?[Ss]ec(?:tions?|t?s?\.)) ?${sectionNumber}(?:(?:,? and |, |–)${sectionNumber})*`,
  "gu",
);
const otherWorkPattern =
  /^,? (?:of|in) (?:\[|(?!Sec|Fig|Table|Appendix|Chapter|Theorem|Lemma|Prop|Cor|Def|Eq|Alg)\p{Lu}|(?:the|their|our) (?!present|current).{0,30}(?:paper|report|thesis|\[))/u;

/** Whether the place that is named between two offsets is in another work: "Section 3 of [12]" or "[12, Fig. 3]". */
export const isInOtherWork = (text: string, start: number, end: number): boolean =>
  /\[\w+, $/.test(text.slice(Math.max(start - 12, 0), start)) ||
  // "by Smith [12], Example 1, and"
  (text[end] === "," && /[\p{Ll},] \p{Lu}\p{L}+ \[\w+\], $/u.test(text.slice(Math.max(start - 40, 0), start))) ||
  otherWorkPattern.test(text.slice(end, end + searchRadius));

interface FloatReference {
  readonly start: number;
  readonly end: number;
  /** As in `PaperFloat`. */
  readonly name: string;
}

/** Finds where a paper's text names its own figures and tables. The dash of "Figures 3–6" stands for 4 and 5. */
export const floatsCitedIn = (text: string): readonly FloatReference[] =>
  findLocationMentions(withCapitalLabels(text)).flatMap(({ place, start, end }) => {
    const name = canonicalFloatName(place);
    // The "b" of "Figure 11b" or "Figure 11(b)".
    const [suffix = ""] = /^(?:[a-h]\b| ?\([a-h]\))/i.exec(text.slice(end, end + 5)) ?? [];
    if (name === undefined || isInOtherWork(text, start, end + suffix.length)) return [];
    const [, first, dash = ""] = / (\d+)(–| to )$/.exec(text.slice(Math.max(start - 8, 0), start)) ?? [];
    const between = first === undefined ? [] : keysIn(`${first}–${text.slice(start, end)}`).slice(1, -1);
    return [
      ...between.map((number) => ({
        start: start - dash.length,
        end: start,
        name: name.replace(/\d+$/, number),
      })),
      { start, end: end + suffix.length, name },
    ];
  });

/** Returns the figure, table, section or citation that the text refers to at an offset. */
export function crossReferenceAt(text: string, offset: number): CrossReference | undefined {
  const from = Math.max(0, offset - searchRadius);
  const nearbyText = text.slice(from, offset + searchRadius).replaceAll("\n", " ");
  const at = offset - from;
  const matchAt = (pattern: RegExp): RegExpExecArray | undefined =>
    [...nearbyText.matchAll(pattern)].find(({ 0: all, index }) => index <= at && at <= index + all.length);
  const citation = citationsIn(nearbyText).find(({ start, end }) => start <= at && at <= end);
  if (citation) return { kind: "citation", keys: withPointedFirst(citation.keys, nearbyText, at) };
  const name = floatsCitedIn(nearbyText).find(({ start, end }) => start <= at && at <= end)?.name;
  if (name !== undefined) return { kind: "float", name };
  const sections = matchAt(sectionsPattern);
  if (!sections || isInOtherWork(nearbyText, sections.index, sections.index + sections[0].length)) return undefined;
  const numbers = [...sections[0].matchAll(new RegExp(sectionNumber, "gu"))];
  const isList = /^(?:§§|\S+s\.? )/.test(sections[0]);
  const number = isList ? numbers.find(({ 0: all, index }) => sections.index + index + all.length >= at) : numbers[0];
  return number && { kind: "section", place: `§${number[0]}` };
}

/** Puts first the key that is printed at an offset or, between two keys, before it. */
function withPointedFirst(keys: readonly string[], text: string, at: number): readonly string[] {
  const word = [...text.matchAll(/[^\s,;()[\]–-]+/g)].findLast(({ index }) => index <= at)?.[0] ?? "";
  const pointed = keys.find((key) => key === citationKey(word) || key.endsWith(` ${word}`));
  return pointed === undefined ? keys : [pointed, ...keys.filter((key) => key !== pointed)];
}

interface CitationMark {
  readonly start: number;
  readonly end: number;
  readonly keys: readonly string[];
}

const surname = String.raw`\p{Lu}[\p{L}'’-]+`;
const year = String.raw`(?:19|20)\d\d[a-z]?\b`;
const authorYearPattern = new RegExp(
  String.raw`(${surname})(?: et al ?\.?| (?:and|&) (?:\p{Ll}{2,3} )?${surname})? ?,? [([]?(${year}(?: ?[,;] ?(?:${year}|[a-f](?=[,;)\]])))*)`,
  "gu",
);

/** Returns the key of a work that is cited by its first author's surname and its year. */
export const authorYearKey = (name: string, published: string): string =>
  `${lettersAndDigits(foldText(name))} ${published}`;

/** Finds whatever has the form of a citation: "[3, 7]", "[Lam78]" or "Huang et al., 2019". */
export function citationsIn(text: string): readonly CitationMark[] {
  const mark = ({ 0: { length }, index }: RegExpExecArray, keys: readonly string[]): CitationMark => ({
    start: index,
    end: index + length,
    keys,
  });
  const bracketed = [...text.matchAll(/\[([^[\]]+)\]/g)].map((match) =>
    mark(match, citationKeys(match[1] ?? "", text.slice(Math.max(0, match.index - 20), match.index))),
  );
  const named = [...(/\d{4}/.test(text) ? text.matchAll(authorYearPattern) : [])].map((match) => {
    const [, name = "", years = ""] = match;
    // "2019a;b" abbreviates the second year.
    const keys = years
      .split(/[,; ]+/)
      .map((each) => authorYearKey(name, each.length === 1 ? years.slice(0, 4) + each : each));
    return mark(match, keys);
  });
  return [...named, ...bracketed.filter(({ keys }) => keys.length > 0)];
}

/** Returns no keys for an array index such as "a[1]", an interval such as "[0, 1]" or a list such as "[1 2]". */
function citationKeys(inside: string, before: string): readonly string[] {
  if (/(?:^|[^\p{L}\d])\p{Ll}\p{L}{0,3}$|\p{Ll}\p{Lu}\p{Ll}+$|\b\p{Ll}\.\p{Ll}+ ?$|(?:[∈=<≪≤{[]|\w\() ?$/u.test(before))
    return [];
  if (inside.includes(",") && /\b(?:(?:has|with) value|the (?:list|range|interval)|returns) ?$/.test(before)) return [];
  const parts = inside
    .replaceAll(/(?<!\d) | (?!\d)/g, "")
    .split(/[,;]/)
    // OCR reads "[10]" as "[lo]".
    .map((part) => keysIn(/^(?:l[\dloO]?|\d[loO])$/.test(part) ? part.replaceAll("l", "1").replace(/o/i, "0") : part));
  // In "[4, pp. 10, 12]", the numbers after the first are pages.
  const end = parts.findIndex((part) => part.length === 0);
  const keys = parts.slice(0, end < 0 ? undefined : end).flat();
  return keys.includes("0") ? [] : keys;
}

/** Returns the `PaperFloat.name` that a reference such as "Fig. 2" or "Table II" stands for. */
export function canonicalFloatName(reference: string): string | undefined {
  const location = parsePaperLocation(reference);
  return location?.kind === "caption" ? floatName(location) : undefined;
}

/** Returns undefined for a theorem or the like, which is part of the running text. */
export const floatName = ({ of, number }: { readonly of: string; readonly number: string }): string | undefined =>
  ["figure", "table", "algorithm", "listing"].includes(of) ? `${upperFirst(of)} ${number}` : undefined;

/** Drops whatever PDFs encode inconsistently, such as the raised plus sign in "[ABC+99]". */
export const citationKey = (printed: string): string => printed.replaceAll(/\W/g, "");

/** Expands a range such as "3–5". */
function keysIn(part: string): readonly string[] {
  const [, first, last] = /^(\d+)[-–](\d+)$/.exec(part) ?? [];
  if (first === undefined)
    return /^(?:[\p{L}+'’&-]*\d{1,4}[a-z]?|\p{Lu}[\p{L}+'’-]{1,11})$/u.test(part) ? [citationKey(part)] : [];
  const length = Math.min(rangeMax, Number(last) - Number(first) + 1);
  return Array.from({ length }, (_, index) => String(Number(first) + index));
}
