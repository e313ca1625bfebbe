// Shows part of the session's hidden discussion on the Discussion screen, where it can be selected and highlighted.
// Notes are anchored to the guide's text nodes, so the visible copy takes them, and leaves clones in their place.
import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { pageElement } from "../../platform/html-element";

/**
 * Replaces the holder's content with a copy of the guide's element, if there is one. `trim` removes from the copy what
 * the screen does not show.
 */
export function useGuideText(
  holder: RefObject<HTMLElement | null>,
  selector: string | undefined,
  trim: (copy: HTMLElement) => void,
): void {
  // An edit to the session's file replaces the guide's elements.
  const guide = pageElement().firstElementChild;
  useLayoutEffect(() => {
    const original = selector && pageElement().querySelector<HTMLElement>(selector);
    if (!original || !holder.current) return undefined;
    const copy = document.importNode(original, true);
    const originals = textNodesIn(original);
    const clones = textNodesIn(copy);
    trim(copy);
    const loans = originals.flatMap((node, at) => {
      const clone = clones[at];
      return clone && copy.contains(clone) ? [{ node, clone, standIn: new Text(node.data) }] : [];
    });
    for (const { node, clone, standIn } of loans) {
      node.replaceWith(standIn);
      clone.replaceWith(node);
    }
    holder.current.replaceChildren(...copy.childNodes);
    return () => {
      for (const { node, standIn } of loans) standIn.replaceWith(node);
    };
  }, [selector, guide]);
}

const textNodesIn = (node: Node): readonly Text[] =>
  node instanceof Text ? [node] : [...node.childNodes].flatMap(textNodesIn);
