// Walks a Markdown page and hands each block to the layout that recognises it. The rest is the season's own text.
import { findDates, splitLeadingDate } from "#reading/dates/dated-text";
import { isDayOff } from "#reading/dates/no-meeting";
import { buildCitation, roundTripSafeCitation } from "../citations/citation";
import { citesPaper, classifyText } from "../citations/entries";
import type { PageBuilder, SessionBuilder } from "../builders";
import { isCorrectedSession } from "../compat/corrections";
import { isAcademicTermLine } from "../likely-year";
import { isGenericLabel, isCourseMaterialLink, isWebUrl, findLinks, looksLikePaper } from "../text/links";
import { bulletPattern, stripMarkup, withoutBullet } from "../text/plain";
import { columnOrigin } from "./columns";
import { type SessionHeading, parseHeading, headingText, toSessionHeading, parseNumberedHeading } from "./headings";
import { itemEndLine, listItemsAt, readNestedLines, readDatedList, readDatedParagraph, readTitleList } from "./lists";
import { type ListItem, undatedItems } from "./lists";
import { readNestedDates } from "./nested-dates";
import { type ScheduleCell, readCells } from "./row-cells";
import { inferAndRecordColumns, pipeTableAt, readTable } from "./rows";
import { SessionBodyReader } from "./session-body";
import { findStackedTalks, readStackedTalk } from "./stacked-talks";
import { hasDatedParagraphs, splitSpeakerOnPaper } from "./talk-line";
import { startsWithChapter } from "../books/chapter-text";

/** One way to interpret a page. */
export interface PageLayout {
  /** The lines that start sessions. If there are any, tables and lists outside the sessions are only an overview. */
  readonly heads: ReadonlyMap<number, SessionHeading>;
  /** Every paper in a list or table is a session, even without a date. */
  readonly isReadingList?: boolean;
}

