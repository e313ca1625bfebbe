// Reduces an SVG file to what draws it. Editors also store their own documents, paths and authors' names there.
import { isomorphicDecode, isomorphicEncode } from "@exodus/bytes/encoding-lite.js";
import { decodeHTML } from "entities";
import { collapseWhitespace } from "#base/text";
import { decodeText } from "#reading/decode-text";
import { displayedPart, type DrawingElement, type DrawingNode } from "./displayed-drawing";
import { withoutMetadata } from "./image-metadata";

const namesIn = (list: string): ReadonlySet<string> => new Set(list.trim().split(/\s+/));

/** Diagram editors write their labels as HTML, in a `foreignObject`. */
const drawnElements = namesIn(`
  svg g defs symbol use switch a view style path rect circle ellipse line polyline polygon image text tspan textPath
  marker pattern clipPath mask linearGradient radialGradient stop filter animate animateMotion animateTransform mpath set
  foreignObject div span p br hr b i u s em strong sub sup small font code pre ul ol li h1 h2 h3 h4 h5 h6 blockquote
  table thead tbody tr td th img center label section math mrow mi mn mo ms mtext mspace msub msup msubsup mfrac msqrt
  mroot mover munder munderover mtable mtr mtd mstyle semantics`);

const drawnAttributes = namesIn(`
  xmlns xml:space xml:lang lang dir version viewBox preserveAspectRatio id class style
  type media href src data-step systemLanguage requiredFeatures requiredExtensions
  x y z x1 y1 x2 y2 cx cy r rx ry fx fy fr dx dy d points width height pathLength transform transform-origin rotate
  fill stroke color opacity display visibility overflow filter mask clip font direction unicode-bidi writing-mode
  letter-spacing word-spacing white-space dominant-baseline alignment-baseline baseline-shift paint-order vector-effect
  shape-rendering image-rendering pointer-events mix-blend-mode isolation lighting-color textLength lengthAdjust
  startOffset method spacing side path offset spreadMethod gradientUnits gradientTransform patternUnits
  patternContentUnits patternTransform clipPathUnits maskUnits maskContentUnits markerUnits markerWidth markerHeight
  refX refY orient filterUnits primitiveUnits in in2 result mode operator values stdDeviation edgeMode k1 k2 k3 k4 radius
  scale xChannelSelector yChannelSelector baseFrequency numOctaves seed stitchTiles tableValues slope intercept
  amplitude exponent order kernelMatrix divisor bias targetX targetY preserveAlpha surfaceScale diffuseConstant
  specularConstant specularExponent azimuth elevation pointsAtX pointsAtY pointsAtZ limitingConeAngle attributeName
  attributeType begin dur end from to by repeatCount repeatDur restart calcMode keyTimes keySplines keyPoints additive
  accumulate face size align valign border colspan rowspan cellpadding cellspacing mathvariant`);

const isDrawnElement = (name: string): boolean => drawnElements.has(name) || /^fe[A-Z]\w+$/.test(name);

const isDrawnAttribute = (name: string): boolean =>
  drawnAttributes.has(name) || /^(?:fill|stroke|font|text|marker|stop|flood|clip|color|mask)-[a-z-]+$/.test(name);

