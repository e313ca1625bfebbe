// Finds the titles, links, dates and names that the importer inferred. A value is certain only if the source labels or
// delimits it, as a named column, a field or a link's text does. Anything else is a guess, whichever layout read it.
import { addToGroup } from "#base/maps";
import { ellipsise, joinList } from "#base/text";
import { splitLeadingDate } from "#reading/dates/dated-text";
import { chapterOf } from "#reading/papers/books/chapter";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { allWordsOccurIn, normaliseWords, splitWords } from "#reading/words";
import { isKnownTitle } from "./known-titles";
import { splitTrailingPresenter } from "./layouts/presenters";
import { isSpeakerList } from "./layouts/talk-line";
import type { GroupPage, PageReading, PageSession, SessionSource } from "./page";
import type { ColumnKind } from "./text/column-names";
import { parseKnownLabel } from "./text/labels";
import { findLinks, isGenericLabel, isWebUrl, looksLikePaper, withoutPageLinks } from "./text/links";
import { isPlaceholder, splitCellLines, stripMarkup, withoutBullet } from "./text/plain";

export interface Guess {
  readonly text: string;
  /** Indexes into the page's sessions. A guess that covers several is reported once. */
  readonly sessions: readonly number[];
}

/** How each kind of guess is worded for one value, and for a page on which most rows have it. */
const wordings = {
  title: ["was taken for the title.", "The titles are not labelled or set apart from the text around them"],
  citation: ["may include more than a title.", "The titles may include authors, venues or notes"],
  reading: ["was taken for a paper.", "The links were taken for papers"],
  link: ["was taken for the link to the paper.", "The links do not say that they lead to the papers"],
  venue: ["was taken for the venue.", "The words after the titles were taken for venues"],
  authors: ["was taken for the authors, not the presenter.", "The names were taken for authors, not presenters"],
  presenter: ["was taken for the presenter.", "The presenters are not labelled"],
  point: ["was taken for a discussion point, not the presenter.", "Names may have become discussion points"],
  date: ["was taken for the meeting’s date.", "The dates are not labelled"],
  year: ["was given its year from the dates around it.", "The years were worked out from the order of the dates"],
  joined: ["has no date, and was added to the meeting above.", "Rows without a date were added to the meeting above"],
  surplus: ["has no heading, so this row’s cells may be in the wrong columns.", "Rows have more cells than headings"],
} as const;

interface RowGuess {
  readonly kind: keyof typeof wordings;
  readonly value: string;
}

const guess = (kind: RowGuess["kind"], value: string | false): readonly RowGuess[] => (value ? [{ kind, value }] : []);

/** Fewer rows are quicker to check one by one. */
const sharedRowsMin = 4;
/** A shorter link text, such as "Deck" or "Part 2", is often not the whole title. */
const titleWordsMin = 3;

const quote = (value: string): string => `“${ellipsise(value, 140)}”`;

export function guessesOf({ sessions, sources }: GroupPage): readonly Guess[] {
  const byColumns = new Map<string, number[]>();
  const byKind = new Map<RowGuess["kind"], { readonly at: number; readonly value: string }[]>();
  for (const [at, source] of sources.entries()) {
    const session = sessions[at];
    if (!session || source.isVerbatim) continue;
    const columns = describeInferredColumns(source);
    if (columns !== undefined) addToGroup(byColumns, columns, at);
    for (const { kind, value } of rowGuesses(session, source))
      if (!source.warning?.includes(`“${value}”`)) addToGroup(byKind, kind, { at, value });
  }
  const values = [...byKind].flatMap(([kind, found]): readonly Guess[] => {
    const [one, most] = wordings[kind];
    const rows = [...new Set(found.map(({ at }) => at))];
    return rows.length >= sharedRowsMin && rows.length * 2 > sessions.length
      ? [{ text: `${most}, as with ${quote(found[0]?.value ?? "")}. Check them.`, sessions: rows }]
      : found.map(({ at, value }) => ({ text: `${quote(value)} ${one}`, sessions: [at] }));
  });
  return [...[...byColumns].map(([text, rows]) => ({ text, sessions: rows })), ...values];
}

const columnContents: Partial<Record<ColumnKind, string>> = {
  date: "the dates",
  paper: "the papers",
  topic: "the titles",
  presenter: "the presenters",
};

function describeInferredColumns({ fields }: SessionSource): string | undefined {
  const guesses = fields.flatMap(({ name, column, origin }) =>
    origin === "inferred" && columnContents[column] ? `“${name}” for ${columnContents[column]}` : [],
  );
  return guesses.length === 0
    ? undefined
    : `Columns were chosen by their contents: ${joinList([...new Set(guesses)])}.`;
}

