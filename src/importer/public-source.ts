// Removes a schedule's private text before it is imported, because the importer keeps no track of what a tag covers.
import { splitIntoLines } from "../reading/markdown/block-model";
import { hasPrivateTag } from "../reading/publishing/privacy";
import { withoutPrivateParts } from "../reading/publishing/private-fields";
import { isPrivateFile } from "../reading/publishing/private-files";
import type { GroupPage } from "./page";
import { readGroupPage } from "./read-page";
import { toMarkdown } from "./text/markdown";

export interface PublicSource {
  readonly text: string;
  /** The number of lines that were left out, wholly or in part. */
  readonly privateLines: number;
}

export function publicSource(written: string): PublicSource {
  // In Jekyll's themes, "share: false" only hides the buttons for social media.
  const isMarked =
    hasPrivateTag(written) ||
    written.includes("%%") ||
    isPrivateFile(written.replace(/^(?:share|draft|published):.*/gm, ""));
  if (!isMarked) return { text: written, privateLines: 0 };
  const json = withoutPrivateJson(written);
  if (json) return json;
  const page = readGroupPage(written, "");
  if (!isPrivateFile(written) && !page.importReport.some(({ isProse }) => isProse)) return withoutPrivateEntries(page);
  const isHtml = /<(?:h[1-6]|li|tr)\b/i.test(written) && !isPrivateFile(written);
  const markdown = isHtml ? htmlAsMarkdown(written) : written;
  const text = withoutPrivateParts(markdown);
  const kept = new Set(splitIntoLines(text));
  const privateLines = splitIntoLines(markdown).filter((line) => line.trim() !== "" && !kept.has(line)).length;
  return privateLines === 0 ? { text: written, privateLines } : { text, privateLines };
}

/** The conversion drops comments, so a tag in one is brought out first. */
const htmlAsMarkdown = (html: string): string =>
  toMarkdown(
    splitIntoLines(html.replace(/<!--(?:(?!<!--)[^])*?-->/g, (comment) => (hasPrivateTag(comment) ? " #private" : ""))),
  )
    .map(({ text }) => text)
    .join("\n");

/** In BibTeX, "%%" starts a line's comment, so only a pair around some text is private. */
const withoutInlineComments = (text: string): string => text.replace(/(?<!%)%%[^%\n]+%%(?!%)/g, "");

/** In a sheet or a data file, a tag covers its row or entry, and one in a header covers the table. */
function withoutPrivateEntries({ text, sources, cancelled, tables, importReport }: GroupPage): PublicSource {
  const lines = splitIntoLines(text);
  const sourceOf = (at: number): number => importReport[at]?.source ?? at;
  const entries = [
    ...[...sources, ...cancelled].map((entry) => entry.lines.map(sourceOf)),
    ...lines.map((_, at) => [at]),
  ];
  const isTagged = (at: number): boolean => hasPrivateTag(lines[at] ?? "");
  const isWhole = tables.some(({ columns }) => columns.some(({ name }) => hasPrivateTag(name)));
  const covered = new Set(entries.filter((entry) => isWhole || entry.some(isTagged)).flat());
  const shown = lines.map((line, at) => (covered.has(at) ? undefined : withoutInlineComments(line)));
  const privateLines = lines.filter((line, at) => line.trim() !== "" && shown[at] !== line).length;
  return { text: privateLines === 0 ? text : shown.filter((line) => line !== undefined).join("\n"), privateLines };
}

/** A tag covers its list's element, which counts as a line, or else the file. Returns undefined for other formats. */
function withoutPrivateJson(written: string): PublicSource | undefined {
  let privateLines = 0;
  const redact = (_: string, value: unknown): unknown => {
    if (typeof value === "string" && withoutInlineComments(value) !== value) privateLines++;
    if (typeof value === "string") return withoutInlineComments(value);
    if (!Array.isArray(value)) return value;
    const kept = value.filter((element) => !hasPrivateTag(JSON.stringify(element)));
    privateLines += value.length - kept.length;
    return kept;
  };
  try {
    const text = JSON.stringify(JSON.parse(written.trim(), redact), undefined, 2);
    if (hasPrivateTag(text)) return { text: "", privateLines: splitIntoLines(written.trim()).length };
    return { text: privateLines === 0 ? written : text, privateLines };
  } catch {
    return undefined;
  }
}
