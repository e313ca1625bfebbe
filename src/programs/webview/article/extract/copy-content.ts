// Copies an article out of its page, as plain data with tags and attributes from fixed lists.
import { withoutFragment } from "#base/text";
import { renderFormula } from "#reading/markdown/formula";
import { type ArticleElement, type ArticleNode, layoutAttributes, mathTags, textTags } from "#programs/wire/article";
import { all, headings, parseHtml, textOf } from "./dom";
import { languageLabel } from "./language-label";
import { drawingSource, enlargements, imageSource } from "./pictures";

type Tag = ArticleElement["tag"];

interface Addresses {
  /** The page's own address, if it has one on the web. */
  readonly page: string | undefined;
  /** The addresses against which links and pictures are resolved. They differ for a saved file. */
  readonly links: string;
  readonly pictures: string;
}

const standIns: readonly (readonly [selector: string, tag: Tag])[] = [
  ["aside,.alert,.admonition,.callout,[role=note]", "blockquote"],
  ["strong", "b"],
  ["em,cite,var,dfn", "i"],
  ["del,strike", "s"],
  ["tt,kbd,samp", "code"],
  ["xmp,listing", "pre"],
  ["summary,legend", "p"],
  ["section,article,main,header,footer,center,details,address,fieldset,form,hgroup,hr", "div"],
];
const tags = new Map<string, Tag>([...textTags, ...mathTags].map((tag) => [tag, tag]));
const texPattern =
  /\$\$([^$]{1,4000})\$\$|\\\[(.{1,4000}?)\\\]|(\\begin\{(?:align|equation|gather)\*?\}.{1,4000}?\\end\{(?:align|equation|gather)\*?\})|\\\((.{1,1000}?)\\\)|\$(?!\s)([^$]{1,1000})(?<!\s)\$(?!\d)/gs;
