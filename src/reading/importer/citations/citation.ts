// Parses and writes one citation: "Corbett, et al. (2012) [Spanner](https://…)", "[Spanner](https://…) (Corbett, 2012)"
// or 'Lamport, Leslie. "The part-time parliament." Concurrency. 2019.' Any other text becomes the title.
import type { ReadingKind } from "#reading/model/session";
import { allWordsOccurIn } from "#reading/words";
import type { PageReading } from "../page";
import { isGenericLabel, isReadingTarget, findLinks, readingTargetPattern } from "../text/links";
import { withoutEmphasis } from "../text/plain";
import { isAuthorList, parseAuthors } from "./author-names";
import { givenNamesFirst, normaliseCitationStyle } from "./citation-forms";
import { isPostUrl } from "#reading/articles/post-url";

type Citation = Omit<PageReading, "role">;

export interface ParsedCitation extends Citation {
  /** "citation": every part was understood. "link": a sentence with one link. "words": no structure was found. */
  readonly form: "citation" | "link" | "words";
}

const linked = new RegExp(
  `^(?<before>[^[\\]]*?)\\s*(?:\\((?<year>\\d{4})\\)[.:,]?\\s*)?["“]?\\[(?<title>.+?)\\]\\((?<link>${readingTargetPattern})\\)(?:[.,]?["”])?\\s*(?<after>.*)$`,
  "i",
);
const quoted =
  /^(?<before>[^"“”[\]]*?)(?!(?<= [A-Z])\.)[\s.,:]*["“](?<title>[^"“”]+?)[.,]?["”][.,]?\s*(?<after>[^"“”[\]]*(?:\([^()[\]]*\)\**)?)$/;

/** Longer lines are not parsed, which bounds backtracking. */
const lengthMax = 2000;

const mark = "\\[(?:\\^[^\\]\\s]+|\\d{1,2})\\]|<sup>[^<>]*<\\/sup>|[*†‡§]";
/** Footnote marks after a paper, as in "[Raft](https://…)[^1]". An asterisk that closes emphasis is not one. */
export const footnoteMarkPattern = new RegExp(
  `(?<=^[^*]*(?:\\]\\([^()]*\\)|["”])\\s*)(?:${mark})(?=\\s*(?:$|[|;,+&]))`,
  "g",
);

/** 'Lamport. "Clocks." CACM. <https://…>' */
const urlLast = /^([^[\]]*["”][^[\]]*?)(?:\s[-–—]|:)?\s*<?(https?:\/\/[^\s<>()]+[^\s<>().,;])>?\.?$/i;
/** '[Holm & Lind 1978 (Nature 9)](https://…): "On Time"' */
const titleAfterLink =
  /^\[([^[\]()]+?),?\s+\(?((?:18|19|20)\d{2})\)?\s*(?:\(([^()]*)\))?\](\([^()\s]+\))\s*[:,–—-]?\s*["“]([^"“”]+?)["”]\.?$/i;
/** '["On Time" (1978)](https://…)' */
const citationInLabel = /\[["“]([^"“”[\]]+)["”]\s*\(([^()]*?)\s*((?:19|20)\d{2})\)\](\([^()\s]+\))/i;

/** An emphasised category before a link, as in "*WIP:* [Mirrors](https://…)". */
const leadingTag = /^[*_]+\p{Lu}{1,4}:[*_]+ \[/u;
/** What remains between two links. */
const joiningWord = /^\W*(?:and|or|with|plus|und|et)\W*$/i;
/** Advice to the reader, which may stand where a venue would. */
const advice = /^\(?(?:skip|skim|read|only|focus)\b/i;

/** A title such as "Proceedings from" has been cut out of its sentence. */
export const cutOff = / (?:of|from|at|the|an?)$/;

/** Accepts a parse only if it accounts for every word and survives being written and parsed again. */
export function parseCitation(line: string): ParsedCitation {
  const spaced = line.replace(/\s+/g, " ").trim();
  if (spaced.length > lengthMax) return { ...buildCitation(spaced), form: "words" };
  const text = withoutEmphasis(spaced.replace(/\\([-!.&])/g, "$1").replace(footnoteMarkPattern, ""))
    .replace(/\] (?=\(https?:[^()\s]+\))/g, "]")
    .replace(citationInLabel, "($3) [$1]$4 $2")
    .replace(titleAfterLink, "$1 ($2) [$5]$4 $3")
    .trim();
  for (const form of new Set([normaliseCitationStyle(text), text])) {
    const [, cited = "", link] = urlLast.exec(form) ?? [];
    const unlinked = link === undefined ? undefined : parseQuoted(cited);
    const read =
      unlinked === undefined ? parse(form) : roundTripSafeCitation(buildCitation(unlinked.title, unlinked, link));
    if (
      read !== undefined &&
      !(form !== text && cutOff.test(read.title)) &&
      allWordsOccurIn(text, `${formatCitation(read)} by`) &&
      isStable(read)
    )
      return { ...read, form: "citation" };
  }
  const sentence = parseSentence(leadingTag.test(spaced) ? text.replace(/^\S+ /, "") : text);
  return sentence !== undefined && isStable(sentence)
    ? { ...sentence, form: "link" }
    : { ...buildCitation(text), form: "words" };
}

function isStable(read: Citation): boolean {
  const fields = ({ title, authors, year, venue, link, kind }: Citation): string =>
    JSON.stringify([title, authors, year, venue, link, kind]);
  const again = parse(formatCitation(read));
  return again !== undefined && fields(again) === fields(read);
}

/** Returns the closest citation that an export and a new import leave unchanged. */
export function roundTripSafeCitation(read: Citation): Citation {
  const { title, authors, year, venue, link } = isStable(read) ? read : parseCitation(formatCitation(read));
  return buildCitation(title, { authors, year, venue }, link ?? read.link);
}

const parse = (text: string): Citation | undefined => parseLinked(text) ?? parseQuoted(text) ?? parseBracketed(text);

/** A single word in brackets after a title, such as "(Raft)", is the paper's short name and not an author. */
export const nicknamePattern = /^\(([\p{L}\d][\p{L}\d'’-]*\p{Ll}[\p{L}\d'’-]*)\)$/u;

function parseLinked(text: string): Citation | undefined {
  const { before = "", year, title = "", link, after = "" } = linked.exec(text)?.groups ?? {};
  if (link === undefined || (isGenericLabel(title) && !/\d{3}/.test(title))) return undefined;
  // One word and a colon, as in "Raft: [In Search of…](…)", introduce the paper rather than its author.
  if (before !== "" && (!isAuthorList(before, year !== undefined) || /^\S+:$/.test(before))) return undefined;
  const [, name] = nicknamePattern.exec(after) ?? [];
  if (name !== undefined && before === "") return buildCitation(`${title.trim()} (${name})`, {}, link);
  if (before === "" && year === undefined) return buildCitation(title.trim(), parseDetails(after), link);
  const published = year === undefined ? lastYearInText(after) : Number(year);
  return buildCitation(title.trim(), { authors: parseAuthors(before), year: published, venue: asVenue(after) }, link);
}

function parseQuoted(text: string): Citation | undefined {
  const { before = "", title = "", after = "" } = quoted.exec(text)?.groups ?? {};
  if (title.trim() === "" || /https?:/.test(after) || (before !== "" && !isAuthorList(before, !/^\S+: /.test(text))))
    return undefined;
  // "Draft paper:" introduces the title, and names nobody.
  if (/\b(?:paper|builder|article)$/i.test(before)) return undefined;
  // In '“Strong” consistency', the quotation is only the start of the title.
  if (before === "" && /^(?!(?:by|in)\b)\p{Ll}/u.test(after)) return undefined;
  // Undoes the "OSDI 2012." that `formatCitation` makes of a venue and a year.
  const venue = after.trim().replace(/^\(?\d{4}\)?\.?$|(?<=^[^\d.,]+) \d{4}\.$/, "");
  const authors = parseAuthors(/,.*,/.test(before) ? givenNamesFirst(before) : firstNameFirst(before));
  return buildCitation(
    title.trim(),
    before === "" ? parseDetails(after) : { authors, year: lastYearInText(after), venue },
  );
}

/** Parses "Old Logs (Holm et al., 2016)" and "Old Logs (OSDI '16)". */
function parseBracketed(text: string): Citation | undefined {
  const [, title = "", inner = ""] = /^([^"“”[\]]+?)\s*[([]([^()[\]]+[\s'’]\d{2,4})[)\]]$/.exec(text) ?? [];
  const details = parseDetails(inner.replace(/(?<=\p{Ll}\.?) (?=\d{4}$)/u, ", "));
  const isCited = details.year !== undefined && (details.authors?.length !== 0 || /^\p{Lu}\p{L}*\p{Lu}/u.test(inner));
  return isCited && !/https?:/.test(text) ? buildCitation(title, details) : undefined;
}

type Details = Partial<Pick<Citation, "authors" | "year" | "venue">>;

export function buildCitation(title: string, { authors = [], year, venue }: Details = {}, link?: string): Citation {
  const kind = kindOf([authors.join(" "), title, link ?? ""].join(" "), link);
  return {
    title,
    authors,
    year,
    venue: /[\p{L}\p{N}]/u.test(venue?.replace(joiningWord, "") ?? "") && !advice.test(venue ?? "") ? venue : undefined,
    link,
    kind,
  };
}

const asVenue = (text: string): string => text.replace(/^[-–—:,.\s]+/, "").replace(/^\[([^[\]]*)\]\.?$/, "$1");

/** Parses what follows a title: "(Lamport, 2001)", "by Diego Ongaro and John Ousterhout, ATC 2014", "- OSDI '12". */
function parseDetails(after: string): Details {
  const plain = asVenue(after.trim())
    .replace(/^\(([^()]*)\)[.,]?$/, "$1")
    .replace(/^by\s+/i, "")
    .trim();
  const year = lastYearInText(plain);
  const parts = plain
    .replace(/\s*\(([^()]*)\)$/, ", $1")
    .split(/\s*(?:[,;]|(?<!(?<!\p{L})\p{Lu})\.)\s+|\s+[-–—]\s+/u)
    .filter((part) => part !== "");
  let names = 0;
  while (names < parts.length && isAuthorList(parts.slice(0, names + 1).join(", "), false)) names++;
  if (names === 0 && !/^\d{4}$/.test(plain)) return { authors: [], year, venue: plain };
  const rest = parts.slice(names).join(", ").replace(/[.,]$/, "");
  return { authors: parseAuthors(parts.slice(0, names).join(", ")), year, venue: rest === String(year) ? "" : rest };
}

export function lastYearInText(text: string): number | undefined {
  const year = text.match(/(?<!\d)(?:19|20)\d{2}(?!\d)/g)?.at(-1);
  const short = /\p{Lu}\p{L}+\s*['’‘](\d{2})(?!\d)/u.exec(text)?.[1];
  if (year !== undefined) return Number(year);
  // No paper in this field predates 1950.
  return short === undefined ? undefined : Number(short) + (Number(short) < 50 ? 2000 : 1900);
}

/**
 * Parses a sentence around one link. A label of three or more words is the title. A shorter one needs its context, as
 * in "Sections 1–3 of [Dynamo](https://…)", so the whole sentence becomes the title.
 */
function parseSentence(text: string): Citation | undefined {
  const [link, another] = findLinks(text);
  if (link === undefined || another !== undefined || !isReadingTarget(link.target)) return undefined;
  const label = isGenericLabel(link.label) ? "" : link.label;
  const words = (label.split(" ").length > 2 ? label : text.replace(link.text, () => label || " "))
    .replace(/\(\s*\)|\[\s*\]/g, " ")
    .replace(/\.\s+\.(?=\s*$)/, ".")
    .replace(/\s+/g, " ")
    .replace(/^[\s,:;–—-]+|[\s,:;–—-]+$/g, "")
    .replace(/^\[([^[\]]+)\]$/, "$1");
  const title = /^[^"“”]*["“]([^"“”]{8,}?)[.,]?["”][^"“”]*$/.exec(words)?.[1] ?? words;
  return buildCitation(/\p{L}/u.test(title) ? title : link.target, {}, link.target);
}

/** Turns "Lamport, Leslie" into "Leslie Lamport", and leaves lists of names alone. */
export function firstNameFirst(authors: string): string {
  const [last = "", first = "", ...more] = authors.split(",").map((part) => part.trim());
  const isOnePerson = more.length === 0 && first !== "" && !/\b(?:and|et al|inc|ltd|llc)\b|&/i.test(authors);
  return isOnePerson ? `${first} ${last}` : authors;
}

export function formatCitation({ title, authors, year, venue, link }: Citation): string {
  const join = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(" ");
  if (link !== undefined)
    return join(listOf(authors), year === undefined ? "" : `(${year})`, `[${title}](${link})`, venue);
  if (authors.length === 0 && venue === undefined && year === undefined) return title;
  // "Holm, Lind, et al." would be read as one inverted name.
  const several = listOf(authors).replace(/^(\S+),(?=.*(?:et al\.|, (?:and )?(?!and )\S+ \S))/, "$1;");
  const names = authors.length === 1 ? (authors[0] ?? "").replace(/^(.*) (\S+)$/, "$2, $1") : several;
  const needsYear = year !== undefined && lastYearInText(venue ?? "") !== year;
  const quote = `"${title}${/[.?!]$/.test(title) ? "" : "."}"`;
  return join(names.replace(/(?<=[^.])(?<! [A-Z])$/, "."), quote, venue, needsYear ? `${year}.` : "");
}

function listOf(authors: readonly string[]): string {
  if (authors.at(-1) === "et al.") return authors.join(", ");
  return authors.length <= 2 ? authors.join(" and ") : `${authors.slice(0, -1).join(", ")}, and ${authors.at(-1)}`;
}

function kindOf(text: string, link = ""): ReadingKind {
  if (/\bpodcast\b|\bepisode \d|\bradio\b/i.test(text)) return "podcast";
  if (isPostUrl(link)) return "article";
  if (/youtube\.com|youtu\.be|vimeo\.com|\blecture\b|\btalk\b/i.test(text)) return "lecture";
  return /\/docs?\/(?!.*\.pdf)|readthedocs|\bdocumentation\b/i.test(text) ? "documentation" : "paper";
}
