// Joins the cells that name a chapter, such as "2" under Chapter and "Leader election" under Title, into one reading.
import { chapterOf } from "../../reading/papers/chapter";
import { isBookColumn, isChapterColumn, isTitleColumn } from "../text/column-names";
import { findLinks } from "../text/links";
import { isPlaceholder, splitCellLines, stripMarkup } from "../text/plain";
import type { ScheduleCell } from "./row-cells";

/** A topic's cell stays, because it also names the meeting. */
export function withChapterNamed(cells: readonly ScheduleCell[]): readonly ScheduleCell[] {
  const number = cells.find(({ column, name }) => column === "paper" && isChapterColumn(name));
  const text = number?.text.trim().replace(/^(\d+)\.0$/, "$1") ?? "";
  const several = /^\d+(?:\s*[,&+]\s*|[–-]| and )\d/.test(text) ? "s" : "";
  const label = /^\d/.test(text) ? `Chapter${several} ${text}` : text;
  const chapter = chapterOf({ title: label });
  if (!number || !chapter || findLinks(text).length > 0) return cells;
  const others = cells.filter(
    (cell) => cell !== number && splitCellLines(cell.text).length === 1 && !isPlaceholder(cell.text),
  );
  const papers = others.filter(({ column }) => column === "paper");
  const book = chapter.book === "" ? papers.find(({ name }) => isBookColumn(name)) : undefined;
  const title = chapter.name === "" ? papers.find(({ name }) => isTitleColumn(name)) : undefined;
  const topic = chapter.name === "" ? others.find(({ column }) => column === "topic") : undefined;
  const name = stripMarkup((title ?? topic)?.text ?? "");
  const start = book ? `${stripMarkup(book.text)}, ${label.replace(/^C/, "c")}` : label;
  const whole = name === "" ? start : `${start}: ${name}`;
  const [link] = [title, book].flatMap((cell) => findLinks(cell?.text ?? ""));
  return cells
    .filter((cell) => cell !== book && cell !== title)
    .map((cell) => (cell === number ? { ...cell, text: link ? `[${whole}](${link.target})` : whole } : cell));
}
