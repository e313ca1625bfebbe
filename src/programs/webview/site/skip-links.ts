// The first stops of the keyboard. They move the focus without changing the URL, whose fragment names a part or a run.
import { quietButton } from "../platform/html-element";

/** Each button leads to the first of its targets that is on screen. */
const targets = {
  "Skip to the content": [".path-body", "#page"],
  "Skip to the session’s parts": [".path-track > [aria-current]", '.site-intro a[href^="#"]', "#page"],
};

function focusFirst(selectors: readonly string[]): void {
  const target = selectors
    .map((selector) => document.querySelector<HTMLElement>(selector))
    .find((each) => each?.checkVisibility({ visibilityProperty: true }));
  if (!target) return;
  if (target.tabIndex < 0) {
    target.tabIndex = -1;
    target.addEventListener("blur", () => target.removeAttribute("tabindex"), { once: true });
  }
  target.focus({ preventScroll: true });
}

export function addSkipLinks(isSession: boolean): void {
  const buttons = Object.entries(targets)
    .slice(0, isSession ? undefined : 1)
    .map(([name, selectors]) => quietButton(name, () => focusFirst(selectors)));
  for (const button of buttons) button.classList.add("site-skip");
  document.querySelector(".site-bar")?.prepend(...buttons);
}
