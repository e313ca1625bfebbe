// Reads a schedule or a bibliography in any supported format. Never throws, and reports what became of every line.
import { explainNoSessions, preserveDayOff, preserveSeasonLinks, rejectSourceCode } from "./leftovers";
import type { ParsedMeeting } from "#reading/dates/meeting-text";
import { type Corrections, noCorrections } from "./corrections";
import { PageBuilder } from "./builders";
import { supersedes } from "./compat/corrections";
import { readBibliography } from "./formats/bibliography";
import { addScheduleSession, readScheduleJson } from "./formats/schedule-json";
import { fenceKeptLines, keptLinesHeading } from "#reading/session/kept-lines";
import { findKeptLineFences } from "./kept-lines";
import { readCalendar } from "./layouts/calendar-events";
import { doubtAboutPairing, findDatedChapterHeadings, putsChaptersFirst } from "./layouts/dated-chapters";
import { frontMatterLength, readFrontMatter } from "./layouts/front-matter";
import { findDateLineHeadings, findSessionHeadings } from "./layouts/headings";
import { type PageLayout, readMarkdownPage, findTopicHeadings } from "./layouts/markdown-page";
import { isOnlyAList } from "./layouts/plain-list";
import { readSpreadsheet } from "./layouts/spreadsheet";
import { readYamlSchedule } from "./layouts/yaml-schedule";
import { bytesMax, fileTooLarge, LimitError, sessionsMax } from "./limits";
import { type DateOptions, resolveMeetings } from "./meetings";
import { inferListKind, withListsAsMinutes } from "./minutes";
import type { GroupPage, LineReport, PageSeason } from "./page";
import { type FinishedSession, finishSessions, numberSessions } from "./sessions";
import { containsOneDate, findDates, withoutRangeEnd } from "#reading/dates/dated-text";
import { allWordsOccurIn } from "#reading/words";
import { toMarkdown } from "./text/markdown";
import { readChapters } from "./books/chapter-readings";
import { joinSecondSchedule } from "./books/second-schedule";

export interface ReadPageOptions extends DateOptions {
  readonly corrections?: Corrections;
}

/** `name` is the file's name without its extension. It titles the season if the page does not. */
export function readGroupPage(source: string, name: string, options: ReadPageOptions = {}): GroupPage {
  const corrections = options.corrections ?? noCorrections;
  const page = builderWithinLimits(source, corrections);
  for (const { line, session } of corrections.added?.slice(0, sessionsMax - page.sessions.length) ?? [])
    addScheduleSession(page, session, 0, 0).key = line;
  const book = readChapters(page);
  const meetings = resolveMeetings(page, { ...options, name });
  const all = finishSessions(page, meetings);
  const isRemoved = ({ keys }: FinishedSession): boolean =>
    corrections.removed?.some((key) => keys.includes(key)) === true;
  const remaining = all.filter((each) => !isRemoved(each));
  const present = remaining.filter(
    (each) =>
      each.builder.key === undefined ||
      !remaining.some((other) => other.builder.key === undefined && supersedes(other, each)),
  );
  const on = present.filter(({ builder }) => !builder.isOff);
  const off = present.filter(({ builder }) => builder.isOff);
  const held = numberSessions(page, on);
  const cancelled = off.map((day) => preserveDayOff(page, day));
  preserveSeasonLinks(page);
  const { bySession, dates, orders: _, inferredYears: __, ...yearsAndOrder } = meetings;
  const parsed = held.map(({ builder }) => bySession.get(builder));
  const lists = inferListKind(held, corrections);
  return {
    text: source,
    corrections,
    season: { ...seasonOf(page, name, parsed), ...(book && { book }) },
    sessions: lists === "minutes" ? withListsAsMinutes(held) : held.map(({ session }) => session),
    lists,
    sources: held.map((each) => each.source),
    cancelled,
    tables: page.tables,
    ...yearsAndOrder,
    place: [...bySession.values()].some(({ isLocal }) => isLocal) ? dates.place : undefined,
    cause: held.length === 0 ? explainNoSessions(page, source) : undefined,
    importReport: reportOf(page, held),
  };
}

/** Returns an empty builder, with the reason, for input that is too large. */
function builderWithinLimits(source: string, corrections: Corrections): PageBuilder {
  try {
    if (source.startsWith("%PDF-") || source.includes("\0\0")) return builderOf([], corrections);
    if (source.length > bytesMax) throw new LimitError(fileTooLarge);
    // Thousands of spaces in a row would make the patterns backtrack for minutes.
    return builderOf(source.replace(/^\uFEFF|(?<=[^\S\r\n])[^\S\r\n]{999,}/g, "").split(/\r\n?|\n/), corrections);
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    return Object.assign(new PageBuilder([], [], corrections), { failure: error.message });
  }
}

