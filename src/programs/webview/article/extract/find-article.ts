// Finds the article in a page, with its title, author and address.
import { withoutFragment } from "#base/text";
import { type Article, articleLimits, type ArticleRefusal, type WebPage } from "#programs/wire/article";
import { removeClosingTweet } from "./clutter";
import { ContentCopier, typesetTex } from "./copy-content";
import { all, countWords, textOf } from "./dom";
import { doubtOf, doubtOfText, readSigns } from "./doubt";
import { locateArticle } from "./locate";
import { parsePage } from "./parse-page";
import { readCredits, takePublication } from "./publication";
import { takeTitle, titleCandidates } from "./title";
import { normaliseListings, removeHiddenLabels, separateHeadingNumbers, separateLinks } from "./without-styles";

/** The reader is told of omitted prose if there is this much, in words and as a share of the article. */
const omissionMin = { words: 60, share: 0.05 };
const nameLengthMax = 300;

export function findArticle(page: WebPage): Article | { readonly refusal: ArticleRefusal } {
  const parsed = parsePage(page);
  if (!parsed) return { refusal: "too complex" };
  const { document, html, isWebPage } = parsed;
  const credits = readCredits(document);
  removeHiddenLabels(document);
  separateHeadingNumbers(document);
  const hasTex = /mathjax|katex/i.test(html) || document.querySelector("d-math,.math") !== null;
  removeCode(document);
  const signs = readSigns(document, html);
  const isFetched = /^https?:/.test(page.url);
  const original = isFetched ? withoutFragment(page.url) : statedUrl(document, html);
  const base = URL.parse(document.querySelector("base")?.getAttribute("href") ?? "", page.url)?.href ?? page.url;
  const titles = titleCandidates(document);
  const whole = { container: document.body, title: document.title, omittedWords: 0 };
  const located = isWebPage ? locateArticle(document) : whole;
  const { container, omittedWords } = located;
  const words = countWords(container.textContent);
  const doubt = isWebPage ? doubtOf(container, signs) : isFetched ? doubtOfText(container.textContent) : undefined;
  if (words === 0) return { refusal: doubt === "login" ? doubt : "empty" };
  if (textOf(container).length > articleLimits.characters) return { refusal: "too complex" };

  const fileName = new URL(page.url).pathname.split("/").findLast(Boolean) ?? "";
  const found = takeTitle(located, titles, isWebPage);
  const publication = takePublication(credits, found?.heading);
  removeClosingTweet(container);
  normaliseListings(container);
  separateLinks(container);
  const title = (found?.text ?? located.title) || fileName.replace(/\.\w+$/, "").replaceAll("%20", " ");
  const links = page.url.startsWith("file:") ? (original ?? base) : base;
  const copier = new ContentCopier(container, { page: original, links, pictures: base }, isWebPage && hasTex);
  const body = copier.copy(container);
  const isMuchOmitted = omittedWords >= Math.max(omissionMin.words, omissionMin.share * words);
  return {
    title: title.slice(0, nameLengthMax),
    ...publication,
    url: original,
    body,
    words,
    doubt,
    pictures: [...copier.pictures],
    omittedWords: isMuchOmitted ? omittedWords : undefined,
    hasRawFormulas: copier.hasRawFormulas,
    hasPaywall: isWebPage && signs.hasPaywall,
  };
}

/**
 * Removes scripts and styles, and typesets the formulas that need them. MathJax 2 keeps its formulas in scripts, next
 * to its own rendering of them, and Distill has an element for them.
 */
function removeCode(document: Document): void {
  const formulas = all(document, "script[type^='math/tex']");
  if (formulas.length > 0) for (const each of all(document, "[class^=MathJax]")) each.remove();
  for (const script of formulas) {
    const tex = script.textContent.replaceAll(/%\s?<!\[CDATA\[|%\]\]>/g, "");
    script.replaceWith(typesetTex(tex, script.matches("[type*=display]")) ?? tex);
  }
  for (const formula of all(document, "d-math:not(:has(math))"))
    formula.replaceWith(typesetTex(formula.textContent, formula.hasAttribute("block")) ?? formula.textContent);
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
