// Fills a session from the cells of one row. Tables, spreadsheets, YAML entries and list items all come through here.
import { isOnlyDate } from "#reading/dates/dated-text";
import { isAuthorList, parseAuthors } from "../citations/author-names";
import { buildCitation, lastYearInText, parseCitation, roundTripSafeCitation } from "../citations/citation";
import { type ClassifiedText, classifyText } from "../citations/entries";
import type { SessionBuilder } from "../builders";
import type { LabelledText, PageReading } from "../page";
import { type ColumnKind, isTitleColumn, isTypeColumn, normaliseColumnName } from "../text/column-names";
import { fieldForLabel, isOptionalReadingLabel, parseKnownLabel } from "../text/labels";
import {
  callTarget,
  formatMarkdownLink,
  isCourseMaterial,
  isCourseMaterialLink,
  isWebUrl,
  findLinks,
  looksLikePaper,
  withoutPageLinks,
} from "../text/links";
import { cleanTitle, isPlaceholder, splitCellLines, stripMarkup, withoutBullet } from "../text/plain";
import { isPaperDetail, isReadingList, numberCellPattern } from "./columns";
import { splitTrailingPresenter } from "./presenters";
import { isSpeakerList } from "./talk-line";
import { startsWithChapter } from "../books/chapter-text";
import { kindNamed } from "../text/kind-names";

export interface ScheduleCell {
  readonly column: ColumnKind;
  readonly name: string;
  readonly text: string;
  /** Absent if a layout has cut the text out of an unlabelled line. */
  readonly origin?: LabelledText["origin"];
  /** The cell as it was written, if `text` omits an aside or a value that was replaced. */
  readonly written?: string;
  /** A spreadsheet cell is plain text, not Markdown. */
  readonly isPlain?: boolean;
  /** The cell lists readings besides the row's main paper. */
  readonly isFurther?: boolean;
}

export const hasCellContent = ({ text }: Pick<ScheduleCell, "text">): boolean =>
  text.includes("](") || stripMarkup(text) !== "";

const clock = /\d{1,2}[:.h]\d{2}\s*(?:[ap]\.?m(?!\p{L}))?|\d{1,2}\s*[ap]\.?m(?!\p{L})/iu;
/** "Discussion: " or "Lecture: " before a linked paper. */
const meetingKind = /^[\s*]*(?:discussion|lecture|talk|paper|reading)\**\s*[:：]\**\s*/i;

/** The lecture's number on a line above its date. */
const leadingNumber = /^(\d{1,2})\s*(?:<br\s*\/?>|\n)(?=.*\d)/;

export function readCells(session: SessionBuilder, row: readonly ScheduleCell[]): void {
  for (const { name, column, text, origin } of row) if (origin) session.addField({ name, column, text, origin });
  const cells = withPresenter(withLabelledPapers(withMainPaperFirst(row))).filter(
    (cell) => hasCellContent(cell) && (cell.column === "other" || !isPlaceholder(cell.text)),
  );
  const texts = (of: ColumnKind): readonly string[] =>
    cells.filter(({ column }) => column === of).map(({ text }) => stripMarkup(text.replace(leadingNumber, "$1: ")));
  // "Friday, 4pm @ room 3" has a place, "Friday @ 4pm" has none.
  const [start = "", place = ""] = [...texts("date"), texts("time").join(" – ")]
    .join(" ")
    .split(/\s*@\s*(?!\s*\d{1,2}(?:[:.]\d\d)?\s*(?:[ap]\.?m|h|uhr))/i);
  const end = clock.test(start) ? clock.exec(texts("end")[0] ?? "")?.[0] : undefined;
  session.set("date", end === undefined ? start : `${start} – ${end}`);
  session.set("where", place);
  session.set(
    "length",
    texts("length")
      .join(" ")
      .replace(/^\d+(?:\.0+)?$/, "$& minutes"),
  );
  const hasPaperColumn = row.some(({ column }) => column === "paper");
  session.hasOnlyTopic ||= !hasPaperColumn && cells.some(({ column }) => column === "topic");
  const kind = kindNamed(cells.find(({ column, name }) => column === "type" || isTypeColumn(name))?.text ?? "");
  for (const cell of cells) {
    const plain = stripMarkup(cell.text);
    const number = cell.column === "number" ? numberCellPattern.exec(plain)?.[1] : undefined;
    if (number !== undefined) session.number ??= Number(number);
    if (cell.column === "topic") readTopic(session, cell, hasPaperColumn);
    else if (cell.column === "presenter") readPresenters(session, cell);
    else if (cell.column === "where") session.set("where", cell.text.replace(/<br>/g, " "));
    else if (cell.column === "pages" || (cell.column === "type" && !kind)) keepCell(session, cell);
    else if (cell.column === "other" || (cell.column === "number" && number !== plain)) keepCell(session, cell);
  }
  const earlier = session.readings.length;
  readPapers(session, cells);
  const from = hasPaperColumn ? earlier : 0;
  if (kind)
    session.readings = session.readings.map((each, at) =>
      at >= from && each.role !== "related" ? { ...each, kind } : each,
    );
  for (const cell of row) if (cell.written !== undefined) keepCell(session, { ...cell, text: cell.written });
}

