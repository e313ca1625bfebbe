// Runs in the PDF worker. Draws pages and reads their ink, so that the page's thread only shows finished bitmaps.
import type { PDFDocumentProxy, RenderTask } from "pdfjs-dist/legacy/build/pdf.mjs";
import { inkBoxes, inkCounts, shadesOf } from "#reading/papers/layout/ink";
import type { PainterAnswer, PainterRequest, PaintJob } from "./messages";
import { shareDocument } from "./shared-document";

/** The job whose operations are being executed. */
let drawing: PaintJob | undefined;
const needingFilters = new WeakSet<PaintJob>();

function wantFilter(): string {
  if (drawing) needingFilters.add(drawing);
  return "none";
}

/** Soft masks and transfer functions use SVG filters, which only a document has, so their pages are declined. */
class NoFilters {
  readonly addFilter = (maps: unknown): string => (maps ? wantFilter() : "none");
  readonly addAlphaFilter = wantFilter;
  readonly addLuminosityFilter = wantFilter;
  readonly addKnockoutFilter = wantFilter;
  readonly addHCMFilter = wantFilter;
  destroy(): void {}
}

export function startPainter(): void {
  const { port, toPage } = shareDocument();
  const answer = (message: PainterAnswer, ...transfers: Transferable[]): void => toPage(message, transfers);
  // The terminal shares this script, and must not evaluate the library.
  const library = Promise.all([import("pdfjs-dist/legacy/build/pdf.mjs"), import("../glyph-widths")]);
  let opening: Promise<PDFDocumentProxy> | undefined;
  const open = async (): Promise<PDFDocumentProxy> => {
    const [{ getDocument, PDFWorker }] = await library;
    const { fonts } = globalThis as unknown as Document;
    return getDocument({
      // The parser has the file already.
      data: new Uint8Array(1),
      worker: new PDFWorker({ port: port as never }),
      ownerDocument: { fonts, createElement: () => new OffscreenCanvas(1, 1) } as never,
      FilterFactory: NoFilters,
      useWorkerFetch: false,
    }).promise;
  };
  /** By job. A job that has been cancelled has no entry. */
  const tasks = new Map<number, RenderTask | undefined>();

  async function paint(job: PaintJob): Promise<void> {
    const { id, width, height, inkDensity } = job;
    tasks.set(id, undefined);
    const page = await (await (opening ??= open())).getPage(job.page);
    const [, { glyphWidthsOn }] = await library;
    if (!tasks.has(id)) return;
    const canvas = new OffscreenCanvas(width, height);
    const ownCanvases = new Map();
    const task = page.render({
      ...job.options,
      canvas: canvas as unknown as HTMLCanvasElement,
      viewport: page.getViewport(job.viewport),
      ...(job.isForViewer && { annotationCanvasMap: ownCanvases }),
    });
    tasks.set(id, task);
    // pdf.js pauses every 15 ms, which lets requests for text through. The latest job goes first, because the reader
    // has usually scrolled past the others.
    task.onContinue = (resume: () => void): void => {
      const draw = (): void => {
        drawing = job;
        resume();
      };
      void scheduler.postTask(draw, { priority: id === Math.max(...tasks.keys()) ? "user-visible" : "background" });
    };
    await task.promise;
    if (needingFilters.has(job) || ownCanvases.size > 0) return answer({ painter: "declined", id });
    const pixels = inkDensity && canvas.getContext("2d")?.getImageData(0, 0, width, height);
    const bitmap = canvas.transferToImageBitmap();
    const widths = glyphWidthsOn(page);
    answer({ painter: "painted", id, bitmap, imageCoordinates: page.imageCoordinates, widths }, bitmap);
    if (!pixels) return;
    const shades = shadesOf(pixels, ...inkDensity);
    answer({ painter: "ink", id, boxes: inkBoxes(shades), counts: inkCounts(shades) });
  }

  addEventListener("message", ({ data }: MessageEvent<PainterRequest>) => {
    if (data.painter === "paint") {
      const { id } = data.job;
      void paint(data.job)
        .catch(() => answer({ painter: "declined", id }))
        .finally(() => tasks.delete(id));
    } else if (data.painter === "cancel") {
      tasks.get(data.id)?.cancel();
      tasks.delete(data.id);
    } else if (data.painter === "forget") void opening?.then(async (pdf) => (await pdf.getPage(data.page)).cleanup());
  });
}