const texCommandPattern = /(?<![\w:])\\(?:[a-z]{3,20}[{_^]|(?:alpha|beta|lambda|leq?|geq?|cdot|times|infty|forall)\b)/;
/** Any other element in a listing would disturb its lines. */
const listingTags = new Set<Tag | undefined>(["a", "b", "i", "s", "sub", "sup", ...mathTags]);

export class ContentCopier {
  /** The addresses of the pictures so far, apart from `data:` URLs. */
  readonly pictures = new Set<string>();
  /** Whether a formula has been left as TeX, or has been lost. */
  hasRawFormulas = false;
  readonly #addresses: Addresses;
  readonly #hasTex: boolean;
  readonly #linked: ReadonlySet<string>;
  #lastPicture: string | undefined;

  /** `hasTex` says whether the page would have a script typeset the formulas in its text. */
  constructor(container: Element, addresses: Addresses, hasTex: boolean) {
    this.#addresses = addresses;
    this.#hasTex = hasTex;
    this.#linked = new Set(all(container, "a[href*='#']").map((link) => fragmentOf(link.getAttribute("href") ?? "")));
  }

  copy(node: Node): readonly ArticleNode[] {
    if (node instanceof Text) {
      const nodes = this.#copyText(node);
      const hasTex = nodes.some((each) => typeof each === "string" && texCommandPattern.test(each));
      this.hasRawFormulas ||= hasTex && !node.parentElement?.closest("pre,code,tt,kbd,samp");
      return nodes;
    }
    if (!(node instanceof Element) || node.matches("annotation,annotation-xml")) return [];
    if (node.matches("img,svg,canvas,video,audio,iframe,object,embed")) return this.#copyPicture(node);
    if (node.matches("noscript")) return all(node, "img").flatMap((image) => this.#copyPicture(image));
    this.hasRawFormulas ||= node.matches("mjx-container,.katex") && !node.querySelector("math,svg");
    const children = [...node.childNodes].flatMap((child) => this.copy(child));
    const anchors = [node.id, node.getAttribute("name") ?? ""].filter((name) => name && this.#linked.has(name));
    const own = tagOf(node);
    const isAllowed = listingTags.has(own) || !node.matches("pre *");
    const tag = (isAllowed ? own : undefined) ?? (anchors.length > 0 ? "a" : undefined);
    if (tag === undefined) return children;
    const isBlank = children.every((child) => typeof child === "string" && child.trim() === "");
    if (
      isBlank &&
      anchors.length === 0 &&
      node.matches(`${headings},p,li,ul,ol,blockquote,figure,aside,pre:not(pre *)`)
    )
      return [];
    const url = node.localName === "a" ? this.#linkOf(node) : undefined;
    const language = tag === "pre" ? languageLabel(node) : undefined;
    const details = { ...(url && { url }), ...(anchors.length > 0 && { anchors }), ...(language && { language }) };
    return [{ tag, ...attributesOf(node), ...details, children }];
  }

  #copyText({ data, parentElement }: Text): readonly ArticleNode[] {
    const text = data.replaceAll(/[\u00ad\u200b\ufeff]/g, "");
    if (!this.#hasTex || parentElement?.closest("pre,code,math")) return [text];
    const nodes: ArticleNode[] = [];
    let start = 0;
    for (const { 0: whole, 1: dollars, 2: brackets, 3: environment, 4: parentheses, 5: dollar, index } of text.matchAll(
      texPattern,
    )) {
      const display = dollars ?? brackets ?? environment;
      const formula = typesetTex(display ?? parentheses ?? dollar ?? "", display !== undefined);
      // Two prices look like a formula between dollar signs.
      this.hasRawFormulas ||= !formula && dollar === undefined;
      if (!formula) continue;
      nodes.push(text.slice(start, index), ...this.copy(formula));
      start = index + whole.length;
    }
    return [...nodes, text.slice(start)];
  }

  /** A video or an embedded page becomes a picture without an address, which is printed as a link to the original. */
  #copyPicture(element: Element): readonly ArticleNode[] {
    if (element.closest(headings)) return [];
    const children = [element.getAttribute("alt") ?? element.getAttribute("title") ?? ""];
    const isDrawing = element.localName === "svg";
    if (!isDrawing && !element.matches("img,object[data$='.svg']")) return [{ tag: "img", children }];
    const source = isDrawing ? drawingSource(element) : (element.getAttribute("data") ?? imageSource(element));
    if (isDrawing && !source) return labelInCell(element);
    const url = source && URL.parse(source, this.#addresses.pictures)?.href;
    // A page may repeat a picture for browsers without scripts, or to enlarge it.
    if (!url || (url === this.#lastPicture && element.closest(`noscript,${enlargements}`))) return [];
    this.#lastPicture = url;
    if (!url.startsWith("data:")) this.pictures.add(url);
    const width = /^\d{1,4}$/.exec(element.getAttribute("width") ?? "")?.[0];
    return [{ tag: "img", url, ...(width && !isDrawing && { attributes: { width } }), children }];
  }

  /** Returns a web address, or a fragment for a link within the page. */
  #linkOf(link: Element): string | undefined {
    const href = link.getAttribute("href");
    if (href === null) return undefined;
    const { page, links } = this.#addresses;
    const url = URL.parse(href, links)?.href ?? "";
    if (href.startsWith("#") || (url.includes("#") && withoutFragment(url) === page)) return `#${fragmentOf(href)}`;
    return /^https?:/.test(url) ? url : undefined;
  }
}

/** An icon that stands alone in a table's cell, such as a tick, is that cell's value. */
function labelInCell(icon: Element): readonly string[] {
  const cell = icon.closest("td,th");
  if (!cell || textOf(cell) !== textOf(icon)) return [];
  return [icon.getAttribute("aria-label") ?? textOf(icon)];
}

function fragmentOf(href: string): string {
  const fragment = href.slice(href.indexOf("#") + 1);
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment;
  }
}

/** Returns undefined if the formula is invalid, in which case its source is more useful. */
export function typesetTex(tex: string, isDisplayed: boolean): Element | undefined {
  const formula = renderFormula(tex.replaceAll(/\\label\{[^{}]*\}/g, ""), isDisplayed);
  return formula.kind === "formula" ? (parseHtml(formula.html).querySelector("math") ?? undefined) : undefined;
}

/** Returns undefined for an element of which only the content is kept. */
function tagOf(element: Element): Tag | undefined {
  if (element.matches("table,tr,td,th,caption") && isLayoutTable(element.closest("table"))) return "div";
  // A figure that was never closed holds the rest of the article.
  if (element.matches("figure:has(> * ~ :is(h1,h2,h3))")) return "div";
  const own = tags.get(element.localName);
  if (own !== undefined && own !== "div") return own;
  return standIns.find(([selector]) => element.matches(selector))?.[1] ?? own;
}

const layoutTables = new WeakMap<Element, boolean>();
/** A longer cell holds a text, and not a datum. */
const cellLengthMax = 1500;

function isLayoutTable(table: HTMLTableElement | null): boolean {
  if (!table) return true;
  const isLayout =
    layoutTables.get(table) ??
    (table.matches("[role=presentation],:has(pre,table,h1,h2)") ||
      all(table, "td,th").length < 2 ||
      all(table, "td").some((cell) => textOf(cell).length > cellLengthMax));
  layoutTables.set(table, isLayout);
  return isLayout;
}

/** Keeps only short words and small numbers, so that no value can make the layout huge. */
function attributesOf(element: Element): Pick<ArticleElement, "attributes"> {
  const kept = layoutAttributes.flatMap((name) => {
    const value = element.getAttribute(name) ?? "";
    const pattern = name === "start" ? /^\d{1,6}$/ : /^(?:[a-z-]{1,24}|-?\d{1,2}(?:\.\d+)?(?:em|px|pt)?)$/;
    return pattern.test(value) && (name !== "width" || element.localName === "mspace") ? [[name, value] as const] : [];
  });
  return kept.length === 0 ? {} : { attributes: Object.fromEntries(kept) };
}
