// Parses a web page, Markdown or plain text, within the limits on size and nesting.
import { markdownPage } from "#reading/articles/markdown-page";
import { escapeHtml } from "#reading/markdown/escape";
import { articleLimits, type WebPage } from "#programs/wire/article";
import { all, parseHtml } from "./dom";

export interface ParsedPage {
  readonly document: Document;
  readonly html: string;
  /** False for Markdown and plain text, which have nothing around the article. */
  readonly isWebPage: boolean;
}

/** Returns undefined if the page exceeds a limit. */
export function parsePage(page: WebPage): ParsedPage | undefined {
  const { text } = page;
  const format = formatOf(page);
  if (format !== "html" && text.length > articleLimits.characters) return undefined;
  const html = format === "html" ? text : format === "markdown" ? markdownPage(text) : `<pre>${escapeHtml(text)}</pre>`;
  if (hasTooManyTags(html)) return undefined;
  // A browser skips a tracker's frame for users without scripts. If it is not closed, it would swallow the page here.
  const document = parseHtml(format === "binary" ? "" : html.replaceAll(/<noscript>\s*<iframe\b/gi, "<noscript><br"));
  return isTooComplex(document) ? undefined : { document, html, isWebPage: format === "html" };
}

function formatOf({ text, url, contentType }: WebPage): "html" | "markdown" | "text" | "binary" {
  if (text.slice(0, 1024).includes("\0")) return "binary";
  if (/html/i.test(contentType)) return "html";
  if (/markdown/i.test(contentType) || /\.(?:md|markdown)$/i.test(new URL(url).pathname)) return "markdown";
  return /^text\/plain/i.test(contentType) ? "text" : "html";
}

/** The tags that need no end tag, and so say nothing about nesting. */
const unclosedPattern = /^(?:p|li|d[dt]|t[dhr]|option|a|br|hr|wbr|img|input|meta|link|source|col|area|param)$/i;
/** Far above the limit on nesting, because a count of tags is only an estimate. */
const unclosedTagsMax = 5000;

/** Spares the parser, whose time grows with the square of the nesting. */
function hasTooManyTags(html: string): boolean {
  const open = new Map<string, number>();
  let count = 0;
  let depth = 0;
  for (const [tag, slash, name = ""] of html.matchAll(/<(\/?)([a-z][\w-]*)(?=([^<>]*))\3/gi)) {
    if (slash === "") count++;
    const isDrawn = tag.endsWith("/") && /^(?:path|rect|circle|ellipse|line|poly\w+|use|stop|m[a-z]+)$/.test(name);
    const step = isDrawn || unclosedPattern.test(name) ? 0 : slash === "" ? 1 : open.get(name) ? -1 : 0;
    open.set(name, (open.get(name) ?? 0) + step);
    depth += step;
    if (count > articleLimits.elements || depth > unclosedTagsMax) return true;
  }
  return false;
}

/** Readability visits an element once for each of its ancestors, so many elements may not all be nested deeply. */
const averageNestingMax = 20;

function isTooComplex(document: Document): boolean {
  const elements = all(document, "*");
  const depths = new Map<Element | null, number>();
  let sum = 0;
  for (const element of elements) {
    const depth = (depths.get(element.parentElement) ?? 0) + 1;
    if (depth > articleLimits.nesting) return true;
    depths.set(element, depth);
    sum += depth;
  }
  return elements.length > articleLimits.elements || sum > averageNestingMax * articleLimits.elements;
}
