// Joins the cells that name a chapter, such as "2" under Chapter and "Leader election" under Title, into one reading.
import { chapterOf } from "#reading/papers/books/chapter";
import { isNumberList, namesChapter, pageRangeIn, withChapterWord } from "../books/chapter-text";
import { isBookColumn, isChapterColumn, isSectionColumn, isTitleColumn } from "../text/column-names";
import { findLinks, isCourseMaterialLink, isGenericLabel } from "../text/links";
import { isPlaceholder, splitCellLines, stripMarkup } from "../text/plain";
import type { ScheduleCell } from "./row-cells";

type Row = readonly ScheduleCell[];

const isBook = ({ column, name }: ScheduleCell): boolean => column === "paper" && isBookColumn(name);
const isFilled = ({ text }: ScheduleCell): boolean => /[\p{L}\p{N}]/u.test(text) && !isPlaceholder(text);

/** A book that is named once applies to the rows below it. */
export function withChaptersNamed(rows: readonly Row[]): readonly Row[] {
  let book = "";
  return rows.map((cells) => {
    book = cells.find((cell) => isBook(cell) && isFilled(cell) && !/^(?:same|ditto)$/i.test(cell.text))?.text ?? book;
    return withChapterNamed(cells, book);
  });
}

/** Returns a cell's lines as titles, with "Chapter" before any number that stands for one. */
function titlesIn({ name, text }: ScheduleCell): readonly string[] {
  const lines = splitCellLines(text).map((line) => line.trim().replace(/^(\d+)\.0$/, "$1"));
  const hasNumbers = isChapterColumn(name) || isSectionColumn(name) || lines.every(isNumberList);
  return lines.map((line) =>
    hasNumbers ? withChapterWord(stripMarkup(line).replace(/^\[([^\]]*)\]/, "$1")) : stripMarkup(line),
  );
}

/** A topic's cell stays, because it also names the meeting. */
function withChapterNamed(cells: Row, bookText: string): Row {
  const filled = cells.filter(isFilled);
  const papers = filled.filter((cell) => cell.column === "paper" && !isBook(cell));
  const topic = filled.find(({ column }) => column === "topic");
  const pages = filled.find(({ column, text }) => column === "pages" && pageRangeIn(text));
  const span = pages && pageRangeIn(pages.text);
  const numbered = [...papers, ...(topic && papers.length === 0 && (span ?? bookText) ? [topic] : [])].filter(
    (cell) =>
      (findLinks(cell.text).length < 2 || !namesChapter(cell.text)) &&
      titlesIn(cell).every((title) => chapterOf({ title })),
  );
  const sections = numbered.length > 1 ? numbered.find(({ name }) => isSectionColumn(name)) : undefined;
  const main = numbered.find((cell) => cell !== sections) ?? (papers.length === 0 ? pages : undefined);
  // A line that names its own book or track is a reading of its own.
  if (!main || titlesIn(main).some((title, at) => at > 0 && chapterOf({ title })?.book)) return cells;
  const label = main === pages ? `Pages ${span}` : titlesIn(main).join("; ");
  const chapter = chapterOf({ title: label });
  const isNumbers = isChapterColumn(main.name) || label !== splitCellLines(main.text).map(stripMarkup).join("; ");
  if (!isNumbers && !span && bookText === "") return cells;
  const book = chapter?.book === "" ? stripMarkup(bookText) : "";
  const names = [...papers.filter(({ name }) => isTitleColumn(name)), topic];
  const title = chapter?.name === "" ? names.find((cell) => cell && cell !== main) : undefined;
  const whole = [
    book === ""
      ? label
      : `${book}, ${label.replace(/^Sections?/, "ch.").replace(/^[CP](?=\p{Ll})/u, (letter) => letter.toLowerCase())}`,
    sections && `, sections ${stripMarkup(sections.text)}`,
    title && `: ${splitCellLines(title.text).map(stripMarkup).join(", ")}`,
    span && main !== pages && ` (pp. ${span})`,
  ]
    .filter(Boolean)
    .join("");
  const links = [main.text, title === topic ? "" : (title?.text ?? ""), book && bookText].flatMap(findLinks);
  // A link that is not on the chapter's own words is left to the parser of citations.
  if (
    findLinks(main.text).some(
      (link) => isCourseMaterialLink(link) || (isGenericLabel(link.label) && !/\d/.test(link.label)),
    )
  )
    return cells.map((cell) => (cell === main ? { ...cell, text: withChapterWord(cell.text) } : cell));
  // A link to one of several chapters would not open the others.
  const isOneLink = findLinks(main.text).length < 2;
  const text = links[0] && isOneLink ? `[${whole}](${links[0].target})` : whole;
  const isJoined = (cell: ScheduleCell): boolean =>
    cell !== topic && ([title, sections, pages].includes(cell) || (isBook(cell) && book !== ""));
  return cells.flatMap((cell) =>
    cell === main
      ? { ...cell, column: "paper", text, ...(!isOneLink && { written: cell.text }) }
      : isJoined(cell)
        ? []
        : cell,
  );
}