function rowGuesses(session: PageSession, source: SessionSource): readonly RowGuess[] {
  const isTyped = (name: string): boolean => source.typed.some(({ field }) => field === name);
  return [
    ...source.fields.flatMap(({ origin, text }) => guess("surplus", origin === "surplus" && stripMarkup(text))),
    ...(isTyped("date") ? [] : dateGuesses(session, source)),
    ...(isTyped("title") ? [] : titleGuesses(session, source)),
    // Chapters have checks of their own, in `books` and cross-check.ts.
    ...session.readings.flatMap((reading) => (chapterOf(reading) ? [] : readingGuesses(reading, session, source))),
    ...(isTyped("presenter") ? [] : presenterGuesses(session, source)),
  ];
}

const linesOf = (texts: readonly { readonly text: string }[]): readonly string[] =>
  texts.flatMap(({ text }) => splitCellLines(text)).map((line) => withoutBullet(line.replace(/^\s*#+\s/, "")));

const labelledLines = ({ fields }: SessionSource, ...columns: readonly ColumnKind[]): readonly string[] =>
  linesOf(fields.filter(({ column }) => columns.includes(column)));

const isSameText = (one: string, other: string): boolean => normaliseWords(one) === normaliseWords(other);
const contains = (line: string, text: string): boolean =>
  normaliseWords(stripMarkup(line)).includes(normaliseWords(text));

const withoutLinks = (line: string): string =>
  stripMarkup(findLinks(line).reduce((rest, link) => rest.replace(link.text, " "), withoutPageLinks(line)));

/** Whether `text` is all of a labelled line, apart from links and a label. */
const fills = (line: string, text: string): boolean =>
  [line, parseKnownLabel(line)?.rest ?? ""].some((each) =>
    [withoutLinks(each), stripMarkup(each), each].some((whole) => isSameText(whole, text)),
  );

const isQuoted = (line: string, text: string): boolean =>
  [...line.matchAll(/["“«„]([^"“”«»„]+)["”»“]/g)].some(([, inner = ""]) => isSameText(stripMarkup(inner), text));

/** A date within a sentence may be when the paper appeared, or a deadline. "Week 3" may come before it. */
const startsWithDate = (line: string): boolean =>
  [line, line.replace(/^\W*(?:\p{L}+ (?:#?\d+|of)\W+)?/u, "")].some((text) => splitLeadingDate(text));

function dateGuesses({ meeting }: PageSession, source: SessionSource): readonly RowGuess[] {
  if (meeting === undefined) return [];
  const { fields, read, cells, hasHeading, hasInferredYear } = source;
  const dates = fields.filter(({ column }) => column === "date");
  const datedLines = dates.flatMap(({ text, line }) => (/\d/.test(text) ? line : []));
  const isCertain =
    dates.length > 0 ? datedLines.length > 0 : hasHeading || linesOf(cells).map(stripMarkup).some(startsWithDate);
  const joined = fields.filter(
    ({ column, line }) => column === "paper" && !datedLines.includes(line) && dates.some((date) => date.line === line),
  );
  return [
    ...(isCertain ? joined.flatMap(({ text }) => guess("joined", stripMarkup(text))) : guess("date", read.date)),
    ...guess("year", hasInferredYear && read.date),
  ];
}

/** A heading is a title, unless a part of it may be the speaker's name. */
function isTitleHeading({ presenter }: PageSession, { hasHeading, read: { title } }: SessionSource): boolean {
  const isName = (part: string): boolean => part.includes(" ") && isSpeakerList(part) && !isKnownTitle(part);
  const parts = title.split(/ [-–—|] |[:,()]| by /).map((part) => part.trim());
  return hasHeading && (presenter === undefined ? !parts.some(isName) : !contains(title, presenter));
}

/** Checks a title that is the meeting's own, rather than that of a reading. */
function titleGuesses(session: PageSession, source: SessionSource): readonly RowGuess[] {
  const { title } = source.read;
  const isBorrowed = session.readings.some((each) => chapterOf(each) || contains(each.title, title));
  if (isBorrowed || isPlaceholder(title) || /^\p{L}+ \d+$/u.test(title)) return [];
  const isCertain =
    isTitleHeading(session, source) ||
    labelledLines(source, "topic", "paper").some((line) => fills(line, title)) ||
    linesOf(source.cells).some((line) => isQuoted(line, title));
  return guess("title", !isCertain && title);
}

/** Parts of a citation, which titles rarely have. */
const citationParts = [
  // Authors.
  /\bet\.? al\b|\bby \p{Lu}\S+ \p{Lu}\S+(?<!ing|ion)$/u,
  // A venue with its year, or the paper's status.
  /[\p{L},.] ?(?:['’]\d\d|(?:19|20)\d\d)\b|[,([] ?\p{Lu}{3,} ?\d\d\b/u,
  /\([^()]*\b(?:draft|preprint|submission|report|post)\)/i,
  // An address, or the title itself in quotation marks.
  /https?:|["“]\S+ \S+ [^"“”]+["”]/,
];

const isCitation = (title: string): boolean =>
  citationParts.some((part) => part.test(title)) || (/,.*, (?:and|&) /.test(title) && isSpeakerList(title));

/** A venue is a name with an acronym or a year, unlike "Section 4" or "for beginners". */
const isVenue = (text: string): boolean =>
  /^\W*(?:\p{Lu}|\d|ar[Xx]iv|in )/u.test(text) &&
  /['’]\d\d|\d{4}|\p{Lu}\p{L}*\p{Lu}|ar[Xx]iv|Journal|Proc|Trans/u.test(text);

/** Whether a link leads to a publisher or an archive, or to a PDF on the web under a whole title. */
const isEvidentPaper = (label: string, target: string): boolean =>
  looksLikePaper({ label, target: isShort(label) || !isWebUrl(target) ? target.replace(/\.pdf\b/i, "") : target });

const isShort = (label: string): boolean => splitWords(label).length < titleWordsMin;

function readingGuesses(reading: PageReading, session: PageSession, source: SessionSource): readonly RowGuess[] {
  const { title, link, authors, year, venue } = reading;
  const labelled = labelledLines(source, "paper", "topic");
  const lines = [...labelled, ...linesOf(source.cells)];
  const label = lines.flatMap(findLinks).find(({ target }) => target === link)?.label ?? "";
  const isUnder = (text: string, ...columns: readonly ColumnKind[]): boolean =>
    allWordsOccurIn(text, ...labelledLines(source, ...columns));
  const hasOddVenue = venue !== undefined && !isVenue(venue) && !isUnder(venue, "venue");
  const isLinkText = isSameText(label, title);
  const isSetApart =
    (isLinkText && !(isShort(label) && hasOddVenue)) ||
    [title, label || title].some(isKnownTitle) ||
    labelled.some((line) => fills(line, title)) ||
    lines.some((line) => isQuoted(line, title));
  const isReading =
    link === undefined ||
    isUnder(link, "paper", "link") ||
    isEvidentPaper(title, link) ||
    resolvePaper(reading).known !== undefined;
  const isAsideLink = !isGenericLabel(label) && isShort(label) && !contains(title.replace(/[([].*/, ""), label);
  // Authors usually come with a year, initials or "et al.".
  const names = authors.join(", ");
  const mayPresent = !session.presenter && authors.length < 3 && year === undefined && !names.includes(".");
  // `doubtAboutReading` reports a reading that has only an address.
  if (title === link) return [];
  return [
    ...(isSetApart ? guess("citation", isCitation(title) && title) : guess("title", title)),
    ...guess("reading", isSetApart && !isReading && title),
    ...guess("link", isAsideLink && !isLinkText && !isUnder(label, "link") && label),
    ...guess("venue", hasOddVenue && venue),
    ...guess("authors", mayPresent && !isUnder(names, "authors") && names),
  ];
}

/** Words that label a name in a sentence. "We present" may only start an abstract. */
const presenterLabel =
  /(?:presented|lea?d) by|(?:presenter|presenting|lead|speaker):|\b(?:presents|leads|will (?:present|lead))\b/i;

function presenterGuesses({ presenter, groups }: PageSession, source: SessionSource): readonly RowGuess[] {
  if (presenter === undefined) {
    const [first] = groups.flatMap(({ points }) => points);
    return guess("point", first !== undefined && isSpeakerList(first.text) && stripMarkup(first.text));
  }
  const introduced = linesOf(source.cells)
    .filter((line) => presenterLabel.test(line))
    .map((line) => splitTrailingPresenter(`; ${stripMarkup(line)}`).presenter);
  const isLabelled = allWordsOccurIn(presenter, ...labelledLines(source, "presenter").map(stripMarkup), ...introduced);
  return guess("presenter", !isLabelled && presenter);
}
