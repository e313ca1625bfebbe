// Keeps a keyboard user's place in a tray whose controls are replaced at every move.
import { useLayoutEffect, useRef } from "preact/hooks";

/** When the focused control in the tray disappears, the focus goes to the first one that takes its place. */
export function useTrayFocus() {
  const tray = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = tray.current;
    if (!element) return undefined;
    let focused: EventTarget | null = null;
    const remember = ({ target }: FocusEvent): void =>
      void (focused = element.contains(target as Node) ? target : null);
    const restore = (): void => {
      const isLost = focused instanceof Node && !focused.isConnected && document.activeElement === document.body;
      if (isLost) element.querySelector<HTMLElement>("button:enabled")?.focus({ preventScroll: true });
    };
    const observer = new MutationObserver(restore);
    observer.observe(element, { childList: true, subtree: true });
    document.addEventListener("focusin", remember);
    return () => {
      observer.disconnect();
      document.removeEventListener("focusin", remember);
    };
  }, []);
  return tray;
}
