// Makes Tab continue from the viewport. By default it continues from the last focused element, which scrolls the user
// back there.

const tabStopSelector = "a[href], button, summary, input, select, textarea, [tabindex='0']";

export function enableTabFromViewport(body: () => HTMLElement): void {
  document.addEventListener("keydown", (event) => {
    const { key, shiftKey, ctrlKey, altKey, metaKey } = event;
    if (key !== "Tab" || ctrlKey || altKey || metaKey || event.defaultPrevented) return;
    if (!body().checkVisibility({ visibilityProperty: true })) return;
    const last =
      document.activeElement === document.body ? getSelection()?.anchorNode?.parentElement : document.activeElement;
    const { top, left, right } = body().getBoundingClientRect();
    if (top > 0 || (last && last !== document.body && isInViewport(last))) return;
    const bar = document.querySelector(".page-bar")?.getBoundingClientRect();
    const from = bar && bar.left < right && bar.right > left ? bar.bottom : 0;
    const all = [...body().querySelectorAll<HTMLElement>(tabStopSelector)].filter(
      (stop) => stop.tabIndex >= 0 && stop.checkVisibility(),
    );
    const next = shiftKey
      ? all.findLast((stop) => stop.getBoundingClientRect().bottom <= innerHeight)
      : all.find((stop) => stop.getBoundingClientRect().top >= from);
    if (!next) return;
    event.preventDefault();
    next.focus();
  });
}

function isInViewport(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}
