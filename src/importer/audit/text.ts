// Checks that every link and every title on the page became a reading, or is evidently something else.
import { allWordsOccurIn, splitWords } from "../../reading/words";
import { isAuthorList } from "../citations/author-names";
import { buildCitation, parseCitation } from "../citations/citation";
import { quotedTitleIn } from "../citations/citation-forms";
import { classifyText } from "../citations/entries";
import { canonicalLink } from "../citations/identifiers";
import { withAddedSessions } from "../edits";
import type { PageReading } from "../page";
import { linkToReading } from "../similar";
import { columnKindOf, isAsideColumn } from "../text/column-names";
import { fieldForLabel, fieldLabels, parseKnownLabel } from "../text/labels";
import { findLinks, isCourseMaterialLink, isGenericLabel, isReadingTarget, looksLikePaper } from "../text/links";
import { isCourseMaterial, isTemplateTarget, type MarkdownLink } from "../text/links";
import { bulletPattern, isPlaceholder, withoutBullet } from "../text/plain";
import { addReading, type Audit, citedBy, type Entry, titled } from "./context";
import { classifyItems, labelsAbove } from "./items";
import {
  citationPattern,
  deadlinePattern,
  chapterPattern,
  isCoursework,
  isTitleLike,
  type Passage,
  phrasesIn,
} from "./passages";
import { datesIn, isPerson, plainText, publisherPattern } from "./passages";

/** Words that structure a schedule, and need not reappear in the result. */
const structural = "session week meeting lecture module tbd tba tbc none true false by optional presented presents led";
const assignment = /^.{0,30}\bread(?:ings?)?\b(?! (?:group|club|list|sched))/i;
const backlog =
  /\b(?:backlog|wish ?list|suggest(?:ed|ions)|candidates?|future|potential|propos(?:ed|als)|choose|ideas|pool|(?:additional|further) readings?)\b/i;
/** A list outside the sessions that is longer than this holds candidates, whatever its heading says. */
const strayItemsMax = 10;
/** A course's forums, polls and submission pages. */
const coursePage = /\/(?:discussion_topics|assignments)\/\d|[/.](?:piazza\.com|edstem\.org|doodle\.com)\//;
/** Files that are named as slides or as notes for a lecture. */
const lectureFile = /slides?\.\w+$|\/lecture[-_]?notes\//i;

const italicTitle = /(?<![*\w])([*_])\p{Lu}[^*_]* \p{Lu}[^*_]*\1(?![*\w])/u;
/** The start of a citation such as "Holm, A. (2019). Old logs" or "Holm, A. (in press). Old logs". */
const authorYear = /^[^()]+\((?:\d{4}[a-z]?|in press|forthcoming|preprint)\)\. /i;

/** A passage, with its place among the sessions and the lists. */
interface Placed extends Passage {
  /** The session that the passage belongs to, and the nearest ones above and below it. */
  readonly owner: Entry | undefined;
  readonly above: Entry | undefined;
  readonly below: Entry | undefined;
  /** A "cell" is in a column of papers, and a "line" passes `expectsReading`. See items.ts for the others. */
  readonly kind: "cell" | "line" | "entry" | "chapter" | undefined;
  readonly group: string | undefined;
  /** The links and titles that count as imported. An entry must be a reading of its own session. */
  readonly cited: ReadonlySet<string>;
}

const citedIn = (entries: readonly Entry[]): ReadonlySet<string> =>
  new Set(entries.flatMap(citedBy).flatMap((each) => [each, canonicalLink(each)]));

