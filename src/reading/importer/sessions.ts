// Finishes the sessions that have been read: applies the user's edits, then numbers the sessions.
import { splitTrailingDate, isOnlyDate, isOnlyTime } from "#reading/dates/dated-text";
import { type ParsedMeeting, formatMeeting, splitListedDate } from "#reading/dates/meeting-text";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { openSlotTitle, readingRoles } from "#reading/model/session";
import { allWordsOccurIn } from "#reading/words";
import { isAuthorList } from "./citations/author-names";
import type { Corrections, EditableField } from "./corrections";
import {
  doubtAboutCancellation,
  doubtAboutChapters,
  doubtAboutDate,
  doubtAboutYear,
  doubtsAboutReadings,
} from "./cross-check";
import type { PageBuilder, SessionBuilder } from "./builders";
import { covers, findFieldEdits } from "./compat/corrections";
import { toPageReading } from "./formats/schedule-json";
import { splitKnownPapers, titledByHeading } from "./known-titles";
import { parseDurationMinutes } from "./layouts/session-body";
import { extractMaterial } from "./material";
import { type ResolvedMeetings, parseEditedMeeting } from "./meetings";
import type { PageReading, PageSession, SessionSource } from "./page";
import { type ReadingCandidates, withLinkRule } from "./similar";
import { findLinks, formatMarkdownLink, isTemplateTarget, looksLikePaper } from "./text/links";
import { cleanTitle } from "./text/plain";
import { chapterLabel, chapterOf } from "#reading/papers/books/chapter";
import { mergeRanges } from "#reading/papers/books/section-ranges";

export interface FinishedSession {
  readonly builder: SessionBuilder;
  /** Numbered 0 and possibly untitled until it has been through `numbered`. */
  readonly session: PageSession;
  readonly source: SessionSource;
  /** All the texts by which a stored correction may refer to the session. */
  readonly keys: readonly string[];
}

