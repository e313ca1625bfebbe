// Dark pages are inverted, except for their photographs and figures, whose colours carry meaning.
import type { PaperFloat } from "#reading/papers/structure/floats";
import type { PdfBox } from "#reading/model/pdf-box";
import { piecesInStack, type Stack } from "#reading/papers/layout/stack";
import { type PageView, sizeOf, toPageBox } from "./page-view";

/** A rectangle in fractions of the page's size, measured from its upper left corner as displayed. */
type Region = readonly [left: number, top: number, right: number, bottom: number];

/** A page is treated as a scan if images cover more than this share of it. */
const imageShareMax = 0.6;

/** Tells the stylesheet which parts of a dark page keep their colours. */
export function markFigures(view: PageView, stack: Stack, floats: readonly PaperFloat[]): void {
  const images = imageRegions(view.imageCoordinates);
  const { width, height } = sizeOf(view);
  const boxes = [
    ...(isScan(images) ? [] : images).map(([left, top, right, bottom]) => ({
      left: left * width,
      top: top * height,
      right: right * width,
      bottom: bottom * height,
    })),
    ...drawingsOn(view.id, floats).map((box) => toPageBox(view, box)),
  ];
  const frame = stack.isCut ? stack : { width, height };
  const regions = (stack.isCut ? boxes.flatMap((box) => piecesInStack(stack, box)) : boxes).map(
    ({ left, top, right, bottom }): Region => [
      left / frame.width,
      top / frame.height,
      right / frame.width,
      bottom / frame.height,
    ],
  );
  view.div.classList.toggle("scan", isScan(images));
  view.div.classList.toggle("has-figures", regions.length > 0);
  view.div.style.setProperty("--figures", unionMask(regions));
}

/** Converts image positions to regions. pdf.js reports three corners for each image. */
function imageRegions(corners: Float32Array | null): readonly Region[] {
  return Array.from({ length: Math.floor((corners?.length ?? 0) / 6) }, (_, index) => {
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0, x3 = 0, y3 = 0] = corners?.subarray(6 * index) ?? [];
    return [Math.min(x1, x2, x3), Math.min(y1, y2, y3), Math.max(x1, x2, x3), Math.max(y1, y2, y3)];
  });
}

const isScan = (images: readonly Region[]): boolean =>
  images.reduce((sum, [left, top, right, bottom]) => sum + (right - left) * (bottom - top), 0) > imageShareMax;

/**
 * Returns the regions of the drawings above a page's figure captions. Captions and tables are text, so they are
 * inverted.
 */
const drawingsOn = (page: number, floats: readonly PaperFloat[]): readonly PdfBox[] =>
  floats
    .filter(({ of, line }) => of === "figure" && line.page === page)
    .map(({ box, line }) => ({ ...box, bottom: line.top }));

/** Returns a CSS mask with one layer per region. Chromium would clip a backdrop filter to a polygon's bounding box. */
function unionMask(regions: readonly Region[]): string {
  const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;
  // A percentage positions a layer within the space that it leaves free.
  const offset = (start: number, size: number): string => percent(size < 1 ? start / (1 - size) : 0);
  const layers = regions.map(([left, top, right, bottom]) => {
    const width = right - left;
    const height = bottom - top;
    const box = `${offset(left, width)} ${offset(top, height)} / ${percent(width)} ${percent(height)}`;
    return `linear-gradient(black, black) ${box} no-repeat`;
  });
  return layers.join(", ");
}
