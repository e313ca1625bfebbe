// The list of contents: marks the current section, and behaves as a menu.

export function markCurrentSection(): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>(".outline li:not([hidden]) > a")];
  const line = window.innerHeight / 4;
  const passed = links.filter((link) => {
    const heading = document.getElementById(decodeURIComponent(link.hash.slice(1)));
    return heading !== null && heading.getBoundingClientRect().top <= line;
  });
  const current = passed.at(-1);
  // Any write to an attribute, even of its present value, makes the browser repaint all text that has a highlight.
  for (const link of links) {
    const value = link === current ? "location" : null;
    if (link.ariaCurrent !== value) link.ariaCurrent = value;
  }
  const summary = document.querySelector<HTMLElement>(".outline summary");
  const title = current?.firstChild?.textContent ?? "";
  if (summary && summary.dataset["here"] !== title) summary.dataset["here"] = title;
}

/** Closes the list on a choice, an outside click or Escape. `onChoose` runs before the link is followed. */
export function installOutlineMenu(onChoose: () => void): void {
  const details = (): HTMLDetailsElement | null => document.querySelector(".outline details");
  const close = (): void => details()?.removeAttribute("open");
  document.addEventListener(
    "click",
    ({ target }) => {
      if (!(target instanceof Element) || target.closest(".outline summary")) return;
      close();
      if (target.closest(".outline a")) onChoose();
    },
    true,
  );
  document.addEventListener("keydown", (event) => {
    const { key, target } = event;
    if (key !== "Escape" || !(target instanceof Element) || !target.closest(".outline > [open]")) return;
    event.preventDefault();
    close();
    details()?.querySelector("summary")?.focus();
  });
}
