// Finds out where a page has ink: from the viewer's own rendering if there is one, or else from a small one.
import type { PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { memoize } from "#base/maps";
import { inkBoxes, type InkRows, inkRows, rowsOf, shadesOf } from "#reading/papers/layout/ink";
import { fromPdf, type PageBox } from "#reading/papers/layout/page-box";
import { ignoring } from "#programs/wire/failures";
import { htmlElement } from "../../platform/html-element";
import { loadOnce } from "../../platform/load-once";
import type { PaintedPage } from "../painter/messages";

interface Ink {
  readonly boxes: readonly PageBox[];
  readonly rows: InkRows;
}

/** A whole page on a canvas, which has `across` by `down` pixels per PDF unit. */
export interface Rendering {
  readonly canvas: HTMLCanvasElement;
  readonly across: number;
  readonly down: number;
}

/** Renders at one pixel per unit. `canvas` is resized and overwritten. */
export async function renderSmall(
  page: PDFPageProxy,
  canvas: HTMLCanvasElement,
  intent = "display",
): Promise<Rendering> {
  const viewport = page.getViewport({ scale: 1 / page.userUnit });
  Object.assign(canvas, { width: Math.floor(viewport.width), height: Math.floor(viewport.height) });
  // A figure that is printed for others has no annotations, so they must not widen its crop.
  const options = intent === "print" ? { annotationMode: 0 } : { readsInk: true };
  await page.render({ canvas, viewport, intent, ...options }).promise;
  return { canvas, across: 1, down: 1 };
}

export function readInk({ canvas, across, down }: Rendering): Ink {
  const pixels = canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.height);
  if (!pixels) throw new Error("The page could not be rendered.");
  const shades = shadesOf(pixels, across, down);
  return { boxes: inkBoxes(shades), rows: inkRows(shades) };
}

const known = new WeakMap<PDFPageProxy, Promise<Ink>>();

/** Reads each page once. A `rendering` is read before this returns, so the caller may then release it. */
export function inkOf(page: PDFPageProxy, rendering?: Rendering, intent?: string): Promise<Ink> {
  return loadOnce(known, page, async () => {
    const painted = page as PaintedPage;
    const render = (): Promise<Rendering> => renderSmall(page, htmlElement("canvas", {}), intent);
    const isSharp = rendering && Math.min(rendering.across, rendering.down) >= 1;
    if (isSharp && !painted.paintedInk) return readInk(rendering);
    const small = painted.paintedInk ? undefined : await render();
    const ink = await painted.paintedInk;
    return ink ? { boxes: ink.boxes, rows: rowsOf(ink.counts) } : readInk(small ?? (await render()));
  });
}

/** Returns the icons of sticky notes on an upright page, which may be in the annotation layer and not on the canvas. */
export const stickyNotesOn = memoize(async (page: PDFPageProxy): Promise<readonly PageBox[]> => {
  const all: readonly { readonly subtype: string; readonly rect: readonly number[] }[] = await page
    .getAnnotations()
    .catch(ignoring("a page with damaged annotations has no sticky notes", []));
  return all
    .filter(({ subtype }) => subtype === "Text" && page.rotate === 0)
    .map(({ rect: [left = 0, bottom = 0, right = 0, top = 0] }) => fromPdf(page.view, { left, bottom, right, top }));
});
