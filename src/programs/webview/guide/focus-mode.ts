// Focus mode dims everything but the paragraph at the reading line, an invisible horizontal line. That line moves down
// the window as the page scrolls, so that the first and last paragraphs can be reached too. Clicking in the text moves
// the line to the click.
import { clamp } from "#base/numbers";

export class FocusMode {
  readonly #body: () => Element;
  #on = false;
  #highlighted: Element | undefined;
  /** The offset of the reading line from its default position, in pixels. */
  #lineOffset = 0;

  constructor(body: () => Element) {
    this.#body = body;
    document.addEventListener("click", ({ target, clientY }) => {
      if (
        !(target instanceof Element) ||
        !this.#body().contains(target) ||
        target.closest("a, button, .notes-slot, .lab")
      )
        return;
      this.#lineOffset = clientY - defaultLineY();
      this.follow();
    });
  }

  set(on: boolean): void {
    this.#on = on;
    document.body.classList.toggle("focus-mode", on);
    this.follow();
  }

  /** Updates the highlighted block. Call after scrolling or re-rendering. */
  follow(): void {
    const atHand = this.#on ? this.currentBlock() : undefined;
    if (atHand === this.#highlighted) return;
    this.#highlighted?.classList.remove("at-hand");
    atHand?.classList.add("at-hand");
    this.#highlighted = atHand;
  }

  /** Returns the visible paragraph, heading or figure that is nearest to the reading line. */
  currentBlock(): Element | undefined {
    const line = clamp(defaultLineY() + this.#lineOffset, 0, document.documentElement.clientHeight);
    const distance = (block: Element): number => {
      const { top, bottom } = block.getBoundingClientRect();
      return top > line ? top - line : Math.max(0, line - bottom);
    };
    let nearest: { readonly block: Element; readonly distance: number } | undefined;
    for (const block of this.#body().querySelectorAll("[data-block]")) {
      const blockDistance = distance(block);
      // The content of a collapsed part has a bounding box even though it is hidden.
      if ((!nearest || blockDistance < nearest.distance) && block.checkVisibility({ visibilityProperty: true }))
        nearest = { block, distance: blockDistance };
    }
    return nearest?.block;
  }
}

/** Returns the default position of the reading line, in pixels from the top of the window. */
function defaultLineY(): number {
  const { scrollHeight, clientHeight } = document.documentElement;
  const progress = scrollHeight > clientHeight ? window.scrollY / (scrollHeight - clientHeight) : 0;
  return clientHeight * (0.3 + 0.45 * progress);
}
