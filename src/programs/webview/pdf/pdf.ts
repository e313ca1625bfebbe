// Opens a PDF with pdf.js, with scripts, XFA forms and network access all disabled. The resources that pdf.js needs for
// rendering come from the host.
import {
  getDocument,
  GlobalWorkerOptions,
  PasswordResponses,
  type PDFDocumentProxy,
} from "pdfjs-dist/legacy/build/pdf.mjs";
import type { resourceHostContract } from "#programs/wire/paper-file";
import type { RpcCall, RpcParams } from "#programs/wire/rpc";
import type { RunningWorker } from "../platform/start-worker";
import { paintInWorker } from "./painter/paint-in-worker";
import { takePdfWorker } from "./start-pdf-worker";

type Resource = RpcParams<typeof resourceHostContract, "resource">;

export interface OpenPdfOptions {
  readonly call: RpcCall<typeof resourceHostContract>;
  /** Prompts for a password; `again` is set after a wrong one. Without it, a protected file is rejected. */
  readonly password?: (isRetry: boolean) => Promise<string>;
  /** Keeps the viewer from loading every page in order to measure it, as suits a book. */
  readonly isLazy?: boolean;
  /** Aborting it closes the file and terminates its worker. */
  readonly closed: AbortSignal;
}

/** Rejects with a message for the user if the file cannot be shown. */
export async function openPdf(bytes: Uint8Array, options: OpenPdfOptions): Promise<PDFDocumentProxy> {
  const running = await takePdfWorker();
  if (options.closed.aborted) running.stop();
  options.closed.throwIfAborted();
  return Promise.race([running.failure, openInWorker(running, bytes, options)]);
}

async function openInWorker(
  { worker, stop }: RunningWorker,
  bytes: Uint8Array,
  { call, password, closed, isLazy = false }: OpenPdfOptions,
): Promise<PDFDocumentProxy> {
  GlobalWorkerOptions.workerPort = worker;
  class Resources {
    async fetch(file: { readonly kind: Resource["kind"]; readonly filename: string }): Promise<Uint8Array> {
      return (await call("resource", { kind: file.kind, name: file.filename })).bytes;
    }
  }
  const task = getDocument({
    data: bytes,
    enableXfa: false,
    // For `readFormulas`.
    fontExtraProperties: true,
    disableAutoFetch: isLazy,
    useWorkerFetch: false,
    BinaryDataFactory: Resources,
    // pdf.js only requests resources if these are set. They are never fetched as URLs.
    cMapUrl: "cmaps/",
    cMapPacked: true,
    standardFontDataUrl: "fonts/",
    wasmUrl: "wasm/",
  });
  if (password)
    task.onPassword = (answer: (password: string) => void, reason: number): void => {
      void password(reason === PasswordResponses.INCORRECT_PASSWORD).then(answer);
    };
  closed.addEventListener("abort", () => void task.destroy().finally(stop), { once: true });
  try {
    const document = await task.promise;
    // pdf.js opens some damaged files even though none of their pages can be read.
    paintInWorker(await document.getPage(1), worker, closed);
    return document;
  } catch (error) {
    throw new Error(errorMessage(error), { cause: error });
  }
}

function errorMessage(error: unknown): string {
  const name = error instanceof Error ? error.name : "";
  if (name === "PasswordException") return "This PDF is protected by a password.";
  return "This PDF is damaged or incomplete. Download it again or choose another file.";
}
