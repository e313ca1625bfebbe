// Cuts an article into pages, each as tall as its content, which the viewer joins again without a seam.
import { articlePage } from "#reading/papers/layout/article-page";
import type { Box } from "./read-boxes";

/** In CSS pixels. A page is taller only if nothing in it can be cut. */
const pageHeightMax = 1500;

export interface Page {
  readonly boxes: readonly Box[];
  /** Where the margins begin. Their shown parts end halfway to the neighbouring pages' content. */
  readonly top: number;
  readonly bottom: number;
}

/** Ends a page between blocks where it can, and never after a heading or before a caption. Each article starts one. */
export function paginate(boxes: readonly Box[]): readonly Page[] {
  // A table's next cell starts above the end of the last one.
  const topFrom = boxes.map(({ rect }) => rect.top);
  for (let at = boxes.length - 2; at >= 0; at--) topFrom[at] = Math.min(topFrom[at] ?? 0, topFrom[at + 1] ?? 0);
  const firstTitle = boxes.findIndex(({ context }) => context.isTitle);
  const pages: Page[] = [];
  for (let start = 0; start < boxes.length;) {
    const top = topFrom[start] ?? 0;
    let bottom = top;
    let atLine: Cut | undefined;
    let atBlock: Cut | undefined;
    let cut: Cut | undefined;
    for (let end = start; !cut; end++) {
      const before = end > start ? boxes[end - 1]?.context : undefined;
      const box = boxes[end];
      if (!box || (before && end > firstTitle && box.context.isTitle && !before.isTitle)) {
        cut = { end, bottom };
        break;
      }
      if (
        before &&
        (topFrom[end] ?? 0) >= bottom - 1 &&
        !before.heading &&
        !isBold(boxes[end - 1]) &&
        !box.context.isCaption &&
        !endsInDash(boxes[end - 1])
      ) {
        atLine = { end, bottom };
        if (before.block !== box.context.block && bottom - top > pageHeightMax / 3) atBlock = atLine;
      }
      bottom = Math.max(bottom, box.rect.bottom);
      if (bottom - top > pageHeightMax) cut = atBlock ?? atLine;
    }
    pages.push({ boxes: boxes.slice(start, cut.end), top, bottom: cut.bottom });
    start = cut.end;
  }
  const { end } = articlePage.shown;
  return pages.map(({ boxes: own, top, bottom }, at) => ({
    boxes: own,
    top: (top + (pages[at - 1]?.bottom ?? top - 6 * end)) / 2 + end,
    bottom: (bottom + (pages[at + 1]?.top ?? bottom + 8 * end)) / 2 - end,
  }));
}

/** A term in a list of definitions is bold, and so is a paragraph that serves as a heading. */
const isBold = (box: Box | undefined): boolean => box?.kind === "text" && box.style.face.startsWith("Times-Bold");

/** The rest of a word such as "zero-copy" may follow. */
const endsInDash = (box: Box | undefined): boolean => box?.kind === "text" && /\p{L}[-–—]$/u.test(box.text);

interface Cut {
  /** The index of the next page's first box. */
  readonly end: number;
  readonly bottom: number;
}
