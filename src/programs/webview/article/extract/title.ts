// Finds the heading that holds an article's title. The site's name, or the book's, may be a heading too.
import { lettersAndDigits } from "#base/text";
import { all, countWords, textOf } from "./dom";
import type { Located } from "./locate";

interface Candidate {
  readonly heading: Element;
  readonly text: string;
}

/** Call it before the clutter is removed. */
export const titleCandidates = (page: Document): readonly Candidate[] =>
  all(page.body, "h1,h2,h3").map((heading) => ({
    heading,
    text: textOf(heading).replace(/\s*[¶#\u200b\ue000-\uf8ff]$/, ""),
  }));

/** Removes the title's heading, because the title is printed anyway, and the banners above it. */
export function takeTitle(
  { container, title }: Located,
  candidates: readonly Candidate[],
  isWebPage: boolean,
): Candidate | undefined {
  const opening = all(container, "p,pre").find((each) => countWords(each.textContent) > 25);
  const precedes = (heading: Element): boolean =>
    heading.isConnected &&
    (!opening || (heading.compareDocumentPosition(opening) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0);
  const early = candidates.filter(({ heading, text }) => lettersAndDigits(text) !== "" && precedes(heading));
  const isTitle = ({ text }: Candidate): boolean => lettersAndDigits(text) === lettersAndDigits(title);
  const named =
    early.findLast(isTitle) ??
    early.findLast(({ text }) => lettersAndDigits(container.ownerDocument.title).startsWith(lettersAndDigits(text))) ??
    early.find(
      ({ heading }) =>
        heading.localName === "h1" && container.contains(heading) && (title === "" || container.localName !== "body"),
    ) ??
    early.findLast(
      ({ heading, text }) => heading.localName === "h1" && lettersAndDigits(title).includes(lettersAndDigits(text)),
    );
  const found = (isWebPage ? chapterBelow(named, early, container) : undefined) ?? named;
  if (found && isWebPage) removeBanners(found.heading, container);
  for (const { heading, text } of early) if (text === found?.text) heading.remove();
  // The title may have gone with the page's masthead.
  return found ?? candidates.find((each) => title !== "" && isTitle(each));
}

/** Every page of a book may bear the book's title. The chapter's is then the only other top-level heading. */
function chapterBelow(
  named: Candidate | undefined,
  early: readonly Candidate[],
  container: Element,
): Candidate | undefined {
  const [only, ...others] = all(container, "h1").filter((heading) => heading !== named?.heading);
  const chapter = early.slice(named ? early.indexOf(named) : 0).find(({ heading }) => heading === only);
  if (!chapter || others.length > 0 || named?.heading.closest("article,main")) return undefined;
  const isSiteName = named?.heading.matches(".site-title,:is(#brand,.brand,#logo,.logo) *,:has(a[href='/'])");
  return isSiteName || /^(?:chapter )?\d+\b/i.test(chapter.text) ? chapter : undefined;
}

/** A longer paragraph above the title is a notice or an epigraph. */
const bannerWordsMax = 12;

function removeBanners(title: Element, container: Element): void {
  const isContent = (element: Element): boolean =>
    element.matches("figure,pre,table,article img") ||
    [...element.childNodes].some((child) => child instanceof Text && countWords(child.data) > bannerWordsMax);
  for (let inner = title; inner.parentElement && container.contains(inner.parentElement); inner = inner.parentElement) {
    const siblings = [...inner.parentElement.children];
    for (const above of siblings.slice(0, siblings.indexOf(inner)))
      if (![above, ...all(above, "*")].some(isContent)) above.remove();
  }
}