function keepCell(session: SessionBuilder, { name, text }: ScheduleCell): void {
  session.keep(`${name}: ${splitCellLines(text).join("; ").trim()}`);
}

export const vacancyPattern =
  /^\W*(?:(?:we |still )?(?:needs?|looking for|seeking) (?:an? )?(?:volunteer|presenter|speaker|lead(?:er)?)s?|(?:volunteer|presenter|speaker)s?(?: (?:needed|wanted|welcome)|\?)|unassigned|vacant|up for grabs|your name here)\W*$/i;

/** A link to slides beside a name is not part of it. */
function readPresenters(session: SessionBuilder, { text }: ScheduleCell): void {
  const material = findLinks(text).filter(({ label }) => isCourseMaterial(label));
  const names = material.reduce((rest, link) => rest.replace(link.text, ""), text);
  for (const name of splitCellLines(material.length > 0 ? names.replace(/\(\s*\)|\[\s*\]/g, "") : names))
    if (!vacancyPattern.test(stripMarkup(name))) session.set("presenter", stripMarkup(withoutBullet(name)));
  for (const { label, target } of material)
    session.keep(formatMarkdownLink({ label: label.replace(/[[\]]/g, ""), target }));
}

/** Beside a list of readings, a title with a paper's details is the main reading, and any other is the topic. */
function withMainPaperFirst(cells: readonly ScheduleCell[]): readonly ScheduleCell[] {
  const title = cells.find((cell) => cell.column === "paper" && isTitleColumn(cell.name) && hasCellContent(cell));
  const isList = ({ column, name }: ScheduleCell): boolean => column === "paper" && isReadingList(name);
  if (!title || !cells.some(isList)) return cells;
  const isDescribed = cells.some((cell) => isPaperDetail(cell.column, cell.name) && hasCellContent(cell));
  if (!isDescribed) return cells.map((cell) => (cell === title ? { ...cell, column: "topic" } : cell));
  const others = cells.filter((cell) => cell !== title);
  const isFurther = (cell: ScheduleCell): boolean => isList(cell) && !/required|mandatory|assigned/i.test(cell.name);
  return [title, ...others.map((cell) => ({ ...cell, isFurther: isFurther(cell) }))];
}

/** In a table without a column of papers, a cell's own label counts, as in "paper: [Old Logs](…)". */
function withLabelledPapers(cells: readonly ScheduleCell[]): readonly ScheduleCell[] {
  if (cells.some(({ column }) => column === "paper")) return cells;
  const isPaper = (line: string): boolean =>
    fieldForLabel(parseKnownLabel(line)?.name ?? "").field === "reading" && findLinks(line).length > 0;
  return cells.flatMap((cell): readonly ScheduleCell[] => {
    const lines = splitCellLines(cell.text);
    if (cell.column !== "other" || !lines.some(isPaper)) return [cell];
    return lines.map((text) => {
      const label = parseKnownLabel(text);
      if (isPaper(text)) return { ...cell, column: "paper", text };
      return label && isCourseMaterial(label.name)
        ? { ...cell, name: label.name, text: label.rest }
        : { ...cell, text };
    });
  });
}

/** Whether a line is a speaker's linked name, with an affiliation in brackets. */
const isLinkedSpeaker = (line: string): boolean =>
  /^\[[^[\]]+ [^[\]]+\]\(\S+\)\s*\(\D+\)$/.test(line) && isSpeakerList(line) && !findLinks(line).some(looksLikePaper);

/** Without a presenter column, the presenter may appear above the title, or in brackets after it. */
function withPresenter(cells: readonly ScheduleCell[]): readonly ScheduleCell[] {
  if (cells.some(({ column }) => column === "presenter")) return cells;
  return cells.flatMap((cell): readonly ScheduleCell[] => {
    if (cell.column !== "topic" && cell.column !== "paper") return [cell];
    const [first = "", ...below] = splitCellLines(cell.text);
    if (below.length > 0 && isLinkedSpeaker(first))
      return [
        { ...cell, text: below.join("\n") },
        { ...cell, column: "presenter", text: findLinks(first)[0]?.label ?? "" },
      ];
    if (!cell.text.endsWith(")")) return [cell];
    const { rest, presenter, more } = splitTrailingPresenter(cell.text);
    if (more !== "" || !isAuthorList(presenter, false)) return [cell];
    return [
      { ...cell, text: rest },
      { ...cell, column: "presenter", text: presenter },
    ];
  });
}

