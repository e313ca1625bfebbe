// Reads a cell as its keeper means it today: with corrections applied, asides set apart from the paper's title, and a
// spreadsheet's day numbers written as dates.
import { twoDigits } from "#base/text";
import { containsOneDate } from "#reading/dates/dated-text";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { addDays } from "#reading/dates/instant";
import type { ColumnKind } from "../text/column-names";
import { escapeLinkTarget, findLinks } from "../text/links";
import { stripMarkup } from "../text/plain";

/** The day numbers of the years 1982 to 2091. Spreadsheets count days from the end of 1899. */
const dayNumber = /^([3-6]\d{4})([.,]\d+)?$/;
const epoch = "1899-12-30";

/** Returns the time for a fraction of a day, such as ".5". */
function timeOf(fraction: string): string {
  const minutes = Math.min(24 * 60 - 1, Math.round(Number(fraction.replace(",", ".")) * 24 * 60));
  return `${twoDigits(Math.floor(minutes / 60))}:${twoDigits(minutes % 60)}`;
}

export const isPdfPath = (text: string): boolean => /^[^:[\]\n]+\.pdf$/i.test(text);

/** Writes out the values that a spreadsheet stores in a form of its own: dates, times and the paths of files. */
export function withPlainValues(text: string, column: ColumnKind): string {
  const [, days, fraction = ""] = (column === "date" && dayNumber.exec(text)) || [];
  if (days) return `${addDays(epoch, Number(days))}${/[1-9]/.test(fraction) ? ` ${timeOf(fraction)}` : ""}`;
  if ((column === "time" || column === "end") && /^0[.,]\d+$/.test(text)) return timeOf(text);
  const isFile =
    column === "link"
      ? isPdfPath(text) || /^\.{0,2}\/[^\s[\]]+$/.test(text)
      : column === "paper" && isPdfPath(text) && !/\s/.test(text);
  return isFile ? `[pdf](${escapeLinkTarget(text)})` : text;
}

/** Drops struck-out text that has been replaced. Text that is struck out as a whole stays, as a cancellation. */
export function withoutReplacedText(text: string): string {
  const rest = text.replace(/~~[^~]+~~\s*(?:(?:[-=]>|→)\s*)?/g, "").trim();
  return /[\p{L}\p{N}]/u.test(stripMarkup(rest)) ? rest : text;
}

const formerValue =
  /\s*[([](?:was|formerly|originally|instead of|replaces|replacing|(?:moved|postponed) from)\b[^()[\]]*[)\]]$/i;
const newValue = /^(.+?)\s*(?:[-=]>|→|[(,–—-]\s*(?:(?:moved|postponed|rescheduled) to|now):?\s)\s*([^()]+)\)?$/i;

/** Applies "old → new", "old (moved to new)" and "new (was old)". */
function withCorrection(text: string, column: ColumnKind): string {
  const current = withoutReplacedText(text).replace(formerValue, "") || text;
  const [, before = "", after = ""] = newValue.exec(current) ?? [];
  if (after === "") return current;
  if (column === "date") return containsOneDate(before) && containsOneDate(after) ? after : current;
  // An arrow may be part of a title, and "Raft, moved to 4 May" corrects the date and not the paper.
  const isPaper = resolvePaper({ title: before }).known !== undefined && /[>→]/.test(current);
  return (column === "presenter" || isPaper) && !containsOneDate(after) ? after : current;
}

const trailingAside = /^(.+?)(?:\s+[–—-]\s+([^()[\]]+)|\s*\(([^()[\]]+)\)|\s+\[([^()[\]]+)\])$/;
/** How a note to the members begins. */
const asideWords =
  /^(?:note\b|nb\b|bring |please |ask |room |tb[acd]$|to be confirmed|tentative|maybe\b|(?:postponed|moved|rescheduled|swapped)\b)/i;

/** Splits "Raft (bring laptops)" and "TBD - ask Ada", but not "Raft (part 2)" or a subtitle. */
function splitAside(text: string): string {
  const [, title = "", ...asides] = trailingAside.exec(text) ?? [];
  const isAside = asideWords.test(asides.join("")) || /^tb[acd]$/i.test(title);
  return isAside && findLinks(asides.join("")).length === 0 ? title : text;
}

/** Returns what a cell says today. The caller keeps the cell as it was written, if that differs. */
export function currentValue(text: string, column: ColumnKind): string {
  switch (column) {
    case "paper":
    case "topic":
      return splitAside(withCorrection(text, column));
    case "date":
    case "presenter":
      return withCorrection(text, column);
    case "other":
      return text;
    default:
      return withoutReplacedText(text);
  }
}
