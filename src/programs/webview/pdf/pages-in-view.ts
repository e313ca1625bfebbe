// Lets other work wait for the pages in view, so that nothing delays what the reader is looking at.
import { batched } from "../platform/batched";
import type { PageMap } from "./page-map";
import { isRendered } from "./page-view";

/** How long work waits for a paint, which never comes while the tab is hidden. */
const paintWaitMs = 3000;

/** Resolves after the paint that follows `drawn`, or after `limitMs`. */
export const untilPainted = (drawn: Promise<void>, limitMs = paintWaitMs): Promise<void> =>
  new Promise((resume) => {
    const limit = setTimeout(resume, limitMs);
    const afterPaint = (): void => {
      clearTimeout(limit);
      setTimeout(resume);
    };
    void drawn.then(() => requestAnimationFrame(afterPaint));
  });

/** A page that is cut into columns shows nothing until its slices have been copied. */
export const isBlank = (page: HTMLElement): boolean => page.matches(".cut") && !page.querySelector(".slices");

export class PagesInView {
  readonly #map: PageMap;
  readonly #waiting: (() => void)[] = [];

  constructor(map: PageMap) {
    this.#map = map;
  }

  get areSharp(): boolean {
    // A page that could not be loaded counts as rendered, and stays blank.
    return this.#map.visibleViews.every((view) => isRendered(view) && !(view.pdfPage && isBlank(view.div)));
  }

  /** Resolves once the pages are on the screen, or have taken too long. */
  untilSharp(limitMs?: number): Promise<void> {
    // The check is deferred, because the caller may be about to scroll.
    this.check();
    return untilPainted(new Promise((resolve) => this.#waiting.push(resolve)), limitMs);
  }

  /** Call this when a page has been rendered or arranged, and when the view has moved. */
  readonly check = batched(() => {
    if (this.#waiting.length > 0 && this.areSharp) for (const resume of this.#waiting.splice(0)) resume();
  });
}
