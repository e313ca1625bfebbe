// pdf.js's view of one page, and conversions between PDF coordinates and the page as it is displayed.
import type { PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { PdfBox } from "#reading/model/pdf-box";
import type { PageBox } from "#reading/papers/layout/page-box";
import type { Size } from "#simulator/views/draw/geometry";

/** The members used here; pdf.js does not type its page views. */
export interface PageView {
  readonly viewport: {
    readonly rotation: number;
    readonly viewBox: readonly number[];
    readonly scale: number;
    readonly userUnit: number;
    clone(changes: { readonly scale: number }): PageView["viewport"];
    convertToViewportPoint(x: number, y: number): readonly number[];
    convertToPdfPoint(x: number, y: number): readonly number[];
  };
  readonly id: number;
  readonly div: HTMLElement;
  readonly canvas: HTMLCanvasElement | null;
  readonly pdfPage: PDFPageProxy | null;
  readonly renderingState: number;
  readonly imageCoordinates: Float32Array | null;
  readonly textLayer: {
    readonly highlighter: { readonly textDivs: readonly HTMLElement[] | null } | null;
    readonly accessibilityManager: { enable(): void } | null;
    readonly div: HTMLElement;
    render(options: Pick<PageView, "viewport">): Promise<void>;
    hide(): void;
  } | null;
  /** How often a page that is still being rendered is copied to the screen, in milliseconds. */
  minDurationToUpdateCanvas: number;
  /** Whether a sharper canvas covers the visible part of a page that is too large to render in full. */
  enableDetailCanvas: boolean;
  /** By how many per cent a canvas may exceed the screen's area, or -1 for no limit. */
  capCanvasAreaFactor: number;
  /** Canvas pixels per CSS pixel. It describes the canvas only from the start of rendering until the next zoom. */
  readonly outputScale: { readonly sx: number; readonly sy: number };
  setPdfPage(page: PDFPageProxy): void;
  reset(keep: Readonly<Record<"keepAnnotationLayer" | "keepTextLayer" | "keepCanvasWrapper", boolean>>): void;
}

const finished = 3;

export const isRendered = ({ renderingState }: PageView): boolean => renderingState === finished;

export const pixelsPerUnit = ({ viewport }: PageView): number => viewport.scale * viewport.userUnit;

/** In PDF units, as displayed. */
export function sizeOf({ viewport: { viewBox, rotation } }: PageView): Size {
  const [left = 0, bottom = 0, right = 0, top = 0] = viewBox;
  const width = right - left;
  const height = top - bottom;
  return rotation % 180 === 0 ? { width, height } : { width: height, height: width };
}

export function toPageBox(view: PageView, { left, top, right, bottom }: PdfBox): PageBox {
  const convert = (x: number, y: number): readonly number[] =>
    view.viewport.convertToViewportPoint(x, y).map((pixels) => pixels / pixelsPerUnit(view));
  const [x1 = 0, y1 = 0] = convert(left, top);
  const [x2 = 0, y2 = 0] = convert(right, bottom);
  return { left: Math.min(x1, x2), top: Math.min(y1, y2), right: Math.max(x1, x2), bottom: Math.max(y1, y2) };
}

export function toPdfBox(view: PageView, { left, top, right, bottom }: PageBox): PdfBox {
  const convert = (x: number, y: number): readonly number[] =>
    view.viewport.convertToPdfPoint(x * pixelsPerUnit(view), y * pixelsPerUnit(view));
  const [x1 = 0, y1 = 0] = convert(left, top);
  const [x2 = 0, y2 = 0] = convert(right, bottom);
  return { left: Math.min(x1, x2), top: Math.max(y1, y2), right: Math.max(x1, x2), bottom: Math.min(y1, y2) };
}
