// Makes readings of the chapters in a schedule, whatever its layout, and decides which book they are from. It runs once
// all the sessions have been read, because a row such as "5: Logs" is a chapter only among others like it.
import { type Chapter, chapterLabel, chapterOf, isSameBookTitle } from "#reading/papers/books/chapter";
import { formatRanges, isSection, rangeEnds, readRanges } from "#reading/papers/books/section-ranges";
import type { Book } from "#reading/model/session";
import { buildCitation } from "../citations/citation";
import type { PageBuilder, SessionBuilder } from "../builders";
import type { PageReading } from "../page";
import { isCourseMaterialLink, isWebUrl, looksLikePaper } from "../text/links";
import { stripMarkup, withoutBullet } from "../text/plain";
import { mentionedRanges, mentionsChapter, withEnglishChapters } from "./chapter-mentions";
import { takeLeadingPresenters, takePresenters } from "./chapter-presenters";
import { isNumberList, namesChapter, startsWithChapter, withChapterWord } from "./chapter-text";
import { bookInName, findBook } from "./find-book";
import { isChapterColumn } from "../text/column-names";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";

export const assigned = ({ readings }: SessionBuilder): readonly PageReading[] =>
  readings.filter(({ role }) => role !== "related");
export const chaptersIn = (session: SessionBuilder): readonly Chapter[] =>
  assigned(session).flatMap((each) => chapterOf(each) ?? []);
const subjectOf = (session: SessionBuilder): string => assigned(session)[0]?.title ?? session.title;

function retitle(session: SessionBuilder, change: (title: string) => string): void {
  if (session.title === subjectOf(session)) session.title = change(session.title);
  session.readings = session.readings.map((each) =>
    each.role === "related" ? each : { ...each, title: change(each.title) },
  );
}

/** A part of the club that reads at its own pace. */
const trackName = /^(?:\S+ (?:group|track|cohort)|(?:group|track|cohort) \w)$/i;
const openingMeeting = /^(?:first|intro\w*|kick-?off|planning) (?:meeting|session)\b/i;

