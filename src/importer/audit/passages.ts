// Scans a page for dates, times and titles. The patterns are deliberately broader than the parser's, and know nothing
// about layouts, so that they find whatever a layout has missed.
import { monthPattern, parseDateTime, weekdayPattern } from "../../reading/dates/parse-date-time";
import { splitWords } from "../../reading/words";
import { isAuthorList } from "../citations/author-names";
import type { GroupPage } from "../page";
import { findLinks, looksLikePaper, type MarkdownLink } from "../text/links";
import { linkDefinition } from "../text/markdown";
import { splitCellLines, stripMarkup, withoutBullet } from "../text/plain";

/** An index into `importReport`, and the number of a session. */
export type Position = Readonly<Partial<Record<"line" | "session", number | undefined>>>;
/** A line of the page, or a line within a table cell. Outside tables, `column` is empty. */
export type Passage = Position & { readonly line: number; readonly column: string; readonly text: string };

/** `{% cite holm2020 %}` or `{% include paper.html title="Old Logs" %}`, capturing the key or the title. */
const citingTag = /\{%-?\s*(?:cite|reference|include\s[^%]*?title=)\s*["']?([^"%]+?)["'\s-]*(?:"[^%]*)?%\}/g;
/** What follows the label in "[Old Logs][undefined]", "[Old Logs]()" or "[Old Logs](h ttps://a.example/b)". */
const brokenTarget = /(?<=\[[^[\]]*\p{L}[^[\]]*\])(?:\[[^[\]^]*\](?!\()|\((?:#?|[^()]*\s[^()]*\/[^()]*)\))/gu;
/** "~~struck out~~", a template tag outside a link's target, or a formula such as "$x^2$". */
const hidden = /~~.*?~~|\{(?<!\]\(\S*)[{%].*?[%}]\}|\$[^$\]]*[\\_^][^$\]]*\$/g;
/** A comment, a script, an image's source or a link definition: "<!-- … -->", "src=a.pdf", "[logs]: a.pdf". */
const notContent = /<!--[^]*?-->|<(head|script|style)\b[^]*?<\/\1>|src=\S+|^ *\[.+\]:.*/gim;

/** Drops what a browser would not show as text. Anything shaped like a link becomes one, with "{}" for a bad target. */
const visibleText = (text: string): string =>
  text.replace(linkDefinition, "").replace(citingTag, "[$1]({})").replace(brokenTarget, "({})").replace(hidden, "");

export function passagesOf({ importReport, text: file }: GroupPage): readonly Passage[] {
  const found = importReport.flatMap(({ cells, session }, line) =>
    cells.flatMap(({ name: column, text: cell }) =>
      splitCellLines(visibleText(cell)).map((text) => ({ line, session, column, text })),
    ),
  );
  // The conversion from HTML may itself have dropped a paper.
  const converted = importReport.map(({ text }) => text).join("\n");
  const dropped = findLinks(file.replace(notContent, " "))
    .filter((link) => looksLikePaper(link) && !converted.includes(link.target.replace(/[&#'].*/, "")))
    .map(({ text }) => ({ line: importReport.length - 1, column: "", text }));
  return [...found, ...dropped];
}

const wordIn = (pattern: string): RegExp => new RegExp(`(?<!\\p{L})(?:${pattern})(?!\\p{L})`, "iu");
/** Marks text whose dates and times are not those of meetings. */
export const deadlinePattern = wordIn(
  "due(?! to)|deadlines?|released|posted|proposed|updated|extended to|office[ _]hours?|last day",
);
const material = "slides?|videos?|recordings?|homeworks?|hw|labs?|assignments?|quiz(?:zes)?|exams?|midterms?|forms?";
const coursework = wordIn(`(?:${material}|notebooks?)(?!\\d+\\p{L}{2})`);
/** A long title may well contain a word such as "video". */
export const isCoursework = (text: string): boolean =>
  /^(?:lec|lecture|meeting|class|recitation|week)\W*\d/i.test(text) ||
  (coursework.test(text) && splitWords(text).length < 6);
/** The host of a publisher or a preprint server. */
export const publisherPattern = /doi\.org|arxiv\.org|dl\.acm\.org|ieeexplore|openreview\.net/;
/** "https://x.com/ada", "https://ada.example/" or "https://cs.example/~ada". */
const profile = /(?:twitter|\/\/x|linkedin)\.com|scholar\.google|^https?:\/\/[^/]+\/?$|\/~\w+\/?$|\/people\//;
export const isPerson = ({ label, target }: MarkdownLink): boolean =>
  profile.test(target) && !looksLikePaper({ label, target }) && label.includes(" ") && isAuthorList(label, false);
const venue = wordIn("proceedings|proc|conference|symposium|journal|transactions|workshop|universit\\p{L}+|acm|ieee");
/** "et al.", "(2019)", "OSDI ’16" or a capitalised quotation of twelve characters or more. */
export const citationPattern =
  /\bet\.? al\b|\((?:1[6-9]|20)\d\d\)|\b[A-Z]\w*[A-Z] ?(?:['’]|19|20)\d\d\b|["“][^"“”a-z][^"“”]{11,}["”]/;
/** "Chapter 3" or "ch. 3". */
export const chapterPattern = /\b(?:chapters?|chap\.?|ch\.?) ?\d/i;

const [month, day] = [`(?!out|set|ago)${monthPattern}`, "(?:3[01]|[12]\\d|0?[1-9])(?:st|nd|rd|th)?"];
/** "20270304" at the start, "2027-03-04", "2027年3月4", "3月4", "4.3.27" or "4.3.". */
const numeric = String.raw`^(?:20)?[12]\d[01]\d[0-3]\d|(?:19|20)\d\d[-–/.年]\d\d?[-–/.月]\d\d?|\d\d?月\d\d?|\d\d?[-.]\d\d?[-.](?:20)?\d\d|\d\d?\.(?:0?\d|1[0-2])\.`;
/** "3/4" or "3/4/2027", but not part of a path, or the count in "(1/2)". */
const slashed = String.raw`(?<!/|\((?=\d/[0-3]\)))\d\d?/\d\d?(?:/(?:20)?\d\d)?(?!/)`;
/** The number in "Lab 1 October 22" is not a day. */
const counter = String.raw`(?<=\b(?:lab|week|lecture|class|session|quiz|exam|part) )\d+ ${month}\.? ${day}\b|\d+ ${month}\.? \d\d?[snrt][tdh]`;
/** "March 4", "4th of March" or "4 de marzo, 2027". */
const worded = String.raw`(?:${month}\.?[ -]*${day}|(?!${counter})${day}\.?(?: of| de)?[ /-]?${month})(?:,? (?:19|20)\d\d)?`;
/** Any of those, except inside a word or a longer number, or after a word such as "room" or "section". */
const date = new RegExp(
  String.raw`(?<![\p{L}\d:]|\d\.|\p{L}[-–](?=\d+-\d+-\d\d\b)|(?:room|chapter|section|part|§) ?)(?:${numeric}|${slashed}|${worded})(?![a-z\d]|[:.]\d)`,
  "giu",
);
/** "Feb 12, 19" or "Feb 12 and 19", capturing the month and both days. Not "Feb 12, 19:00". */
const twoDays = new RegExp(
  String.raw`\b(${month}\.? )(${day}) ?(?:[,/&]|and) ?(${day})\b(?![:/.]\d| ?[-–] ?\d| ?[ap]m| ${month})`,
  "gi",
);
/** "18:30", "18h30", "6pm" or "5:30–7 p.m.". */
const time =
  /(?<![\d:.+-])(?:\d\d?(?::\d\d)? ?(?:[ap]m)? ?[-–] ?)?\d\d?(?:(?:[:.]\d\d)? ?[ap]\.?m\b|[:h][0-5]\d(?![\d:]))/gi;
const weekday = new RegExp(`\\b${weekdayPattern}\\b(?=\\W*(?:;|$))`, "giu");

/** Strips the markup, and replaces each link with `mark` or else with its label. */
export function plainText(text: string, mark?: string): string {
  const bare = withoutBullet(text.replace(/^\s*#+ /, ""));
  return stripMarkup(findLinks(bare).reduce((rest, link) => rest.replace(link.text, () => mark ?? link.label), bare));
}

/** Returns the dates in a text, each in a form that the parser can read. "Feb 12, 19" holds two. */
export const datesIn = (text: string): readonly string[] =>
  (plainText(text).replace(twoDays, "$1$2; $1$3").match(date) ?? [])
    .map((each) => each.replace(/^(?:20)?(\d\d)(\d\d)(\d\d)$/, "20$1/$2/$3"))
    .map((each) => each.replace(/[–年月]|(?<=^\d\d?(?:-\d\d?)?)-(?=\d)/g, "/"))
    .map((each) => each.replace(/(?<=\p{L})\/?(?=\d)|(?<=\d)\/(?=\p{L})/gu, " "))
    .filter((each) => parseDateTime(each, true).days.length > 0);

export const timesIn = (text: string): readonly string[] => plainText(text).match(time) ?? [];

/** A leading "Reading:" or "Required papers:", and the punctuation at either end. */
const label =
  /^[\s\p{P}]*(?:(?:\w+ )?(?:read(?:ing)?s?|papers?|optional|speaker|authors|topic|recommended)\b(?::|$))?[\s\p{P}]*|[\s,.:]+$/giu;

/** Splits plain text into phrases, without dates, times and leading labels such as "Reading:". */
export const phrasesIn = (text: string): readonly string[] =>
  [date, time, weekday]
    .reduce((rest, pattern) => rest.replace(pattern, ";"), text)
    .split(/[;|()[\]"“”]|(?<=\p{Ll}{3}|\p{Lu}\p{Ll}{2})\. | [-–—] /u)
    .map((phrase) => phrase.replace(label, ""))
    .filter((phrase) => /\p{L}{2}/u.test(phrase));

/** Whether a phrase could be a title. With `isExpected`, it need not be capitalised like one. */
export function isTitleLike(phrase: string, isExpected: boolean): boolean {
  const [count, long] = [splitWords(phrase).length, phrase.match(/\p{L}{4,}/gu) ?? []];
  if (isCoursework(phrase) || venue.test(phrase) || count > 24) return false;
  const isNames =
    isAuthorList(phrase.replace(/^\w+: /, ""), false) && (/[,.&]| and /.test(phrase) || (count < 4 && !isExpected));
  const isCapitalised = long.filter((word) => /^\p{Lu}/u.test(word)).length > Math.max(2, long.length * 0.7);
  return count > 2 && long.length > 1 && !isNames && /^\P{Ll}/u.test(phrase) && (isExpected || isCapitalised);
}
