// The names in a guide's prose that stand for marks in its pictures. They are coloured with highlights, which leave
// alone the text that notes are anchored to.
import { escapeRegExp } from "#base/text";
import type { Cast } from "#reading/model/scene";
import { tintHues } from "#simulator/views/draw/colours";
import { paintHighlight } from "../platform/paint-highlight";
import { PARAGRAPH } from "./passages";

const WORD = /[\p{L}\p{N}]+(?:[=+][\p{L}\p{N}]+)*/gu;

/** How far outside the window a paragraph's names are coloured. */
const MARGIN = "150px";

type Name = readonly [hue: string, range: StaticRange];

function* namesIn(block: Element, colours: Cast): Generator<Name> {
  const names = Object.keys(colours).map(escapeRegExp).join("|");
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}])(?:${names})(?![\\p{L}\\p{N}])`, "gu");
  const walker = document.createTreeWalker(block, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode())
    for (const { 0: name, index } of node.textContent?.matchAll(pattern) ?? []) {
      const range = { startContainer: node, startOffset: index, endContainer: node, endOffset: index + name.length };
      yield [colours[name] ?? "", new StaticRange(range)];
    }
}

/**
 * Colours each name as its cast does, and returns a function that stops. `coloursOf` returns the hues of the names in
 * one paragraph. Only those near the window are coloured, because each frame of an animation repaints them all.
 */
export function colourNames(page: Element, coloursOf: (block: Element) => Cast | undefined): () => void {
  if (!("highlights" in CSS)) return () => undefined;
  const byHue = new Map<string, Set<AbstractRange>>(tintHues.map((hue) => [hue, new Set()]));
  const near = new Map<Element, readonly Name[]>();
  const paint = (entries: readonly IntersectionObserverEntry[]): void => {
    for (const { target, isIntersecting } of entries) {
      for (const [hue, range] of near.get(target) ?? []) byHue.get(hue)?.delete(range);
      const names = isIntersecting ? [...namesIn(target, coloursOf(target) ?? {})] : [];
      near.set(target, names);
      for (const [hue, range] of names) byHue.get(hue)?.add(range);
    }
    // A name lies below the reader's highlights, on which its hue would be illegible.
    for (const [hue, ranges] of byHue) paintHighlight(`name-${hue}`, [...ranges], -1);
  };
  const observer = new IntersectionObserver(paint, { root: document, rootMargin: MARGIN });
  const blocks = page.querySelectorAll(PARAGRAPH);
  const coloured = [...blocks].filter((block) => coloursOf(block));
  for (const block of coloured) observer.observe(block);
  if (coloured.length === 0) paint([]);
  return () => observer.disconnect();
}

/** Returns the word under the pointer. */
export function wordAt({ clientX: x, clientY: y }: PointerEvent): string | undefined {
  const { offsetNode: node, offset = 0 } = document.caretPositionFromPoint?.(x, y) ?? {};
  if (!(node instanceof Text)) return undefined;
  const word = [...node.data.matchAll(WORD)].find(
    ({ 0: text, index }) => index <= offset && offset <= index + text.length,
  );
  if (!word) return undefined;
  const range = new Range();
  range.setStart(node, word.index);
  range.setEnd(node, word.index + word[0].length);
  // The caret goes to the nearest word, however far away that is.
  const { left, right, top, bottom } = range.getBoundingClientRect();
  return x >= left && x <= right && y >= top && y <= bottom ? word[0] : undefined;
}