export function findUnusedText(audit: Audit): void {
  const { page, entries, passages } = audit;
  const result = JSON.stringify([page.season, entries, page.cancelled, page.tables, fieldLabels, structural]);
  const imported = new Set(splitWords(`${result} ${result.replace(/<\/?su[bp]>/g, "")}`.replace(/\\[nt]/g, " ")));
  const isLost = (word: string): boolean => /^\D\D+$/.test(word) && !imported.has(word);
  const [kinds, labels, everyCited] = [classifyItems(audit), labelsAbove(audit), citedIn(entries)];
  // If the page yields no readings, they may be in a column that was not recognised.
  const isUnread = entries.every(({ line, source }) => line === undefined || source.read.readings === "");
  const mayHoldPapers = (name: string): boolean => isUnread && !isAsideColumn(name.replace(/assignment|homework/i, ""));
  const all = page.tables.flatMap((table) => table.columns);
  const columns = all.filter(({ name, column }) => (column === "other" ? mayHoldPapers(name) : column === "paper"));
  // Passages and entries are both in page order.
  let next = 0;
  for (const passage of passages) {
    const owner = audit.bySession.get(passage.session);
    if (owner && isInMinutes(passage, owner)) continue;
    while ((entries[next]?.line ?? Infinity) < passage.line) next++;
    let after = next;
    while (entries[after]?.line === passage.line) after++;
    const [above, below] = [entries[next - 1], entries[after]?.line === undefined ? undefined : entries[after]];
    const [group, isCell] = [labels.get(passage), owner && columns.some(({ name }) => name === passage.column)];
    const isLine = (owner ?? above) && expectsReading(passage, group, owner ?? (below && above));
    const kind = isCell ? "cell" : (kinds.get(passage) ?? (isLine ? "line" : undefined));
    const cited = owner && kind === "entry" ? citedIn([owner]) : everyCited;
    const at: Placed = { ...passage, owner, above, below, kind, group, cited };
    const phrases = checkPassage(audit, at).filter((each) => fieldForLabel(each).field === "none");
    const lost = phrases.find((each) => splitWords(each.replace(/^[^:]*: /, "")).some(isLost));
    if (lost !== undefined)
      offer(audit, { ...at, group: undefined }, "Text that was not imported", titled(lost), [lost]);
  }
}

/** Minutes are imported whole, so the papers that they mention have not been left out. */
function isInMinutes({ text }: Passage, { arePointsMinutes, groups, record }: Entry): boolean {
  const listed =
    arePointsMinutes === true ? groups.flatMap(({ title, points }) => [title, ...points.map((each) => each.text)]) : [];
  return [...listed, ...record].some((line) => line.includes(withoutBullet(text)));
}

/** Whether an unlinked line is under a label for readings, is styled as a citation, or is in a session without any. */
function expectsReading({ text, line, column }: Passage, label: string | undefined, session?: Entry): boolean {
  const isBody = label !== undefined && !column && line !== session?.line && !text.startsWith("#");
  if (!isBody || !findLinks(text).every(isCourseMaterialLink)) return false;
  const [{ field }, plain] = [fieldForLabel(parseKnownLabel(text)?.name ?? label), withoutAsides(text)];
  const isProse = plain.length > 200 && !authorYear.test(text);
  if (field !== "none" || !session || isProse || isCoursework(label)) return field === "reading";
  const isOther = /^\P{Lu}*$|\||[.?!]\W*$/u.test(plain) || isCoursework(plain) || datesIn(plain).length > 0;
  return italicTitle.test(text) || authorYear.test(text) || (session.source.read.readings === "" && !isOther);
}

/** Returns the plain text without links and bracketed remarks. A year or status is part of the citation. */
const withoutAsides = (text: string): string =>
  plainText(text, "").replace(/\s*(?:\((?!\d|(?:in press|forthcoming|preprint)\)\. )[^()]*\)|\[[^[\]]*\])/g, "");

