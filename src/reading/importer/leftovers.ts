// Keeps what belongs to no session in the season's text, and explains an empty result.
import { containsOneDate } from "#reading/dates/dated-text";
import { findNumericDates } from "#reading/dates/parse-date-time";
import { cancellationReason } from "#reading/dates/no-meeting";
import { allWordsOccurIn } from "#reading/words";
import { referencedDataFiles } from "./data-files";
import type { PageBuilder } from "./builders";
import type { GroupPage } from "./page";
import type { FinishedSession } from "./sessions";
import { findLinks, formatMarkdownLink } from "./text/links";

/** Keeps the links outside the sessions that the season's text would otherwise lack, such as those in its heading. */
export function preserveSeasonLinks(page: PageBuilder): void {
  const text = [...page.text, ...page.kept, page.description].join("\n");
  const lines = page.lines.filter((_, at) => page.notes[at]?.session === undefined && !page.isVerbatim);
  for (const link of lines.flatMap(findLinks))
    if (!text.includes(link.target)) page.kept.push(formatMarkdownLink(link));
}

/** Keeps a day off in the season's text, where the planner and the website find it. */
export function preserveDayOff(
  page: PageBuilder,
  { builder, session }: FinishedSession,
): GroupPage["cancelled"][number] {
  const lines = builder.lines.map((at) => page.line(at)).filter((line) => line.trim() !== "");
  const summary = [builder.when, builder.title].filter((part) => part !== "").join(": ");
  const isComplete =
    summary !== "" &&
    allWordsOccurIn(lines.join(" ").replace(/(?<!\d)\d{1,2}(?!\d)/g, ""), summary, summary.replace(/\d/g, ""));
  const isShared = builder.isVerbatim || page.sharing(builder).length > 0;
  // Away from the other dates, nothing would show the order of "04/02/2027", or that 46436 is a date.
  const isUnclear =
    findNumericDates(builder.when).some(({ dayFirst }) => dayFirst === undefined) || !lines.some(containsOneDate);
  const day = (builder.isRow && isUnclear && session.meeting?.slice(0, 10)) || undefined;
  const notice = `${day ?? builder.when}: no meeting${builder.title && ` (${builder.title})`}`;
  page.kept.push(...(isShared || day ? [notice] : isComplete ? [summary] : lines));
  const { meeting, when } = session;
  return { title: cancellationReason(builder.title), meeting, when, lines: builder.lines };
}

/** Returns whether the file assigns or exports a list or an object, outside any code block of a page. */
export function rejectSourceCode(page: PageBuilder): boolean {
  const text = page.lines.join("\n");
  const declaration = /^(?:export default|(?:\w+ ){0,2}[\w.]+(?:: [^=\n]+)? ?=) ?[[{]+\s*(?:$|["']?\w+["']?:)/m;
  if (!declaration.test(text) || /^(?:##|```|~~~|\|)|<script\b/im.test(text)) return false;
  page.isVerbatim = true;
  page.failure = "This is source code, which cannot be imported. Convert its data to schedule JSON, and import that.";
  return true;
}

export function explainNoSessions(page: PageBuilder, source: string): string {
  if (page.failure !== undefined) return page.failure;
  const [dataFile] = referencedDataFiles(source);
  if (source.trim() === "") return "The file is empty.";
  if (source.startsWith("%PDF-")) return "This is a PDF. Import its folder, or add it with “Add papers…”.";
  if (source.includes("\0")) return "This is not a text file. Save a spreadsheet as CSV, or a document as HTML.";
  if (page.sessions.length > 0) return "Every session on the page is cancelled or has been deleted.";
  if (dataFile !== undefined)
    return `The page takes its schedule from a data file such as ${dataFile}, which was not found.`;
  if (/\{%-?\s*for\b/.test(source))
    return "The page is a template. Import the published page, or its data file, instead.";
  if (page.tables.length > 0) return "There is a table, but no column was recognised as holding dates or papers.";
  if (/<(?:script|iframe)\b/i.test(source) && page.lines.filter(containsOneDate).length < 2)
    return "The page seems to load its schedule with a script or a frame. Copy the rows from your browser instead.";
  if (page.lines.some(containsOneDate))
    return "The page has dates, but none that starts a heading, list item or table row with a paper.";
  return "The page has neither dates nor links to papers.";
}
