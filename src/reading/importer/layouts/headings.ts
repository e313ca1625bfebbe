// Finds the lines that start a session: numbered headings, headings with a date in or below them, dates on a line of
// their own above a list, and lines that the user has marked.
import { splitLeadingDate, splitTrailingDate, containsOneDate, isOnlyDate } from "#reading/dates/dated-text";
import { isAuthorList } from "../citations/author-names";
import { fieldForLabel, parseLabel, parseKnownLabel } from "../text/labels";
import { findLinks } from "../text/links";
import { cleanTitle, bulletPattern, stripMarkup, withoutBullet, withoutEmphasis } from "../text/plain";
import { startsWithChapter } from "../books/chapter-text";

export interface SessionHeading {
  readonly level: number;
  readonly title: string;
  readonly when: string;
  /** The number on the page, and the name that goes with it: "Week 3". */
  readonly number?: number;
  readonly name?: string;
  readonly presenter?: string;
}

/** The level of a head that is not a heading, so that any heading ends its session. */
export const lineLevel = 7;
const numbered =
  /^(?:\W*)(session|week|meeting|lecture|class|seminar|episode|round|module)\s+#?(?!(?:19|20)\d\d)(\d{1,4})(?![\p{L}\p{N}])\]?\s*(.*)$/iu;

export function parseHeading(line: string): { readonly level: number; readonly text: string } | undefined {
  const [, marks = "", text = ""] = /^ {0,3}(#{1,6})\s+(.*?)(?:\s+#+)?\s*$/.exec(line) ?? [];
  return marks === "" ? undefined : { level: marks.length, text };
}

/** "#### Date: 6 January" is a field of the session above. */
const isField = (line: string): boolean =>
  /^ {0,3}#{4,6}\s+\p{L}+:\s+\S/u.test(line) || (/^ {0,3}#{3}/.test(line) && parseKnownLabel(line) !== undefined);

/** Drops bracketed links at the end of a heading, and reduces other links to their labels. */
export function headingText(text: string): string {
  // GitHub shows a leading ":star:" as an emoji.
  const bare = text
    .replace(/^(?:\s*:[a-z][\w+-]*:)+\s+(?=\S)/, "")
    .replace(/!\[[^\]]*\]\([^)]*\)|(?:\s*[([]\[[^[\]]+\]\(\S+\)[)\]])+$/g, "");
  return withoutEmphasis(
    findLinks(bare).reduce((rest, link) => rest.replace(link.text, () => link.label), bare),
  ).trim();
}

/** Returns the heads by line. With `usesNumbers`, numbered headings take precedence over dated ones. */
export function findSessionHeadings(
  lines: readonly string[],
  usesNumbers: boolean,
): ReadonlyMap<number, SessionHeading> {
  const headings = lines.flatMap((line, at) => {
    const heading = parseHeading(line);
    const text = headingText(heading?.text ?? "");
    const head = heading && parseNumberedHeading(text, heading.level);
    return heading === undefined || (head === undefined && isField(line))
      ? []
      : [{ level: heading.level, text, at, head }];
  });
  const hasNumbers =
    usesNumbers && headings.some(({ head, level }) => head !== undefined && (level <= 3 || head.when !== ""));
  const found = new Map<number, SessionHeading>();
  const firstLine = lines.findIndex((line) => line.trim() !== "");
  for (const [index, { at, level, text, head }] of headings.entries()) {
    const below = lines.slice(at + 1, headings[index + 1]?.at);
    const dated = hasNumbers
      ? undefined
      : (splitLeadingDate(text.replace(/^week of /i, "")) ?? (level > 1 ? splitTrailingDate(text) : undefined));
    const next = headings[index + 1];
    const isAboveChapter = next !== undefined && next.level > level && startsWithChapter(next.text);
    // An exported page has the group's name in a heading above all text.
    const namesGroup = hasNumbers && level <= 2 && text !== "" && at === firstLine;
    if (head !== undefined && (level <= 3 || head.when !== "")) {
      if (usesNumbers || (head.when !== "" && !/^week/i.test(head.name ?? ""))) found.set(at, head);
    } else if (dated !== undefined && (dated.rest !== "" || below.some((line) => line.trim() !== "") || isAboveChapter))
      found.set(at, { level, title: cleanTitle(dated.rest), when: dated.when });
    else if (level > 1 && level <= 4 && !namesGroup && hasDate(below))
      found.set(at, { level, title: cleanTitle(text), when: "" });
  }
  return found;
}

