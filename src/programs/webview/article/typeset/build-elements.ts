// Builds the elements that the browser lays out. They get no address from the page: links and anchors are kept in
// tables beside them, and pictures are shown from their bytes.
import { type Article, type ArticleElement, type ArticleNode, type ArticleSet, mathTags } from "#programs/wire/article";
import { htmlElement } from "../../platform/html-element";
import type * as Highlighter from "../../ui/code/highlighter";
import { listingCode, listingLines } from "./listing-lines";
import { linePadding } from "./styles";

export interface ArticleElements {
  readonly main: HTMLElement;
  /** A link within the reading is a key of `anchors`. Any other is a web address. */
  readonly links: ReadonlyMap<Element, string>;
  readonly anchors: ReadonlyMap<string, Element>;
  /** The headings in the outline, with their depths. */
  readonly depths: ReadonlyMap<Element, number>;
  /** The listings, with their languages. */
  readonly languages: ReadonlyMap<Element, string>;
}

/** The browser's time to measure a word grows with the length of its text node. */
const textNodePattern = /[^]{1,1000}(?:\S{0,200})/gu;
/** More levels of lists and quotations would leave no room for their text. */
const indentsMax = 6;
const mathNames = new Set<string>(mathTags);

export function buildElements(
  set: ArticleSet,
  images: ReadonlyMap<string, HTMLImageElement>,
  highlighter: typeof Highlighter | undefined,
): ArticleElements {
  const main = htmlElement("main");
  const links = new Map<Element, string>();
  const anchors = new Map<string, Element>();
  const depths = new Map<Element, number>();
  const languages = new Map<Element, string>();
  const link = (text: string, url: string | undefined): Node => {
    const element = htmlElement("a", {}, text);
    if (url !== undefined) links.set(element, url);
    return element;
  };

  function buildArticle(article: Article, index: number): readonly HTMLElement[] {
    const original = (): Node => link("the original page", article.url);
    const build = (node: ArticleNode, parent: Element, indents: number): void => {
      if (typeof node === "string") return parent.append(...(node.match(textNodePattern) ?? []));
      if (node.tag === "img") return parent.append(buildPicture(node, images.get(node.url ?? ""), original));
      const element = parent.appendChild(createElement(node));
      const level = indents + Number(["ul", "ol", "dd", "blockquote"].includes(node.tag));
      if (level > indentsMax) element.classList.add("deep");
      if (node.url !== undefined) links.set(element, node.url.startsWith("#") ? `${index}${node.url}` : node.url);
      for (const anchor of node.anchors ?? []) anchors.set(`${index}#${anchor}`, element);
      if (node.tag === "pre" && highlighter) buildListing(node, element, highlighter);
      else for (const child of node.children) build(child, element, level);
    };
    const buildListing = (
      node: ArticleElement,
      element: Element,
      { languageOf, codeTokens }: typeof Highlighter,
    ): void => {
      const code = listingCode(node);
      const language = languageOf(code, node.language);
      languages.set(element, language);
      for (const { indent, length, runs } of listingLines(node, codeTokens(code, language))) {
        // Padding stands in for the indentation, so that the rest of a wrapped line stays under its start.
        const line = htmlElement("span", { className: "line" }, htmlElement("span", { hidden: true }, indent));
        element.appendChild(line).style.paddingLeft = linePadding(indent, length);
        for (const { kind, node: run } of runs)
          build(run, kind === "plain" ? line : line.appendChild(htmlElement("span", { className: `code-${kind}` })), 0);
      }
    };
    const body = htmlElement("div", { dir: "auto" });
    for (const node of article.body) build(node, body, 0);
    addListMarkers(body);
    const title = htmlElement("h1", { className: "title", dir: "auto" }, article.title);
    depths.set(title, 1);
    for (const [heading, depth] of outlineOf(body)) {
      heading.classList.toggle("major", depth === 1);
      depths.set(heading, set.articles.length > 1 ? depth + 1 : depth);
    }
    const source = htmlElement("small", {}, `Saved on ${set.date}`);
    const byline = [article.author, article.published].filter(Boolean).join(" · ");
    if (byline !== "") source.prepend(htmlElement("b", {}, byline), htmlElement("br"));
    if (article.url !== undefined) source.append(" from ", link(article.url, article.url));
    if (article.omittedWords !== undefined)
      source.append(
        htmlElement("br"),
        `About ${Number(article.omittedWords.toPrecision(2))} words elsewhere on the page were left out. If something is missing, see `,
        original(),
        ".",
      );
    if (article.hasPaywall)
      source.append(
        htmlElement("br"),
        "The page may keep part of the article for subscribers. If it ends early, see ",
        original(),
        ".",
      );
    if (article.hasRawFormulas)
      source.append(htmlElement("br"), "Some formulas could not be typeset. To read them, see ", original(), ".");
    return [title, source, body];
  }

  if (set.title !== undefined && set.articles.length + set.lostPages.length > 1)
    main.append(htmlElement("header", { dir: "auto" }, set.title));
  for (const url of set.lostPages) main.append(htmlElement("small", {}, "Missing from this copy: ", link(url, url)));
  main.append(...set.articles.flatMap(buildArticle));
  numberFigures(main);
  return { main, links, anchors, depths, languages };
}

