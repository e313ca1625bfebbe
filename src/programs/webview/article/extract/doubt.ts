// Recognises a page that may only stand in front of the reading.
import type { ArticleDoubt } from "#programs/wire/article";
import { all, countWords, headings, ownWords, subtreeSums, textOf } from "./dom";

/** What a page reveals before its clutter is removed. */
export interface PageSigns {
  readonly asksForPassword: boolean;
  readonly hasPaywall: boolean;
  readonly describesPaper: boolean;
}

const paywallPattern =
  /\b(?:(?:sign|log) ?(?:in|up)|subscribe|register|create (?:an|a free) account)\b[^.]{0,40} to (?:continue|keep reading|read (?:the (?:full|rest)|this|on))|\b(?:for|to) (?:paid|paying) (?:subscribers|members)|\b(?:members?|subscribers?)[- ]only (?:story|post|article|content)/i;

export function readSigns(page: Document, html: string): PageSigns {
  return {
    asksForPassword: page.querySelector("input[type=password]") !== null,
    hasPaywall: /"isAccessibleForFree":\s*"?false/i.test(html) || paywallPattern.test(textOf(page.body)),
    describesPaper:
      page.querySelector("meta[name^=citation_]") !== null ||
      all(page, headings).some((heading) => /^abstract:?$/i.test(textOf(heading))),
  };
}

/** The fewest words, outside links, that are taken for a whole article on a page with each sign. */
const wordsMin = { plain: 80, password: 300, paywall: 800, abstract: 700 };

/** Judges Markdown or plain text from a server, whose few words are usually a notice. */
export function doubtOfText(text: string): ArticleDoubt | undefined {
  if (countWords(text) >= wordsMin.plain) return undefined;
  return /\b(?:(?:sign|log) ?in|unauthori[sz]ed|authentication)\b/i.test(text) ? "login" : "brief";
}

export function doubtOf(container: Element, signs: PageSigns): ArticleDoubt | undefined {
  const words = subtreeSums(container, (element) => (element.closest("a[href]") ? 0 : ownWords(element)))(container);
  if ((signs.asksForPassword && words < wordsMin.password) || (signs.hasPaywall && words < wordsMin.paywall))
    return "login";
  if (signs.describesPaper) {
    // A publisher's page may be long with references and metrics, which are lists.
    const listed = countWords(all(container, ":is(ul,ol,table):not(:is(ul,ol,table) *)").map(textOf).join(" "));
    if (countWords(textOf(container)) - listed < wordsMin.abstract) return "abstract";
  }
  return words < wordsMin.plain ? "brief" : undefined;
}
