// Scrolls the window for the forward button and the paging keys.
import { prefersReducedMotion } from "../platform/reduced-motion";

/** About the time that a browser takes to scroll smoothly by a screen. */
const SCROLL_MS = 600;

export class TextScroller {
  #last = { at: -Infinity, from: 0, to: 0 };

  scrollBy(distance: number): void {
    this.#last = { at: performance.now(), from: scrollY, to: scrollY + distance };
    scrollBy({ top: distance, behavior: prefersReducedMotion() ? "instant" : "smooth" });
  }

  /** Completes a scroll in progress, so that a quick second press starts from where the first was heading. */
  arrive(): void {
    const { at, from, to } = this.#last;
    const isBetween = (scrollY - from) * (to - scrollY) >= 0;
    if (isBetween && performance.now() - at < SCROLL_MS) scrollTo({ top: to, behavior: "instant" });
  }
}
