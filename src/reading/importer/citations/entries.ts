// Sorts the contents of a table cell or a line into readings, discussion points and other text. Each link with a title
// of its own yields one reading.
import type { ReadingRole } from "#reading/model/session";
import { allWordsOccurIn } from "#reading/words";
import type { PageReading } from "../page";
import { fieldForLabel, parseKnownLabel } from "../text/labels";
import { isGenericLabel, isCourseMaterial, isCourseMaterialLink } from "../text/links";
import { isReadingTarget, findLinks, looksLikePaper, withoutPageLinks } from "../text/links";
import type { MarkdownLink } from "../text/links";
import { isPlaceholder, splitCellLines, stripMarkup, withoutBullet } from "../text/plain";
import { isAuthorList } from "./author-names";
import { buildCitation, footnoteMarkPattern, parseCitation, roundTripSafeCitation, formatCitation } from "./citation";
import type { ParsedCitation } from "./citation";
import { quotedTitleIn } from "./citation-forms";
import { findPaperId } from "./identifiers";
import { startsWithChapter } from "../books/chapter-text";

export interface ClassifiedText {
  /** A reading whose link is labelled only "pdf" or the like has an empty title. */
  readonly readings: PageReading[];
  readonly points: string[];
  readonly kept: string[];
}

/**
 * How sure the caller is that the text lists readings. "label": the page says so of this very line. "column": the
 * column holds readings, perhaps among other things. "none": only an evident citation is a reading.
 */
type Evidence = "label" | "column" | "none";

export function classifyText(text: string, evidence: Evidence, firstRole: ReadingRole = "primary"): ClassifiedText {
  const entries: ClassifiedText = { readings: [], points: [], kept: [] };
  const bare = splitCellLines(text).map((line) => withoutBullet(line) || line);
  const lines = evidence === "label" ? [text] : withAuthorsJoined(bare);
  let role: ReadingRole = firstRole;
  let section: Evidence | "material" = evidence;
  for (const [at, line] of lines.entries()) {
    const label = evidence === "label" && findLinks(line).length === 0 ? undefined : parseKnownLabel(line);
    const { field, role: labelRole = role } = fieldForLabel(label?.name ?? "");
    const isQuestion = field === "points" && findLinks(line).length === 0;
    if (field === "reading") {
      role = labelRole;
      section = "column";
    } else if (label?.rest === "") section = "material";
    const body = field === "reading" || field === "points" ? (label?.rest ?? "") : withLinkLabelled(line);
    if (isQuestion && body !== "") entries.points.push(body);
    else if (section === "material" || (label !== undefined && isCourseMaterial(label.name) && field !== "reading"))
      entries.kept.push(line);
    else if (lines.length > 1 && isCaption(body, lines[at - 1])) entries.kept.push(line);
    else addEntries(entries, body, section, role);
  }
  return entries;
}

/** Titled links in brackets after a paper, such as "(see also: [Old Logs](…))", are optional readings. */
function addEntries(entries: ClassifiedText, line: string, evidence: Evidence, role: ReadingRole): void {
  const { rest, asides } = splitAsides(line);
  const count = entries.readings.length;
  for (const piece of splitAtTitles(rest)) addEntry(entries, piece, evidence, role);
  if (asides.length === 0) return;
  if (entries.readings.length === count) {
    // The line is not a citation, so it is kept whole.
    for (const piece of splitAtTitles(rest))
      if (entries.kept.includes(piece)) entries.kept.splice(entries.kept.lastIndexOf(piece), 1);
    return void entries.kept.push(line);
  }
  for (const aside of asides) {
    const links = findLinks(aside).filter((link) => kindOf(link) === "title");
    for (const { label, target } of links)
      entries.readings.push({ ...roundTripSafeCitation(buildCitation(label, {}, target)), role: "related" });
    if (!allWordsOccurIn(stripMarkup(aside), ...links.map(({ label }) => label), "see also cf and"))
      entries.kept.push(aside);
  }
}

/** Removes the brackets that follow a link and contain a titled one. An unclosed one runs to the line's end. */
function splitAsides(line: string): { readonly rest: string; readonly asides: readonly string[] } {
  const links = findLinks(line);
  const asides: string[] = [];
  let rest = "";
  let from = 0;
  let depth = 0;
  let start = 0;
  for (let at = links[0]?.index ?? line.length; at < line.length; at++) {
    const link = links.find(({ index }) => index === at);
    if (link !== undefined) at += link.text.length - 1;
    else if (line[at] === "(" && depth++ === 0) start = at;
    const closes = link === undefined && line[at] === ")" && depth > 0 && --depth === 0;
    if (!closes && !(depth > 0 && at === line.length - 1)) continue;
    const aside = line.slice(start + 1, closes ? at : undefined);
    if (!findLinks(aside).some((each) => kindOf(each) === "title")) continue;
    asides.push(aside.trim());
    rest = rest + line.slice(from, start).trimEnd();
    from = at + 1;
  }
  return { rest: rest + line.slice(from), asides };
}

