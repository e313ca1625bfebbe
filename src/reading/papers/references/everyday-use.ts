// Tells when a word that a glossary defines is part of a fixed phrase, and so has its everyday meaning.
import type { TextSpan } from "../../anchors/searchable-text";

/** The phrases of academic prose that are built on words which computing has borrowed. */
const phrases = new RegExp(
  String.raw`\b(?:${[
    "in terms of",
    "in (?:simpler?|plain|general|practical|broad|concrete|absolute|relative) terms",
    "(?:long|short|near)(?:er)?[ -]term",
    String.raw`(?:call|pay|paid|draw|drew|receiv|attract|turn|deserv|bring|brought)\w* (?:\w+ ){0,3}attention`,
    "(?:media|public|our|careful|special) attention",
    "orders? of magnitude",
    "state[ -]of[ -]the[ -]art",
    "points? of view",
    "in view of",
    "in the process of",
    "in (?:the|any) event (?:of|that)",
    "by the same token",
    "for instance(?=,)",
    "key (?:ideas?|insights?|observations?|points?|challenges?|differences?)",
  ].join("|")})\b`,
  "gi",
);
const reach = 50;

/** `text` has no line breaks. */
export function isEverydayUse(text: string, { start, end }: TextSpan): boolean {
  const from = Math.max(start - reach, 0);
  return [...text.slice(from, end + reach).matchAll(phrases)].some(
    ({ 0: { length }, index }) => from + index <= start && end <= from + index + length && length > end - start,
  );
}
