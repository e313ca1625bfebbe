// Renders a figure, a table or any area on a canvas of its own.
import type { PDFDocumentProxy, PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { sum } from "#base/numbers";
import { type Crop, cropFloat } from "#reading/papers/layout/crop";
import { type Excerpt, isExcerpt } from "#reading/papers/structure/excerpt";
import type { PaperFloat } from "#reading/papers/structure/floats";
import type { PdfBox } from "#reading/model/pdf-box";
import { joinLines } from "#reading/papers/text/lines";
import { heightOf, type PageBox, widthOf } from "#reading/papers/layout/page-box";
import { cropArea, type PrintedArea } from "#reading/papers/formulas/printed-area";
import { htmlElement } from "../../platform/html-element";
import { lastingContext } from "../../platform/lasting-context";
import { inkOf } from "../stream/read-ink";

/** Canvas pixels per PDF unit: sharp when a figure is enlarged, or shown on a high-density screen. */
const resolution = 3;
const sideMax = 2400;
/** CSS pixels per PDF unit at which a 9-point caption is comfortable to read. */
const displayScale = 1.6;

/** pdf.js's `AnnotationMode.DISABLE`, which omits the notes that other programs stored in the file. */
const withoutAnnotations = { annotationMode: 0 };

/** For "display", pdf.js waits for animation frames, which a hidden tab does not get. */
type Intent = "display" | "print";

/** Converts an area of a page to pixels from the page's upper left corner, as it is displayed at `scale`. */
export function rectangleOf(page: PDFPageProxy, { left, bottom, right, top }: PdfBox, scale: number): DOMRect {
  const viewport = page.getViewport({ scale });
  const [x1 = 0, y1 = 0] = viewport.convertToViewportPoint(left, bottom).map(Number);
  const [x2 = 0, y2 = 0] = viewport.convertToViewportPoint(right, top).map(Number);
  return new DOMRect(Math.min(x1, x2), Math.min(y1, y2), Math.abs(x2 - x1), Math.abs(y2 - y1));
}

/** `frame` is in the pixels of `rectangleOf`. */
export async function drawRectangle(
  page: PDFPageProxy,
  frame: DOMRect,
  scale: number,
  intent: Intent = "display",
): Promise<HTMLCanvasElement> {
  const canvas = htmlElement("canvas", { width: Math.ceil(frame.width), height: Math.ceil(frame.height) });
  const viewport = page.getViewport({ scale });
  const transform = [1, 0, 0, 1, -frame.x, -frame.y];
  await page.render({ canvas, viewport, transform, intent, ...withoutAnnotations }).promise;
  return canvas;
}

/** Renders an area of a page. `number` is the 1-based page number. */
export async function drawArea(pdf: PDFDocumentProxy, number: number, box: PdfBox): Promise<HTMLCanvasElement> {
  const page = await pdf.getPage(number);
  const scale = Math.min(resolution, sideMax / Math.max(box.right - box.left, box.top - box.bottom));
  return drawRectangle(page, rectangleOf(page, box, scale), scale);
}

/** A rotated page is shown whole, because its text and its ink have different axes. */
function wholePage(page: PDFPageProxy): PageBox {
  const { width, height } = page.getViewport({ scale: 1 / page.userUnit });
  return { left: 0, top: 0, right: width, bottom: height };
}

/** The blank paper between two areas that are drawn together, in PDF units. */
const areaGap = 4;

interface PlacedBox {
  readonly page: PDFPageProxy;
  readonly box: PageBox;
}

const cropsOfAreas = (
  pdf: PDFDocumentProxy,
  areas: readonly PrintedArea[],
  intent?: Intent,
): Promise<readonly PlacedBox[]> =>
  Promise.all(
    areas.map(async (area) => {
      const page = await pdf.getPage(area.page);
      if (page.rotate !== 0) return { page, box: wholePage(page) };
      return { page, box: cropArea(area, page.view, (await inkOf(page, undefined, intent)).boxes) };
    }),
  );

const frameOf = (box: PageBox, scale: number): DOMRect =>
  new DOMRect(...[box.left, box.top, widthOf(box), heightOf(box)].map((units) => Math.round(scale * units)));

/** Renders formulas or parts of a statement, one under another. There must be at least one. */
export async function drawAreas(
  pdf: PDFDocumentProxy,
  areas: readonly PrintedArea[],
  { scale: wanted = resolution, pixelsMax = sideMax, intent }: FloatOptions = {},
): Promise<HTMLCanvasElement> {
  const crops = await cropsOfAreas(pdf, areas, intent);
  const width = Math.max(...crops.map(({ box }) => widthOf(box)));
  const height = sum(crops.map(({ box }) => heightOf(box) + areaGap)) - areaGap;
  const scale = Math.min(wanted, pixelsMax / Math.max(width, height));
  const canvas = htmlElement("canvas", { width: Math.round(scale * width), height: Math.round(scale * height) });
  const context = lastingContext(canvas);
  if (context) Object.assign(context, { fillStyle: "white" }).fillRect(0, 0, canvas.width, canvas.height);
  let top = 0;
  for (const { page, box } of crops) {
    const part = await drawRectangle(page, frameOf(box, scale), scale / page.userUnit, intent);
    context?.drawImage(part, 0, Math.round(scale * top));
    top += heightOf(box) + areaGap;
  }
  return canvas;
}

export async function cropOf(pdf: PDFDocumentProxy, float: PaperFloat, intent?: Intent): Promise<Crop> {
  const page = await pdf.getPage(float.line.page);
  if (page.rotate === 0) return cropFloat(float, page.view, (await inkOf(page, undefined, intent)).boxes);
  return { box: wholePage(page), isSure: false, isShared: false };
}

interface FloatOptions {
  /** Canvas pixels per PDF unit. */
  readonly scale?: number;
  /** Limits the longer side of the canvas. */
  readonly pixelsMax?: number;
  readonly intent?: Intent;
  /** Crops a table to itself if its caption is wider. */
  readonly isCaptionOptional?: boolean;
}

const printedWidth = async (pdf: PDFDocumentProxy, { areas }: Excerpt): Promise<number> =>
  Math.max(...(await cropsOfAreas(pdf, areas)).map(({ box }) => widthOf(box)));

/** Describes what `drawFloat` draws with `isCaptionOptional`. The width is in PDF units. */
export async function measureFloat(
  pdf: PDFDocumentProxy,
  float: PaperFloat | Excerpt,
): Promise<{ readonly width: number; readonly lacksCaption: boolean }> {
  if (isExcerpt(float)) return { width: await printedWidth(pdf, float), lacksCaption: false };
  const { box, body } = await cropOf(pdf, float);
  return { width: widthOf(body ?? box), lacksCaption: body !== undefined };
}

/**
 * Renders a statement, an equation, or a float with its printed caption. The caption is framed if the picture may hold
 * anything else.
 */
export async function drawFloat(
  pdf: PDFDocumentProxy,
  float: PaperFloat | Excerpt,
  options: FloatOptions = {},
): Promise<HTMLCanvasElement> {
  const { scale: wanted = resolution, pixelsMax = sideMax, intent, isCaptionOptional } = options;
  if (isExcerpt(float))
    return described(
      await drawAreas(pdf, float.areas, options),
      await printedWidth(pdf, float),
      `${float.name}: ${float.text}`,
    );
  const page = await pdf.getPage(float.line.page);
  const { isSure, isShared, ...crop } = await cropOf(pdf, float, intent);
  const box = (isCaptionOptional && crop.body) || crop.box;
  const scale = Math.min(wanted, pixelsMax / Math.max(widthOf(box), heightOf(box)));
  const frame = frameOf(box, scale);
  const canvas = await drawRectangle(page, frame, scale / page.userUnit, intent);
  const context = lastingContext(canvas);
  if (context && (isShared || !isSure)) {
    const { x, y, width, height } = rectangleOf(page, float.captionBox, scale / page.userUnit);
    // The page is white in every theme.
    Object.assign(context, { strokeStyle: "royalblue", lineWidth: scale });
    context.strokeRect(x - frame.x - scale, y - frame.y - scale, width + 2 * scale, height + 2 * scale);
  }
  const label = [joinLines(float.captionLines), ...(isSure ? [] : [warning])].join(" ");
  return described(isSure ? canvas : withWarning(canvas), widthOf(box), label);
}

/** `width` is in PDF units. */
function described(image: HTMLCanvasElement, width: number, label: string): HTMLCanvasElement {
  image.style.setProperty("--figure-width", `${width * displayScale}px`);
  image.className = "figure-image";
  image.setAttribute("role", "img");
  image.setAttribute("aria-label", label);
  return image;
}

const warning = "Its edges are unclear, so more of the page is shown.";

/** The warning is part of the picture, so that it goes wherever the picture does. */
function withWarning(crop: HTMLCanvasElement): HTMLCanvasElement {
  const size = Math.ceil(crop.width / 28);
  const canvas = htmlElement("canvas", { width: crop.width, height: crop.height + 2 * size });
  const context = lastingContext(canvas);
  if (!context) return crop;
  Object.assign(context, { fillStyle: "#e6ecfb" }).fillRect(0, 0, crop.width, 2 * size);
  Object.assign(context, { fillStyle: "black", font: `${size}px sans-serif` });
  context.fillText(warning, size / 2, 1.35 * size, crop.width - size);
  context.drawImage(crop, 0, 2 * size);
  return canvas;
}
