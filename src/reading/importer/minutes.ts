// Separates the record of a past meeting from the questions for a coming one, and writes that record as Markdown.
import { parseDestination } from "#reading/model/destination";
import type { Corrections } from "./corrections";
import type { PagePointGroup, PageSession } from "./page";
import { escapeAsParagraph } from "./paragraph";
import type { FinishedSession } from "./sessions";
import { findLinks } from "./text/links";
import { bulletPattern } from "./text/plain";

export const minutesHeading = "Minutes";

/** A few statements are as likely to be an agenda, so a page needs this many before they count as minutes. */
const statementsMin = 2;

const itemsOf = ({ builder, session }: FinishedSession): readonly string[] =>
  builder.hasHeading ? session.groups.flatMap(({ points }) => points.map(({ text }) => text)) : [];
const isStatement = (text: string): boolean => !text.includes("?");
const hasList = (lines: readonly string[]): boolean => lines.some((line) => bulletPattern.test(line));

/** Guesses that a page's lists are minutes if most of their items ask nothing. Undefined if it has no such lists. */
export function inferListKind(held: readonly FinishedSession[], corrections: Corrections): Corrections["lists"] {
  const items = held.flatMap(itemsOf);
  if (items.length === 0) return undefined;
  const statements = items.filter(isStatement).length;
  return corrections.lists ?? (statements >= statementsMin && statements * 2 > items.length ? "minutes" : "points");
}

/** Moves the lists into the minutes, except in any final sessions that only ask questions and so are still to come. */
export function withListsAsMinutes(held: readonly FinishedSession[]): readonly PageSession[] {
  const last = held.findLastIndex((each) => itemsOf(each).some(isStatement));
  return held.map(({ builder, session }, at) => {
    const { groups, kept, record } = session;
    if (!builder.hasHeading) return session;
    if (groups.length > 0) return at <= last || last < 0 ? { ...session, arePointsMinutes: true } : session;
    return hasList(kept) && record.length === 0
      ? { ...session, record: withParagraphs(kept, builder), kept: [] }
      : session;
  });
}

/** Restores the blank lines between the kept ones, wherever they were not adjacent on the page. */
function withParagraphs(kept: readonly string[], builder: FinishedSession["builder"]): readonly string[] {
  const lines = kept.map((text) => builder.kept.find((each) => each.text === text)?.line ?? NaN);
  return kept.flatMap((text, at) => {
    const isAdjacent = at === 0 || lines[at] === (lines[at - 1] ?? NaN) + 1 || bulletPattern.test(text);
    return isAdjacent || text === "" || kept[at - 1] === "" ? text : ["", text];
  });
}

/** Returns the Markdown below the heading "Minutes", or "" if there is nothing to record. */
export function formatMinutes(groups: readonly PagePointGroup[], record: readonly string[]): string {
  const lists = groups.map(({ title, points }) => {
    const depths: number[] = [];
    const items = points.map(({ text, under }, at) => {
      depths[at] = under === undefined ? 0 : (depths[under] ?? 0) + 1;
      return `${"  ".repeat(depths[at])}- ${escapeAsParagraph(text)}`;
    });
    return [...(title === "Points" ? [] : [`### ${title}`, ""]), ...items].join("\n");
  });
  const text = [...lists, record.join("\n")].join("\n\n");
  return text.split("\n").map(asOrdinaryMarkdown).join("\n").replace(/^\n+/, "").trimEnd();
}

/** Defuses what a session file would reject: links into the group's old site, blocks, fences and footnotes. */
function asOrdinaryMarkdown(line: string): string {
  return findLinks(line)
    .filter(({ target }) => /^(?:file|nowhere)$/.test(parseDestination(target).kind))
    .reduce((rest, { text, label, target }) => rest.replace(text, () => `${label} (${target})`), line)
    .replace(/!\[([^[\]]*)\]\((?!https?:)([^()]*)\)/g, "$1 ($2)")
    .replace(/^(\s*)(?=:::|```|~~~|#{1,2}\s)/, "$1\\")
    .replace(/\[\^([^\]\s]+)\]/g, "[$1]");
}

/** Returns the lines below the heading "Minutes" in a session's body, without the comments that link them to points. */
export function extractMinutes(body: string): readonly string[] {
  const section = body.split(/(?<=\n)(?=## )/).find((part) => part.startsWith(`## ${minutesHeading}\n`)) ?? "";
  const text = section
    .replace(/^.*\n/, "")
    .replace(/^<!-- point: .* -->\n/gm, "")
    .trim();
  return text === "" ? [] : text.split("\n");
}
