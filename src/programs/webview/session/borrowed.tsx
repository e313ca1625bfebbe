// Shows an element of the guide on another screen, such as a slot into which the guide renders notes and their editors.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { pageElement } from "../platform/html-element";

export function Borrowed({ selector }: { readonly selector: string }): JSX.Element {
  const holder = useRef<HTMLDivElement>(null);
  // An edit to the session's file replaces the guide's elements.
  const text = pageElement().firstElementChild;
  useLayoutEffect(() => {
    const element = pageElement().querySelector(selector);
    if (!element) return undefined;
    const place = document.createComment("");
    element.replaceWith(place);
    holder.current?.append(element);
    return () => place.replaceWith(element);
  }, [selector, text]);
  return <div class="borrowed-element" ref={holder} />;
}
