// Small queries on a parsed page.

export const headings = "h1,h2,h3,h4,h5,h6";

export const all = (root: ParentNode, selector: string): Element[] => [...root.querySelectorAll(selector)];

export const textOf = (node: Node): string => (node.textContent ?? "").replaceAll(/\s+/g, " ").trim();

/** In scripts without spaces, two characters count as a word. */
export const countWords = (text: string): number =>
  text.match(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]{1,2}|[\p{L}\p{N}]\S{0,30}/gu)?.length ?? 0;

/** Counts the words of an element's own text, without those of its child elements. */
export function ownWords({ childNodes }: Element): number {
  let count = 0;
  for (const child of childNodes) if (child instanceof Text) count += countWords(child.data);
  return count;
}

/** Returns, for every element, the sum of `weigh` over it and its descendants. */
export function subtreeSums(root: Element, weigh: (element: Element) => number): (element: Element) => number {
  const sums = new Map<Element | null, number>();
  for (const element of [root, ...all(root, "*")].toReversed()) {
    const sum = (sums.get(element) ?? 0) + weigh(element);
    sums.set(element, sum);
    sums.set(element.parentElement, (sums.get(element.parentElement) ?? 0) + sum);
  }
  return (element) => sums.get(element) ?? 0;
}

/** The result is inert: it runs no script, and loads nothing. */
export const parseHtml = (html: string): Document => new DOMParser().parseFromString(html, "text/html");