/** Whether a link's label is part of a sentence, as in "a talk from [LogConf 2027](…), so that…". */
function isInSentence(text: string, { index, label, text: written }: MarkdownLink): boolean {
  const before = text.slice(0, index);
  const after = text.slice(index + written.length);
  const needsObject = /(?<!\p{L})(?:of|from|at|in|on|to|the|this|an?)\s+$/u.test(before);
  return label !== "" && (needsObject || (/\p{L}\s+$/u.test(before) && /^,?\s+(?!and |or |by )\p{Ll}/u.test(after)));
}

/** Rewrites "Link: https://…" as "[paper](https://…)", so that the link completes the title above it. */
export const withLinkLabelled = (line: string): string =>
  line.replace(
    /^\W*(?:link|url|pdf|doi)\W*[:：][*_\s]*(?:\[(?:http[^\]]*|here|link|pdf)\]\((\S+)\)|<?(http[^\s>]+)>?)$/i,
    "[paper]($1$2)",
  );

export const citesPaper = (text: string): boolean => classifyText(text, "none").readings.length > 0;

/** Appends a line of authors to the linked title above it. */
function withAuthorsJoined(lines: readonly string[]): readonly string[] {
  return lines.reduce((all: readonly string[], line) => {
    const last = all.at(-1) ?? "";
    const isAuthors =
      /\]\(\S+\)\W*$/.test(last) &&
      !/^\*\*|\]\(/.test(line) &&
      isAuthorList(stripMarkup(line).replace(/,?\s*\d{4}$/, ""), false);
    return isAuthors && parseKnownLabel(line) === undefined ? [...all.slice(0, -1), `${last} ${line}`] : [...all, line];
  }, []);
}

