// Reads schedules written as lists or paragraphs. An item's date comes first ("April 7th: Old Logs"), last ("Old Logs –
// April 7th") or on a nested line ("When: April 7th").
import { indentOf } from "#base/text";
import { type DatedText, splitLeadingDateList, splitLeadingLooseDate } from "#reading/dates/dated-text";
import { splitLeadingDate, splitTrailingDate, containsOneDate } from "#reading/dates/dated-text";
import { isDayOff, namesOnlyOccasion, noMeetingPattern } from "#reading/dates/no-meeting";
import { isAuthorList } from "../citations/author-names";
import { nicknamePattern, parseCitation } from "../citations/citation";
import { citesPaper, classifyText } from "../citations/entries";
import type { PageBuilder, SessionBuilder } from "../builders";
import { isKnownTitle } from "../known-titles";
import { columnKindOf } from "../text/column-names";
import { fieldForLabel, parseKnownLabel } from "../text/labels";
import { callTarget, findLinks, isCourseMaterialLink, isWebUrl, looksLikePaper, profileTarget } from "../text/links";
import { cleanTitle, bulletPattern, isPlaceholder, stripMarkup, withoutBullet } from "../text/plain";
import { withoutReplacedText } from "./amendments";
import { parseNumberedHeading } from "./headings";
import { presenterSplitter } from "./plain-list";
import { splitTrailingPresenter } from "./presenters";
import { type ScheduleCell, readCells } from "./row-cells";
import { applyLineRole, SessionBodyReader } from "./session-body";
import { isSpeakerList, mentionsMeetings, readTalkLine, type TalkLine } from "./talk-line";
import { namesChapter, splitChapterDate, startsWithChapter } from "../books/chapter-text";