/** The first line is the title. In a table without a column of papers, it may also cite the paper. */
function readTopic(session: SessionBuilder, { text, isPlain }: ScheduleCell, hasPaperColumn: boolean): void {
  const [first = "", ...more] = splitCellLines(withoutPageLinks(text));
  const links = findLinks(first);
  const citation = first.replace(meetingKind, "");
  const isCited =
    links.length === 0
      ? startsWithChapter(citation) || parseCitation(citation).form === "citation"
      : links.some((link) => (isWebUrl(link.target) && !callTarget.test(link.target)) || looksLikePaper(link));
  const entries = isCited && !hasPaperColumn ? classifyText(citation, "column") : undefined;
  const asides = links.filter(
    (link) => link.index > 0 && (isCourseMaterialLink(link) || /[[(]/.test(first.charAt(link.index - 1))),
  );
  const bare = asides.reduce((rest, link) => rest.replace(link.text, ""), first);
  const written =
    isPlain === true && links.length === 0
      ? first
      : stripMarkup(withoutBullet(bare.replace(/\s*(?:\(\)|\\?\[\\?\])|(?:\s+[/|])+\s*$/g, "")) || first);
  const title = cleanTitle(entries?.readings[0]?.title || written);
  if (session.title === "" && !isOnlyDate(title)) session.title = title;
  else if (session.title !== title && !(entries && startsWithChapter(title))) session.keep(first);
  if (entries !== undefined && entries.readings.length > 0) session.add(entries);
  if (more.length === 0) return;
  const below = classifyText(more.join("\n"), !hasPaperColumn && more.every(startsWithChapter) ? "column" : "none");
  session.add(below);
  for (const { title: label, link } of hasPaperColumn ? below.readings : [])
    session.doubtedReadings.set(
      link ?? label,
      `“${label || link}” is not in the column of readings. Check that it is one.`,
    );
}

/** Authors, years, venues and links in their own columns are matched to the papers line by line. */
function readPapers(session: SessionBuilder, cells: readonly ScheduleCell[]): void {
  const of = (kind: ColumnKind): readonly ScheduleCell[] => cells.filter(({ column }) => column === kind);
  const entriesOf = (kind: ColumnKind): readonly ClassifiedText[] =>
    of(kind).map(({ name, text, isFurther }) =>
      classifyText(
        text,
        "column",
        isFurther || isOptionalReadingLabel(normaliseColumnName(name)) ? "related" : "primary",
      ),
    );
  const entries = entriesOf("paper");
  const papers = entries.flatMap(({ readings }) => readings);
  const links = entriesOf("link").flatMap(({ readings }) => readings.filter(({ link }) => link !== undefined));
  const detail = (kind: ColumnKind, at: number): string => {
    const lines = of(kind).flatMap(({ text }) => splitCellLines(text).map(stripMarkup));
    if (lines.length === papers.length) return lines[at] ?? "";
    return at === 0 || (kind !== "authors" && papers[at]?.role === papers[0]?.role) ? lines.join(", ") : "";
  };
  const readings = papers.map((paper, at): PageReading => {
    const names = parseAuthors(detail("authors", at));
    const venue = detail("venue", at) || paper.venue;
    const year = lastYearInText(detail("year", at)) ?? lastYearInText(detail("venue", at)) ?? paper.year;
    const authors = names.length > 0 && isAuthorList(names.join(", "), true) ? names : paper.authors;
    const whole = buildCitation(paper.title, { authors, year, venue }, paper.link ?? links[at]?.link);
    return { ...(paper.title === "" ? whole : roundTripSafeCitation(whole)), role: paper.role };
  });
  const points = entries.flatMap((each) => each.points);
  const kept = entries.flatMap((each) => each.kept);
  const hasReadings = papers.length > 0 || session.readings.some(({ link }) => link);
  session.add({ readings: hasReadings ? readings : links.slice(0, 1), points, kept });
  const used = session.readings.map(({ link }) => link);
  for (const cell of of("link")) {
    const text = findLinks(cell.text).reduce(
      (rest, link) => (used.includes(link.target) ? rest.replace(link.text, "") : rest),
      cell.text,
    );
    if (findLinks(text).length > 0 || links.length === 0) keepCell(session, { ...cell, text });
  }
  const described = readings.filter(({ role }) => role === readings[0]?.role);
  for (const cell of of("authors"))
    if (readings.length === 0 || described.some(({ authors }) => authors.length === 0)) keepCell(session, cell);
  if (readings.length === 0) for (const cell of [...of("venue"), ...of("year")]) keepCell(session, cell);
}
