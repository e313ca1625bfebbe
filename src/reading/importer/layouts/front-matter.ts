// Reads a page's front matter. The title, description and date go to the season, and other settings are
// dropped, because they only instruct the site generator.
import { parseDocument } from "yaml";
import { parseTimestamp } from "#reading/dates/meeting-text";
import type { PageBuilder } from "../builders";

/**
 * Returns the number of lines in the front matter, delimiters included. If the delimiters enclose a heading with a
 * digit, such as a date, they are horizontal rules around a session, and there is no front matter.
 */
export function frontMatterLength(lines: readonly string[]): number {
  const delimiter = /^(---|\+\+\+)\s*$/.exec(lines[0] ?? "")?.[1];
  const end = lines.findIndex((line, at) => at > 0 && line.trimEnd() === delimiter);
  return lines.slice(0, Math.max(0, end)).some((line) => /^#{2,6}\s.*\d/.test(line)) ? 0 : end + 1;
}

export function readFrontMatter(page: PageBuilder, length: number): void {
  // Hugo's TOML differs from YAML, for these fields, only by its equals signs.
  const lines = page.lines.slice(1, Math.max(1, length - 1)).map((line) => line.replace(/^([\w-]+)\s*=\s*/, "$1: "));
  const yaml = parseDocument(lines.join("\n"), { schema: "failsafe" });
  const fromLine = (key: string): string =>
    lines.map((line) => /^([\w-]+):\s+(["']?)(.*\S)\2\s*$/.exec(line)).find((found) => found?.[1] === key)?.[3] ?? "";
  const text = (key: string): string => {
    const value = yaml.errors.length === 0 ? yaml.get(key) : fromLine(key);
    return typeof value === "string" ? value.replace(/\s+/g, " ").trim() : "";
  };
  page.title = text("title");
  page.description = text("description");
  const date = ["year", "date", "pubDate", "publishDate", "startDate"].map(text).find(Boolean) ?? "";
  page.published = { text: date, instant: parseTimestamp(text("date")) ?? "" };
  for (let at = 1; at <= lines.length; at++) page.cells.set(at, []);
}
