// Lets other work wait for the pages in view, so that nothing delays what the reader is looking at.
import { batched } from "../platform/batched";
import type { PageMap } from "./page-map";
import { isRendered, type PageView } from "./page-view";

/** How long work waits for a paint, which never comes while the tab is hidden. */
const paintWaitMs = 3000;
/** The longest that a page's text layer and measurement wait for the other visible pages. */
const neighbourWaitMs = 500;

/** Resolves after the paint that follows `drawn`. */
export const untilPainted = (drawn: Promise<void>): Promise<void> =>
  new Promise((resume) => {
    setTimeout(resume, paintWaitMs);
    void drawn.then(() => requestAnimationFrame(() => setTimeout(resume)));
  });

/** A page that is cut into columns shows nothing until its slices have been copied. */
export const isBlank = (page: HTMLElement): boolean => page.matches(".cut") && !page.querySelector(".slices");

type PageTest = (view: PageView) => boolean;

const isSharp: PageTest = (view) => isRendered(view) && !isBlank(view.div);

export class PagesInView {
  readonly #map: PageMap;
  /** The test that every page in view must pass before each waiting caller resumes. */
  readonly #waiting = new Map<() => void, PageTest>();

  constructor(map: PageMap) {
    this.#map = map;
  }

  get areSharp(): boolean {
    return this.#every(isSharp);
  }

  /** Resolves once the pages are on the screen, or have taken too long. */
  untilSharp(): Promise<void> {
    return untilPainted(this.#until(isSharp, paintWaitMs));
  }

  /** Resolves once the worker has finished the pages, or has taken too long. */
  readonly untilRendered = (): Promise<void> => this.#until(isRendered, neighbourWaitMs);

  /** Call this when a page has been rendered or arranged, and when the view has moved. */
  readonly check = batched(() => {
    for (const [resume, test] of this.#waiting) if (this.#every(test)) resume();
  });

  #until(test: PageTest, limitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const resume = (): void => {
        clearTimeout(timer);
        this.#waiting.delete(resume);
        resolve();
      };
      const timer = setTimeout(resume, limitMs);
      this.#waiting.set(resume, test);
      // The check is deferred, because the caller may be about to scroll.
      this.check();
    });
  }

  #every(test: PageTest): boolean {
    const { top, bottom } = this.#map.visible;
    return this.#map
      .pagesBetween(top + 1, bottom - 1)
      .flatMap((page) => this.#map.viewOf(page) ?? [])
      .every(test);
  }
}