const drawingNamespace = /xmlns:([\w.-]+)\s*=\s*["']http:\/\/www\.w3\.org\/(?:2000\/svg|1999\/xlink|1999\/xhtml)["']/g;

/** Returns a function that removes a name's prefix if it stands for SVG, XLink or HTML. A file chooses its prefixes. */
function localNames(svg: string): (name: string) => string {
  const prefixes = new Set([...svg.matchAll(drawingNamespace)].map(([, prefix]) => prefix));
  return (name) => {
    const [prefix, local = name] = name.split(":");
    if (prefix === "xmlns" && prefixes.has(local)) return prefix;
    return prefixes.has(prefix) ? local : name;
  };
}

const token =
  /<!--[^]*?-->|<!\[CDATA\[[^]*?\]\]>|<!DOCTYPE[^[>]*(?:\[[^]*?\]\s*)?>|<\?[^]*?\?>|<(\/?)([\w:.-]+)((?:\s+[^\s=<>]+\s*=\s*(?:"[^"]*"|'[^']*'))*)\s*(\/?)>|[^<]+|</g;
const attribute = /([^\s=]+)\s*=\s*("[^"]*"|'[^']*')/g;

/** Illustrator abbreviates namespaces and styles as entities, whose declarations are about to be removed. */
function withEntitiesExpanded(svg: string): string {
  const declared = [...svg.matchAll(/<!ENTITY\s+(\w+)\s+"([^"<&]{0,1000})"/g)];
  const values = new Map(declared.map(([, name, value]) => [name, value]));
  return values.size === 0 ? svg : svg.replace(/&(\w+);/g, (entity, name: string) => values.get(name) ?? entity);
}

/** Returns an embedded image without its metadata, and nothing if it cannot be cleaned. */
function cleanedImage(type: string, data: string): string {
  const isBase64 = /;base64$/i.test(type);
  const text = data
    .replace(/&#x?\w+;/g, "")
    .replace(/%([\da-f]{2})/gi, (_, byte: string) => String.fromCharCode(parseInt(byte, 16)));
  const bytes = isBase64 ? Buffer.from(text, "base64") : Buffer.from(isomorphicEncode(text));
  const clean = /svg/i.test(type) ? cleanDrawing(bytes) : withoutMetadata(bytes);
  return clean ? `data:${type.replace(/;.*/, "")};base64,${clean.toString("base64")}` : "";
}

const cleanedStyles = (css: string): string =>
  css
    .replace(/\/\*[^]*?\*\//g, "")
    .replace(/-inkscape-[\w-]+:[^;]*;?/g, "")
    .replace(/data:(image\/[^,]*),([^)"']*)/gi, (_, type: string, data: string) => cleanedImage(type, data));

/** Returns undefined if the attribute goes. An image loads no other file, so a path only names its author's folders. */
function cleanedValue(name: string, value: string, references: ReadonlySet<string>): string | undefined {
  if (!isDrawnAttribute(name)) return undefined;
  // Editors turn the names of layers into ids.
  if (name === "id") return references.has(value) ? value : undefined;
  if (name === "style") return cleanedStyles(value);
  if (!/(?:href|src)$/.test(name) || value.startsWith("#")) return value;
  const [, type, data = ""] = /^\s*data:([^,]*),([^]*)/i.exec(value) ?? [];
  return type === undefined ? undefined : cleanedImage(type, data);
}

/** Returns the elements that draw something, with all their attributes, or undefined if the file is not well-formed. */
function parseDrawing(svg: string): readonly DrawingNode[] | undefined {
  const localName = localNames(svg);
  const top: DrawingNode[] = [];
  const open: (DrawingElement & { readonly children: DrawingNode[] })[] = [];
  for (const [text, closing, tag, written = "", selfClosing] of svg.matchAll(token)) {
    const parent = open.at(-1);
    if (text === "<" || (closing && open.pop()?.tag !== tag)) return undefined;
    if (closing) continue;
    if (tag !== undefined) {
      const attributes = [...written.matchAll(attribute)].map(([, name = "", quoted = ""]) => ({
        written: name,
        name: localName(name),
        value: quoted.slice(1, -1),
        quote: quoted.charAt(0),
      }));
      const element = { tag, name: localName(tag), attributes, children: [], isSelfClosing: Boolean(selfClosing) };
      if (isDrawnElement(element.name)) (parent?.children ?? top).push(element);
      if (!selfClosing) open.push(element);
    } else if (text.startsWith("<?xml ")) top.push(text);
    else if (parent && !/^<(?:!--|\?)/.test(text))
      parent.children.push(parent.name === "style" ? cleanedStyles(text) : text);
  }
  return open.length === 0 ? top : undefined;
}

/** Returns undefined if the file is not well-formed. Keeps every byte as it is, whatever the encoding. */
export function cleanDrawing(bytes: Buffer): Buffer | undefined {
  const svg = withEntitiesExpanded(isomorphicDecode(bytes));
  // An animation names another as "id.end".
  const references = new Set(
    [/(?<=#)[^\s"'()&]+/g, /(?<=#)[\w-]+/g, /[\w-]+(?=\.(?:begin|end)\b)/g].flatMap((form) => svg.match(form) ?? []),
  );
  const write = (node: DrawingNode): string => {
    if (typeof node === "string") return node;
    const attributes = node.attributes.map(({ written, name, value, quote }) => {
      const cleaned = cleanedValue(name, value, references);
      return cleaned === undefined ? "" : ` ${written}=${quote}${cleaned}${quote}`;
    });
    const end = node.isSelfClosing ? "/>" : `>${node.children.map(write).join("")}</${node.tag}>`;
    return `<${node.tag}${attributes.join("")}${end}`;
  };
  const nodes = parseDrawing(svg);
  return nodes && Buffer.from(isomorphicEncode(displayedPart(nodes).map(write).join("")));
}

const inlineElement = /^(?:tspan|textPath|a|span|b|i|u|s|em|strong|sub|sup|small|font|code|m[a-z]+)$/;

/** An editor wraps a label into spans that each have a position. */
function textOf(node: DrawingNode): string {
  if (typeof node === "string")
    return node.startsWith("<?") ? "" : collapsed(/^<!\[CDATA\[([^]*)\]\]>$/.exec(node)?.[1] ?? decodeHTML(node));
  const embedded = node.attributes.flatMap(({ value }) => /^data:image\/svg[^,]*,(.*)/.exec(value)?.[1] ?? []);
  if (embedded.length > 0) return `\n${embedded.map((data) => drawingText(Buffer.from(data, "base64"))).join("\n")}\n`;
  const text = node.name === "style" ? "" : node.children.map(textOf).join("");
  if (!inlineElement.test(node.name)) return `\n${text}\n`;
  return node.attributes.some(({ name }) => ["x", "y", "dy"].includes(name)) ? ` ${text}` : text;
}

const collapsed = (text: string): string => text.replace(/\s+/g, " ");

/** Returns the text of a cleaned drawing, with a line for each label. */
export const drawingText = (cleaned: Uint8Array): string =>
  (parseDrawing(decodeText(cleaned)) ?? [])
    .flatMap((node) => textOf(node).split("\n"))
    .map(collapseWhitespace)
    .filter(Boolean)
    .join("\n");
