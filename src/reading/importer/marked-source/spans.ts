// Splits a line of the source into the text that a row's fields contain and the text that they do not.
import { findDates } from "#reading/dates/dated-text";
import { isoDate } from "#reading/dates/meeting-text";
import { isDayOff } from "#reading/dates/no-meeting";
import { parseDateTime, weekdayPattern } from "#reading/dates/parse-date-time";
import { normaliseWords, splitWords } from "#reading/words";
import { canonicalLink } from "../citations/identifiers";
import { columnKindOf } from "../text/column-names";
import { fieldForLabel } from "../text/labels";
import { findLinks, isGenericLabel, type MarkdownLink, withoutPageLinks } from "../text/links";
import { stripMarkup } from "../text/plain";

/** The values in a row of the schedule. */
export interface Fields {
  readonly texts: readonly string[];
  readonly links: readonly string[];
  /** ISO dates. */
  readonly days: readonly string[];
  /** The row is a day without a meeting, so words such as "cancelled" have been used. */
  readonly isOff?: boolean;
}

export interface UnusedText {
  readonly kind: "date" | "link" | "words";
  /** Plain text or, for a link, its Markdown. */
  readonly value: string;
}

export interface Span {
  /** The text to show. A link's target is abbreviated. */
  readonly text: string;
  readonly unused?: UnusedText;
}

/** A heading's marks, a bullet or a tick box. */
const markerPattern = /^\s*(?:#{1,6}\s+|(?:[-*+•]|\d{1,3}[.)])\s+(?:\[[ x]\]\s+)?)?/i;
const labelPattern = /^[*_]*(\p{L}[\p{L} ()]{0,39})[*_]*[:：][*_]*(?:\s+|(?![:/]))/u;
const separatorPattern = /(\s[-–—|]\s|[|;\t\n])/;
const wordPattern = /[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu;
/** Words that join or introduce values, and say nothing themselves. */
const fillerPattern = new RegExp(
  `\\b(?:and|(?:presented |led )?by|et al|in|at|on|with|tb[adc]|presents|(?:week|session|meeting|lecture)(?: \\d{1,3}\\b)?|min(?:utes)?|${weekdayPattern})\\b`,
  "giu",
);

/** The spans' texts add up to `text`, apart from images, line breaks, in-page links and link targets. */
export function splitIntoSpans(text: string, fields: Fields): readonly Span[] {
  const visible = withoutPageLinks(text)
    .replace(/!\[[^\]]*\]\([^)]*\)/g, "")
    .replace(/<br\s*\/?>/gi, "\n");
  const marker = markerPattern.exec(visible)?.[0] ?? "";
  const [label = "", name = ""] = labelPattern.exec(visible.slice(marker.length)) ?? [];
  // An unknown label may be a presenter, or the start of a title.
  const isLabel =
    name !== "" && (fieldForLabel(name).field !== "none" || (!name.includes(" ") && columnKindOf(name) !== "other"));
  const prefix = marker + (isLabel ? label : "");
  const rest = visible.slice(prefix.length);
  const spans = splitAround(
    rest,
    findLinks(rest),
    (link) => linkSpans(link, fields),
    (between) => textSpans(between, fields),
  );
  return [{ text: prefix }, ...spans].filter((span) => span.text !== "");
}

/** Converts each of the `matches`, which are in order, and the text between them. */
function splitAround<Match extends { readonly text: string }>(
  text: string,
  matches: readonly Match[],
  convertMatch: (match: Match) => readonly Span[],
  convertRest: (text: string) => readonly Span[],
): readonly Span[] {
  let from = 0;
  const spans = matches.flatMap((match) => {
    const before = text.slice(from, text.indexOf(match.text, from));
    from += before.length + match.text.length;
    return [...convertRest(before), ...convertMatch(match)];
  });
  return [...spans, ...convertRest(text.slice(from))];
}

function linkSpans({ label, target, text: value }: MarkdownLink, fields: Fields): readonly Span[] {
  const text = label === "" ? target.replace(/^https?:\/\/(?:www\.)?/, "") : `[${label}](…)`;
  if (!fields.links.some((link) => canonicalLink(link) === canonicalLink(target)))
    return [{ text, unused: { kind: "link", value } }];
  return isGenericLabel(label) ? [{ text }] : [{ text: "[" }, ...textSpans(label, fields), { text: "](…)" }];
}

function textSpans(text: string, fields: Fields): readonly Span[] {
  return splitAround(
    text,
    findDates(text).map((date) => ({ text: date })),
    (date) => [hasDate(fields, date.text) ? date : { ...date, unused: { kind: "date", value: date.text } }],
    (rest) => rest.split(separatorPattern).flatMap((phrase) => phraseSpans(phrase, fields)),
  );
}

/** Whether a field quotes the date, or the row is on that day with day and month in either order. */
function hasDate({ texts, days }: Fields, date: string): boolean {
  const meanings = [true, false].flatMap((dayFirst) => parseDateTime(date, dayFirst).days);
  return (
    days.some((on) => meanings.some(({ year = parseInt(on), month, day }) => isoDate(year, month, day) === on)) ||
    texts.some((text) => ` ${normaliseWords(text)} `.includes(` ${normaliseWords(date)} `))
  );
}

/** Sets aside every field that the phrase quotes in full, and marks the runs of words that remain. */
function phraseSpans(phrase: string, fields: Fields): readonly Span[] {
  const matches = [...phrase.matchAll(wordPattern)];
  if (matches.length === 0) return [{ text: phrase }];
  const words = matches.map(([word]) => normaliseWords(word));
  const values = fields.texts.map(splitWords);
  const isQuoted = words.map(() => false);
  for (const value of values)
    for (const at of words.keys())
      if (value.every((word, nth) => words[at + nth] === word)) isQuoted.fill(true, at, at + value.length);
  const runs = matches.flatMap(({ index: start }, at) => {
    if (isQuoted[at] || isQuoted[at - 1] === false) return [];
    const next = isQuoted.indexOf(true, at);
    const last = matches.at(next < 0 ? -1 : next - 1);
    return [{ text: withBrackets(phrase, start, (last?.index ?? 0) + (last?.[0].length ?? 0)) }];
  });
  // A citation's parts may have been reordered, and a discussion point may span several lines.
  const isUsed = (run: string): boolean => {
    const own = splitWords(run.replace(fillerPattern, " "));
    const isNotice = fields.isOff === true && isDayOff(run);
    return isNotice || own.length === 0 || values.some((value) => own.every((word) => value.includes(word)));
  };
  return splitAround(
    phrase,
    runs.filter(({ text }) => !isUsed(text)),
    ({ text }) => [{ text, unused: { kind: "words", value: stripMarkup(text) } }],
    (text) => [{ text }],
  );
}

/** Returns a range of the phrase, with a question mark that follows it and the other half of a bracket that it cuts. */
function withBrackets(phrase: string, start: number, end: number): string {
  const run = phrase.slice(start, end);
  const closing = /\([^)]*$/.test(run) ? /^[.?!]*\)?/ : /^[?!]*/;
  const opening = /^[^(]*\)/.test(run) && phrase[start - 1] === "(" ? "(" : "";
  return opening + run + (closing.exec(phrase.slice(end))?.[0] ?? "");
}