/** Whether an unlinked line in a longer cell is a section name, an abstract, a presenter, or a comment on a paper. */
function isCaption(line: string, above = ""): boolean {
  if (line === "" || findLinks(line).length > 0) return false;
  if (fieldForLabel(parseKnownLabel(line)?.name ?? "").field === "presenter") return true;
  if (/^\*\*[^*]+\*\*:?$|:\W*$/.test(line) || (line.length > 200 && above !== "")) return true;
  const isAside = /^[\p{Ll}(*_]|universit|institute|\bet al\b|(?:,[^,]+){2}|^\p{Lu}{2,}\W*\d/u.test(line);
  return isAside && findLinks(above).length > 0 && parseCitation(line).form === "words";
}

const venueLabel = /^\p{Lu}\p{L}*\p{Lu}\p{L}*\s*(?:['’]\d\d|(?:19|20)\d\d)$/u;

/** "paper" and "page" links lead to a paper whose title is written beside them. */
function kindOf(link: MarkdownLink): "title" | "paper" | "page" | "other" {
  if (isCourseMaterialLink(link) || !isReadingTarget(link.target)) return "other";
  if (isGenericLabel(link.label)) return "paper";
  return /^(?:web|website|page|abstract|blog)$/i.test(link.label) || venueLabel.test(link.label) ? "page" : "title";
}

function splitAtTitles(line: string): readonly string[] {
  const text = line.replace(/(?<!\S)\(\d\)\s+(?=\[)/g, "");
  const links = findLinks(text);
  const titles = links.filter((link) => kindOf(link) === "title");
  const anchors = titles.length > 0 ? titles : links.filter((link) => kindOf(link) === "paper");
  const cuts = anchors.slice(1).flatMap((link) => {
    const previous = links[links.indexOf(link) - 1] ?? link;
    const from = previous.index + previous.text.length;
    const gap = text.slice(from, link.index);
    // Without linked titles, each title precedes its link.
    if (titles.length === 0) return /\p{Lu}\p{L}+/u.test(gap) ? [from + gap.search(/[^\])]/)] : [];
    return [from + (/;|\s[*•|]\s|\b(?:optional|recommended):\s*$/i.exec(gap)?.index ?? gap.search(/["“*_]*$/))];
  });
  if (cuts.length === 0) return [text];
  return [0, ...cuts].map((from, at) =>
    text.slice(from, cuts[at]).replace(/^(?:[\s,;+&|•/]|\*\s|and\s)+|(?:[\s,;+&|/]|\s(?:and|or))+$/g, ""),
  );
}

const optionalMark = /\s*[([][*_]*(?:optional|recommended)[*_]*[)\]]:?(?!\()|^(?:optional|recommended):/i;

function addEntry({ readings, kept }: ClassifiedText, piece: string, evidence: Evidence, role: ReadingRole): void {
  const links = findLinks(piece);
  const main = ["title", "paper", "page"].flatMap((kind) => links.filter((link) => kindOf(link) === kind))[0];
  const isInline = main !== undefined && (kindOf(main) === "title" || main.label === "");
  const text = links
    .reduce(
      (rest, link) =>
        link === main && isInline ? rest : rest.replace(link.text, () => (isInSentence(piece, link) ? link.label : "")),
      withoutPageLinks(piece),
    )
    .replace(optionalMark, "")
    .replace(/\s*(?:\([\s,;/|]*\)|\\?\[[\s,;/|]*\\?\](?!\())/g, "")
    .replace(links.length > 0 ? /[\s,;/|]+$(?<!\S\/)/ : /$/, "")
    .trim();
  const citation = chapterIn(text, main) ?? citationIn(text, isInline ? undefined : main);
  if (main === undefined && (!/[\p{L}\p{N}]/u.test(text) || isPlaceholder(text))) {
    if (links.length > 0) kept.push(piece);
    return;
  }
  // In "[Homework 1](…) out", the words that remain continue the link's label.
  const isAnnouncement = main === undefined && links.length > 0 && /^\p{Ll}/u.test(text) && isCourseMaterial(piece);
  if (isAnnouncement || !isReading(citation, text, evidence, main)) return void kept.push(piece);
  const isUntitled = citation.title === citation.link;
  const reading = isUntitled ? { ...citation, title: "" } : roundTripSafeCitation(citation);
  const { form: _, ...fields } = { form: "", ...reading };
  readings.push({ ...fields, role: optionalMark.test(piece) ? "related" : role });
  if (!allWordsOccurIn(stripMarkup(text.replace(footnoteMarkPattern, "")), formatCitation(reading), "by and"))
    kept.push(piece);
}

/** The words after a chapter's number are its title, even if they look like authors or are all that is linked. */
const chapterIn = (text: string, link: MarkdownLink | undefined): ParsedCitation | undefined =>
  startsWithChapter(text) && link?.label !== ""
    ? { ...buildCitation(stripMarkup(text), {}, link?.target), form: link ? "citation" : "words" }
    : undefined;

function citationIn(text: string, link: MarkdownLink | undefined): ParsedCitation {
  const id = findLinks(text).length === 0 ? findPaperId(text) : undefined;
  if (id !== undefined) return { ...buildCitation(id.name, {}, id.link), form: "citation" };
  // Neither a leading "[Tag]" nor the prose after "[Title](…) (2019):" is part of the citation.
  const read = parseCitation(
    text.replace(/^(?=.*\]\()(?:\[[^[\]]*\]\s*)+(?=[^(].*\]\()|(?<=\]\(\S+\)\s*\((?:19|20)\d\d\))\s*[:–—-].*/g, ""),
  );
  if (link !== undefined) {
    const words = quotedTitleIn(read.title) ?? read.title.replace(/[\s,:;–—-]+$/, "");
    const title = /\p{L}/u.test(words) ? words : link.target;
    return { ...buildCitation(title, read, link.target), form: read.form === "words" ? "link" : read.form };
  }
  return read.form === "words" ? { ...read, title: read.title.replace(/^["“]([^"“”]+)["”]$/, "$1") } : read;
}

/** Excludes asides such as "See (Holm et al. 1998)", and "Holm et al. Storage. 1998", which may lack a title. */
const isFullCitation = ({ title, authors, year }: ParsedCitation, text: string): boolean =>
  authors.length > 0 &&
  year !== undefined &&
  /[.?!] |["“]/.test(text.replace(/\([^()]*\)/g, "")) &&
  !text.includes(`et al. ${title}`);

function isReading(citation: ParsedCitation, text: string, evidence: Evidence, link?: MarkdownLink): boolean {
  if (link === undefined && /^\W*no (?:\w+ )?(?:readings?|papers?)\b/i.test(text)) return false;
  if (evidence === "label") return !/^\W*\w+ #?\d+\W+due\b/i.test(stripMarkup(text)) || !isCourseMaterial(text);
  if (isCourseMaterial(text)) return false;
  if (evidence === "column") return true;
  if (link === undefined) return citation.link !== undefined || isFullCitation(citation, text);
  if (text.endsWith("?")) return false;
  const isEvident = /["“”]|(?<!\d)(?:19|20)\d{2}(?!\d)/.test(stripMarkup(text.replace(link.target, "")));
  const isExcerpt = /^(?:chapters?|sections?|pages?|§)\s*\d/i.test(text);
  const isPaper = looksLikePaper(link) || /paper|pdf|article/i.test(link.label);
  return citation.form === "citation" || isExcerpt || isEvident || isPaper;
}
