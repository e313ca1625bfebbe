// Gives the focus to the text on screen, so that Space and Page Down scroll it instead of pressing a button.

/** The elements that scroll the paper, its plan, the discussion and the notes. The guide scrolls with the window. */
const scrollers = ".path-body :is(.sheets, .split-text, .column-text)";

let stopWaiting = (): void => {};

/** Waits for a text that is still loading, unless the reader focuses something else meanwhile. */
export function focusText(): void {
  stopWaiting();
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  const focus = (): void => {
    if (document.activeElement !== document.body || !document.body.classList.contains("on-path")) return stopWaiting();
    const text = [...document.querySelectorAll<HTMLElement>(scrollers)].find((each) => each.checkVisibility());
    // Focusing would take the keyboard from the editor, whose palette may be open by now.
    if (!text || !document.hasFocus()) return;
    if (!text.hasAttribute("tabindex")) text.tabIndex = -1;
    text.focus({ preventScroll: true });
  };
  const observer = new MutationObserver(focus);
  // The previous screen's text is there until the next render.
  const timer = setTimeout(() => {
    observer.observe(document.body, { childList: true, subtree: true });
    addEventListener("focus", focus);
    focus();
  });
  stopWaiting = () => {
    clearTimeout(timer);
    observer.disconnect();
    removeEventListener("focus", focus);
  };
}
