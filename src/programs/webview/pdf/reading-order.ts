// Moves through the pages a screenful at a time, in reading order: down, next column, next page.
import type { PagePoint } from "#reading/papers/layout/page-geometry";
import type { PageArea } from "./page-map";
import type { PaperViewer } from "./viewer";

/** Forwards or backwards. */
type Direction = 1 | -1;

/** The space shown above and below a block, in pixels. */
const clearance = 16;
/** The share of the viewport that one step scrolls. */
const screenful = 0.88;

export class ReadingOrder {
  readonly #scroller: HTMLElement;
  readonly #viewer: PaperViewer;
  /** A point in the block that was last moved to. */
  #point: PagePoint | undefined;

  constructor(scroller: HTMLElement, viewer: PaperViewer) {
    this.#scroller = scroller;
    this.#viewer = viewer;
  }

  /** Continues from a point that is about to be scrolled into view. */
  aim(point: PagePoint): void {
    this.#point = point;
  }

  step(direction: Direction): void {
    const { scrollTop, clientHeight } = this.#scroller;
    const scrollBy = (most: number): void =>
      this.#viewer.scrollTo(scrollTop + direction * Math.min(most, screenful * clientHeight));
    const { map, view, isFitted } = this.#viewer;
    // A stream is already in reading order.
    const blocks = map.isStream ? [] : [-1, 0, 1, 2, 3].flatMap((offset) => map.blocks(view.page + offset));
    const current = this.#currentOf(blocks);
    if (!current) return scrollBy(Infinity);
    if (this.#hiddenPart(current, direction) > 1) return scrollBy(this.#hiddenPart(current, direction) + clearance);
    const ahead = direction > 0 ? blocks : blocks.toReversed();
    // A block that is already wholly visible needs no step of its own.
    const next = ahead
      .slice(ahead.indexOf(current) + 1)
      .find((block) => !isFitted || this.#hiddenPart(block, 1) > 0 || this.#hiddenPart(block, -1) > 0);
    if (!next) return scrollBy(Infinity);
    const { page, box, rect } = next;
    this.#point = { page, left: (box.left + box.right) / 2, top: (box.top + box.bottom) / 2 };
    const top = direction > 0 ? rect.top - clearance : rect.bottom + clearance - clientHeight;
    this.#viewer.scrollTo(top, rect.left - clearance);
  }

  /** Returns the block that was last moved to or, once the reader has scrolled away from it, the first visible one. */
  #currentOf(blocks: readonly PageArea[]): PageArea | undefined {
    const visible = blocks.filter(
      (block) => Math.min(this.#hiddenPart(block, 1), this.#hiddenPart(block, -1)) > -this.#scroller.clientHeight,
    );
    const { page, left = 0, top = 0 } = this.#point ?? {};
    const isAimedAt = ({ page: own, box }: PageArea): boolean => own === page && left < box.right && top > box.bottom;
    const aimed = blocks.find(isAimedAt);
    return aimed && visible.includes(aimed) ? aimed : visible[0];
  }

  /** Returns how far a block extends beyond the viewport, in pixels; negative if it ends before the edge. */
  #hiddenPart({ rect }: PageArea, direction: Direction): number {
    const { scrollTop, clientHeight } = this.#scroller;
    return direction > 0 ? rect.bottom - scrollTop - clientHeight : scrollTop - rect.top;
  }
}
