// The paper's details at the top of a notes file, as the YAML properties that Obsidian and Foam read. A value that the
// user has changed or deleted stays as they left it. A value that was only written in another style is still ours.
import { parseDocument } from "yaml";
import { isObject, type JsonObject } from "#base/json";
import { collapseWhitespace } from "#base/text";
import { findFrontMatter } from "../markdown/front-matter";
import { linesOfField, replaceLines } from "../session/edit-front-matter";
import type { Reading } from "../model/session";
import { fileIdIn, formatFileId, idProperty } from "./file-identity";
import { tagKey } from "../markdown/notes-tags";
import { mainTitle } from "../model/citation";

/** Whole lines as we write them, by their key. */
export type Properties = Readonly<Record<string, string>>;

/** Returns the front matter with which a text starts, including both fences. Empty if it has none. */
export function frontMatterIn(text: string): string {
  const { opening = "", yaml = "", bodyOffset = 0 } = findFrontMatter(text) ?? {};
  // A notes file needs no front matter, so it may just as well start with prose between two rules.
  const isYaml = /^\uFEFF?-/.test(opening) && /^(?:$|[^\s:][^:\n]*:|#)/.test(yaml);
  return isYaml ? text.slice(0, bodyOffset) : "";
}

// JSON is valid YAML, and quotes whatever a PDF may contain.
const formatText = (value: string): string => JSON.stringify(collapseWhitespace(value));
const formatList = (values: readonly string[]): string => `[${values.map(formatText).join(", ")}]`;

export function propertiesOf(
  { title, authors, year, venue, link }: Reading,
  citekey: string | undefined,
  pdf: string | undefined,
  short = mainTitle(title),
): Properties {
  const values = {
    title: formatText(title),
    authors: authors.length > 0 && formatList(authors),
    year,
    venue: venue && formatText(venue),
    url: link && formatText(link),
    pdf: pdf && formatText(pdf),
    citekey: citekey && formatText(citekey),
    aliases: citekey && formatList([...new Set([short, citekey])]),
  };
  return Object.fromEntries(
    Object.entries(values).flatMap(([key, value]) => (value ? [[key, `${key}: ${value}`]] : [])),
  );
}

/** Every scalar is read as a string. Returns undefined if the YAML is invalid. */
function parseValues(yaml: string): JsonObject | undefined {
  const document = parseDocument(yaml, { schema: "failsafe", logLevel: "silent" });
  if (document.errors.length > 0) return undefined;
  try {
    const values: unknown = document.toJS() ?? {};
    return isObject(values) ? values : undefined;
  } catch {
    return undefined; // An alias is unresolved, or expands too far.
  }
}

const valuesIn = (markdown: string): JsonObject | undefined =>
  parseValues(findFrontMatter(frontMatterIn(markdown))?.yaml ?? "");

/** Obsidian turns a single value into a list if the property is a list elsewhere in the vault. */
const itemsOf = (value: unknown): readonly string[] =>
  [value].flat().flatMap((item) => (typeof item === "string" && item !== "" ? collapseWhitespace(item) : []));

/**
 * Replaces a property's lines with any YAML, or removes them. If the property is missing, the YAML is appended. Front
 * matter in an unusual style may not allow that.
 */
function withLine(markdown: string, key: string, line: string | undefined, eol: string): string {
  const text = frontMatterIn(markdown) === "" ? `---${eol}---${eol}${eol}${markdown}` : markdown;
  try {
    return replaceLines(text, key, () => (line === undefined ? "" : `${line}\n`));
  } catch {
    return markdown;
  }
}

/**
 * Applies the change from the properties that were `written` last time to those that are `wanted` now. Returns
 * undefined if the front matter has an error, so that the change can be made later.
 */
export function withProperties(
  markdown: string,
  written: Properties,
  wanted: Properties,
  eol: string,
): string | undefined {
  const changed = Object.keys({ ...written, ...wanted }).filter((key) => written[key] !== wanted[key]);
  if (changed.length === 0) return markdown;
  const values = valuesIn(markdown);
  if (!values) return undefined;
  const isOurs = (key: string): boolean => {
    const line = written[key];
    if (line === undefined) return !Object.hasOwn(values, key);
    return JSON.stringify(itemsOf(values[key])) === JSON.stringify(itemsOf(parseValues(line)?.[key]));
  };
  const ours = changed.filter(isOurs);
  const updated = ours
    .filter((key) => written[key] !== undefined)
    .reduce((text, key) => withLine(text, key, wanted[key], eol), markdown);
  // Each edit parses the front matter twice, so the new properties are appended together.
  const added = ours.filter((key) => written[key] === undefined);
  if (added[0] === undefined) return updated;
  return withLine(updated, added[0], added.map((key) => wanted[key]).join("\n"), eol);
}

/** Unlike the other properties, the id returns if it is deleted. */
export function withFileId(markdown: string, id: string, eol: string): string {
  const present = fileIdIn(markdown);
  return present && formatFileId(present) === id
    ? markdown
    : withLine(markdown, idProperty, `${idProperty}: ${formatText(id)}`, eol);
}

/** Returns the tags among a file's properties. Older versions of Obsidian also accepted a string of several. */
export function tagsInProperties(markdown: string): readonly string[] {
  const value = /^["']?tags\b/m.test(frontMatterIn(markdown)) ? valuesIn(markdown)?.["tags"] : undefined;
  const tags = itemsOf(typeof value === "string" ? value.split(/[\s,]+/) : value);
  return tags.map((tag) => tag.replace(/^#/, ""));
}

/** Applies the change from one list of tags to another. Any other tags stay, as does the list's style. */
export function withTagChange(markdown: string, from: readonly string[], to: readonly string[], eol: string): string {
  const lacking = (tags: readonly string[]) => (tag: string) => !tags.some((other) => tagKey(other) === tagKey(tag));
  const removed = from.filter(lacking(to));
  const added = to.filter(lacking(from));
  if (removed.length + added.length === 0) return markdown;
  const present = tagsInProperties(markdown);
  const kept = present.filter(lacking(removed));
  // A tag in Obsidian cannot contain a space.
  const fresh = added.filter(lacking(present)).map((tag) => tag.replaceAll(" ", "-"));
  if (kept.length === present.length && fresh.length === 0) return markdown;
  const tags = [...kept, ...fresh];
  const bullet = /^tags:[ \t]*\r?\n([ \t]*- )/m.exec(frontMatterIn(markdown))?.[1];
  const item = (tag: string): string => `\n${bullet}${/^\p{L}[\p{L}\p{N}_/-]*$/u.test(tag) ? tag : formatText(tag)}`;
  const value = bullet === undefined ? ` ${formatList(tags)}` : tags.map(item).join("");
  return withLine(markdown, "tags", tags.length === 0 ? undefined : `tags:${value}`, eol);
}

/** Adds the tags and the other properties that only a copy of the file has. */
export function withPropertiesOfCopy(markdown: string, copy: string, eol: string): string {
  const present = valuesIn(markdown) ?? {};
  return Object.keys(valuesIn(copy) ?? {})
    .filter((key) => key !== "tags" && !Object.hasOwn(present, key))
    .reduce(
      (text, key) => withLine(text, key, linesOfField(copy, key).trimEnd(), eol),
      withTagChange(markdown, [], tagsInProperties(copy), eol),
    );
}
