// Finds the article in a page, with its title, author and address.
import { withoutFragment } from "../../../base/text";
import { type Article, articleLimits, type ArticleRefusal, type WebPage } from "../../../wire/article";
import { ContentCopier, typesetTex } from "./copy-content";
import { all, countWords, textOf } from "./dom";
import { type Located, locateArticle } from "./locate";
import { parsePage } from "./parse-page";
import { readSigns, refusalOf, refusalOfText } from "./refusal";

/** The reader is told of omitted prose if there is this much, in words and as a share of the article. */
const omissionMin = { words: 60, share: 0.05 };
const nameLengthMax = 300;

export function findArticle(page: WebPage): Article | { readonly refusal: ArticleRefusal } {
  const parsed = parsePage(page);
  if (!parsed) return { refusal: "too complex" };
  const { document, html, isWebPage } = parsed;
  removeCode(document);
  const signs = readSigns(document, html);
  const isFetched = /^https?:/.test(page.url);
  const original = isFetched ? withoutFragment(page.url) : statedUrl(document, html);
  const base = URL.parse(document.querySelector("base")?.getAttribute("href") ?? "", page.url)?.href ?? page.url;
  const publication = publicationOf(document);
  const titles = all(document.body, "h1,h2,h3").map((heading) => ({ heading, text: titleOf(heading) }));
  const whole = { container: document.body, title: document.title, omittedWords: 0 };
  const located = isWebPage ? locateArticle(document) : whole;
  const { container, omittedWords } = located;
  const words = countWords(container.textContent);
  const refusal = isWebPage ? refusalOf(container, signs) : refusalOfText(container.textContent, isFetched);
  if (refusal) return { refusal };
  if (textOf(container).length > articleLimits.characters) return { refusal: "too complex" };

  const fileName = new URL(page.url).pathname.split("/").findLast(Boolean) ?? "";
  const title = takeTitle(located, titles, document.title) || fileName.replace(/\.\w+$/, "").replaceAll("%20", " ");
  const links = page.url.startsWith("file:") ? (original ?? base) : base;
  const hasTex = isWebPage && /mathjax|katex/i.test(html);
  const copier = new ContentCopier(container, { page: original, links, pictures: base }, hasTex);
  const body = copier.copy(container);
  const isMuchOmitted = omittedWords >= Math.max(omissionMin.words, omissionMin.share * words);
  return {
    title: title.slice(0, nameLengthMax),
    ...publication,
    url: original,
    body,
    words,
    pictures: [...copier.pictures],
    omittedWords: isMuchOmitted ? omittedWords : undefined,
    hasPaywall: isWebPage && signs.hasPaywall,
  };
}

/** Removes scripts and styles. MathJax 2 keeps its formulas in scripts, next to its own rendering of them. */
function removeCode(document: Document): void {
  const formulas = all(document, "script[type^='math/tex']");
  if (formulas.length > 0) for (const each of all(document, "[class^=MathJax]")) each.remove();
  for (const script of formulas) {
    const tex = script.textContent.replaceAll(/%\s?<!\[CDATA\[|%\]\]>/g, "");
    script.replaceWith(typesetTex(tex, script.matches("[type*=display]")) ?? tex);
  }
  for (const each of all(document, "script,template,style:not(svg *),noscript:not(:has(img))")) each.remove();
}

/** Returns the address that a saved file gives for its original. */
function statedUrl(document: Document, html: string): string | undefined {
  return [
    /<!--\s*saved from url=\(\d+\)(\S+)/.exec(html.slice(0, 2000))?.[1],
    document.querySelector("link[rel=canonical]")?.getAttribute("href"),
    document.querySelector("meta[property='og:url']")?.getAttribute("content"),
  ]
    .map((url) => URL.parse(url ?? "")?.href ?? "")
    .find((url) => /^https?:/.test(url));
}

function publicationOf(document: Document): Pick<Article, "author" | "year"> {
  const meta = (selector: string): string => document.querySelector(selector)?.getAttribute("content")?.trim() ?? "";
  const date = meta("meta[property='article:published_time'],meta[name=date],meta[itemprop=datePublished]");
  return {
    author: meta("meta[name=author]").slice(0, nameLengthMax) || undefined,
    year: Number(/^(?:19|20)\d\d/.exec(date)?.[0]) || undefined,
  };
}

const titleOf = (heading: Element): string => textOf(heading).replace(/\s*[¶#\u200b\ue000-\uf8ff]$/, "");

/** Removes the heading that holds the title, which is printed anyway. The site's name may be a heading too. */
function takeTitle(
  { container, title }: Located,
  candidates: readonly { readonly heading: Element; readonly text: string }[],
  pageTitle: string,
): string {
  const opening = all(container, "p,pre").find((each) => countWords(each.textContent) > 25);
  const precedes = (heading: Element): boolean =>
    heading.isConnected &&
    (!opening || (heading.compareDocumentPosition(opening) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0);
  const letters = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "");
  const early = candidates.filter(({ heading, text }) => letters(text) !== "" && precedes(heading));
  const found =
    early.findLast(({ text }) => letters(text) === letters(title)) ??
    early.findLast(({ text }) => letters(pageTitle).startsWith(letters(text))) ??
    early.find(
      ({ heading }) =>
        heading.localName === "h1" && container.contains(heading) && (title === "" || container.localName !== "body"),
    ) ??
    early.findLast(({ heading, text }) => heading.localName === "h1" && letters(title).includes(letters(text)));
  for (const { heading, text } of early) if (text === found?.text) heading.remove();
  return found?.text ?? title;
}