export function finishSessions(
  page: PageBuilder,
  { bySession, dates, orders, inferredYears }: ResolvedMeetings,
): readonly FinishedSession[] {
  const allKeys = keysOf(page);
  const repeats = new Map<string, number>();
  let near = [...bySession.values()].find(({ meeting }) => meeting !== undefined)?.meeting;
  return page.sessions.map((builder, index) => {
    const fingerprint = builder.readings.map(({ title, link }) => link ?? title).join("\n");
    const read = {
      title: titleOf(builder, byRole(builder.readings)),
      date: builder.when,
      presenter: builder.presenter,
      where: builder.where,
      readings: fingerprint,
    };
    const fields = [read.date, read.title, read.presenter].join(" | ");
    repeats.set(fields, (repeats.get(fields) ?? 0) + 1);
    const fieldKey = `${fields} | ${repeats.get(fields)}`;
    const keys = [...(allKeys[index] ?? []), fieldKey];
    const cells = builder.lines.flatMap((at) => page.cellsAt(at));
    const links = ownLinks(page, builder);
    const typed = findFieldEdits(page.corrections, keys, { read, cells });
    const textOf = (field: EditableField): string | undefined => typed.find((each) => each.field === field)?.text;
    // A time without a date applies to the page's date, which can therefore still change.
    const day = bySession.get(builder)?.meeting?.slice(0, 10);
    const date = day && isOnlyTime(textOf("date")) ? `${day} ${textOf("date")}` : textOf("date");
    const retyped =
      date === undefined ? undefined : parseEditedMeeting(date, near, { ...dates, dayFirst: orders?.[index] });
    const reason = retyped?.meeting === undefined ? retyped?.warning : undefined;
    const problem = reason && `“${date}” was not used. ${reason}`;
    const isRetyped = retyped !== undefined && problem === undefined;
    const meeting = (isRetyped ? retyped : bySession.get(builder)) ?? { meeting: undefined, zones: [] };
    bySession.set(builder, meeting);
    near = meeting.meeting ?? near;
    const own = isRetyped
      ? undefined
      : (doubtAboutCancellation(builder) ?? builder.warning ?? doubtAboutChapters(builder));
    const dateWarning =
      meeting.warning ??
      (isRetyped ? undefined : (doubtAboutYear(builder, meeting.meeting) ?? doubtAboutDate(builder)));
    // A warning on the date must not hide a doubt about the chapters.
    const onDate = dateWarning && own && builder.readings.some(chapterOf) ? `${dateWarning} ${own}` : dateWarning;
    const onRow = problem ?? onDate ?? own ?? doubtAbout(builder) ?? doubtAboutTopic(builder);
    const edit = page.corrections.readings?.findLast(
      (each) => keys.includes(each.line) && covers(each, fingerprint, links),
    );
    const candidates = {
      title: textOf("title") ?? builder.title,
      readings: builder.readings,
      otherLinks: links,
      cells,
    };
    const readings = edit?.list.map(toPageReading) ?? readingsOf(page.corrections, candidates);
    const warning = [onRow ?? [], edit ? [] : doubtsAboutReadings(builder, readings)].flat().join(" ") || undefined;
    const otherLinks = links.filter(({ target }) => !readings.some(({ link }) => link === target));
    // A link such as "Lecture 3: Logs" still names the session after it has been removed from the readings.
    const name = /^(?:lecture|class) ?\d+\W+\w/i.test(read.title) ? read.title : titleOf(builder, readings);
    const papers =
      edit || builder.isVerbatim ? readings : readings.flatMap((each) => splitKnownPapers(titledByHeading(each, name)));
    const session = {
      number: 0,
      title: textOf("title") || (titleOfChapters(builder, name, papers) ?? name),
      meeting: meeting.meeting,
      when: isRetyped ? undefined : wordingOf(builder.when, meeting),
      minutes: parseDurationMinutes(builder.values.length.join(" ")) ?? meeting.minutes,
      where: (textOf("where") ?? builder.where) || undefined,
      presenter: (textOf("presenter") ?? builder.presenter) || undefined,
      readings: papers.map((each) => (isTemplateTarget(each.link) ? { ...each, link: undefined } : each)),
      ...builder.points.finish(),
    };
    const kept = keptOf(
      builder,
      otherLinks,
      JSON.stringify([session.groups, builder.record, session.where, session.when]),
    );
    const record = builder.record.some((line) => line.trim() !== "")
      ? builder.record.join("\n").trim().split("\n")
      : [];
    const isEmpty = [readings, session.groups, record].every(({ length }) => length === 0) && !session.presenter;
    const isBlankRow = session.title === "" && !builder.hasHeading && kept.length === 0;
    const isOpenSlot =
      isEmpty && !!session.meeting && !builder.isOff && (isBlankRow || session.title === openSlotTitle);
    const slot = isOpenSlot && { isOpenSlot, title: openSlotTitle };
    const doubts = { warning, doubtedBook: isRetyped ? undefined : builder.doubtedBook };
    const { hasHeading, isVerbatim } = builder;
    const origins = { fields: builder.fields, hasHeading, isVerbatim, hasInferredYear: inferredYears.has(builder) };
    const source = { line: keys[0] ?? "", read, typed, ...doubts, ...origins, otherLinks, cells, lines: builder.lines };
    return { builder, session: { ...session, ...extractMaterial(kept), record, ...slot }, source, keys };
  });
}