/** Changes the page's sessions, and returns their book if they have one. */
export function readChapters(page: PageBuilder): Book | undefined {
  const sessions = page.sessions.filter(({ isOff, isVerbatim }) => !isOff && !isVerbatim);
  const stated = findBook(page);
  const isMost = ({ length }: readonly unknown[]): boolean => length * 2 >= sessions.length;
  for (const session of sessions) retitle(session, withEnglishChapters);
  const speaksOfBook =
    stated !== undefined || page.lines.some((line) => /(?<![\w-])(?:(?:text|e-)?book|chapter)s?\b/i.test(line));
  const isBookClub = page.lines.some((line) => /\bbook[ -]?club\b/i.test(line));
  const hasPapers = sessions.flatMap(assigned).some(isPaper);
  if ((stated ?? isBookClub) && !hasPapers) sessions.forEach(restoreNumber);
  const numbered = sessions.filter(
    (each) => /^\d/.test(subjectOf(each)) && /^(?:$|[:.]| [-–(\p{Lu}])/u.test(readRanges(subjectOf(each)).rest),
  );
  const hasSectionRange = numbered.some((each) => /^\d+\.\d ?[-–] ?\d+\.\d/.test(subjectOf(each)));
  if (isMost(numbered) && (stated ?? (isBookClub || hasSectionRange)))
    for (const session of numbered) retitle(session, withChapterWord);
  if (!page.tables.some(({ columns }) => columns.some(({ column }) => column === "presenter"))) {
    takePresenters(sessions);
    takeLeadingPresenters(sessions, [stated?.title, page.title, page.group].join(" "));
  }
  readBookSections(sessions, stated, speaksOfBook);
  readAbbreviatedBook(sessions);
  const topics = sessions.filter((session) => assigned(session).length === 0);
  readChapterLines(sessions);
  const mentioning = sessions.filter(({ texts }) => texts.some(mentionsChapter));
  if (stated ?? (mentioning.length > 1 && isMost(mentioning))) readMentions(mentioning, speaksOfBook);
  for (const session of sessions) session.readings = session.readings.map(asText);
  const weeks = sessions.filter((session) => chaptersIn(session).length > 0);
  const books = weeks.flatMap(chaptersIn).map(({ book }) => book);
  // Words that precede a chapter only once, in a schedule that is all chapters, are its subject and not its book.
  const isLone = (book: string): boolean =>
    isMost(weeks) && books.indexOf(book) === books.lastIndexOf(book) && !isSameBookTitle(book, stated?.title ?? "");
  // So are words that keep changing while the chapters count on.
  const numbers = weeks.flatMap(chaptersIn).map(({ ranges }) => parseInt(ranges[0]?.first ?? ""));
  const areSubjects =
    new Set(books).size > Math.max(2, books.length / 3) &&
    numbers.slice(1).every((number, at) => [0, 1, 2].includes(number - (numbers[at] ?? 0)));
  for (const session of weeks) {
    const isTopic = stated !== undefined || topics.includes(session);
    retitle(session, (title) =>
      withSubjectLast(title, (book) => areSubjects || trackName.test(book) || (isTopic && isLone(book))),
    );
    session.warning ??= assigned(session).map(doubtAbout).find(Boolean);
    const other = chaptersIn(session).find(
      ({ book }) =>
        book &&
        (stated
          ? !isSameBookTitle(book, stated.title)
          : areSubjects || (books.includes("") && !subjectOf(session).startsWith(`${book},`))),
    );
    if (session.warning === undefined) session.doubtedBook = other?.book;
    const extra = assigned(session).find((each) => !each.link && !chapterOf(each) && !isPaper(each));
    if (extra) session.warning ??= `“${extra.title}” was taken for a further reading. Remove it if it is not one.`;
  }
  const hasChapterColumn = page.tables.some(({ columns }) => columns.some(({ name }) => isChapterColumn(name)));
  const expectsChapters = hasChapterColumn || (!hasPapers && (speaksOfBook || isBookClub));
  // If no row has a number, the links probably lead to the chapters of a book on the web.
  const doubtsLinks = hasChapterColumn || (expectsChapters && weeks.length > 0);
  if (isMost(weeks) || expectsChapters || isBookClub)
    for (const session of sessions.filter((each) => !weeks.includes(each) && subjectOf(each) !== ""))
      if (!assigned(session).some(isPaper) && (doubtsLinks || !assigned(session).some(({ link }) => link))) {
        session.warning ??= "No chapter was found here. If there is one, type it, as in “Chapter 3”.";
        if (session.title === "" && openingMeeting.test(subjectOf(session)) && session.readings.length === 1)
          session.title = session.readings.pop()?.title ?? "";
      }
  return weeks.length === 0
    ? undefined
    : (stated ?? commonBook(weeks) ?? (books.includes("") ? bookInName(page) : undefined));
}

const isPaper = (reading: PageReading): boolean =>
  reading.authors.length > 0 ||
  resolvePaper(reading).known !== undefined ||
  looksLikePaper({ label: "", target: reading.link ?? "" });

/** Gives each session without a chapter those that its source first mentions, unless they only accompany a paper. */
function readMentions(sessions: readonly SessionBuilder[], speaksOfBook: boolean): void {
  const subjects = sessions.map(subjectOf);
  for (const session of sessions.filter(({ readings }) => !readings.some(chapterOf))) {
    const text = session.texts.find(mentionsChapter) ?? "";
    const ranges = mentionedRanges(text);
    const label = chapterLabel({ ranges });
    const [first, second] = assigned(session);
    const isOnPaper = assigned(session).some(isPaper);
    const doubt = `This was taken to mean ${label.toLowerCase()}. Check that it is the meeting’s reading.`;
    if (first && rangeEnds(ranges).every(isSection) && (isOnPaper || !speaksOfBook)) {
      if (!isOnPaper) session.warning ??= `If this is from a book, start its title with “${label}”.`;
    } else if (first && !second && stripMarkup(text).includes(first.title) && !resolvePaper(first).known) {
      const isBook =
        first.authors.length > 0 ||
        subjects.filter((each) => each === first.title).length * 2 > Math.max(2, sessions.length);
      const name = mentionsChapter(first.title) ? label : `${label}: ${first.title}`;
      const title = isBook ? `${first.title}, ch. ${formatRanges(ranges)}` : name;
      if (session.title === first.title) session.title = title;
      session.readings = session.readings.map((each) =>
        each === first ? { ...each, title, kind: "paper", venue: undefined } : each,
      );
      session.warning = partialReading.test(stripMarkup(text)) || /\d (?:of|from|in) /.test(text) ? doubt : undefined;
    } else if (!isOnPaper) {
      session.readings = [{ ...buildCitation(label), role: "primary" }, ...session.readings.map(asSupplement)];
      session.warning = doubt;
    }
  }
}

/** In a table, the number in "3. Logs" was taken for a list's. */
function restoreNumber(session: SessionBuilder): void {
  const cells = session.dateColumn === "" ? [] : session.texts.map(stripMarkup);
  retitle(session, (title) => cells.find((cell) => /^\d+\. /.test(cell) && withoutBullet(cell) === title) ?? title);
}

/** "SICP 3" may be a chapter or the third in a series. A list or a section among such rows settles it. */
function readAbbreviatedBook(sessions: readonly SessionBuilder[]): void {
  const rows = sessions.flatMap((session) => {
    const [written, book, numbers = ""] = /^(\p{Lu}\p{L}*\p{Lu}),? (\d\d?\b.*)/u.exec(subjectOf(session)) ?? [];
    return book && isNumberList(numbers) ? { session, written, book, numbers } : [];
  });
  for (const { session, written, book, numbers } of rows) {
    const alike = rows.filter((row) => row.book === book);
    const title = `${book}, ch. ${numbers}`;
    if (alike.length < 3) continue;
    if (alike.some((row) => /\D/.test(row.numbers))) retitle(session, (each) => (each === written ? title : each));
    else session.warning ??= `If “${book}” is a book, write “${title}”.`;
  }
}

const sectionsOfWork = /^(.+?)(?:[,:]| [-–—])? ((?:sections?|secs?\.|§+) ?(\d+)\.\d.*)$/i;

/** "A Title, sections 6.1–6.3" may be advice on a paper. It is a book's if it recurs on a page that speaks of one. */
function readBookSections(sessions: readonly SessionBuilder[], stated: Book | undefined, speaksOfBook: boolean): void {
  const parts = sessions.flatMap((session) =>
    assigned(session).flatMap((reading) => {
      const [, work, sections, chapter] = sectionsOfWork.exec(reading.title) ?? [];
      if (!work || chapterOf(reading) || resolvePaper({ ...reading, title: work }).known) return [];
      return { session, work, written: reading.title, title: `${work}, ch. ${chapter}, ${sections}` };
    }),
  );
  for (const { session, work, written, title } of parts) {
    const recurs = parts.some((other) => other.session !== session && other.work === work);
    if ((recurs && speaksOfBook) || isSameBookTitle(work, stated?.title ?? ""))
      retitle(session, (each) => (each === written ? title : each));
    else if (recurs || speaksOfBook)
      session.warning ??= `“${work}” was taken for a paper. If it is a book, write “${title}”.`;
  }
}

/** For sessions without a chapter, looks in the title, and then in the lines that fit no field. */
export function readChapterLines(sessions: readonly SessionBuilder[]): void {
  const plain = ({ text }: { readonly text: string }): string => stripMarkup(withoutBullet(text).replace(/^#+ /, ""));
  for (const session of sessions.filter((each) => !each.isOff && chaptersIn(each).length === 0)) {
    const others = assigned(session);
    if (others.some((each) => each.authors.length > 0 || resolvePaper(each).known)) continue;
    const isInTitle = (others.length === 0 ? namesChapter : startsWithChapter)(session.title);
    const lines = isInTitle ? [] : session.kept.filter((line) => startsWithChapter(plain(line)));
    // "“Logs” (Chapter 2)" is one reading, which is left to `readMentions`.
    if (others.length === 1 && lines.length > 0 && session.lines.length === 1 && session.dateColumn === "") continue;
    const titles = isInTitle ? [session.title] : lines.map(plain);
    for (const line of lines) session.kept.splice(session.kept.indexOf(line), 1);
    if (titles.length > 0) session.readings = session.readings.map(asSupplement);
    session.readings.unshift(...titles.map((title): PageReading => ({ ...buildCitation(title), role: "primary" })));
  }
}

/** Beside a chapter, a link that is not to a paper is optional. */
export const asSupplement = (reading: PageReading): PageReading =>
  reading.link &&
  !chapterOf(reading) &&
  reading.authors.length === 0 &&
  !looksLikePaper({ label: "", target: reading.link })
    ? { ...reading, role: "related" }
    : reading;

/** A chapter is often linked to the group's own notes or recording, which must not take the place of the book. */
function asText(reading: PageReading): PageReading {
  const { title, link, role } = reading;
  if (role === "related" || !startsWithChapter(title)) return reading;
  const isOwnMaterial =
    link === undefined ||
    isCourseMaterialLink({ label: "", target: link }) ||
    (!/\.pdf\b/i.test(link) &&
      (!isWebUrl(link) || /\/\/(?:www\.)?(?:youtu|vimeo|docs\.google|hackmd|github\.com)/.test(link)));
  return isOwnMaterial ? { ...reading, kind: "paper", link: undefined } : reading;
}

/** Turns "Background (Chs 1-4)" into "Chs 1-4: Background". "A Book, ch. 1" is how a book is named, so it stays. */
function withSubjectLast(title: string, isSubject: (words: string) => boolean): string {
  const { book = "" } = chapterOf({ title }) ?? {};
  const rest = title.slice(book.length);
  if (book === "" || !title.startsWith(book) || rest.startsWith(",") || !isSubject(book)) return title;
  return `${rest.replace(/^[\s:;–—-]+/, "").replace(/^\(([^()]*)\)/, "$1")}: ${book.replace(/ (?:[&+]|and)$/, "")}`;
}

const partialReading =
  /\b(?:half|(?:part|pt\.?) ?(?:\d|i+\b|one|two)|cont(?:inued|'?d|\.)|up to|until|onwards?|rest of|remainder|except|skip|next (?:week|time)|optional|if (?:you|time|desired)|to (?:the )?end|appendi|epilogue|sections? \d|(?:pp?\.|pages?) ?\d)|\d\.\d/i;

function doubtAbout(reading: PageReading): string | undefined {
  const chapter = chapterOf(reading);
  if (!chapter) return undefined;
  const { name, ranges } = chapter;
  const mentioned = [...name.matchAll(/(?:\bch[a-z]*\.? ?|(?:^|[,&+;/]|\band) ?)(\d{1,2})\b/gi)].map(([, number]) =>
    Number(number),
  );
  const isRead = (number: number): boolean =>
    ranges.some(({ first, last }) => number >= parseInt(first) && number <= parseInt(last));
  const isDoubtful =
    rangeEnds(ranges).length > 0 &&
    (partialReading.test(chapter.listedPages ? name.replaceAll(/\bpart\b/gi, "") : name) ||
      /^(?:finish|start|continue|.* of) ch/i.test(reading.title) ||
      !mentioned.every(isRead));
  return isDoubtful
    ? `This opens all of ${chapterLabel(chapter).toLowerCase()}, and no more. To change that, give sections or pages.`
    : undefined;
}

/** Returns the book of the first chapter, unless a later one names another. */
function commonBook(weeks: readonly SessionBuilder[]): Book | undefined {
  const [title = "", ...later] = weeks.flatMap(chaptersIn).map(({ book }) => book);
  const [link, ...links] = weeks
    .flatMap(assigned)
    .filter(chapterOf)
    .map((each) => each.link);
  const isBook = later.some(Boolean) || weeks.some((week) => subjectOf(week).startsWith(`${title},`));
  return isBook &&
    title !== "" &&
    later.length > 0 &&
    later.every((book) => book === "" || isSameBookTitle(book, title))
    ? { title, ...(link && isWebUrl(link) && links.every((each) => each === link) && { link }) }
    : undefined;
}
