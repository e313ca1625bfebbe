// Collapsible parts of the text: expands them to reveal an element, and reports which are open for the host to store.

/** Expands every collapsed part that contains `element`. */
export function unfoldAncestors(element: Element | null | undefined): void {
  for (let part = partOf(element); part; part = partOf(part.parentElement)) part.open = true;
  // The article on a paper that the reader has not chosen is hidden.
  element?.closest(".guide-part")?.removeAttribute("hidden");
}

function partOf(element: Element | null | undefined): HTMLDetailsElement | undefined {
  return element?.closest<HTMLDetailsElement>("details.folded") ?? undefined;
}

/** Calls `onToggle` with the title anchors of all open parts whenever a part is opened or closed. */
export function onFoldedPartsChange(onToggle: (anchors: readonly string[]) => void): void {
  document.addEventListener(
    "toggle",
    ({ target }) => {
      if (target instanceof Element && target.matches("details.folded")) onToggle(openParts());
    },
    true, // the event does not bubble
  );
}

/** A part that a command has opened is not one that the reader has. */
function openParts(): readonly string[] {
  return [...document.querySelectorAll("details.folded[open]:not(.is-visited) > summary > [id]")].map(({ id }) => id);
}

type Find = (...args: readonly unknown[]) => boolean;

/**
 * Makes Find open the part that holds its match, as it does on the desktop. An editor in a browser searches with
 * `window.find`, which cannot select text in a closed part.
 */
export function unfoldOnFind(): void {
  const page = window as Window & { find?: Find };
  const find = page.find?.bind(window);
  if (!find) return;
  page.find = (...args) => {
    const closed = [...document.querySelectorAll<HTMLDetailsElement>("details.folded:not([open])")];
    const top = scrollY;
    for (const part of closed) part.open = true;
    const isFound = find(...args);
    const match = isFound ? getSelection()?.anchorNode?.parentElement : undefined;
    for (const part of closed) part.open = match ? part.contains(match) : false;
    // The search scrolled while every part was open.
    scrollTo({ top, behavior: "instant" });
    match?.scrollIntoView({ block: "center", behavior: "instant" });
    return isFound;
  };
}