export function readMarkdownPage(page: PageBuilder, from: number, layout: PageLayout): void {
  const heads = new Map([...layout.heads].filter(([at]) => page.roleOf(at) !== "text"));
  for (const [at, line] of page.lines.entries())
    if (page.roleOf(at) === "session") heads.set(at, toSessionHeading(line));
  const paragraphs = page.isPlainList || hasDatedParagraphs(page.lines.slice(from));
  const undated = new Map<number, ListItem>();
  const stacked = findStackedTalks(page, from);
  let fence = "";
  for (let at = from; at < page.lines.length;) {
    if (page.roleOf(at) === "reading" && addToSessionAbove(page, at)) {
      at++;
      continue;
    }
    const talk = fence === "" && (layout.heads.size === 0 || heads.has(at)) ? stacked.get(at) : undefined;
    if (talk) {
      at = readStackedTalk(page, at, talk);
      continue;
    }
    const isMarked = page.roleOf(at) === "reading" && !bulletPattern.test(page.line(at));
    const head = heads.get(at) ?? (isMarked ? toSessionHeading(page.line(at)) : undefined);
    if (head !== undefined) {
      at = readSession(page, at, head, heads);
      continue;
    }
    const mark = /^ {0,3}(`{3,}|~{3,})/.exec(page.line(at))?.[1] ?? "";
    const isCode = fence !== "" || mark !== "";
    const end =
      isCode || layout.heads.size > 0 ? undefined : readBlock(page, at, { ...layout, heads }, paragraphs, undated);
    if (mark !== "") fence = fence === "" ? mark : mark.startsWith(fence) ? "" : fence;
    if (end === undefined) readText(page, at, isCode);
    at = end ?? at + 1;
  }
}

/** Adds a marked line to the dated session above it, unless a heading or another date comes between them. */
function addToSessionAbove(page: PageBuilder, at: number): boolean {
  const session = page.sessions.at(-1);
  const between = page.lines.slice((session?.lines.at(-1) ?? 0) + 1, at + 1);
  const isApart = between.some((line) => parseHeading(line) ?? findDates(stripMarkup(line))[0]);
  const isSession = isCorrectedSession(page.corrections, page.line(at).trim());
  if (!session?.when || session.isOff || isApart || isSession) return false;
  new SessionBodyReader(page, session).read(at);
  return true;
}

/**
 * Returns the index after the table, list or paragraph at `at` if it holds sessions. `undated` caches list items by
 * line, so that the rest of a long reading list is not parsed again at every item.
 */
function readBlock(
  page: PageBuilder,
  at: number,
  layout: PageLayout,
  paragraphs: boolean,
  undated: Map<number, ListItem>,
): number | undefined {
  const { heads, isReadingList = false } = layout;
  const table = pipeTableAt(page, at);
  if (table !== undefined) return readTable(page, table, isReadingList) ? table.end : undefined;
  // A list is considered once, at its first item.
  const isWithinList =
    /^\s*(?:[-*+]|\d{1,3}[.)])\s|^\s+\S/.test(page.line(at - 1)) && page.notes[at - 1]?.session === undefined;
  const cached = undated.get(at);
  const items = cached ? [cached] : listItemsAt(page, at, heads);
  const last = items.at(-1);
  if (
    last !== undefined &&
    (readDatedList(page, items) || (!isWithinList && (readTitleList(page, items) || readNestedDates(page, items))))
  )
    return itemEndLine(last);
  if (!cached && !isWithinList) for (const item of undatedItems(page, items)) undated.set(item.from, item);
  const end = readDatedParagraph(page, at, paragraphs);
  if (end !== undefined || !(isReadingList || page.roleOf(at) === "reading") || page.roleOf(at) === "text") return end;
  return readUndated(page, items[0] ?? { text: page.line(at), from: at, to: at + 1, below: [] });
}

/** Makes a session of a list item or line that cites a paper. */
function readUndated(page: PageBuilder, item: ListItem): number | undefined {
  const text = item.text.replace(/^\[[ x]\]\s+/i, "");
  const head = parseNumberedHeading(text, 0);
  const entries = classifyText(head?.title ?? text, page.isPlainList || startsWithChapter(text) ? "column" : "none");
  const isListed = bulletPattern.test(page.line(item.from));
  const startsWithLink = /^\W*(?:\[|http|doi|arxiv|10\.)/i.test(text.replace(/^#+/, ""));
  const isProse = !isListed && !startsWithLink && !findLinks(text).some(looksLikePaper);
  const isNumbered = head !== undefined && (isListed || startsWithChapter(head.title));
  const isText = entries.readings.length === 0 || isProse || parseHeading(text)?.level === 1;
  if (isText && !isNumbered && page.roleOf(item.from) !== "reading") return undefined;
  const session = page.addSession("", item.from, item.to);
  if (!isListed && !isNumbered && !page.roleOf(item.from) && page.lines.some((line) => line.startsWith("## ")))
    session.warning = "No date was found, so this link was taken for a meeting. Remove the row if it is not one.";
  if (entries.readings.length === 0) session.title = isNumbered ? stripMarkup(head.title) : "";
  else session.add(parseHeading(text) ? classifyText(text.replace(/^\s*#+/, ""), "none") : entries);
  readNestedLines(page, session, item);
  return itemEndLine(item);
}

/** A link that a heading sets apart from its own words, as in "[Home](/) | Paper Club ([join us](…))". */
const link = String.raw`\[[^[\]]+\]\([^\s()]*\)`;
const asideLinks = new RegExp(String.raw`^(?:${link}\s*[|·•»›/]\s*)+(?!\s*\[)|(?:\s[|·•–—-]\s+${link})+\s*$`, "gu");

/** A heading above all other text names the group. */
function readText(page: PageBuilder, at: number, isCode: boolean): void {
  const line = page.line(at);
  const heading = isCode ? undefined : parseHeading(line);
  const name = stripMarkup(headingText(heading?.text ?? ""));
  if (heading !== undefined || (!isCode && isAcademicTermLine(line))) page.noteYear(stripMarkup(line));
  if (page.group === undefined && (heading?.level ?? 3) <= 2 && name !== "" && !parseNumberedHeading(name, 0)) {
    page.group = stripMarkup(headingText(heading?.text.replace(asideLinks, "") ?? "")) || name;
    return;
  }
  const isTemplate = !isCode && /^\s*(?:\|\s*)?\{%.*%\}\s*\|?\s*$/.test(line);
  if (isTemplate || /^\W*(?:week|module)\s+\d+\W*$/i.test(name)) return;
  // In an exported page, "# Seminar 2" would start a session.
  if (parseNumberedHeading(name, 0)) return page.keep(at);
  if (line.trim() === "" && page.text.length === 0) return;
  page.text.push(line);
  page.group ??= "";
}

/** Reads a session up to the next one, or to a heading that is not below its own. Returns the index after it. */
function readSession(page: PageBuilder, from: number, head: SessionHeading, heads: PageLayout["heads"]): number {
  const namesPresenter = page.roleOf(from) === "presenter";
  const session = page.addSession(namesPresenter ? "" : head.title, from);
  Object.assign(session, { number: head.number, name: head.name ?? "", hasHeading: true });
  // In a line that the user marked, the date may be anywhere, unless it is part of a citation.
  const seeksDate = page.roleOf(from) === "session" && (head.level <= 6 || !citesPaper(page.line(from)));
  const [inner = ""] = seeksDate ? findDates(stripMarkup(page.line(from))) : [];
  session.headingDate = head.when || session.headingDate || inner;
  session.set("presenter", namesPresenter ? head.title : (head.presenter ?? ""));
  const talk = namesPresenter ? undefined : splitSpeakerOnPaper(head.title);
  if (talk) {
    const entries = classifyText(talk.rest, "column");
    session.title = entries.readings[0]?.title ?? head.title;
    session.set("presenter", talk.presenter);
    session.add(entries);
  }
  const body = new SessionBodyReader(page, session);
  const lastLevel = head.number === undefined || head.level >= 6 ? head.level : Math.min(head.level, 2);
  let at = from + 1;
  for (; at < page.lines.length && !heads.has(at); at++) {
    const fence = page.fences.get(at);
    if (fence === undefined && (parseHeading(page.line(at))?.level ?? Infinity) <= lastLevel) break;
    // A line that the user marked does not absorb the schedule below it.
    const isMarked = page.roleOf(from) !== undefined && head.level > 6;
    if (isMarked && splitLeadingDate(page.line(at).replace(/^[-*+] /, ""))?.rest) break;
    const end = fence === undefined ? readTalkTable(page, session, at) : at + 1;
    if (end === undefined) body.read(at);
    for (let line = at; line < (end ?? 0); line++) session.claim(line);
    if (fence === "content" && page.line(at).trim() === "") session.keep(page.line(at), at);
    else if (fence === "content") page.keep(at);
    at = (end ?? at + 1) - 1;
  }
  body.finish();
  readHeadingLinks(page, session, from);
  const [only = "", more] = page.lines.slice(from + 1, at).filter((line) => /\p{L}/u.test(line));
  const isEdited = page.corrections.readings?.some(({ line, list }) => list[0] && line === page.line(from).trim());
  const notice = !more && !isEdited && page.roleOf(from) !== "session" ? stripMarkup(withoutBullet(only)) : "";
  const isOff = session.readings.length === 0 && [session.title, session.presenter, notice].some(isDayOff);
  session.isOff ||= page.roleOf(from) === "off" || isOff;
  return at;
}

/** A linked title is the reading, unless the session lists others. A marked line may be a whole citation. */
function readHeadingLinks(page: PageBuilder, session: SessionBuilder, at: number): void {
  const line = page.line(at);
  const [link] = findLinks(line).filter(
    (each) => !isCourseMaterialLink(each) && (isWebUrl(each.target) || looksLikePaper(each)),
  );
  const isCitation = parseHeading(line) === undefined && session.headingDate === "" && session.number === undefined;
  const entries = isCitation ? classifyText(line, page.roleOf(at) === "reading" ? "column" : "none") : undefined;
  if (entries !== undefined && entries.readings.length > 0) {
    const below = session.readings.splice(0);
    session.add(entries, at);
    session.readings.push(...below);
    session.title = "";
  } else if (link !== undefined && session.title !== "" && (session.readings.length === 0 || looksLikePaper(link))) {
    const name = isGenericLabel(link.label) || link.label.includes(session.title) ? session.title : link.label;
    // A broken link leaves a closing bracket behind, which would end the reading's label in an export.
    const title = name.replace(/^([^[]+)\]\S*/, "$1");
    if (!session.readings.some((reading) => reading.link === link.target))
      session.readings.unshift({ ...roundTripSafeCitation(buildCitation(title, {}, link.target)), role: "primary" });
  }
}

/** Reads a table of the papers or talks of one session. Returns the index after it. */
function readTalkTable(page: PageBuilder, session: SessionBuilder, at: number): number | undefined {
  const table = pipeTableAt(page, at);
  const columns = table === undefined ? [] : inferAndRecordColumns(page, table);
  if (table === undefined || !(columns.includes("paper") || columns.includes("topic"))) return undefined;
  session.claim(at);
  for (const { cells, from } of table.rows) {
    session.claim(from);
    const row = table.names.map((name, index): ScheduleCell => {
      const column = columns[index] ?? "other";
      const isSlot =
        /^(?:time|end|number)$/.test(column) || (column === "date" && (session.when !== "" || table.rows.length > 1));
      const isTalk = column === "topic" && !columns.includes("paper");
      const origin = columnOrigin(name, column, page.corrections);
      return { name, origin, text: cells[index] ?? "", column: isTalk ? "paper" : isSlot ? "other" : column };
    });
    if (page.roleOf(from) === "text") page.keep(from);
    else readCells(session, row);
  }
  return table.end;
}

/** Returns the headings of an undated list that has a few papers under each, as a syllabus does. */
export function findTopicHeadings(lines: readonly string[]): ReadonlyMap<number, SessionHeading> {
  const starts = lines.flatMap((line, at) => ((parseHeading(line)?.level ?? 0) > 1 ? [at] : []));
  const counts = starts.map(
    (at, index) =>
      lines.slice(at + 1, starts[index + 1]).filter((line) => bulletPattern.test(line) && citesPaper(line)).length,
  );
  const topics = starts.filter((_, index) => counts[index] !== 0);
  const papersPerTopicMax = 4;
  const isSyllabus =
    topics.length > 1 && counts.reduce((sum, count) => sum + count, 0) <= topics.length * papersPerTopicMax;
  return new Map(isSyllabus ? topics.map((at) => [at, toSessionHeading(lines[at] ?? "")]) : []);
}
