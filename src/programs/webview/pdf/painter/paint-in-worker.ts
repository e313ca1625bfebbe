// Makes pdf.js's `render` ask the worker's painter for a bitmap. A page that the painter declines is drawn here.
// This replaces private members of pdf.js, so test/pages/pdf/painter.test.ts fails if an upgrade changes them.
import { type PDFPageProxy, RenderingCancelledException, type RenderTask } from "pdfjs-dist/legacy/build/pdf.mjs";
import { lastingContext } from "../../platform/lasting-context";
import {
  canPaint,
  type PaintedInk,
  type PaintedPage,
  type PainterAnswer,
  type PainterRequest,
  type PaintJob,
  type RenderOptions,
} from "./messages";

/** With `readsInk`, the canvas is to hold the whole page, whose ink is wanted. */
type Options = RenderOptions & { readonly readsInk?: boolean };

interface Transport {
  readonly fontLoader: { addNativeFontFace(font: FontFace): void };
  getPage(number: number): Promise<PDFPageProxy>;
}

/** A job that the painter has yet to finish. */
interface Pending {
  readonly answer: (answer: PainterAnswer) => void;
  readonly abandon: () => void;
}

/** pdf.js trims a canvas by less than this many CSS pixels. */
const trimMax = 9;

function jobFor(page: PaintedPage, id: number, { width, height }: HTMLCanvasElement, options: Options): PaintJob {
  const { viewport, transform, intent = "display", annotationMode, recordImages = false } = options;
  const isForViewer = "recordImages" in options;
  const [sx = 1, , , sy = 1, x = 0, y = 0] = (transform ?? []) as readonly number[];
  const unit = viewport.scale * viewport.userUnit;
  const isWhole = x === 0 && y === 0 && height > sy * (viewport.height - trimMax);
  const showsInk = options.readsInk ?? (isForViewer && isWhole && unit * Math.min(sx, sy) >= 1);
  return {
    id,
    page: page.pageNumber,
    width,
    height,
    viewport: { scale: viewport.scale, rotation: viewport.rotation },
    options: { transform, intent, recordImages, ...(annotationMode !== undefined && { annotationMode }) },
    isForViewer,
    inkDensity: showsInk && !page.paintedInk ? [sx * unit, sy * unit] : undefined,
  };
}

/** A new font lays out all of the document's text again. Returns the function that lets the fonts in. */
function withholdFonts({ fontLoader }: Transport): () => void {
  const add = fontLoader.addNativeFontFace.bind(fontLoader);
  const fonts: FontFace[] = [];
  fontLoader.addNativeFontFace = (font) => void fonts.push(font);
  return () => {
    fontLoader.addNativeFontFace = add;
    for (const font of fonts.splice(0)) add(font);
  };
}

/** Applies to all pages of the document to which `first` belongs, until it is `closed`. */
export function paintInWorker(first: PDFPageProxy, worker: Worker, closed: AbortSignal): void {
  if (!canPaint) return;
  const post = (request: PainterRequest): void => worker.postMessage(request);
  const pending = new Map<number, Pending>();
  let jobCount = 0;
  worker.addEventListener("message", ({ data }: MessageEvent<PainterAnswer>) => {
    if (data.painter) pending.get(data.id)?.answer(data);
    // The job may have been cancelled while its bitmap was on the way.
    if (data.painter === "painted") data.bitmap.close();
  });
  closed.addEventListener("abort", () => pending.forEach(({ abandon }) => abandon()));
  const { render: ownRender, cleanup: ownCleanup } = Object.getPrototypeOf(first) as PDFPageProxy;
  const declined = new WeakSet<PDFPageProxy>();
  const transport: Transport = first["_transport"];
  const admitFonts = withholdFonts(transport);

  function drawHere(page: PDFPageProxy, options: Options): RenderTask {
    admitFonts();
    return ownRender.call(page, options);
  }

  /** Waits for the ink that follows a job's picture. */
  const inkOf = (id: number): Promise<PaintedInk | undefined> =>
    new Promise((resolve) => {
      const finish = (answer?: PainterAnswer): void => {
        pending.delete(id);
        resolve(answer?.painter === "ink" ? answer : undefined);
      };
      pending.set(id, { answer: finish, abandon: finish });
    });

  function render(this: PaintedPage, options: Options): RenderTask {
    const { canvas } = options;
    if (!canvas || declined.has(this) || closed.aborted) return drawHere(this, options);
    const job = jobFor(this, ++jobCount, canvas, options);
    const { id } = job;
    const task: Partial<Pick<RenderTask, "promise" | "cancel" | "onError">> = {};
    const promise = new Promise<void>((resolve, reject) => {
      task.cancel = () => {
        const error = new RenderingCancelledException("Rendering cancelled");
        pending.delete(id);
        post({ painter: "cancel", id });
        reject(error);
        task.onError?.(error);
      };
      const answer = (reply: PainterAnswer): void => {
        pending.delete(id);
        if (reply.painter !== "painted") {
          declined.add(this);
          const here = Object.assign(drawHere(this, options), { onError: task.onError });
          task.cancel = (delay) => here.cancel(delay);
          return resolve(here.promise);
        }
        task.cancel = () => {};
        if (job.inkDensity) this.paintedInk ??= inkOf(id);
        this.paintedWidths ??= reply.widths;
        this.imageCoordinates ??= reply.imageCoordinates;
        // A "bitmaprenderer" context would save this copy, but goes blank when the graphics process restarts.
        lastingContext(canvas, { alpha: false })?.drawImage(reply.bitmap, 0, 0);
        resolve();
      };
      pending.set(id, { answer, abandon: () => task.cancel?.() });
    });
    post({ painter: "paint", job });
    return Object.assign(task, { promise }) as RenderTask;
  }

  function cleanup(this: PDFPageProxy, resetStats?: boolean): boolean {
    post({ painter: "forget", page: this.pageNumber });
    return ownCleanup.call(this, resetStats);
  }

  const adopt = (page: PDFPageProxy): PDFPageProxy => Object.assign(page, { render, cleanup });
  const getPage = transport.getPage.bind(transport);
  transport.getPage = (number) => getPage(number).then(adopt);
  adopt(first);
}