/** Finds lines such as "**10/24 1pm-3pm (Ada):**" or "3/28:" above a list. A single one is more likely a deadline. */
export function findDateLineHeadings(lines: readonly string[]): ReadonlyMap<number, SessionHeading> {
  const heads = lines.flatMap((line, at): readonly (readonly [number, SessionHeading])[] => {
    const text = /^(\*\*|__)([^*_]+?):?\1:?\s*$/.exec(line)?.[2];
    const head = text === undefined ? undefined : parseNumberedHeading(text, lineLevel);
    const dated = /^[\s#|-]/.test(line) ? undefined : splitLeadingDate(text ?? line.replace(/:\s*$/, ""));
    const next = lines[at + 1] || (lines[at + 2] ?? "");
    const chapterHead = parseChapterHead(line, next);
    if (chapterHead) return [[at, chapterHead]];
    if (!bulletPattern.test(next) && findLinks(next).length === 0 && !startsWithChapter(next)) return [];
    if (head !== undefined && head.when !== "") return [[at, head]];
    if (dated === undefined || (text === undefined && dated.rest !== "")) return [];
    const name = /^\(([^()]*)\)$/.exec(dated.rest)?.[1] ?? "";
    const presenter = isAuthorList(name, false) ? name : "";
    const title = presenter !== "" || !/\p{L}/u.test(dated.rest) ? "" : cleanTitle(dated.rest);
    return [[at, { level: lineLevel, title, presenter, when: dated.when }]];
  });
  // A listed chapter with a second date below it is not one session, and is left to `readNestedDates`.
  const hasSecondDate = heads.some(([at]) => {
    const [item = "", , second = ""] = lines.slice(at, at + 3);
    return bulletPattern.test(item) && /^\s/.test(second) && splitLeadingDate(withoutBullet(second));
  });
  return new Map(heads.length > 1 && !hasSecondDate ? heads : []);
}

/** Reads "Week 1: 2 March" above a chapter, or a chapter above an indented date. */
function parseChapterHead(line: string, next: string): SessionHeading | undefined {
  if (/^(?:[\s#|]|$)/.test(line)) return undefined;
  if (/^\s/.test(next) && isOnlyDate(withoutBullet(next)) && startsWithChapter(withoutBullet(line)))
    return toSessionHeading(line);
  const head = parseNumberedHeading(line, lineLevel);
  return head?.when && head.title === "" && startsWithChapter(next) ? head : undefined;
}

/** Makes a head of any line. */
export function toSessionHeading(line: string): SessionHeading {
  const { level = lineLevel, text: written = withoutBullet(line) } = parseHeading(line) ?? {};
  const text = stripMarkup(headingText(written).replaceAll("|", " "));
  const dated = splitLeadingDate(text) ?? splitTrailingDate(text);
  return (
    parseNumberedHeading(text, level) ?? { level, title: cleanTitle(dated?.rest ?? text), when: dated?.when ?? "" }
  );
}

export function parseNumberedHeading(text: string, level: number): SessionHeading | undefined {
  const [, word = "", digits = "", rest = ""] = numbered.exec(text) ?? [];
  if (digits === "") return undefined;
  // The number in "Meeting 5 March" or "Session 23-05-10" is the start of a date.
  const day = splitLeadingDate(text.slice(text.indexOf(digits)));
  if (day && !/^\d/.test(day.rest) && /^meeting |\d[-/]\d+[-/]\d/i.test(`${word} ${day.when}`))
    return { level, title: cleanTitle(day.rest), when: day.when };
  const head = { level, number: Number(digits), name: word.toLowerCase() === "session" ? "" : `${word} ${digits}` };
  const subject = rest.replace(/^[\s:.,–—-]+/, "");
  const [, bracketed = "", after = ""] = /^\(([^()]*)\)\s*(.*)$/.exec(subject) ?? [];
  if (isOnlyDate(subject)) return { ...head, title: "", when: /^\(.*\)$/.test(subject) ? bracketed : subject };
  if (!/^[:.]/.test(rest) && containsOneDate(bracketed)) return { ...head, title: cleanTitle(after), when: bracketed };
  const dated = splitLeadingDate(subject);
  // After "Session 3:", a leading date may be the subject, so the title keeps it.
  const title = head.name === "" && /^[:.]/.test(rest) ? subject : (dated?.rest ?? subject);
  return { ...head, title: cleanTitle(title), when: (dated ?? splitTrailingDate(subject))?.when ?? "" };
}

/** Whether the lines give one date, alone or after a label. Several dates are a schedule of their own. */
function hasDate(all: readonly string[]): boolean {
  const fence = all.findIndex((line) => /^\s*(?:```|~~~)/.test(line));
  const lines = fence < 0 ? all : all.slice(0, fence);
  if (lines.filter((line) => /^ {0,3}\S/.test(line) && splitLeadingDate(withoutBullet(line)) !== undefined).length > 1)
    return false;
  return lines.some((line, at) => {
    if (isOnlyDate(withoutBullet(line))) return true;
    // An indented label belongs to a list item.
    const label = /^\s/.test(line) && !line.includes("**") ? undefined : parseLabel(line, "start");
    const isDate = label !== undefined && fieldForLabel(label.name).field === "date";
    return isDate && containsOneDate(label.rest || (lines[at + 1] ?? ""));
  });
}
