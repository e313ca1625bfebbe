// Scrolls a heading, discussion point or reading into view and focuses it.

import { formerAnchorClass } from "#reading/anchors/page-words";
import { hashedAnchor } from "#reading/model/anchor";
import { unfoldAncestors } from "../ui/folded-parts";

/** Returns false if the page has no such anchor. */
export function revealAnchor(anchor: string): boolean {
  const found =
    [anchor, `section-${anchor}`, hashedAnchor(anchor)].map((id) => document.getElementById(id)).find(Boolean) ?? null;
  // The anchor of a former section is a child of the heading that replaced it.
  return revealElement(found?.matches(`.${formerAnchorClass}`) ? found.parentElement : found);
}

/** A scene's cue takes no room beside the stage, so the text that follows it stands in for it. */
function visibleBlockAt(element: HTMLElement): HTMLElement {
  const next = element.nextElementSibling;
  return element.matches(".with-stage [data-cue]") && next instanceof HTMLElement ? visibleBlockAt(next) : element;
}

export function revealElement(target: HTMLElement | null): boolean {
  if (!target) return false;
  unfoldAncestors(target);
  target.scrollIntoView({ block: "start", behavior: "instant" });
  const element = visibleBlockAt(target);
  if (element.tabIndex < 0) element.tabIndex = -1;
  element.focus({ preventScroll: true });
  element.classList.remove("revealed");
  // Force a reflow to restart the highlight animation.
  void element.offsetWidth;
  element.classList.add("revealed");
  element.addEventListener("blur", () => element.classList.remove("revealed"), { once: true });
  return true;
}
