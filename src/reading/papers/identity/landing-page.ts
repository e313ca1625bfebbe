// Finds where a downloaded page leads: to its paper's PDF or, if it only forwards the browser, to another page. No page
// imports this module, because it loads the HTML parser.
import { DomUtils, parseDocument } from "htmlparser2";
import { lettersAndDigits } from "#base/text";

export type HtmlPage = ReturnType<typeof parseDocument>;
type HtmlElement = ReturnType<typeof DomUtils.findAll>[number];
type HtmlNode = HtmlPage["children"][number];

export const parseHtmlPage = (html: string): HtmlPage => parseDocument(html);

const elementsNamed = ({ children }: HtmlPage, ...names: readonly string[]): readonly HtmlElement[] =>
  DomUtils.findAll(({ name }) => names.includes(name), children);

const attribute = (element: HtmlElement | undefined, name: string): string => element?.attribs[name]?.trim() ?? "";

const metaTags = (page: HtmlPage, key: string, value: string): readonly HtmlElement[] =>
  elementsNamed(page, "meta").filter((tag) => attribute(tag, key).toLowerCase() === value);

/** Lists a tree's nodes in order, without recursion, since a page may leave thousands of tags unclosed. */
const nodesIn = ({ children }: HtmlPage | HtmlElement): readonly HtmlNode[] => DomUtils.filter(() => true, children);

/** Returns the text that a visitor sees. */
const textIn = (parent: HtmlPage | HtmlElement): string =>
  nodesIn(parent)
    .flatMap((node) =>
      node.type === "text" && node.parent?.type !== "script" && node.parent?.type !== "style" ? [node.data] : [],
    )
    .join(" ");

/** Returns the attributes of elements as one text, in which to look for words. */
const attributesOf = (nodes: readonly HtmlNode[]): string =>
  nodes.flatMap((node) => ("attribs" in node ? Object.values(node.attribs) : [])).join(" ");

const paperLabel = /pdf|download|paper|full.?text|preprint|manuscript/i;
const otherDocument =
  /(?<![a-z])(?:slides?|deck|talk|presentation|poster|terms|conditions|privacy|licen[cs]e|cv|resume|errata|appendix|supplement\w*)(?![a-z])/i;
const labelLengthMax = 500;

/** Returns the address, possibly relative, of a page's only frame, if the page is only a wrapper for a PDF. */
export function framedPdfUrl(page: HtmlPage): string | undefined {
  const frames = elementsNamed(page, "frame", "iframe", "embed", "object");
  const description = attributesOf(frames);
  if (frames.length !== 1 || !/pdf/i.test(description) || otherDocument.test(description)) return undefined;
  if (textIn(page).replaceAll(/\s/g, "").length > labelLengthMax) return undefined;
  return attribute(frames[0], "src") || attribute(frames[0], "data") || undefined;
}

/** Returns the address, possibly relative, in a landing page's `citation_pdf_url` meta tag. */
export const citationPdfUrl = (page: HtmlPage): string | undefined =>
  attribute(metaTags(page, "name", "citation_pdf_url")[0], "content") || undefined;

/**
 * Returns the address, possibly relative, of the only PDF to which a page links, if the link offers the paper or bears
 * its title. A page that asks for a password offers none.
 */
export function onlyPaperLink(page: HtmlPage, title = ""): string | undefined {
  if (elementsNamed(page, "input").some((tag) => attribute(tag, "type").toLowerCase() === "password")) return undefined;
  const urlOf = (link: HtmlElement): string => attribute(link, "href").replace(/#.*/s, "");
  const links = elementsNamed(page, "a").filter((link) => /^[^?]*\.pdf(?:\?|$)/i.test(urlOf(link)));
  const [url, ...others] = new Set(links.map(urlOf));
  if (url === undefined || others.length > 0) return undefined;
  const text = links.map((link) => textIn(link).slice(0, labelLengthMax)).join(" ");
  // An icon's name or alternative text may be the only label.
  const label = `${text} ${attributesOf(links.flatMap(nodesIn))}`;
  const fileName = url.replace(/\?.*/s, "").split("/").at(-1);
  const bearsTitle = title !== "" && lettersAndDigits(text).includes(lettersAndDigits(title));
  return (bearsTitle || paperLabel.test(label)) && !otherDocument.test(`${fileName} ${text}`) ? url : undefined;
}

const delaySecondsMax = 5;
/** A longer page has content of its own, so only its head may forward. */
const stubLengthMax = 1500;

/** Returns the address, possibly relative, in a page's `<meta http-equiv="refresh">`. */
export function refreshUrl(page: HtmlPage): string | undefined {
  const nodes = nodesIn(page);
  const inactive = new Set<HtmlNode>();
  for (const node of nodes)
    if (("name" in node && node.name === "noscript") || inactive.has(node.parent as HtmlNode)) inactive.add(node);
  const tag = metaTags(page, "http-equiv", "refresh").find((each) => !inactive.has(each));
  const [content] = elementsNamed(page, "body", "div", "main", "p", "h1").filter((each) => !inactive.has(each));
  const isInHead = !tag || !content || nodes.indexOf(tag) < nodes.indexOf(content);
  const isStub = (textIn(page) + attributesOf(nodes)).length <= stubLengthMax;
  return isInHead || isStub ? parseRefresh(attribute(tag, "content")) : undefined;
}

/** Returns the address in the value of that tag or of a `Refresh` header, unless its delay is long. */
export function parseRefresh(value: string): string | undefined {
  const [, delay, target = ""] = /^\s*([\d.]+)[\s;,]+(?:url\s*=)?(.*)/is.exec(value) ?? [];
  const url = target.trim().replaceAll(/^["']|["']$/g, "");
  return Number(delay) <= delaySecondsMax && url !== "" ? url : undefined;
}
