// Defines which lines and links count as similar, so that one correction can apply to all of them.
import { indentOf } from "#base/text";
import { splitLeadingDate } from "#reading/dates/dated-text";
import { buildCitation } from "./citations/citation";
import type { PageReading, PageSession, SessionSource } from "./page";
import { findLinks, isGenericLabel, isCourseMaterial, isReadingTarget } from "./text/links";
import { bulletPattern, splitCellLines, stripMarkup, withoutBullet } from "./text/plain";

/** Returns a line's heading level, or else its nesting and how it starts. Blank lines and table rows have no shape. */
export function lineShape(line: string): string | undefined {
  if (/^\s*(?:\||$)/.test(line)) return undefined;
  const level = /^ {0,3}(#{1,6})\s/.exec(line)?.[1];
  if (level !== undefined) return level;
  const text = withoutBullet(line);
  const name = /^[*_]*(\p{L}[\p{L}\d #]{0,24}?)[*_]*:[*_]*(?:\s|$)/u.exec(text)?.[1];
  const label = name?.toLowerCase().replace(/\d+/g, "0");
  const start = splitLeadingDate(text) === undefined ? (label ?? /^(?:\*\*|[*_["“])?/.exec(text)?.[0]) : "date";
  return `${indentOf(line)}${bulletPattern.test(line) ? "-" : ""} ${start}`;
}

type Linked = Pick<PageReading, "title" | "link">;

/** Returns the patterns that a reading matches, each a kind and a value. `cells` hold the text that it came from. */
function linkPatternsOf({ title, link }: Linked, cells: SessionSource["cells"]): readonly string[] {
  const file = (link ?? "").replace(/^https?:\/\/(?:www\.)?|^\.?\/|[?#].*/g, "");
  const path = link?.startsWith("http") === true ? file : `/${file}`;
  const holds = (text: string): boolean => (link ? text.includes(link) : stripMarkup(text).includes(title));
  const { name = "", text = "" } = cells.find((cell) => holds(cell.text)) ?? {};
  const nth = link ? findLinks(text).findIndex(({ target }) => target === link) : splitCellLines(text).findIndex(holds);
  const values = {
    folder: link && path.replace(/(?<=\/)[^/]*\/?$/, "").replace(/^\/(?=.)/, ""),
    host: link && (path.split("/")[0] || "this site"),
    word: /^\P{L}*(?!(?:an?|the|on)\b)(\p{L}+)/u.exec(stripMarkup(title).toLowerCase())?.[1],
    type: /\/[^/]*(\.[a-z]\w{1,4})$/.exec(path.toLowerCase())?.[1],
    name: /\/([^/]*\p{L}[^/]*)$/u.exec(path)?.[1]?.replace(/\d+/g, "#"),
    column: name,
    position: text && `${link ? "link" : "line"} ${nth} ${name || lineShape(text)}`,
  };
  const patterns = Object.entries(values).flatMap(([kind, value]) => (value ? `${kind} ${value}` : []));
  return link === undefined ? [...patterns, "unlinked"] : patterns;
}

type OtherLink = SessionSource["otherLinks"][number];

/** A link labelled "pdf" or "video" takes the session's title. */
function linkToReading({ label, target }: OtherLink, sessionTitle: string): PageReading {
  const hasTitle = !isGenericLabel(label) && !(isCourseMaterial(label) && !label.includes(" "));
  return { role: "primary", ...buildCitation(hasTitle ? label : sessionTitle || label || target, {}, target) };
}

export type ReadingCandidates = Pick<PageSession, "title" | "readings"> & Pick<SessionSource, "otherLinks" | "cells">;

/** Returns a session's readings after the links that match `pattern` have been made readings, or have ceased to be. */
export function withLinkRule(session: ReadingCandidates, pattern: string, isReading: boolean): readonly PageReading[] {
  const { title, readings, otherLinks, cells } = session;
  if (!isReading) return readings.filter((reading) => !linkPatternsOf(reading, cells).includes(pattern));
  const added = otherLinks
    .filter(({ target }) => isReadingTarget(target) && !readings.some(({ link }) => link === target))
    .filter(({ label, target }) => linkPatternsOf({ title: label, link: target }, cells).includes(pattern));
  return [...readings, ...added.map((link) => linkToReading(link, title))];
}
