// Tells an editor when the user has moved on to something else in the page.
import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";

/**
 * Calls `leave` after a click or a Tab that ends outside an element that has had the focus. Switching windows and
 * selecting text do not count, because the writer may be fetching something to paste.
 */
export function useLeaving(root: RefObject<HTMLElement | null>, leave: () => void): void {
  const latest = useRef(leave);
  latest.current = leave;
  useEffect(() => {
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    const isInside = (target: unknown): boolean => target instanceof Node && root.current?.contains(target) === true;
    let hasHadFocus = isInside(document.activeElement);
    const check = ({ target }: Event): void => {
      const isSelecting = getSelection()?.isCollapsed === false && !isInside(getSelection()?.anchorNode);
      if (hasHadFocus && !isInside(target) && !isSelecting && root.current?.checkVisibility()) latest.current();
    };
    document.addEventListener("focusin", ({ target }) => void (hasHadFocus ||= isInside(target)), options);
    document.addEventListener("click", check, options);
    document.addEventListener("keyup", (event) => void (event.key === "Tab" && check(event)), options);
    return () => listeners.abort();
  }, []);
}
