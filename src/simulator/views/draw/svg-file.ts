// Writes marks as SVG text: an element for a page, or a self-contained file.
import { themeColour } from "./colours";
import type { Size } from "./geometry";
import type { Marks } from "./marks";
import { marksToSvg, type SvgNode } from "./marks-svg";
import { printColour, type PrintTheme } from "./print-colours";

/** The space to leave around the drawing in a file, in pixels. */
export const svgMargin = 16;

/** Escapes markup, and removes the characters that XML does not allow at all. */
const escapeXml = (content: string): string =>
  content
    .replaceAll(/[^\t\n\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, "")
    .replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

function serialise(syntax: "html" | "xml", node: SvgNode | string): string {
  if (typeof node === "string") return escapeXml(node);
  const { tag, attributes, children = [] } = node;
  const pairs = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeXml(String(value))}"`);
  const start = `<${tag}${pairs.join("")}`;
  if (syntax === "xml" && children.length === 0) return `${start}/>`;
  const parts = children.map((child) => serialise(syntax, child));
  if (tag === "svg" || tag === "g") return [`${start}>`, ...parts, `</${tag}>`].join("\n");
  const content = parts.join("");
  // Text is measured with all its spaces, which a viewer would otherwise collapse.
  const keepsSpaces = tag === "text" && /^ | $| {2}|<tspan/.test(content);
  return `${start}${keepsSpaces ? ' xml:space="preserve"' : ""}>${content}</${tag}>`;
}

const viewBox = ({ width, height }: Size): string => `0 0 ${width} ${height}`;

interface InlineOptions {
  /** The size at which the marks were laid out. The page's styles decide how large they appear. */
  readonly size: Size;
  /** The text alternative. */
  readonly label: string;
  readonly className: string;
}

/** Returns an `svg` element that takes its colours from the page's theme. */
export const marksToHtml = (marks: Marks, { size, label, className }: InlineOptions): string =>
  serialise("html", {
    tag: "svg",
    attributes: { class: className, viewBox: viewBox(size), role: "img", "aria-label": label },
    children: [marksToSvg(marks, themeColour)],
  });

export interface FileOptions {
  /** The size of the whole document, in pixels. */
  readonly size: Size;
  readonly theme: PrintTheme;
  readonly title: string;
}

/** Returns an SVG 1.1 document with a background. It has no style sheet, CSS variables or external references. */
export function marksToFile(marks: Marks, description: string, { size, theme, title }: FileOptions): string {
  const resolve = printColour(theme);
  const root = serialise("xml", {
    tag: "svg",
    attributes: { xmlns: "http://www.w3.org/2000/svg", ...size, viewBox: viewBox(size), role: "img" },
    children: [
      { tag: "title", attributes: {}, children: [title] },
      { tag: "desc", attributes: {}, children: [description] },
      { tag: "rect", attributes: { ...size, fill: resolve("paper") } },
      marksToSvg(marks, resolve),
    ],
  });
  return `${root}\n`;
}