function doubtAbout({ readings, presenter, isVerbatim }: SessionBuilder): string | undefined {
  if (readings.some(({ title }) => /\]\(|\{\{/.test(title))) return "A title contains markup.";
  const main = readings.filter(({ role }) => role !== "related");
  const isName = (title: string): boolean =>
    presenter === "" &&
    main.length > 1 &&
    title === main[0]?.title &&
    /^\S+ \S+$/.test(title) &&
    isAuthorList(title, false);
  const odd = main.find(
    ({ title, link, authors }) =>
      link !== undefined &&
      authors.length === 0 &&
      !looksLikePaper({ label: title, target: link }) &&
      (/^\p{Ll}+$/u.test(title) || isName(title)),
  );
  return odd && !isVerbatim && !resolvePaper(odd).known
    ? `“${odd.title}” was taken for a paper. Check that it is one.`
    : undefined;
}

/** Where no column holds the readings, a topic may be the title of one, unless it is a mere word or two. */
function doubtAboutTopic({ hasOnlyTopic, readings, title }: SessionBuilder): string | undefined {
  if (!hasOnlyTopic || readings.some(({ role }) => role !== "related")) return undefined;
  const mayBeTitle = title.split(" ").length > 2 || resolvePaper({ title }).known !== undefined;
  return mayBeTitle ? "This was taken for a topic, not for a reading." : undefined;
}

/** Returns each session's keys. The first is unique, and is the one under which new corrections are stored. */
function keysOf(page: PageBuilder): readonly (readonly string[])[] {
  const counts = new Map<string, number>();
  const count = (text: string): number => counts.set(text, (counts.get(text) ?? 0) + 1).get(text) ?? 0;
  const all = page.sessions.map(({ lines }) => lines.map((at) => page.line(at).trim()).filter((line) => line !== ""));
  all.flat().forEach(count);
  return page.sessions.map(({ key, when, title, lines: indexes }, at) => {
    if (key !== undefined) return [key];
    const lines = all[at] ?? [];
    const unique = lines.filter((line) => counts.get(line) === 1);
    // Rows can be identical, and one row can hold two sessions.
    const counted = `${when} | ${title} | ${count(`${when} | ${title} | `)}`;
    // A session that is added later is least likely to repeat the line with the date.
    const dated = unique.find((line) => line.includes(when) && /\p{L}|\d/u.test(line));
    const originals = indexes.map((line) => page.originalLine(line)).filter((line) => line.includes(when || "\n"));
    return [dated ?? unique[0] ?? counted, ...unique, counted, ...(dated ? originals.slice(0, 1) : [])];
  });
}

const byRole = (readings: readonly PageReading[]): readonly PageReading[] =>
  readingRoles.flatMap((role) => readings.filter((reading) => reading.role === role));

function titleOf({ title, name, headingDate, values }: SessionBuilder, readings: readonly PageReading[]): string {
  // A date at the end of the heading is not part of the title once it has become the meeting's date.
  const dated = values.date.length === 0 && headingDate !== "" ? splitTrailingDate(title) : undefined;
  const first = cleanTitle(readings[0]?.title ?? "");
  const isNamedAfterReading =
    !isOnlyDate(first) && (name === "" || readings.filter(({ role }) => role === "primary").length === 1);
  return (dated?.when === headingDate ? cleanTitle(dated.rest) : title) || (isNamedAfterReading ? first : name);
}

/** Names a meeting on several chapters of one book after all of them, if it would be named after the first. */
function titleOfChapters(builder: SessionBuilder, name: string, readings: readonly PageReading[]): string | undefined {
  const main = readings.filter(({ role }) => role === "primary");
  const chapters = main.flatMap((each) => chapterOf(each) ?? []);
  const book = chapters[0]?.book ?? "";
  const isOneBook = chapters.every((each) => each.ranges.length > 0 && ["", book].includes(each.book));
  const isNamedByPage = builder.hasHeading || builder.isVerbatim || name !== cleanTitle(main[0]?.title ?? "");
  if (main.length < 2 || chapters.length < main.length || !isOneBook || isNamedByPage) return undefined;
  const label = chapterLabel({ ranges: mergeRanges(chapters.flatMap(({ ranges }) => ranges)) });
  return book === "" ? label : `${book}, ${label.toLowerCase()}`;
}

/** Returns the page's wording of a date, unless `meeting` already says all of it. */
function wordingOf(when: string, { meeting, zones, minutes }: ParsedMeeting): string | undefined {
  if (meeting === undefined) return when || undefined;
  const isRedundant = minutes === undefined && allWordsOccurIn(when, formatMeeting(meeting, zones, true), meeting);
  return splitListedDate(when)?.listed ?? (isRedundant ? undefined : when);
}

/** A line that several sessions share, such as a week of a calendar, counts only with the links that they lack. */
function ownLinks(page: PageBuilder, builder: SessionBuilder): SessionSource["otherLinks"] {
  const isOwn = (at: number): boolean => page.notes[at]?.session === builder;
  const sharing = builder.isVerbatim ? [] : page.sharing(builder);
  const taken = JSON.stringify(sharing.map(({ readings, kept }) => [readings, kept]));
  const own = builder.isVerbatim ? [] : builder.lines.filter(isOwn).flatMap((at) => page.cellsAt(at));
  const found = [...builder.kept, ...own].flatMap(({ text }) => findLinks(text));
  const cited = builder.readings.flatMap(({ title: label, link: target }) => (target ? { label, target } : []));
  const links = [...cited, ...found.filter(({ target }) => !taken.includes(target))];
  return links
    .filter((link, at) => links.findIndex(({ target }) => target === link.target) === at)
    .map(({ label, target }) => ({ label, target }));
}

function readingsOf({ similarLinks = {} }: Corrections, session: ReadingCandidates): readonly PageReading[] {
  let { readings } = session;
  for (const rule of Object.entries(similarLinks)) readings = withLinkRule({ ...session, readings }, ...rule);
  return byRole(readings);
}

/** Returns the kept text in page order, followed by every link that would otherwise appear nowhere. */
function keptOf(builder: SessionBuilder, links: SessionSource["otherLinks"], fields: string): readonly string[] {
  const kept = builder.kept.toSorted((a, b) => a.line - b.line).map(({ text }) => text);
  const isText = (text: string): boolean => text.trim() !== "";
  const trimmed = kept.slice(kept.findIndex(isText), kept.findLastIndex(isText) + 1);
  const missing = links.filter(({ target }) => !fields.includes(target) && !kept.some((text) => text.includes(target)));
  return [...trimmed, ...missing.map(formatMarkdownLink)];
}

/**
 * Numbers and sorts the sessions. Numbers on the page are kept, and other sessions follow in date order. If the user
 * has reordered the sessions, the same numbers are dealt out in that order.
 */
export function numberSessions(page: PageBuilder, all: readonly FinishedSession[]): readonly FinishedSession[] {
  // Week numbers that repeat, or that only some rows have, do not number sessions.
  const inRows = new Set(all.flatMap(({ builder }) => (builder.hasHeading ? [] : (builder.number ?? []))));
  const rowsCount = inRows.size === all.length;
  const wanted = all.filter(({ builder }) => builder.number !== undefined && (builder.hasHeading || rowsCount));
  const taken = new Set(wanted.map(({ builder }) => builder.number ?? 0));
  const numbers = new Map<FinishedSession, number>();
  const used = new Set<number>();
  for (const each of wanted) {
    let number = each.builder.number ?? 0;
    if (used.has(number)) {
      for (number = 1; taken.has(number);) number++;
      each.source.warning ??= `There are two sessions ${each.builder.number}. This one became session ${number}.`;
    }
    taken.add(number);
    used.add(number);
    numbers.set(each, number);
  }
  // An undated session stays behind the one above it.
  let last = "";
  const rest = all
    .filter((each) => !numbers.has(each))
    .map((each) => {
      last = each.session.meeting ?? (each.builder.key === undefined ? last : "~");
      return { each, key: last };
    });
  const next = Math.max(0, ...taken) + 1;
  rest
    .toSorted((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)))
    .forEach(({ each }, at) => numbers.set(each, next + at));
  const sorted = [...numbers].toSorted((a, b) => a[1] - b[1]);
  let rank = -1;
  const ranked = sorted.map(([each]) => {
    const chosen = page.corrections.order?.findIndex((key) => each.keys.includes(key)) ?? -1;
    rank = chosen >= 0 ? chosen : each.builder.key === undefined ? rank : Infinity;
    return { each, rank };
  });
  if (page.corrections.order !== undefined) ranked.sort((a, b) => a.rank - b.rank || 0);
  return ranked.map(({ each }, at) => {
    const number = sorted[at]?.[1] ?? 0;
    return { ...each, session: { ...each.session, number, title: each.session.title || `Session ${number}` } };
  });
}