/** A line of a list, with the lines that merely wrap it joined on. */
interface Line {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

export interface ListItem extends Line {
  readonly below: readonly Line[];
}

/** Whether `line` continues a long line that an editor has wrapped. */
const wraps = (above: string, line: string): boolean =>
  /^(?:\s{2,}| (?=\()|(?=\p{Ll}+[ .,]))(?![-*+]\s|\d+[.)]\s|\*\*|\S+:\s)\S/u.test(line) &&
  (/^\s+\[/.test(line)
    ? splitLeadingLooseDate(withoutBullet(above))?.rest === ""
    : (above.length > 50 || /^\s+\(/.test(line) || /["“][^"“”]*$/.test(above)) && !/[.!?:]["”)*]*\s*$/.test(above));

/** Returns the top-level items of the list that starts at `at`. A line that starts a session ends the list. */
export function listItemsAt(page: PageBuilder, at: number, heads?: ReadonlyMap<number, unknown>): readonly ListItem[] {
  if (!bulletPattern.test(page.line(at)) || indentOf(page.line(at)) > 3) return [];
  const lines: Line[] = [];
  for (let from = at; from < page.lines.length && (from === at || !heads?.has(from)); from++) {
    // A rule between two dated items does not end the list.
    const isRule = /^[-*_]{3,}\s*$/.test(page.line(from));
    const sides = [page.line(at), page.line(from + 1) || page.line(from + 2)];
    const joins = isRule && sides.every((side) => leadingDate(withoutBullet(side)));
    const text = joins ? "" : page.line(from);
    const last = lines.at(-1);
    const isWrapped = last !== undefined && wraps(page.line(from - 1), text) && !page.roleOf(from);
    if (!isWrapped && text.trim() !== "" && !bulletPattern.test(text) && indentOf(text) < 2) break;
    if (!isWrapped) lines.push({ text, from, to: from + 1 });
    else lines.splice(-1, 1, { ...last, text: `${last.text.trimEnd()} ${text.trim()}`, to: from + 1 });
  }
  while (lines.at(-1)?.text.trim() === "") lines.pop();
  const starts = lines.flatMap(({ text }, index) =>
    bulletPattern.test(text) && indentOf(text) <= indentOf(page.line(at)) ? [index] : [],
  );
  return starts.flatMap((start, index) => {
    const [first, ...below] = lines.slice(start, starts[index + 1]);
    return first === undefined ? [] : [{ ...first, text: asCorrected(withoutBullet(first.text)), below }];
  });
}

/** Drops the struck-out parts of a dated item, if a date and a subject remain. */
function asCorrected(text: string): string {
  const current = withoutReplacedText(text);
  return splitLeadingDate(current)?.rest ? current : text;
}

export const itemEndLine = (item: ListItem): number => item.below.at(-1)?.to ?? item.to;

/** Reads an item's nested lines into its session, then applies the role that the user gave the item. */
export function readNestedLines(page: PageBuilder, session: SessionBuilder, { from, below }: ListItem): void {
  const body = new SessionBodyReader(page, session, true);
  for (const line of below) {
    body.read(line.from, line.text);
    for (let at = line.from; at < line.to; at++) session.claim(at);
  }
  body.finish();
  const role = page.roleOf(from);
  if (role !== undefined) applyLineRole(page, session, from, role);
}

/** "Week 3 (Jan 19): Raft" is dated as well. */
function leadingDate(text: string): DatedText | undefined {
  const head = parseNumberedHeading(text, 0);
  const isDated = head !== undefined && head.when !== "" && !head.title.includes(head.when);
  return (
    splitLeadingDateList(text)[0] ??
    splitLeadingLooseDate(text) ??
    (isDated ? { when: head.when, rest: head.title } : splitChapterDate(text))
  );
}

/** Reads a list whose items start with dates. Each is a meeting, even if it names nothing to read. */
export function readDatedList(page: PageBuilder, items: readonly ListItem[]): boolean {
  const dates = items.map(({ text }) => leadingDate(text));
  const dated = dates.filter((date) => date !== undefined);
  // A single month name could be anything.
  const isTooFew = dated.length < 2 && !containsOneDate(dated[0]?.when ?? "");
  if (isTooFew || (dates[0] === undefined && dated.length * 2 <= items.length)) return false;
  const splitPresenter = presenterSplitter(page.isPlainList ? page.lines : []);
  items.forEach((item) => {
    const { text = item.text, presenter = "" } = splitPresenter(item.text) ?? {};
    const date = leadingDate(text);
    if (date === undefined || page.roleOf(item.from) === "text") return page.keep(item.from, itemEndLine(item));
    for (const each of [date, ...splitLeadingDateList(text).slice(1)])
      readDated(page, item, each).set("presenter", presenter);
  });
  return true;
}

const liquidTag = /\{%.*%\}/;

/** Reads a paragraph that starts with a date, and the list below it. Returns the index after them. */
export function readDatedParagraph(page: PageBuilder, at: number, needsNoLink: boolean): number | undefined {
  const line = page.line(at);
  const isParagraph = !bulletPattern.test(line) && !/^\s*[#|]/.test(line) && page.roleOf(at) !== "text";
  const date = isParagraph ? (splitLeadingDate(line) ?? splitChapterDate(line)) : undefined;
  if (date === undefined || date.rest === "") return undefined;
  // An abstract may stand between the date and a list that is labelled as its readings.
  const ends = (text: string): boolean => bulletPattern.test(text) || /^[#|]/.test(text) || !!leadingDate(text);
  const start = page.lines.findIndex((text, index) => index > at && (ends(text) || page.roleOf(index)));
  const isLabelled = labelsReadings(page.line(start));
  if (!needsNoLink && !isLabelled && !line.includes("](") && !startsWithChapter(date.rest)) return undefined;
  const isAdjacent = page.lines.slice(at + 1, start).every((text) => text.trim() === "");
  const items = isLabelled || isAdjacent ? listItemsAt(page, start) : [];
  const isOwn = items.length > 0 && !items.some(({ text }) => leadingDate(text) !== undefined);
  const below = isOwn ? items.flatMap((item) => [{ ...item, text: `- ${item.text}` }, ...item.below]) : [];
  // In a table aligned with spaces, further papers are indented below the first.
  for (let from = at + 1; !isOwn && /^\s{4,}\[/.test(page.line(from)); from++)
    below.push({ text: page.line(from), from, to: from + 1 });
  const item = { text: line, from: at, to: isOwn ? start : at + 1, below };
  const session = readDated(page, item, { ...date, rest: date.rest.replace(liquidTag, "").replace(/\\$/, "").trim() });
  for (const tag of liquidTag.exec(line) ?? []) session.keep(tag, at);
  page.keep(at + 1, item.to);
  return itemEndLine(item);
}

const labelsReadings = (line: string): boolean => fieldForLabel(parseKnownLabel(line)?.name ?? "").role === "primary";

function readDated(page: PageBuilder, item: ListItem, { when, rest }: DatedText): SessionBuilder {
  const session = page.addSession("", item.from, item.to);
  const first = item.below[0]?.text ?? "";
  // If the next line links to the paper, or a label gives the title, a name after the date is the presenter.
  const isAbove = first.includes("](") && !bulletPattern.test(first) && isAuthorList(rest, false);
  const isTitled = item.below.some(({ text }) => fieldForLabel(parseKnownLabel(text)?.name ?? "").field === "title");
  session.set("date", stripMarkup(when));
  const isLinked = findLinks(rest).length > 0;
  const isNotice = isDayOff(stripMarkup(rest)) && !(isLinked && namesOnlyOccasion(stripMarkup(rest)));
  if (isNotice || (noMeetingPattern.test(rest) && !isLinked)) {
    session.title = stripMarkup(rest);
    session.isOff = true;
  } else if (
    startsWithChapter(rest) ||
    (namesChapter(rest) && findLinks(rest).length === 0 && parseCitation(rest).form === "words")
  )
    readChapterLine(session, rest);
  else if (isAbove || (isTitled && isSpeakerList(rest))) session.set("presenter", stripMarkup(rest));
  else if (labelsReadings(first) && !findLinks(rest).some(looksLikePaper) && !/["“]/.test(rest)) {
    // The readings follow, so this line holds the topic and perhaps the speaker.
    const [, topic = rest, speaker = ""] = /^(.+)\s[-–—]\s+(\[.*)$/.exec(rest) ?? [];
    const name = findLinks(speaker)[0]?.label ?? "";
    session.title = cleanTitle(stripMarkup(isAuthorList(name, false) ? topic : rest));
    if (isAuthorList(name, false)) session.set("presenter", stripMarkup(speaker));
  } else {
    // "[Paxos](…) (Priya) and [Raft](…) (Tom)" are two talks, perhaps after an introduction.
    const intro = /^[^[\]]*:\s+(?=\[)/.exec(rest)?.[0] ?? "";
    const talks = rest.slice(intro.length).split(/\s+(?:and|&|\+|und|et|y|e)\s+(?=\[[^[\]]+\]\(https?:)/);
    const areSeveral = talks.length > 1 && talks.every((talk) => talk.startsWith("["));
    for (const talk of areSeveral ? talks : [rest]) readTalk(session, talk, page.isPlainList);
    if (areSeveral && intro !== "") session.keep(intro.trim());
  }
  readNestedLines(page, session, item);
  if (namesChapter(session.title)) return session;
  if (session.readings.length === 0 && session.presenter === "" && !isPlaceholder(rest))
    session.warning =
      "No paper or presenter was found here. Check the title, or remove the row if it is not a meeting.";
  else if (session.presenter === "" && /\(\p{Lu}\p{Ll}+ \p{Lu}[^()\d]+\)$/u.test(session.title))
    session.warning = "The words in brackets were left in the title, but may name the presenter.";
  return session;
}

/** A name after an emphasised or linked title is the presenter. Other names are left to `takePresenters`. */
function readChapterLine(session: SessionBuilder, text: string): void {
  const [, titled = "", name = ""] = /^(.*\p{L}[?!]?(?:[*_"”]+|\]\(\S+\)))\s*[:,–—-]\s+(.+)$/u.exec(text) ?? [];
  const { rest, presenter, more } =
    namesChapter(titled) && isSpeakerList(name)
      ? { rest: titled, presenter: name, more: "" }
      : splitTrailingPresenter(text);
  const unlinked = findLinks(rest).reduce(
    (line, link) => (profileTarget.test(link.target) ? line.replace(link.text, link.label) : line),
    rest,
  );
  if (findLinks(unlinked).length > 0) session.add(classifyText(unlinked, "column"));
  session.title = cleanTitle(session.readings[0]?.title ?? stripMarkup(unlinked).replace(/\.$/, ""));
  session.set("presenter", stripMarkup(presenter));
  if (more !== "") session.keep(more);
}

/** In "[Gossip](…) (Ada)", the name is the presenter, unless the URL shows that it is the paper's short name. */
function nameAfterLink(text: string): Omit<TalkLine, "where"> | undefined {
  const [, rest = "", link = "", after = ""] = /^(.*\]\(([^()\s]+)\))\s*(\([^()]+\))$/.exec(text) ?? [];
  const presenter = nicknamePattern.exec(after)?.[1];
  const isName = presenter && !/^optional$/i.test(presenter) && !link.toLowerCase().includes(presenter.toLowerCase());
  return isName ? { presenter, rest, more: "" } : undefined;
}

function readTalk(session: SessionBuilder, written: string, namesPaper: boolean): void {
  // Otherwise a name in italics after a link would be read as the title of a talk.
  const text = written.replace(/(?<=\]\(\S+\)\s*)([*_]{1,2})(\([^()]+\))\1$/, "$2");
  // A call or the group's own material does not make the text a citation.
  const asides = findLinks(text).filter((link) =>
    isWebUrl(link.target) ? callTarget.test(link.target) : isCourseMaterialLink(link),
  );
  const bare = asides.reduce((rest, link) => rest.replace(link.text, ""), text);
  const talk = readTalkLine(bare === text ? text : bare.replace(/\(\)|\[\]|[\s,;&]*(?:meeting link)?[\s,;:&]*$/gi, ""));
  const { rest, presenter, more } =
    talk.presenter === "" ? (nameAfterLink(talk.rest) ?? splitTrailingPresenter(talk.rest)) : talk;
  const isCited =
    (namesPaper && talk.presenter === "" && !isPlaceholder(rest)) ||
    findLinks(rest).length > 0 ||
    isKnownTitle(stripMarkup(rest)) ||
    (presenter !== "" && /^["“][^"“”]+["”]$/.test(rest)) ||
    parseCitation(rest).form !== "words";
  const entries = classifyText(isCited ? rest.replace(/^["“]([^"“”]+)["”]$/, "$1") : "", "column");
  const [first] = entries.readings;
  // A lone name after a paper, without a year, is a member of the group and not the author.
  const isLoneName = first?.authors.length === 1 && first.year === undefined;
  const isMember = presenter === "" && isLoneName && /\)\s*[-–—(,]\s*[^()]*\)?$/.test(rest);
  session.set("presenter", isMember ? (first.authors[0] ?? "") : stripMarkup(presenter));
  if (isMember) entries.readings[0] = { ...first, authors: [] };
  session.title ||= cleanTitle(first === undefined ? stripMarkup(rest.replace(/\s*[[(]\[.*/, "")) : first.title);
  session.set("where", talk.where);
  session.add(entries);
  for (const note of new Set([talk.more, more])) if (/\p{L}/u.test(note)) session.keep(note);
}

const nestedField =
  /^\s+(?:[-*+]\s+)?(?:\*\*|__)?([\p{L} ]{2,24}?)(?:\(s\))?(?:\*\*|__)?\s*[:：]\s*(?:\*\*|__)?\s*(\S.*)$/u;

/**
 * Reads a list of titles, linked or not, most of which have a date somewhere. Deadlines are listed the same way, so the
 * text above the list has to mention meetings or papers.
 */
export function readTitleList(page: PageBuilder, items: readonly ListItem[]): boolean {
  const from = items[0]?.from ?? 0;
  const heading = page.lines.slice(0, from).findLastIndex((line) => /^ {0,3}#/.test(line));
  const hasLinks = items.filter(({ text }) => citesPaper(text) || startsWithChapter(text)).length * 2 > items.length;
  if (!hasLinks && !page.isPlainList && !mentionsMeetings(page.lines.slice(Math.max(0, heading), from).join(" ")))
    return false;
  const rows = items.map(rowOf);
  if (rows.filter(isDated).length < Math.max(2, rows.length / 2)) return false;
  for (const row of rows) {
    const title = row.cells[0]?.text ?? "";
    if (!isDated(row) || cleanTitle(title) === "" || page.roleOf(row.from) === "text") page.keep(row.from, row.to);
    else {
      const session = page.addSession("", row.from, row.to);
      readCells(session, row.cells);
      session.isOff = noMeetingPattern.test(title) && findLinks(title).length === 0;
      if (session.isOff) session.title = stripMarkup(title);
      readNestedLines(page, session, row);
    }
  }
  return true;
}

/** An item whose `to` covers its nested lines, of which `below` retains those that did not become cells. */
type ItemRow = ListItem & { readonly cells: readonly ScheduleCell[] };

const isDated = ({ cells }: ItemRow): boolean => cells.some(({ column }) => column === "date");

/** Returns the items at which no dated list can start, because they and most of the items after them have no date. */
export function undatedItems(page: PageBuilder, items: readonly ListItem[]): readonly ListItem[] {
  const dated = items.map((item) => leadingDate(item.text) !== undefined || isDated(rowOf(item)));
  const indents = items.map(({ from }) => indentOf(page.line(from)));
  return items.filter(
    (_, at) =>
      indents[at] === indents[0] && !dated[at] && dated.slice(at).filter(Boolean).length * 2 < items.length - at,
  );
}

function rowOf(item: ListItem): ItemRow {
  const fields = item.below.flatMap((line) => {
    const [, name = "", text = ""] = nestedField.exec(line.text) ?? [];
    const column = columnKindOf(name);
    const isLabel = column === "other" && parseKnownLabel(line.text) !== undefined;
    return name === "" || isLabel || (column === "date" && !containsOneDate(text))
      ? []
      : [{ column, name, text, line, origin: "named" as const }];
  });
  const has = (kind: string): boolean => fields.some(({ column }) => column === kind);
  const { when = "", rest = item.text } =
    (has("date") ? undefined : (splitTrailingDate(item.text) ?? splitLeadingLooseDate(item.text))) ?? {};
  const talk = readTalkLine(rest);
  const own: readonly ScheduleCell[] = [
    { column: has("paper") ? "topic" : "paper", name: "Paper", text: talk.rest },
    { column: "presenter", name: "Presenter", text: talk.presenter },
    { column: "where", name: "Where", text: talk.where },
    { column: "other", name: "More", text: talk.more },
    { column: "date", name: "Date", text: when },
  ];
  const cells = [...own.filter(({ text }) => text !== ""), ...fields];
  const below = item.below.filter((each) => !fields.some(({ line }) => line === each));
  return { ...item, to: itemEndLine(item), cells, below };
}