/** Reports text that could become a reading. The first of the `quotes` is shown, and the others are its aliases. */
function offer({ report, passages }: Audit, at: Placed, problem: string, reading: PageReading, quotes: string[]): void {
  const [{ owner, above, below, column }, [text = "", ...aliases]] = [at, quotes];
  if (owner) {
    const fixes = { "Add as reading": addReading(owner, reading) };
    return void report(problem + (column && ` in “${column}”`), { ...at, aliases }, text, fixes);
  }
  const heading = plainText(passages.findLast(({ line, text }) => line < at.line && /^#|:\W*$/.test(text))?.text ?? "");
  const list = above && below ? undefined : candidateListOf(passages, at, heading);
  const subject = {
    ...at,
    list,
    group: list ? undefined : at.group,
    aliases: [...aliases, `A paper under “${heading}”`],
  };
  report(`Possible readings ${above && below ? "between" : "outside"} the sessions`, subject, text, {
    "Add to the session above": !list && above && addReading(above, reading),
    "Add to the session below": !list && below && addReading(below, reading),
    "Add as session": (all) => withAddedSessions(all, [{ readings: [reading] }]),
  });
}

/** Names the list of candidate papers that a passage is in, if any. `label` is the nearest heading or label. */
function candidateListOf(passages: readonly Passage[], at: Passage, label: string): string | undefined {
  const isBoundary = ({ text, session }: Passage): boolean => text.startsWith("#") || session !== undefined;
  const start = passages.findLastIndex((each) => each.line < at.line && isBoundary(each));
  const end = passages.findIndex((each, index) => index > start && isBoundary(each));
  const items = passages.slice(start + 1, end < 0 ? undefined : end).filter(({ text }) => bulletPattern.test(text));
  // A list that follows a session without a heading may belong to that session.
  const heading = passages[start]?.session === undefined ? plainText(passages[start]?.text ?? "") : "";
  return heading && items.length > strayItemsMax ? heading : [label, heading].find((name) => backlog.test(name));
}

/** Returns the unlinked entries of a line, apart from labels and coursework and, in a cell, remarks and authors. */
function unlinkedEntries(text: string, isItem: boolean): readonly string[] {
  const parts = plainText(text, "¶")
    .split(/;|(?<=¶) (?:and|&|\+) /)
    .map((part) => part.trim());
  const isOther = (part: string): boolean =>
    isPlaceholder(part) ||
    isCourseMaterial(part.replace(/ \(.*\)$/, "")) ||
    (!isItem && (isCoursework(part) || (/,| and | et al/.test(part) && isAuthorList(part, false))));
  // A whole list item needs no capital letter, and may be a question.
  const shape = isItem ? /^(?!No |\w+\W*\d+$)[^¶]*\p{L}[^¶]*[^:¶]$/u : /^(?!No |\w+\W*\d+$)\p{Ll}*\p{Lu}[^¶]*[^?:¶]$/u;
  return parts.filter((part) => shape.test(part) && !isOther(part));
}

/** Whether a passage is evidently a discussion point, a caption, a chapter or the citation of an imported reading. */
function isAccountedFor({ text, owner, kind, cited }: Placed): boolean {
  const [{ readings = [], groups = [] }, plain] = [owner ?? {}, plainText(text)];
  const points = groups.flatMap((group) => (group.title !== "Points" || text.includes("?") ? group.points : []));
  // The parser takes any nested question for a point, but a title is capitalised throughout.
  const mayBeTitle = kind === "entry" && !/ \p{Ll}{4}/u.test(text);
  const isPoint = !mayBeTitle && points.some((point) => point.text.includes(text.slice(-12)));
  const headsList = owner?.source.cells.some((cell) => cell.text.replace(/\n+|<br>/g, "").startsWith(`${text}- `));
  const isCaption = headsList === true && text.startsWith("**") && readings.length > 0 && !citationPattern.test(text);
  const isQuoted = plain.match(/["“”]/g)?.length === 2 && readings.some(({ title }) => title === quotedTitleIn(plain));
  const isAdded = kind === "line" && cited.has(wholeReading(withoutAsides(text)).title);
  return (
    isPoint ||
    isAdded ||
    /^\W*questions?\b/i.test(text) ||
    isCaption ||
    kind === "chapter" ||
    isQuoted ||
    cited.has(plain)
  );
}

/** Returns the phrases that are neither used nor reported. */
function checkPassage(audit: Audit, passage: Placed): readonly string[] {
  const { text, column, owner, above, below, kind, cited } = passage;
  const { readings = [], presenter = "", where = "", title = "", groups = [] } = owner ?? {};
  const isListed = kind === "cell" || kind === "entry";
  const links = findLinks(text).filter(({ target }) => isReadingTarget(target));
  const isCited = ({ label, target }: MarkdownLink): boolean =>
    isTemplateTarget(target) && label !== ""
      ? readings.some((each) => each.title.includes(label))
      : cited.has(canonicalLink(target));
  const hasCited = links.some(isCited);
  const isItem = kind === "entry" && !hasCited;
  const isAssigned = assignment.test(`${column} ${text}`);
  const isBelowHeading = (from: number): boolean =>
    audit.page.importReport.slice(from + 1, passage.line).some((each) => each.text.startsWith("#"));
  const followsLast = !owner && bulletPattern.test(text) && above?.line !== undefined && !isBelowHeading(above.line);
  const isInSchedule = Boolean(owner ?? (above && below)) || isAssigned || followsLast;
  const isLabelled = /^\W*(?:\w+ )?(?:notes|slides|code)\W*:/i.test(text) || /code/i.test(column);
  const isAside =
    isLabelled ||
    deadlinePattern.test(isItem || kind === "line" ? text.replace(/ \(.*?\)/g, "") : text) ||
    (kind !== "cell" && isAsideColumn(column) && !assignment.test(text));
  const fields = [presenter, where, ...readings.map(({ authors, venue }) => authors.length && [authors, venue])].join();
  const used = [
    fields,
    groups.map((each) => each.title),
    // An item that only supplied the session's title is still missing from its readings.
    isItem ? "" : [title, owner?.source.read.title],
    ...readings.map((each) => each.title),
    "and et al by",
  ].join();
  const isUsed = (phrase: string): boolean =>
    cited.has(phrase) || allWordsOccurIn(phrase.replace(/^[\w ]{1,12}: /, ""), used);
  const isVenue = columnKindOf(column) === "venue" && readings.some(({ link }) => link);
  const prose = isVenue || isAccountedFor(passage) ? "" : plainText(text, ";");
  const phrases = phrasesIn(prose).filter((each) => !isUsed(each));
  const isBare = owner !== undefined && readings.length === 0 && column === "" && !/[.?!:]$/.test(text);
  const isExpected = !hasCited && (citationPattern.test(text) || italicTitle.test(text) || isAssigned || isBare);
  const mayCite = citationPattern.test(text) || (!isAside && (!!owner || (isInSchedule && bulletPattern.test(text))));
  const titles = phrases.filter(
    (each) => mayCite && (isTitleLike(each, isExpected) || (chapterPattern.test(each) && !links[0])),
  );
  // Among readings, an entry need not look like a title.
  const entries =
    isListed && prose !== "" && !isAside && !parseKnownLabel(text) && titles.length === 0
      ? unlinkedEntries(text, isItem)
      : [];
  // A title beside a link may have been taken for its authors.
  const isKnown = (each: string): boolean =>
    hasCited ? readings.some(({ title }) => title.includes(each)) : isUsed(each);
  const lines = kind === "line" && prose !== "" && !isAside ? unlinkedEntries(withoutAsides(text), true) : [];
  // A citation starts with its authors, who may also have written another of the readings.
  const isNew = (each: string): boolean => !isKnown(phrasesIn(each.replace(authorYear, ""))[0] ?? "");
  const names = [...titles, ...[...entries, ...lines].filter(isNew)];
  const strays = links.filter((link) => {
    const { label, target } = link;
    if (target === owner?.recording && !publisherPattern.test(target) && !isListed) return false;
    if (isCited(link) || isVenue || (hasCited && isGenericLabel(label) && /\p{L}/u.test(label))) return false;
    if ((coursePage.test(target) && !isListed) || (label === "" && isTemplateTarget(target) && !owner)) return false;
    const isOnlyLink = !hasCited && (names.length > 0 || isAssigned);
    if (publisherPattern.test(target) || (isOnlyLink && /report|notes|summary/i.test(label) && !isLabelled))
      return true;
    const [isPaper, isShort] = [looksLikePaper(link), splitWords(label).length < 3];
    if (isListed && !isShort && !isCoursework(label)) return true;
    if (label === title && lectureFile.test(target)) return false;
    if (isCourseMaterialLink(link) || (isCoursework(label) && (isShort || !isPaper))) return false;
    const isSupplement = isGenericLabel(label) && !deadlinePattern.test(text);
    if (isLabelled || (isAside && isShort && (isSupplement || !isPaper))) return false;
    const isField = where.includes(target) || (label !== "" && allWordsOccurIn(label, fields));
    const isPage = isPerson(link) || (label === title && !/^http|^\{/.test(target));
    return (isPaper && !where.includes(target)) || (!isField && isInSchedule && !isPage);
  });
  offerAll(audit, passage, names, strays);
  return names.length > 0 ? [] : phrases;
}

function wholeReading(text: string, link?: string): PageReading {
  const read = parseCitation(text);
  // A quotation may name only one part of the reading, as in '"Preface" to Old Logs' or a list of chapters.
  if (/^(?:to|of|and) /.test(read.venue ?? "") || text.split(/["“”]/).length > 3) return titled(text, link);
  return { ...buildCitation(quotedTitleIn(read.title) ?? read.title, read, link), role: "primary" };
}

/** An entry in a list of readings is reported whole and once, because its `names` are fragments of one citation. */
function offerAll(audit: Audit, passage: Placed, names: readonly string[], strays: readonly MarkdownLink[]): void {
  if (names.length + strays.length === 0) return;
  const [{ title = "", readings = [] }, whole] = [passage.owner ?? {}, plainText(passage.text)];
  const quote = (name: string, link = ""): string => `${name} ${isTemplateTarget(link) ? "" : link}`.trim();
  const cited = classifyText(passage.text, "none").readings.filter((each) => each.title && each.year);
  // A link with a label such as "pdf" belongs to the title beside it.
  const untitled = names.length > 0 ? strays.find(({ label }) => !label.includes(" ")) : undefined;
  const named = names.map((name, at) => titled(name, at === 0 ? untitled?.target : undefined));
  const quotes = named.map((each) => quote(each.title, each.link));
  const [links, problem] = [strays.filter((each) => each !== untitled), "Text that may name a reading"];
  const isNew = !readings.some((each) => whole.includes(each.title));
  const [only] = cited.length === 1 && links.every(({ target }) => target === cited[0]?.link) ? cited : [];
  if (names.length > 0 && isNew && only) return offer(audit, passage, problem, only, [whole, ...quotes]);
  const isLine = passage.kind === "line";
  if (names.length > 0 && (isLine || (isNew && passage.kind === "entry" && !whole.includes(";")))) {
    const text = isLine ? withoutAsides(passage.text) : plainText(passage.text, "").replace(/\s*\[\]/g, "");
    offer(audit, passage, problem, wholeReading(text, untitled?.target), [whole, ...quotes]);
  } else named.forEach((reading, at) => offer(audit, passage, problem, reading, quotes.slice(at, at + 1)));
  for (const link of links) {
    const parsed = cited.find((each) => each.link === link.target);
    const isPaper = parsed !== undefined || looksLikePaper(link) || splitWords(link.label).length > 4;
    const [reading, shown] = [parsed ?? linkToReading(link, title), quote(link.label, link.target)];
    offer(audit, passage, `${isPaper ? "Papers" : "Links"} that were left out`, reading, [shown]);
  }
}
