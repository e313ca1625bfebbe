// The scroll position as a block number and an offset into that block, so that it survives a change of width.
import type { ReadingPosition } from "#programs/wire/reader";
import { READING_LINE } from "../follow/layout";

/** The block number for positions above the first block. Their offset is measured from the top of the page. */
const aboveFirstBlock = -1;

export const topOfPage: ReadingPosition = { block: aboveFirstBlock, offset: 0 };

export function currentReadingPosition(): ReadingPosition {
  const blocks = blocksOf();
  const below = blocks.findIndex((block) => block.getBoundingClientRect().bottom > 0);
  const block = blocks[below];
  const offset = block ? -block.getBoundingClientRect().top : 0;
  if (!block || (below === 0 && offset < 0)) return { block: aboveFirstBlock, offset: window.scrollY };
  return { block: Number(block.dataset["block"]), offset: Math.round(offset) };
}

/** Measures from the first block that starts on screen, which then stays put when the text above it reflows. */
export function positionOfNextBlock(): ReadingPosition {
  const block = blocksOf().find((each) => each.getBoundingClientRect().top > 0);
  return block
    ? { block: Number(block.dataset["block"]), offset: -Math.round(block.getBoundingClientRect().top) }
    : currentReadingPosition();
}

/**
 * Returns the position to hold while the text changes its width. Whatever precedes the first block reflows too, such as
 * a website's agenda, so a first block that has been scrolled into view is the better landmark.
 */
export function positionForReflow(): ReadingPosition {
  const current = currentReadingPosition();
  if (current.block !== aboveFirstBlock || scrollY === 0) return current;
  const next = positionOfNextBlock();
  return next.offset > -innerHeight ? next : current;
}

export function currentLandmarks(): Pick<ReadingPosition, "heading" | "scene"> {
  const lastPassed = (selector: string): HTMLElement | undefined =>
    [...document.querySelectorAll<HTMLElement>(selector)].findLast(
      (element) => element.offsetParent && element.getBoundingClientRect().top < innerHeight * READING_LINE,
    );
  return {
    heading: lastPassed(".body h2[id]")?.innerText.trim(),
    scene: lastPassed(".body [data-scene]:not(.veiled, .solution)")?.dataset["scene"],
  };
}

function scrollTopOf(position: ReadingPosition): number {
  const block = blocksOf().find(({ dataset }) => Number(dataset["block"]) === position.block);
  return (block ? block.getBoundingClientRect().top + window.scrollY : 0) + position.offset;
}

function goTo(position: ReadingPosition): void {
  window.scrollTo({ top: scrollTopOf(position), behavior: "instant" });
}

/** Whether the page has scrolled at least a screen from a position. A hidden tab has no height, and never has. */
export const isScreenAwayFrom = (position: ReadingPosition): boolean =>
  innerHeight > 0 && Math.abs(scrollTopOf(position) - scrollY) >= innerHeight;

/**
 * Holds a scroll position while the layout settles (fonts, notes, players), until user input. Returns a release
 * function.
 */
export function holdScrollPosition(position: ReadingPosition, page: Element): () => void {
  goTo(position);
  const observer = new ResizeObserver(() => goTo(position));
  observer.observe(page);
  const moves = ["wheel", "keydown", "pointerdown", "touchstart"] as const;
  const end = (): void => {
    observer.disconnect();
    for (const move of moves) window.removeEventListener(move, end, true);
  };
  for (const move of moves) window.addEventListener(move, end, { capture: true, passive: true });
  return end;
}

/**
 * The browser's own scroll anchoring gives up if a new width changes any margin or padding. `onShift` is told how far
 * the page had to scroll. Call the returned function after a jump, whose scroll event may come after a resize.
 */
export function keepPositionOnResize(onShift: (distance: number) => void): () => void {
  let width = innerWidth;
  let top = scrollY;
  let position: ReadingPosition | undefined;
  const record = (): void => {
    // A hidden tab has no width.
    if (innerWidth === 0) return;
    top = scrollY;
    position = top > 0 ? positionOfNextBlock() : undefined;
  };
  window.addEventListener("scroll", record, { passive: true });
  window.addEventListener("resize", () => {
    if (innerWidth === width || innerWidth === 0) return;
    width = innerWidth;
    if (!position) return;
    goTo(position);
    onShift(scrollY - top);
    top = scrollY;
  });
  return record;
}

function blocksOf(): readonly HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>("[data-block]")];
}
