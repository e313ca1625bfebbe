// PDF operations for pages other than the viewer. Loaded on demand, because this module contains pdf.js.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { uniqueBy } from "#base/maps";
import { findFloats } from "#reading/papers/structure/floats";
import type { PaperContent } from "#reading/guide-check/source-paper";
import { ignoring } from "#programs/wire/failures";
import type { FigureImages } from "#programs/wire/figure-images";
import { readPaperContent } from "#programs/wire/paper-content";
import type { PaperIdentityMessage, PaperPages } from "#programs/wire/paper-file";
import { drawFloat } from "./previews/draw-float";
import { type OpenPdfOptions, openPdf } from "./pdf";
import { extractPaperIdentity, extractPaperText, extractSearchablePages } from "./extract-text";

type Call = OpenPdfOptions["call"];

async function readPdf<T>(bytes: Uint8Array, call: Call, read: (pdf: PDFDocumentProxy) => Promise<T>): Promise<T> {
  const closing = new AbortController();
  try {
    return await read(await openPdf(bytes, { call, closed: closing.signal }));
  } finally {
    closing.abort();
  }
}

/** Rejects if the file is damaged or needs a password. */
export const identifyPdf = (bytes: Uint8Array, call: Call): Promise<PaperIdentityMessage> =>
  readPdf(bytes, call, extractPaperIdentity);

/** Rejects if the file is damaged, needs a password or has no text. */
export const extractPdfContent = (bytes: Uint8Array, call: Call): Promise<PaperContent> =>
  readPdf(bytes, call, readPaperContent);

/** A book may have hundreds of figures, whose images would fill the shared copy. */
const figuresMax = 60;
/** Assistants scale a larger image down. */
const figurePixelsMax = 1200;

/** Omits a figure that cannot be drawn. Rejects if the file is damaged or needs a password. */
export const extractPdfFigures = (bytes: Uint8Array, call: Call): Promise<FigureImages> =>
  readPdf(bytes, call, async (pdf) => {
    const floats = uniqueBy(findFloats((await extractPaperText(pdf)).lines), ({ name }) => name);
    const images: FigureImages[number][] = [];
    for (const float of floats.slice(0, figuresMax)) {
      const canvas = await drawFloat(pdf, float, { pixelsMax: figurePixelsMax, intent: "print" }).catch(
        ignoring("a figure that cannot be drawn is not shared"),
      );
      if (canvas) images.push({ name: float.name, png: canvas.toDataURL("image/png").replace(/^.*?,/, "") });
    }
    return images;
  });

/** Returns no pages if the file is damaged or needs a password. */
export const extractPdfText = (bytes: Uint8Array, call: Call): Promise<PaperPages> =>
  readPdf(bytes, call, extractSearchablePages).catch(
    ignoring("a file that cannot be opened is not searched", { pages: [] }),
  );

/** Draws a figure or table, given a name such as "Figure 8". Undefined if the paper has no such figure or table. */
export type FigureRenderer = (name: string) => Promise<HTMLCanvasElement | undefined>;

export async function createFigureRenderer(bytes: Uint8Array, options: OpenPdfOptions): Promise<FigureRenderer> {
  const pdf = await openPdf(bytes, options);
  const floats = findFloats((await extractPaperText(pdf)).lines);
  return async (name) => {
    const float = floats.find((each) => each.name === name);
    return float && drawFloat(pdf, float);
  };
}
