// Finds a phrase in the text of a note, as its card shows it.
import { memoize } from "#base/maps";
import { findInPlainText } from "#reading/papers/quotations/find-text";
import type { Note } from "#programs/wire/note";
import { htmlElement } from "../../platform/html-element";

/** Omits the source of formulas, and the labels of figures. */
function textNodesIn(root: Node): readonly Text[] {
  if (root instanceof Text) return [root];
  return root instanceof Element && root.matches("annotation, svg") ? [] : [...root.childNodes].flatMap(textNodesIn);
}

const joined = (nodes: readonly Text[]): string => nodes.map(({ data }) => data).join("");

/** A template's content is inert, so its pictures do not load. */
const textOf = memoize(({ html = "" }: Note) =>
  joined(textNodesIn(htmlElement("template", { innerHTML: html }).content)),
);

/** Works whether or not the note's card has been rendered. */
export const containsPhrase = (note: Note, query: string): boolean => findInPlainText(textOf(note), query).length > 0;

/** Returns the matches in the rendered body of a note. */
export function phraseRanges(body: Element, query: string): readonly StaticRange[] {
  const nodes = textNodesIn(body);
  const matches = findInPlainText(joined(nodes), query);
  let next = 0;
  return nodes.flatMap((node) => {
    const from = next;
    next += node.length;
    return matches.flatMap(({ start, end }) => {
      const startOffset = Math.max(start - from, 0);
      const endOffset = Math.min(end - from, node.length);
      return startOffset < endOffset
        ? new StaticRange({ startContainer: node, startOffset, endContainer: node, endOffset })
        : [];
    });
  });
}