function createElement({ tag, attributes = {} }: ArticleElement): Element {
  const element = mathNames.has(tag)
    ? document.createElementNS("http://www.w3.org/1998/Math/MathML", tag)
    : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  return element;
}

/** A narrower picture stays within its line, and gets no number. */
const figureWidthMin = 300;

function buildPicture(node: ArticleElement, image: HTMLImageElement | undefined, original: () => Node): Element {
  const [description] = node.children;
  if (!image) {
    const what = node.url === undefined ? "Embedded content" : "A picture";
    const named = typeof description === "string" && description.trim() !== "" ? ` (${description.trim()})` : "";
    return htmlElement("small", {}, `[${what}${named} was not saved. See `, original(), ".]");
  }
  // Web pages have smaller type than this layout.
  const width = 1.3 * (Number(node.attributes?.width) || image.naturalWidth);
  const copy = htmlElement("img", { src: image.src, className: width >= figureWidthMin ? "large" : "" });
  const ratio = image.naturalWidth / image.naturalHeight;
  Object.assign(copy.style, { width: `${Math.min(width, 900 * ratio)}px`, aspectRatio: String(ratio) });
  return copy;
}

/** Closes the gaps between the levels that a page uses. A heading in a warning or a quotation is no section. */
function outlineOf(body: Element): readonly (readonly [heading: Element, depth: number])[] {
  const open: string[] = [];
  return [...body.querySelectorAll(":is(h1,h2,h3,h4,h5,h6):not(:is(blockquote,table,figure) *)")].map((heading) => {
    while ((open.at(-1) ?? "") >= heading.localName) open.pop();
    return [heading, open.push(heading.localName)];
  });
}

/** The browser's own markers are not text, so they could not be measured. */
function addListMarkers(body: Element): void {
  for (const list of body.querySelectorAll("ul,ol")) {
    [...list.querySelectorAll(":scope > li")].forEach((item, index) => {
      let line = item;
      for (
        let first = firstContent(line);
        first instanceof Element && first.matches("p,div");
        first = firstContent(line)
      )
        line = first;
      line.prepend(
        htmlElement("span", { className: "marker" }, list instanceof HTMLOListElement ? `${list.start + index}.` : "•"),
      );
    });
  }
}

const firstContent = ({ childNodes }: Element): Node | undefined =>
  [...childNodes].find((child) => child.textContent?.trim());

/** Numbers the figures if the author has not, because previews and meetings find a figure by its caption. */
function numberFigures(main: Element): void {
  const blocks = [...main.querySelectorAll("figcaption,p,div,img + *")];
  if (blocks.some(({ textContent }) => /^\s*Fig(?:ure|\.)\s*\d[\d.-]*(?![\d.-]|,? \p{Ll})/u.test(textContent))) return;
  // A post may cite the figures of a paper, and those numbers must not lead to its own pictures.
  const cited = main.textContent.match(/(?<=\bFig(?:ure|\.)\s*)\d+/g) ?? [];
  const first = Math.max(0, ...cited.map(Number)) + 1;
  const captions = [...main.querySelectorAll("img.large:not(table *)")].map((image) => {
    const own = image.closest("figure")?.querySelector("figcaption");
    return own ?? (image.closest("a") ?? image).insertAdjacentElement("afterend", htmlElement("figcaption"));
  });
  [...new Set(captions)].forEach((caption, index) =>
    (caption?.querySelector("p") ?? caption)?.prepend(`Figure ${first + index}. `),
  );
}
