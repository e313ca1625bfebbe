// Allows a selection to start on a link. Chromium starts none on a focusable element and drags links instead, so the
// `href` is removed while the mouse button is down.

export function enableSelectionOnLinks(page: HTMLElement): void {
  page.addEventListener("pointerdown", ({ target, button, pointerType }) => {
    const link =
      target instanceof Element && button === 0 && pointerType === "mouse"
        ? target.closest<HTMLAnchorElement>("a[href]")
        : null;
    const href = link?.getAttribute("href") ?? null;
    if (!link || href === null) return;
    link.removeAttribute("href");
    // The current selection survives the click, and must not be mistaken for a new drag.
    const before = String(getSelection());
    const ended = new AbortController();
    const end = (): void => {
      ended.abort();
      link.setAttribute("href", href);
      // If the user dragged out a selection, suppress the click on the link.
      if (!["", before].includes(String(getSelection())))
        link.addEventListener("click", stop, { capture: true, once: true });
      else link.focus({ preventScroll: true });
      setTimeout(() => link.removeEventListener("click", stop, { capture: true }), 0);
    };
    for (const event of ["pointerup", "pointercancel"] as const)
      addEventListener(event, end, { capture: true, signal: ended.signal });
    // No capture here: only the window's own blur counts, because this press also blurs the focused element.
    addEventListener("blur", end, { signal: ended.signal });
  });
}

function stop(event: Event): void {
  event.preventDefault();
  event.stopImmediatePropagation();
}
