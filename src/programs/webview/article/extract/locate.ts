// Locates the article in a page. Readability only says where it is, because its own copy omits warnings and sections.
import { Readability } from "@mozilla/readability";
import { isClutter, isDiscussion } from "./clutter";
import { all, countWords, headings, ownWords, subtreeSums } from "./dom";

export interface Located {
  readonly container: Element;
  /** Readability's guess, from the page's metadata. */
  readonly title: string;
  /** The words of prose that were removed as clutter or lie outside the container, apart from readers' comments. */
  readonly omittedWords: number;
}

/** An element with this share of Readability's text is no clutter, whatever it is called. */
const articleShareMin = 0.4;
/** Readability may add a few stray lines to the article. */
const containerShareMin = 0.95;

/** Removes the clutter from `page`. */
export function locateArticle(page: Document): Located {
  const { body } = page;
  const { chosen, title } = readabilityChoice(page);
  const weightOf = subtreeSums(body, (element) =>
    chosen.has(element) && !element.closest("a") ? ownWords(element) : 0,
  );
  const holds = (element: Element, share: number): boolean => weightOf(element) > share * weightOf(body);
  const remove = (isUnwanted: (element: Element) => boolean): void => {
    for (const element of all(body, "*"))
      if (element.isConnected && !holds(element, articleShareMin) && isUnwanted(element)) element.remove();
  };
  remove(isDiscussion);
  const pageProse = proseWords(body);
  remove(isClutter);
  const container = widen(all(body, "*").findLast((element) => holds(element, containerShareMin)) ?? body);
  return { container, title, omittedWords: pageProse - proseWords(container) };
}

function readabilityChoice(page: Document): { readonly chosen: ReadonlySet<Element>; readonly title: string } {
  const elements = all(page.body, "*");
  const copy = page.cloneNode(true) as Document;
  all(copy.body, "*").forEach((element, index) => element.setAttribute("data-index", String(index)));
  const found = new Readability(copy, { serializer: (node) => node as Element }).parse();
  const kept = found?.content ? all(found.content, "[data-index]") : [];
  const chosen = new Set(kept.flatMap((element) => elements[Number(element.getAttribute("data-index"))] ?? []));
  return { chosen, title: found?.title ?? "" };
}

const content = `p,pre,li,dd,dt,blockquote,figcaption,table,${headings}`;

/**
 * Readability often chooses one section of several, or leaves out the opening. Returns the ancestor, within the
 * enclosing article, that adds the most content and the fewest links and labels.
 */
function widen(core: Element): Element {
  const boundary = core.closest("article,main,[role=main],body") ?? core;
  const scoreOf = subtreeSums(boundary, (element) => {
    if (element.matches("figure,pre")) return 20 + ownWords(element);
    const isLink = element.closest("a[href]") && !element.closest(`p,${headings}`);
    return (!isLink && element.closest(content) ? 1 : -1) * ownWords(element);
  });
  let best = core;
  for (let each = core.parentElement; each && boundary.contains(each); each = each.parentElement)
    if (scoreOf(each) >= scoreOf(best)) best = each;
  // A table's parts and a list's items cannot stand alone.
  return best.matches("tbody,tr,li") ? (best.closest("table,ul,ol") ?? best) : best;
}

/** A shorter text is a label, a link or a caption. */
const proseWordsMin = 12;

function proseWords(root: Element): number {
  return [root, ...all(root, "*")].reduce((sum, element) => {
    if (element.parentElement?.closest("pre") || element.closest("a,nav,footer,svg")) return sum;
    const words = element.matches("pre") ? countWords(element.textContent) : ownWords(element);
    return words >= proseWordsMin ? sum + words : sum;
  }, 0);
}
