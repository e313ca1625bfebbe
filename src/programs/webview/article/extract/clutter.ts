// Recognises the parts of a page that are not its article: navigation, forms, comments and hidden text.
import { all, countWords, headings, textOf } from "./dom";
import { enlargements } from "./pictures";

const wordsPattern = (words: string): RegExp =>
  new RegExp(`(?:^|[\\s_-])(?:${words.replaceAll(" ", "|")})(?:$|[\\s_-])`, "i");

const discussionPattern = wordsPattern("comments? commentlist disqus respond webmentions");
const furniturePattern = wordsPattern(
  "toc table-of-contents breadcrumbs? navbar navbox navigation nav menu sidebar pagination pager prev-next skip-link " +
    "sign-?up subscribe subscription newsletter share sharing sharedaddy social related-posts related-articles " +
    "meta-links tags feedback advert advertisement promo modal avatar site-header site-footer masthead " +
    "cookie-(?:banner|notice|consent) editsection edit-page noprint print-none",
);
const furnitureIdPattern = /^(?:toc|table-?of-?contents|(?:\w+-)?sidebar|nav|navigation|menu|footer|breadcrumbs?)$/i;
const furniture =
  "nav,form,button,select,textarea,dialog,footer,[role=navigation],[role=contentinfo],[role=dialog],[role=search]";
const lineNumbers = ".lineno,.linenos,.line-number,.gutter,.rouge-gutter,.blob-num,.ln,.lnt,.lntd:first-child";
const notes = "[class*=footnote],[id*=footnote],[role=doc-endnotes],[role=doc-footnote]";

const classOf = (element: Element): string => element.getAttribute("class") ?? "";

/** Whether the element holds readers' comments, which are not part of the article. */
export const isDiscussion = (element: Element): boolean =>
  element.matches("div,section,ol,ul,aside,article") &&
  discussionPattern.test(`${classOf(element)} ${element.id}`) &&
  !element.closest("pre,code") &&
  !isSection(element) &&
  !isDiagram(element);

export function isClutter(element: Element): boolean {
  if (element.matches(lineNumbers) && /^[\d\s]*$/.test(element.textContent)) return true;
  // Syntax highlighters use classes such as "comment", and drawings are kept whole.
  if (element.parentElement?.closest("pre,code,math,svg")) return element.matches("button");
  if (isPermalink(element)) return true;
  // A formula for screen readers, and the code in a tab that is not selected, are hidden too.
  if (isHidden(element)) return !element.matches("math,pre,:has(math,pre)");
  if (element.matches("[aria-hidden=true]")) return !element.matches("math,pre,:has(math,pre)") && !isDiagram(element);
  if (element.matches(".sr-only,.visually-hidden,.screen-reader-text")) return !element.matches("math,:has(math)");
  if (element.matches(`${headings},pre,blockquote footer,:is(${headings}) *`)) return false;
  const isFurniture =
    element.matches(furniture) ||
    isMetadataPanel(element) ||
    furniturePattern.test(classOf(element)) ||
    (furnitureIdPattern.test(element.id) && !isSection(element));
  return isFurniture && !element.matches(`${notes},:has(${notes},pre,math)`) && !isDiagram(element);
}

const decorationPattern = wordsPattern(
  "avatar advert advertisement promo social share sharing related-posts icon logo",
);
/** Enough for “Click to enlarge”. */
const hintWordsMax = 4;

/** Whether the element is a picture of the article, or wraps one and little else, whatever its class says. */
function isDiagram(element: Element): boolean {
  const pictures = "img,figure > svg";
  const picture = element.matches(pictures) ? element : element.querySelector(pictures);
  if (!picture || element.matches("nav,footer,dialog,[role=dialog],[class*=avatar]")) return false;
  const captions = all(element, "figcaption,svg")
    .map(({ textContent }) => textContent)
    .join(" ");
  if (picture !== element && countWords(element.textContent) - countWords(captions) > hintWordsMax) return false;
  if (element.closest("figure")) return true;
  return !decorationPattern.test(classOf(element)) && element.matches(`img,picture,:has(> figure),${enlargements}`);
}

const metadataLabel =
  /^(?:published|posted|(?:last )?updated|reading time|authors?|categor(?:y|ies)|tags|contact|stay in touch):?$/i;

/** A blog may list a post's date and tags under headings of their own. */
function isMetadataPanel({ children }: Element): boolean {
  const labels = [...children].filter((child) => child.matches(headings));
  return labels.length > 1 && labels[0] === children[0] && labels.every((label) => metadataLabel.test(textOf(label)));
}

/** Removes the tweet that announced a post from its end. A tweet that the text introduces is a quotation. */
export function removeClosingTweet(container: Element): void {
  const tweet = all(container, "blockquote.twitter-tweet").at(-1);
  if (!tweet || !textOf(container).endsWith(textOf(tweet))) return;
  if (!textOf(container).slice(0, -textOf(tweet).length).trimEnd().endsWith(":")) tweet.remove();
}

const isHidden = (element: Element): boolean =>
  element.matches("[hidden]:not([hidden=until-found])") ||
  // The copy of something for narrow screens, in Bootstrap and Tailwind.
  /(?:^|\s)(?:d-(?:md|lg)-none|(?:md|lg):hidden)(?:\s|$)/.test(classOf(element)) ||
  /display:\s*none|visibility:\s*hidden/i.test(element.getAttribute("style") ?? "");

const isPermalink = (element: Element): boolean =>
  element.matches("a[href*='#']") &&
  /^(?:[¶#§🔗\u200b\ue000-\uf8ff]|permalink|link)$/iu.test(textOf(element)) &&
  element.matches(`:is(${headings},dt,figcaption) *,[class*=anchor],[class*=link],.pilcrow`);

/** Documentation derives a section's id from its heading, which may well be “Comments” or “Navigation”. */
function isSection(element: Element): boolean {
  const isTitled = (each: Element | null): boolean =>
    each?.localName === element.localName &&
    classOf(each) === classOf(element) &&
    each.querySelector(`:scope > :is(${headings})`) !== null;
  return isTitled(element) && (isTitled(element.previousElementSibling) || isTitled(element.nextElementSibling));
}
