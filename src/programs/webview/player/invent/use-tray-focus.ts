// Keeps a keyboard user's place in a tray whose controls are replaced at every move.
import { useLayoutEffect, useRef } from "preact/hooks";

/** A question comes before its cards, so that a late Enter does not choose one. */
const focusFirstIn = (tray: HTMLElement): void =>
  tray.querySelector<HTMLElement>("h2[tabindex], button:enabled")?.focus({ preventScroll: true });

/** When the focused control in the tray disappears, the focus goes to whatever takes its place. */
export function useTrayFocus(takesFocus: boolean) {
  const tray = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = tray.current;
    if (!element) return undefined;
    let focused: Element | undefined;
    // A focus that is lost falls back on the body or the player, both of which contain the tray.
    const isLost = (): boolean => focused?.isConnected === false && document.activeElement?.contains(element) === true;
    const remember = (): void => {
      const { activeElement } = document;
      if (!isLost()) focused = activeElement && element.contains(activeElement) ? activeElement : undefined;
    };
    const observer = new MutationObserver(() => {
      if (isLost()) focusFirstIn(element);
    });
    observer.observe(element, { childList: true, subtree: true });
    document.addEventListener("focusin", remember);
    if (takesFocus) focusFirstIn(element);
    return () => {
      observer.disconnect();
      document.removeEventListener("focusin", remember);
    };
  }, []);
  return tray;
}
