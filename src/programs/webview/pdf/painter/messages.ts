// What a page and the painter in its PDF worker say to each other. pdf.js ignores these messages, which name no target.
import type { PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { InkCounts } from "#reading/papers/layout/ink";
import type { GlyphWidths } from "#reading/papers/text/letter-places";
import type { PageBox } from "#reading/papers/layout/page-box";

/** Only Chromium's workers are known to draw a paper's fonts correctly. The terminal's thread draws nothing. */
export const canPaint = typeof OffscreenCanvas === "function" && navigator.userAgent.includes("Chrome/");

export type RenderOptions = Parameters<PDFPageProxy["render"]>[0];

export interface PaintJob {
  readonly id: number;
  readonly page: number;
  readonly width: number;
  readonly height: number;
  readonly viewport: { readonly scale: number; readonly rotation: number };
  readonly options: Pick<RenderOptions, "transform" | "intent" | "annotationMode" | "recordImages">;
  /** Whether the viewer is asking, which shows some annotations on canvases of their own. */
  readonly isForViewer: boolean;
  /** Pixels per PDF unit, across and down. If they are given, the ink follows the picture. */
  readonly inkDensity: readonly [number, number] | undefined;
}

export type PainterRequest =
  | { readonly painter: "paint"; readonly job: PaintJob }
  | { readonly painter: "cancel"; readonly id: number }
  | { readonly painter: "forget"; readonly page: number };

interface Painted {
  readonly painter: "painted";
  readonly id: number;
  readonly bitmap: ImageBitmap;
  readonly imageCoordinates: unknown;
  readonly widths: ReadonlyMap<string, GlyphWidths> | undefined;
}

export interface PaintedInk {
  readonly painter: "ink";
  readonly id: number;
  readonly boxes: readonly PageBox[];
  readonly counts: InkCounts;
}

/** The painter's findings are kept on the page, because several bundles may use one document. */
export interface PaintedPage extends PDFPageProxy {
  paintedWidths?: Painted["widths"];
  /** Resolves to undefined if the ink could not be read after all. */
  paintedInk?: Promise<PaintedInk | undefined> | undefined;
}

/** "declined" means that the page has to draw this itself. */
export type PainterAnswer = Painted | PaintedInk | { readonly painter: "declined"; readonly id: number };