/** Tries the data formats first, then Markdown and HTML, and accepts a list without dates only as a last resort. */
function builderOf(lines: readonly string[], corrections: Corrections): PageBuilder {
  const verbatim = lines.map((text, source) => ({ text, source }));
  const raw = new PageBuilder(verbatim, lines, corrections);
  const front = frontMatterLength(lines);
  const readData = (allowsUndated: boolean): boolean =>
    front === 0 && (readYamlSchedule(raw, 0, lines.length, allowsUndated) || readSpreadsheet(raw, allowsUndated));
  if (readScheduleJson(raw) || readBibliography(raw) || readCalendar(raw)) return raw;
  if ((front === 0 && rejectSourceCode(raw)) || readData(false)) return raw;
  const markdown = toMarkdown(lines, front);
  const isPlainList = isOnlyAList(markdown.slice(front).map(({ text }) => text));
  const read = (layout: PageLayout, text = markdown): PageBuilder => {
    const page = Object.assign(new PageBuilder(text, lines, corrections), { isProse: true, isPlainList });
    if (front === 0 || findSessionHeadings(body, true).size > 0 || !readYamlSchedule(page, 1, front - 1, false))
      readFrontMatter(page, front);
    readMarkdownPage(page, front, layout);
    const [first] = page.sessions;
    if (first) first.warning ??= pairingDoubt;
    return page;
  };
  const fences = findKeptLineFences(markdown.map(({ text }) => text));
  const body = markdown.map(({ text }, at) => (at < front || fences.has(at) ? "" : text));
  const pairingDoubt = doubtAboutPairing(body);
  const dated = bestOf(body, read);
  const rest = body.map((text, at) => (dated.notes[at]?.session ? "" : text));
  if (dated.sessions.length > 0 && !hasExportedDates(body) && rest.some((line) => /\bch(?:ap|s?\b|\d)/i.test(line))) {
    const text = markdown.map((line, at) => (at < front ? line : { ...line, text: rest[at] ?? "" }));
    joinSecondSchedule(
      dated,
      bestOf(rest, (layout) => read(layout, text)),
    );
  }
  const heads = findDatedChapterHeadings(body);
  const loose = heads.size > countDates(dated) && !hasExportedDates(body) ? read({ heads }) : undefined;
  if (loose && hasMoreDates(loose, dated)) return loose;
  // A template's links are not a reading list.
  if (dated.sessions.length > 0 || lines.some((line) => /\{%-?\s*for\b/.test(line))) return dated;
  if (readData(true) || (raw.failure !== undefined && !/^\s*(?:#{2,}|\|)/m.test(body.join("\n")))) return raw;
  const undated = read({ heads: findTopicHeadings(body), isReadingList: true });
  return undated.sessions.length === 0 && raw.tables.length > 0 ? raw : undated;
}

const countDates = ({ sessions }: PageBuilder): number =>
  sessions.filter(({ when }) => containsOneDate(withoutRangeEnd(when))).length;
const hasMoreDates = (one: PageBuilder, other: PageBuilder): boolean => countDates(one) > countDates(other) * 1.5;

const hasExportedDates = (lines: readonly string[]): boolean => lines.some((line) => line.startsWith("**Date**:"));

/**
 * Headings can be sessions, or merely group them by week. Reads the page in each way that it allows, and prefers an
 * earlier reading unless a later one finds clearly more dates.
 */
function bestOf(lines: readonly string[], read: (layout: PageLayout) => PageBuilder): PageBuilder {
  const headings = findSessionHeadings(lines, true);
  const isExported = headings.size > 0 && hasExportedDates(lines);
  const dateLines = putsChaptersFirst(lines) ? [] : [findDateLineHeadings(lines)];
  const others = isExported ? [] : [findSessionHeadings(lines, false), ...dateLines];
  const layouts = [headings, ...others].filter(({ size }) => size > 0);
  return [...layouts, ...(isExported ? [] : [new Map()])]
    .map((heads) => read({ heads }))
    .reduce((best, next) => (hasMoreDates(next, best) ? next : best));
}

/** Names that say nothing about the season. */
const genericName =
  /^(?:readme|index|page|(?:course |class )?schedule|sessions|lectures|syllabus|calendar|reading[- ]?list|(?:sheet|book) ?\d+|untitled spreadsheet)$/i;

function seasonOf(page: PageBuilder, name: string, meetings: readonly (ParsedMeeting | undefined)[]): PageSeason {
  const text = page.text.join("\n").replace(/^(?:[ \t]*\n)+/, "");
  const kept = page.kept.length === 0 ? "" : `## ${keptLinesHeading}\n\n${fenceKeptLines(page.kept)}`;
  const zones = new Map(meetings.flatMap((each) => each?.zones ?? []).map((zone) => [zone.name, zone]));
  const fileName = name.replace(/ - Sheet ?\d+$/i, "");
  const heading = genericName.test(page.group ?? "") && !genericName.test(fileName) ? "" : page.group;
  const title = page.corrections.title || page.title || heading;
  return {
    title: title || fileName,
    group: page.group || title || fileName,
    description: page.description,
    published: page.published.instant,
    zones: [...zones.values()],
    body: [text.trimEnd(), kept].filter((part) => part !== "").join("\n\n"),
    isUntitled: !title,
  };
}

function reportOf(page: PageBuilder, held: readonly FinishedSession[]): readonly LineReport[] {
  const sessions = new Map(held.map(({ builder, session }) => [builder, session]));
  return page.sourceLines.map(({ text, source }, at) => {
    const builder = page.notes[at]?.session;
    const session = builder && sessions.get(builder)?.number;
    // A deleted session may have swallowed another, which begins at the first date that is not its own.
    const isOwn = (line: number): boolean =>
      line > at || allWordsOccurIn(findDates(page.line(line))[0] ?? "", builder?.when ?? "");
    const isDeleted = builder?.isOff === false && session === undefined && builder.lines.every(isOwn);
    const isSetAside = isDeleted || /text|off/.test(page.roleOf(at) ?? "");
    const isProse = page.isProse && !page.cells.has(at) && builder?.isOff !== true;
    return { text, source, session, isProse, isSetAside, cells: page.cellsAt(at) };
  });
}
