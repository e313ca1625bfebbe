// Crops figures and tables from the reader's copy of a paper, which need not be open. Nothing is downloaded.
import type { ReaderHost } from "../../platform/connection";
import { importWithRetry } from "../../platform/import-with-retry";
import type * as PdfTools from "../pdf-tools";
import type { PaperPreviews } from "./paper-previews";
import { Queue } from "#programs/wire/queue";

interface OpenPaper {
  readonly version: string;
  readonly draw: Promise<PdfTools.FigureRenderer>;
  readonly closing: AbortController;
}

interface FigureRequest {
  readonly reading: string;
  /** Defaults to the page's session. */
  readonly session?: string | undefined;
  /** Such as "Figure 8". */
  readonly name: string;
}

export class PaperFigures {
  readonly #call: ReaderHost["call"];
  readonly #previewsOf: (reading: string) => PaperPreviews | undefined;
  /** Only the paper that was used last stays open, since each needs a worker. */
  #open: OpenPaper | undefined;
  /** Figures are drawn one at a time, so that no paper is closed while it is in use. */
  readonly #queue = new Queue();

  /** `previewsOf` returns those of a paper that is open in this page's viewer. */
  constructor(call: ReaderHost["call"], previewsOf: (reading: string) => PaperPreviews | undefined) {
    this.#call = call;
    this.#previewsOf = previewsOf;
  }

  /** Returns the figure, or a message that explains why there is none. That is `withoutPdf` if there is no PDF. */
  draw(request: FigureRequest, withoutPdf: string): Promise<HTMLCanvasElement | string> {
    const previews = request.session === undefined ? this.#previewsOf(request.reading) : undefined;
    return previews?.draw(request.name) ?? this.#queue.run(() => this.#draw(request, withoutPdf));
  }

  async #draw({ reading, session, name }: FigureRequest, withoutPdf: string): Promise<HTMLCanvasElement | string> {
    const { file, version } = await this.#call("paperFile", { reading, session, cached: this.#open?.version });
    if (file?.kind === "none") return withoutPdf;
    if (file?.kind === "problem") return file.sentence;
    if (file && version !== this.#open?.version) {
      this.#open?.closing.abort();
      const closing = new AbortController();
      const draw = importWithRetry(() => import("../pdf-tools")).then(({ createFigureRenderer }) =>
        createFigureRenderer(file.bytes, { closed: closing.signal, call: this.#call }),
      );
      this.#open = { version, draw, closing };
    }
    return (await (await this.#open?.draw)?.(name)) ?? `${name} was not found in this PDF.`;
  }
}
