// The paper's details at the top of a notes file, as the YAML properties that Obsidian and Foam read. Each is one line.
// A line that the user has changed or deleted stays as they left it.
import { collapseWhitespace } from "../../base/text";
import { findFrontMatter } from "../markdown/front-matter";
import type { Reading } from "../session/session";

/** Whole lines, by their key. */
export type Properties = Readonly<Record<string, string>>;

/** Returns the front matter with which a text starts, including both fences. Empty if it has none. */
export function frontMatterIn(text: string): string {
  const { opening = "", yaml = "", bodyOffset = 0 } = findFrontMatter(text) ?? {};
  // A notes file needs no front matter, so it may just as well start with prose between two rules.
  const isYaml = /^\uFEFF?-/.test(opening) && /^(?:$|[^\s:][^:\n]*:|#)/.test(yaml);
  return isYaml ? text.slice(0, bodyOffset) : "";
}

/** Returns the part of a title before its subtitle. */
export const mainTitle = (title: string): string => title.split(/:\s/)[0] ?? title;

export function propertiesOf(
  { title, authors, year, venue, link }: Reading,
  citekey: string,
  pdf: string | undefined,
  short = mainTitle(title),
): Properties {
  // JSON is valid YAML, and quotes whatever a PDF may contain.
  const text = (value: string): string => JSON.stringify(collapseWhitespace(value));
  const list = (values: readonly string[]): string => `[${values.map(text).join(", ")}]`;
  const values = {
    title: text(title),
    authors: authors.length > 0 && list(authors),
    year,
    venue: venue && text(venue),
    url: link && text(link),
    pdf: pdf && text(pdf),
    citekey: text(citekey),
    aliases: list([...new Set([short, citekey])]),
  };
  return Object.fromEntries(
    Object.entries(values).flatMap(([key, value]) => (value ? [[key, `${key}: ${value}`]] : [])),
  );
}

/** Applies the change from the properties that were `written` last time to those that are `wanted` now. */
export function withProperties(markdown: string, written: Properties, wanted: Properties, eol: string): string {
  const frontMatter = frontMatterIn(markdown);
  const lines = frontMatter.match(/.*\r?\n|.+$/g) ?? [];
  const updated = lines.flatMap((line) => {
    const key = Object.keys(written).find((each) => written[each] === line.trimEnd());
    if (key === undefined || wanted[key] === written[key]) return [line];
    return wanted[key] === undefined ? [] : [wanted[key] + eol];
  });
  const isNew = (key: string): boolean =>
    written[key] === undefined && !lines.some((line) => new RegExp(`^["']?${key}["']?\\s*:`).test(line));
  const added = Object.entries(wanted).flatMap(([key, line]) => (isNew(key) ? [line + eol] : []));
  if (frontMatter !== "") return updated.toSpliced(-1, 0, ...added).join("") + markdown.slice(frontMatter.length);
  const wasDeleted = Object.keys(written).length > 0;
  return wasDeleted || added.length === 0 ? markdown : `---${eol}${added.join("")}---${eol}${eol}${markdown}`;
}
